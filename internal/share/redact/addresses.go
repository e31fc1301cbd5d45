package redact

import (
	"iter"
	"net/netip"
	"strings"
)

var emailPattern = newLazyRegexp(`[\p{L}0-9._%+\-]+@[\p{L}0-9\-]+(?:\.[\p{L}0-9\-]+)*\.\p{L}[\p{L}0-9\-]+`)

// urlHostPattern captures the host of an address with a scheme: tls:ctrl1.example.com:6262, https://ziti:1280/edge,
// spiffe://trust-domain/controller/ctrl1.
var urlHostPattern = newLazyRegexp(`(?i)\b(?:` + strings.Join(schemes, "|") + `)(?:://(?:[^\s/@"']*@)?|:)` +
	`([A-Za-z0-9_][A-Za-z0-9_.\-]*)(?::\d+|[/?"'\s\])},]|$)`)

var schemes = strings.Fields(`tls tcp dtls udp ws wss http https transport quic ldap ldaps amqp amqps redis
	postgres postgresql mysql ssh ftp sftp spiffe`)

// netErrorHostPattern captures a host in the errors of Go's net and crypto/tls packages, as in "lookup hera: no such
// host".
var netErrorHostPattern = newLazyRegexp(
	`(?:\blookup |\bdial (?:tcp|udp)[46]? |\b(?:read|write) (?:tcp|udp)[46]? |->|\bHost: ?|\bDNS: ?` +
		`|\bname resolution for |\bssh |\bresolve host )([A-Za-z0-9_][A-Za-z0-9_.\-]*)(?::\d+|:? |,|$)`)

// hostPortPattern captures a host that has a port but no scheme and follows one of addressKeywords:
// "Address:hera:6262", "server hera:6262".
var hostPortPattern = newLazyRegexp(
	`(?i)(?:` + strings.Join(addressKeywords, "|") + `)[ :=]{1,2}['"\[]*([A-Za-z0-9_][A-Za-z0-9_.\-]*):\d{2,5}\b`,
)

var addressKeywords = []string{
	"addr", "address", "endpoint", "bind", "bindpoint", "advertise", "upstream", "peer", "remote", "server", "broker",
	"connect to",
}

// certNamesPattern captures the SANs in an x509 error: "certificate is valid for a, b, not c", "is valid for: [a, b]".
var certNamesPattern = newLazyRegexp(`valid for:? \[?([^\n"\]]+?)(?:\]|, not |: |$)`)

var certExpectedHostPattern = newLazyRegexp(`valid for .+?, not ([A-Za-z0-9_.\-]+)|provided host: \[([^\]]*)\]`)

// redactAddresses replaces email addresses, hostnames and IP addresses in s. If knownOnly is set, it replaces only
// those that already have an alias.
func (r *Redactor) redactAddresses(s string, knownOnly bool) string {
	if r.mode < Standard {
		return s
	}
	if knownOnly {
		return r.redactKnownAddresses(s)
	}

	if strings.IndexByte(s, '@') >= 0 {
		s = r.replaceMatches(s, emailPattern, func(v string) string { return r.replaceValue(Email, v) })
	}
	s = r.redactPhoneCardAndMAC(s)
	s = r.redactIPs(s, false)

	if mayMatchURLHost(s) {
		s = r.replaceMatches(s, urlHostPattern, r.redactURLHost)
	}
	if mayMatchNetErrorHost(s) {
		s = r.replaceMatches(s, netErrorHostPattern, r.redactHostInPhrase)
	}
	if mayMatchHostPort(s) {
		s = r.replaceMatches(s, hostPortPattern, r.redactHostInPhrase)
	}

	if strings.Contains(s, "valid for") || strings.Contains(s, "provided host") {
		s = r.replaceMatches(s, certNamesPattern, func(list string) string {
			parts := strings.FieldsFunc(list, func(c rune) bool { return c == ',' || c == ' ' })
			for _, p := range parts {
				if looksLikeHost(p) && (strings.Contains(p, ".") || len(parts) == strings.Count(list, ",")+1) {
					list = replaceListItem(list, p, r.redactHost(p))
				}
			}
			return list
		})
		s = r.replaceMatches(s, certExpectedHostPattern, func(v string) string {
			if !looksLikeHost(v) {
				return v
			}
			return r.redactHost(v)
		})
	}

	return r.redactDomains(s, false)
}

func replaceListItem(list, word, replacement string) string {
	isBoundary := func(i int) bool {
		if i < 0 || i == len(list) {
			return true
		}
		return list[i] == ' ' || list[i] == ','
	}

	for i := 0; i+len(word) <= len(list); i++ {
		end := i + len(word)
		if list[i:end] == word && isBoundary(i-1) && isBoundary(end) {
			return list[:i] + replacement + list[end:]
		}
	}
	return list
}

