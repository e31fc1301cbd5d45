package redact

import (
	"net/netip"
	"strings"
)

var emailPattern = newLazyRegexp(`[\p{L}0-9._%+\-]+@[\p{L}0-9\-]+(?:\.[\p{L}0-9\-]+)*\.\p{L}[\p{L}0-9\-]+`)

// urlHostPattern captures the host of an address with a scheme: tls:ctrl1.example.com:6262, https://ziti:1280/edge,
// spiffe://trust-domain/controller/ctrl1.
var urlHostPattern = newLazyRegexp(`(?i)\b(?:` + strings.Join(schemes, "|") + `)(?:://(?:[^\s/@"']*@)?|:)([A-Za-z0-9_][A-Za-z0-9_.\-]*)(?::\d+|[/?"'\s\])},]|$)`)

var schemes = []string{"tls", "tcp", "dtls", "udp", "ws", "wss", "http", "https", "transport", "quic", "ldap", "ldaps", "amqp", "amqps", "redis", "postgres",
	"postgresql", "mysql", "ssh", "ftp", "sftp", "spiffe"}

// netErrorHostPattern captures a host in the errors of Go's net and crypto/tls packages, as in "lookup hera: no such
// host".
var netErrorHostPattern = newLazyRegexp(`(?:\blookup |\bdial (?:tcp|udp)[46]? |\b(?:read|write) (?:tcp|udp)[46]? |->|\bHost: ?|\bDNS: ?|\bname resolution for |\bssh |\bresolve host )([A-Za-z0-9_][A-Za-z0-9_.\-]*)(?::\d+|:? |,|$)`)

// hostPortPattern captures a host that has a port but no scheme and follows one of addressKeywords:
// "Address:hera:6262", "server hera:6262".
var hostPortPattern = newLazyRegexp(`(?i)(?:` + strings.Join(addressKeywords, "|") + `)[ :=]{1,2}['"\[]*([A-Za-z0-9_][A-Za-z0-9_.\-]*):\d{2,5}\b`)

