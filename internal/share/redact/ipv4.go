package redact

import (
	"net/netip"
	"strconv"
	"strings"
)

// dottedNumber is text that may be an IPv4 address or a part of one, such as 10.30.0.7, 172.22.9.* or 10\.30\.0\.
type dottedNumber struct {
	from, to int
	octets   [4]byte // zero for a part that is missing
	numbers  int
	parts    int // the numbers and the wildcards
}

// scanDottedNumber returns the up to four parts that start at s[from].
func scanDottedNumber(s string, from int) dottedNumber {
	d := dottedNumber{from: from, to: from}
	for at := from; d.parts < len(d.octets); {
		end := digitsEnd(s, at)
		if end == at {
			for end < len(s) && isWildcard(s[end]) {
				end++
			}
		} else if n, _ := strconv.Atoi(s[at:min(end, at+3)]); end-at <= 3 && n <= 255 {
			d.octets[d.parts] = byte(n)
			d.numbers++
		} else {
			break
		}
		if end == at || !isDigit(s[at]) && isWordByte(byteAt(s, end)) {
			break
		}

		d.parts++
		d.to = end
		if at = dotEnd(s, end); at == end {
			break
		}
	}
	return d
}

func isWildcard(c byte) bool { return c == '*' || c == 'x' || c == 'X' }

// dotEnd returns the end of the dot at s[i], which a regular expression or a cautious writer may have escaped, or i.
func dotEnd(s string, i int) int {
	for _, dot := range [...]string{".", `\.`, `\\.`, "[.]"} {
		if strings.HasPrefix(s[i:], dot) {
			return i + len(dot)
		}
	}
	return i
}

// redactIPv4 replaces the IPv4 addresses in s. If knownOnly is set, it replaces only those that already have an alias.
func (r *Redactor) redactIPv4(s string, knownOnly bool) string {
	sp := splicer{src: s}
	for i := strings.IndexByte(s, '.'); i >= 0 && i < len(s); i++ {
		if s[i] != '.' {
			continue
		}
		d := scanDottedNumber(s, partStart(s, i))
		addr := netip.AddrFrom4(d.octets)
		if d.numbers < 2 || d.from < sp.last || followsVersionWord(s, d.from) {
			continue
		}

		alias := ""
		if isWhole := standsApart(s, d); d.numbers == 4 && (isWhole || addr.IsPrivate()) {
			alias = r.aliasForIP(addr, s[d.from:d.to], knownOnly)
		} else if isWhole && r.isPartialAddress(s, d) {
			alias = r.aliasForNotation(s[d.from:d.to], knownOnly)
		}
		if alias != "" {
			sp.replace(d.from, d.to, alias)
		}
	}
	return sp.finish()
}

// partStart returns the start of the number or wildcard before the dot at s[i].
func partStart(s string, i int) int {
	i = len(strings.TrimRight(s[:i], `\[`))
	isOfKind := isDigit
	if isWildcard(byteAt(s, i-1)) {
		isOfKind = isWildcard
	}
	for i > 0 && isOfKind(s[i-1]) {
		i--
	}
	return i
}

// standsApart reports whether d is not part of a word, or of a longer number such as an object ID. An underscore
// separates words, and so does an escape such as \n. tcpdump and BSD's netstat write a port after a dot.
func standsApart(s string, d dottedNumber) bool {
	isJoining := func(c byte) bool { return isWordByte(c) && c != '_' }
	startsNumber := func(i int) bool { return byteAt(s, i) == '.' && isDigit(byteAt(s, i+1)) }

	end := d.to
	if d.parts == 4 && startsNumber(end) {
		end = digitsEnd(s, end+1)
	}
	continuesWord := isJoining(byteAt(s, d.from-1)) && !followsEscape(s, d.from)
	continuesNumber := byteAt(s, d.from-1) == '.' && isDigit(byteAt(s, d.from-2))
	return !continuesWord && !continuesNumber && !isJoining(byteAt(s, end)) && !startsNumber(end)
}

// isPartialAddress reports whether d, which has two or three numbers, is neither a version nor a decimal.
func (r *Redactor) isPartialAddress(s string, d dottedNumber) bool {
	addr, first := netip.AddrFrom4(d.octets), d.octets[0]
	rest := s[d.to:]
	isCut := d.parts > d.numbers || startsWithShape(rest, "/00")
	endsInDot := dotEnd(rest, 0) > 0 && !isWordByte(byteAt(rest, dotEnd(rest, 0)))

	switch {
	case d.numbers == 4, first == 127, first > 223:
		return false
	case d.parts == 4: // 203.0.x.x and x.x.12.9, but not 1.6.x.x
		return first >= 10 || isWildcard(s[d.from])
	case d.numbers == 2: // 10.30.*, 10.30/16 and 192.168., but not 10.30.
		return addr.IsPrivate() && (isCut || endsInDot && first != 10)
	case first >= 200, first >= 100 && d.octets[1] >= 16: // but not a browser's 128.0.3
		return true
	}
	label := lowerASCII(strings.TrimRight(s[max(0, d.from-16):d.from], ` :="'[(`))
	isNetwork := hasAnySuffix(label, "net", "network", "range", "prefix") || r.aliases.subnets[subnetOf(addr)] > 0
	return first >= 10 && (isCut || isNetwork || endsInDot && first == 10)
}

// aliasForNotation returns the alias for text, which shows an address or a part of one but is not its usual form. With
// knownOnly, it returns "" unless text has an alias.
func (r *Redactor) aliasForNotation(text string, knownOnly bool) string {
	if r.isExempt(Host, text) || knownOnly && r.aliases.find(text) == nil {
		return ""
	}
	r.countReplacement(Host)
	return r.aliases.aliasFor(Host, text)
}
