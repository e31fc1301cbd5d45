package redact

import "strings"

// redactMACs replaces the MAC addresses in s that have separators, but no part of a longer fingerprint.
func (r *Redactor) redactMACs(s string) string {
	sp := splicer{src: s}
	for from, to := range runsOf(s, func(c byte) bool { return isIPByte(c) || c == '-' }) {
		if to-from < minMACBytes {
			continue
		}
		if isWordByte(byteAt(s, from-1)) { // the run starts within a label, as in "mac:3c:22:fb:9a:10:7f"
			from += strings.IndexAny(s[from:to], macSeparators) + 1
		}

		from = to - len(strings.TrimLeft(s[from:to], macSeparators))
		mac := strings.TrimRight(s[from:to], macSeparators)
		if end := from + len(mac); isSeparatedMAC(mac) && !isWordByte(byteAt(s, end)) {
			sp.replace(from, end, r.replaceValue(Device, mac))
		}
	}
	return sp.finish()
}

const (
	macSeparators = ":.-"
	minMACBytes   = len("0:1:2:3:4:5")
)

// isSeparatedMAC reports whether v has a form such as 3c:22:fb:9a:10:7f, 3C-22-FB-9A-10-7F, 3c22.fb9a.107f or
// 3c22fb-9a107f. BSD's arp omits leading zeros.
func isSeparatedMAC(v string) bool {
	at := strings.IndexAny(v, macSeparators)
	if len(v) < minMACBytes || len(v) > len("3c:22:fb:9a:10:7f") || at < 0 {
		return false
	}

	groups := strings.Count(v, v[at:at+1]) + 1
	for group := range strings.SplitSeq(v, v[at:at+1]) {
		isShortened := len(group) == 1 && groups == 6 && v[at] == ':'
		if !isHex(group) || len(group)*groups != 12 && !isShortened {
			return false
		}
	}
	mayBeTimeOrRange := groups == 2 && (v[at] != '-' || isDigits(v[:at]+v[at+1:]) && v[0] != '0')
	return groups != 4 && !mayBeTimeOrRange
}

// isBareMAC reports whether v is 12 hex digits, the form in which the controller stores a MAC address. A revision or a
// container ID looks the same, so it counts only in a field for MAC addresses or in a list: posture checks, responses
// and failures list them under "macAddresses", "addresses", "actualValue" and "expectedValue".
func isBareMAC(v string) bool { return len(v) == 12 && isHex(v) }

// redactListedMAC returns the alias, in quotes, if raw is a JSON string with a MAC address from a list.
func (r *Redactor) redactListedMAC(raw string) (string, bool) {
	if r.mode < Standard || len(raw) != 14 || raw[0] != '"' || raw[13] != '"' || !isBareMAC(raw[1:13]) {
		return "", false
	}
	return `"` + r.replaceValue(Device, raw[1:13]) + `"`, true
}