var addressKeywords = []string{"addr", "address", "endpoint", "bind", "bindpoint", "advertise", "upstream", "peer", "remote", "server", "broker", "connect to"}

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
	s = r.redactNumbers(s)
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
	for i := 0; i+len(word) <= len(list); i++ {
		end := i + len(word)
		if list[i:end] == word && (i == 0 || list[i-1] == ' ' || list[i-1] == ',') && (end == len(list) || list[end] == ',' || list[end] == ' ') {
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
		star, name = "*.", name[2:]
	}
	if !strings.Contains(name, ".") && r.allowedValues[strings.ToLower(name)] {
		return v
	}
	if first, _, dotted := strings.Cut(name, "."); dotted && len(first) > 3 && strings.ContainsAny(first, "-0123456789") && !r.isExempt(Host, first) && !isDigits(first) {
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
	if _, err := netip.ParseAddr(v); err == nil {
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

// redactIPs replaces the IP addresses in s. If knownOnly is set, it replaces only those that already have an alias.
func (r *Redactor) redactIPs(s string, knownOnly bool) string {
	var b *strings.Builder
	last := 0
	for i := 0; i < len(s); {
		c := s[i]
		if !isIPByte(c) {
			i++
			continue
		}
		end := i + 1
		for end < len(s) && isIPByte(s[end]) {
			end++
		}
		from, to := i, end
		i = end
		if to-from < 3 || to-from > 60 || strings.IndexByte(s[from:to], '.') < 0 && strings.Count(s[from:to], ":") < 2 {
			continue
		}
		out, a, z := r.findIP(s, from, to, knownOnly)
		if out == "" {
			continue
		}
		if b == nil {
			b = &strings.Builder{}
		}
		b.WriteString(s[last:a])
		b.WriteString(out)
		last = z
		i = z
	}
	if b == nil {
		return s
	}
	b.WriteString(s[last:])
	return b.String()
}

func isIPByte(c byte) bool {
	return c >= '0' && c <= '9' || c >= 'a' && c <= 'f' || c >= 'A' && c <= 'F' || c == ':' || c == '.'
}

// findIP looks for an IP address in s[from:to], a run of hex digits, dots and colons. It returns the address's alias
// and its start and end in s. The alias is empty if there is nothing to replace.
func (r *Redactor) findIP(s string, from, to int, knownOnly bool) (string, int, int) {
	run := s[from:to]
	if strings.Count(run, ":") >= 2 && strings.ContainsAny(run, "0123456789") {
		a, z := from, to
		for z > a && (s[z-1] == '.' || s[z-1] == ':' && (z < a+2 || s[z-2] != ':')) {
			z--
		}
		for a < z && (s[a] == '.' || s[a] == ':' && s[a+1] != ':') {
			a++
		}
		if a > 0 && isWordByte(s[a-1]) && !followsEscape(s, a) { // "node:fd00::1": the run starts inside a word
			a += strings.IndexByte(s[a:z], ':') + 1
		}
		if a < z {
			if addr, err := netip.ParseAddr(s[a:z]); err == nil && addr.Is6() {
				if z < len(s) && (isWordByte(s[z]) || s[z] == '-') || !isPlausibleIPv6(s[a:z]) {
					return "", 0, 0
				}
				zone := z
				if z < len(s) && s[z] == '%' {
					for zone = z + 1; zone < len(s) && (isWordByte(s[zone]) || s[zone] == '-'); zone++ {
					}
				}
				return r.aliasForIP(addr, s[a:zone], knownOnly), a, zone
			}
		}
	}
	for a := from; a < to; a++ {
		if s[a] < '0' || s[a] > '9' || a > 0 && (isWordByte(s[a-1]) && s[a-1] != '_' && !followsEscape(s, a) || s[a-1] == '.') {
			continue
		}
		z, dots := a, 0
		for z < to && (s[z] >= '0' && s[z] <= '9' || s[z] == '.') {
			if s[z] == '.' {
				dots++
			}
			z++
		}
		for z > a && s[z-1] == '.' {
			z--
			dots--
		}
		if dots != 3 || z < len(s) && isWordByte(s[z]) && s[z] != '_' || followsVersionWord(s, a) {
			a = z
			continue
		}
		if addr, err := netip.ParseAddr(s[a:z]); err == nil {
			return r.aliasForIP(addr, s[a:z], knownOnly), a, z
		}
		a = z
	}
	return "", 0, 0
}

// isPlausibleIPv6 reports whether s, which parses as IPv6, is likely to be an address rather than text such as a::b.
func isPlausibleIPv6(s string) bool {
	return len(s) > 4 || strings.HasPrefix(s, "::")
}

func (r *Redactor) aliasForIP(a netip.Addr, text string, knownOnly bool) string {
	if r.wordCollector != nil {
		r.wordCollector.addWord(a.Unmap().WithZone("").String())
	}
	if r.allowedValues[strings.ToLower(text)] || r.allowedValues[a.Unmap().String()] {
		return ""
	}
	if knownOnly {
		if v := r.aliases.find(a.Unmap().WithZone("").String()); v != nil {
			return v.alias
		}
		return ""
	}
	r.countReplacement(IP)
	if r.filterExcludesIP(a) {
		return "net-1.ip-1"
	}
	return r.aliases.aliasForIP(a)
}

var versionWords = []string{"version", "release", "build", "ver", "rev", "revision", "oid", "schema", "protocol", "kernel", "linux", "windows", "macos", "ubuntu", "driver", "firmware", "openssl"}

// followsVersionWord reports whether the dotted quad at s[i] is a version number, because it follows a word such as
// "version" or a product name and a slash.
func followsVersionWord(s string, i int) bool {
	p := strings.ToLower(strings.TrimRight(s[max(0, i-24):i], ` :="'[(`))
	for _, w := range versionWords {
		// "ver" must not match "server"
		if before, ok := strings.CutSuffix(p, w); ok && (len(w) > 3 || before == "" || !isWordByte(before[len(before)-1])) {
			return true
		}
	}
	if i > 1 && s[i-1] == '/' {
		start := i - 1
		for start > 0 && isWordByte(s[start-1]) {
			start--
		}
		switch strings.ToLower(s[start : i-1]) {
		case "chrome", "chromium", "safari", "firefox", "edg", "edge", "opr", "opera", "applewebkit", "curl", "python", "java":
			return true
		}
	}
	return false
}