// redactURLHost returns the alias for a host that follows a scheme. A bare port or an IP alias is kept.
func (r *Redactor) redactURLHost(v string) string {
	if strings.HasPrefix(v, "net-") && r.isAlias(v) || isDigits(v) {
		return v
	}
	return r.redactHost(v)
}

func (r *Redactor) redactHostInPhrase(v string) string {
	if !looksLikeHost(v) || r.commonWords[strings.ToLower(v)] || hasFileExtension(v) || v == "tcp" || v == "udp" {
		return v
	}
	return r.redactHost(v)
}

// redactKnownAddresses replaces the IP addresses and DNS names in s that already have an alias.
func (r *Redactor) redactKnownAddresses(s string) string {
	s = r.redactIPs(s, true)
	return r.redactDomains(s, true)
}

// redactHost returns the alias for hostname v, or v if the host is allowed.
func (r *Redactor) redactHost(v string) string {
	name := strings.TrimSuffix(v, ".")
	if r.isAllowedHost(name) {
		return v
	}

	star := ""
	if strings.HasPrefix(name, "*.") {
		star = "*."
		name = name[2:]
	}
	if !strings.Contains(name, ".") && r.allowedValues[strings.ToLower(name)] {
		return v
	}

	first, _, dotted := strings.Cut(name, ".")
	distinctive := len(first) > 3 && strings.ContainsAny(first, "-0123456789") && !isDigits(first)
	if dotted && distinctive && !r.isExempt(Host, first) {
		r.addKnownValue(Host, first) // other lines may use the short hostname
	}
	return star + r.replaceValue(Host, name) + v[len(star)+len(name):]
}

// isAllowedHost reports whether v is exempt from hostname redaction: an IP address, an alias, localhost, or a name in
// an allowed domain.
func (r *Redactor) isAllowedHost(v string) bool {
	if v == "" || r.isAlias(v) || v == "localhost" {
		return true
	}
	if _, ok := parseIP(v); ok {
		return true
	}

	low := strings.ToLower(v)
	for {
		if r.allowedHosts[low] {
			return true
		}
		_, rest, ok := strings.Cut(low, ".")
		if !ok {
			return false
		}
		low = rest
	}
}

// parseIP is netip.ParseAddr, without the cost of an error for a hostname.
func parseIP(s string) (netip.Addr, bool) {
	if s == "" || !isDigit(s[0]) && strings.IndexByte(s, ':') < 0 {
		return netip.Addr{}, false
	}
	a, err := netip.ParseAddr(s)
	return a, err == nil
}

// redactIPs replaces the IP addresses in s. If knownOnly is set, it replaces only those that already have an alias.
func (r *Redactor) redactIPs(s string, knownOnly bool) string {
	sp := splicer{src: s}
	for from, to := range runsOf(s, isIPByte) {
		if from < sp.last || to-from < 3 || to-from > 60 || strings.IndexByte(s[from:to], ':') < 0 {
			continue
		}
		if alias, start, end := r.findHexAddress(s, from, to, knownOnly); alias != "" {
			sp.replace(start, end, alias)
		}
	}
	return r.redactIPv4(sp.finish(), knownOnly)
}

// runsOf iterates over the start and end of each run of bytes in s that satisfy isMember.
func runsOf(s string, isMember func(byte) bool) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		for to := 0; to < len(s); to++ {
			from := to
			for to < len(s) && isMember(s[to]) {
				to++
			}
			if to > from && !yield(from, to) {
				return
			}
		}
	}
}

func isIPByte(c byte) bool {
	return isHexDigit(c) || c == ':' || c == '.'
}

// hexAddressPattern captures an address that does not parse: the start of an IPv6 address, as netstat cuts it, and an
// IPv4 address as /proc/net/tcp has it.
var hexAddressPattern = newLazyRegexp(
	`^(?:((?i:200[1-3]|2[4-6a-c][\da-f]{2}|fd[\da-f]{2})(?::[\da-fA-F]{1,4}){2,})|([\dA-F]{8}):[\dA-F]{4}$)`)

