package redact

import "strings"

// macPattern matches 02:42:ac:11:00:02, but not part of a longer fingerprint.
var macPattern = newLazyRegexp(
	`(?:^|[^\w:\-])([0-9a-fA-F]{2}(?::[0-9a-fA-F]{2}){5}|[0-9a-fA-F]{2}(?:-[0-9a-fA-F]{2}){5})(?:[^\w:\-]|$)`)

// redactMACs replaces the MAC addresses in s that have separators.
func (r *Redactor) redactMACs(s string) string {
	for i := 2; i+14 < len(s); i++ {
		separator := s[i]
		if separator != ':' && separator != '-' {
			continue
		}
		// The pattern is slow, so first look for the other four separators of 3c:22:fb:9a:10:7f.
		if s[i+3] == separator && s[i+6] == separator && s[i+9] == separator && s[i+12] == separator {
			return r.replaceMatches(s, macPattern, func(v string) string { return r.replaceValue(Device, v) })
		}
	}
	return s
}

// isSeparatedMAC reports whether v has the form 3c:22:fb:9a:10:7f, 3C-22-FB-9A-10-7F or 3c22.fb9a.107f.
func isSeparatedMAC(v string) bool {
	switch len(v) {
	case len("3c:22:fb:9a:10:7f"):
		separator := v[2]
		if separator != ':' && separator != '-' {
			return false
		}
		return v[5] == separator && v[14] == separator && isBareMAC(strings.ReplaceAll(v, v[2:3], ""))
	case len("3c22.fb9a.107f"):
		return v[4] == '.' && v[9] == '.' && isBareMAC(strings.ReplaceAll(v, ".", ""))
	}
	return false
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