// findHexAddress looks for an address in s[from:to], a run of hex digits, dots and colons. It returns the address's
// alias and its start and end in s. The alias is empty if there is nothing to replace.
func (r *Redactor) findHexAddress(s string, from, to int, knownOnly bool) (alias string, start, end int) {
	start, end = trimIPv6Punctuation(s, from, to)
	if start > 0 && isWordByte(s[start-1]) && !followsEscape(s, start) { // "node:fd00::1": the run starts inside a word
		start += strings.IndexByte(s[start:end], ':') + 1
	}
	if dot := strings.IndexByte(s[start:end], '.'); dot > 0 && strings.Count(s[start:end], ".") < 3 {
		end = start + dot // a port or a file extension, rather than an embedded IPv4 address
	}
	if strings.Count(s[start:end], ":") == 8 || strings.Count(s[start:end], ".") == 4 {
		end = start + strings.LastIndexAny(s[start:end], ":.") // a port without brackets
	}

	text := s[start:end]
	continuesWord := isWordByte(byteAt(s, end)) || byteAt(s, end) == '-' && strings.Count(text, ":") < 3 // or a range
	if continuesWord || !strings.ContainsAny(text, "0123456789") {
		return "", 0, 0
	}
	if addr, err := netip.ParseAddr(text); err == nil && addr.Is6() && isPlausibleIPv6(text) {
		end = zoneEnd(s, end)
		return r.aliasForIP(addr, s[start:end], knownOnly), start, end
	}

	if colon := strings.IndexByte(text, ':'); colon != 4 && colon != 8 { // a time
		return "", 0, 0
	}
	m := hexAddressPattern.get().FindStringSubmatch(text)
	if m == nil || m[2] == "00000000" || m[2] == "0100007F" {
		return "", 0, 0
	}
	return r.aliasForNotation(m[1]+m[2], knownOnly), start, start + len(m[1]+m[2])
}

// trimIPv6Punctuation returns the bounds of s[start:end] without the dots and single colons around it. A double colon
// is part of the address, as in ::1 and fd00::.
func trimIPv6Punctuation(s string, start, end int) (int, int) {
	isPunctuation := func(c byte) bool { return c == '.' || c == ':' }
	for start < end && isPunctuation(s[end-1]) && !strings.HasSuffix(s[start:end], "::") {
		end--
	}
	for start < end && isPunctuation(s[start]) && !strings.HasPrefix(s[start:end], "::") {
		start++
	}
	return start, end
}

// zoneEnd returns the end of the IPv6 zone, such as %eth0, that starts at s[i], or i if there is none.
func zoneEnd(s string, i int) int {
	if i == len(s) || s[i] != '%' {
		return i
	}
	i++
	for i < len(s) && (isWordByte(s[i]) || s[i] == '-') {
		i++
	}
	return i
}

// isPlausibleIPv6 reports whether s, which parses as IPv6, is likely to be an address rather than text such as a::b.
func isPlausibleIPv6(s string) bool {
	return len(s) > 4 || strings.HasPrefix(s, "::")
}

// aliasForIP returns the alias for a, which was written as text, or "" if it is kept. The zone of an IPv6 address gets
// an alias of its own, as in net-1.ip-1%name-1, because one address can appear with several.
func (r *Redactor) aliasForIP(a netip.Addr, text string, knownOnly bool) string {
	if r.isAllowed(text) || !a.Is4() && r.allowedValues[a.Unmap().String()] { // IPv4 has only one spelling
		return ""
	}
	if r.isKeptResolver(text) {
		return ""
	}

	alias := ""
	if !knownOnly && !r.isOwnMatch(text) {
		r.countReplacement(IP)
		alias = r.aliases.aliasForIP(a)
	} else if v := r.aliases.find(a.Unmap().WithZone("").String()); v != nil {
		alias = r.aliases.useAlias(v)
	}

	if _, zone, _ := strings.Cut(text, "%"); zone != "" && alias != "" {
		return alias + "%" + r.aliases.aliasFor(Name, zone)
	}
	return alias
}

var userAgentProducts = newStringSet(`chrome chromium safari firefox edg edge opr opera applewebkit curl python java`)

var versionWords = strings.Fields(`version release build ver rev revision oid schema protocol kernel linux
	windows macos ubuntu driver firmware openssl`)

// versionedProducts have versions of four parts. An address may follow their names too, but has a higher first part.
var versionedProducts = []string{"desktop edge", "mobile edge", "zdew", "zde"}

// followsVersionWord reports whether the dotted quad at s[i] is a version number, because it follows a word such as
// "version" or a product name and a slash.
func followsVersionWord(s string, i int) bool {
	preceding := strings.ToLower(strings.TrimRight(s[max(0, i-24):i], ` :="'[(`))
	if byteAt(s, i-1) == 'v' && !isWordByte(byteAt(s, i-2)) {
		return true
	}
	for _, word := range versionWords {
		before, ok := strings.CutSuffix(preceding, word)
		if !ok {
			continue
		}
		isWholeWord := !isWordByte(byteAt(before, len(before)-1))
		if isWholeWord || len(word) > 3 { // "ver" must not match "server"
			return true
		}
	}

	if hasAnySuffix(preceding, versionedProducts...) && byteAt(s, i+1) == '.' && s[i] < '8' {
		return true
	}

	if i > 1 && s[i-1] == '/' {
		start := i - 1
		for start > 0 && isWordByte(s[start-1]) {
			start--
		}
		return userAgentProducts[strings.ToLower(s[start:i-1])]
	}
	return false
}
