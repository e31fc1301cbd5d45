package redact

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// redactDomains replaces the DNS names in s. It requires a known top-level domain, which distinguishes them from
// function and file names. If knownOnly is set, it replaces only names that already have an alias.
func (r *Redactor) redactDomains(s string, knownOnly bool) string {
	if !strings.ContainsAny(s, ".-_") {
		return s
	}

	sp := splicer{src: s}
	for i := 0; i < len(s); {
		if labelRuneLen(s[i:]) == 0 {
			i++
			continue
		}

		from, to := i, dottedNameEnd(s, i)
		i = to
		for to > from && (s[to-1] == '.' || s[to-1] == '-') {
			to--
		}
		if from > 1 && s[from-1] == '\\' && strings.IndexByte("nrt", s[from]) >= 0 {
			from++
		}

		isFunctionCall := byteAt(s, to) == '('
		if to-from < 4 || to-from > 253 || isFunctionCall {
			continue
		}
		name := r.leadingDomain(s[from:to])
		if name == "" {
			continue
		}

		out := name
		if knownOnly {
			if v := r.aliases.find(name); v != nil && !r.isAllowedHost(name) {
				out = v.alias
				if out != "" {
					out += r.keptSuffix(v)
				}
			}
		} else {
			out = r.redactHost(name)
		}
		if out == name {
			continue
		}
		sp.replace(from, from+len(name), out)
	}
	return sp.finish()
}

// leadingDomain returns name if it is a DNS name, or the DNS name with which the name of a file starts, as in
// ctrl.example.com.chain.pem and ip-10-0-3-41.log. Otherwise it returns "".
func (r *Redactor) leadingDomain(name string) string {
	if isDomain(name) {
		if tld := lastLabel(name); ambiguousTLDs[tld] && !hostOnlyTLDs[tld] && r.isCommonCompound(name) &&
			!strings.ContainsAny(name, "0123456789") {
			return "" // pool.listener.link
		}
		return name
	}
	return cmp.Or(r.domainOfFileName(name), name[:spelledAddressEnd(name)])
}

// spelledAddressEnd returns the end of the last label of name that spells an address, or 0.
func spelledAddressEnd(name string) int {
	for end := len(name); end > 0; {
		dot := strings.LastIndexByte(name[:end], '.')
		if spellsAddress(name[dot+1 : end]) {
			return end
		}
		end = dot
	}
	return 0
}

// domainOfFileName returns the longest DNS name that precedes a file extension in name, or "".
func (r *Redactor) domainOfFileName(name string) string {
	inFileName := false
	for end := len(name) - 1; end > 0; end-- {
		if c := name[end]; c != '.' && c != '-' && c != '_' {
			continue
		}

		if !inFileName && name[end] == '.' {
			extension := name[end+1 : lettersEnd(name, end+1)]
			inFileName = fileExtensions[extension] && !programExtensions[extension]
		}
		stem := name[:end]
		if !inFileName || !isDomain(stem) {
			continue
		}
		if hostOnlyTLDs[lastLabel(stem)] {
			return stem
		}
		// The names of files also have parts such as ca and dev: root.ca.cert, values.acme.dev.yaml.
		if strings.Count(stem, ".") > 1 && !r.isCommonCompound(stem) {
			return stem
		}
	}
	return ""
}

// lastLabel returns what follows the last dot of name, in lowercase.
func lastLabel(name string) string { return strings.ToLower(name[strings.LastIndexByte(name, '.')+1:]) }

// hasDomainSuffix reports whether name ends in a dot and a top-level domain. For a value that is known to be a host,
// that is enough.
func hasDomainSuffix(name string) bool {
	return strings.Contains(name, ".") && topLevelDomains[lastLabel(name)]
}

// dottedNameEnd returns the end of the run of DNS label characters and dots that starts at s[i].
func dottedNameEnd(s string, i int) int {
	for i < len(s) {
		n := labelRuneLen(s[i:])
		if n == 0 && s[i] != '.' {
			break
		}
		i += max(n, 1)
	}
	return i
}

// labelRuneLen returns the size of the first rune of s, or 0 if that rune cannot be part of a DNS label. Non-ASCII
// letters are allowed, as in bücher.example.
func labelRuneLen(s string) int {
	if c := s[0]; c < utf8.RuneSelf {
		if isWordByte(c) || c == '-' {
			return 1
		}
		return 0
	}
	if r, n := utf8.DecodeRuneInString(s); unicode.IsLetter(r) {
		return n
	}
	return 0
}

// spelledAddressPattern matches an IPv4 address within a label, as in ip-10-0-3-41, host-192-168-1-5 and ip-0a000329.
// Other numbers are told from it by their range, and a date and time by the year before them.
var spelledAddressPattern = newLazyRegexp(`(?i)^(?:\D|\d{1,3}\D)*?(?:` + strings.Join([]string{
	`(?:(?:ip|ec2)[-_]\d|0?[1-9]\d|1\d\d|2[01]\d|22[0-3])(?:[-_](?:[01]?\d?\d|2[0-4]\d|25[0-5])){3}`,
	`\bip-[0-9a-f]{8}`,
}, "|") + `)(?:[-_]|$)`)

// shortDatePattern matches a label whose first numbers are a date with a year of two digits, as in backup-26-11-22-14.
var shortDatePattern = newLazyRegexp(`^\D+[23]\d[-_](?:0[1-9][-_]\d|1[0-2][-_][0-3]\d[-_][0-2]\d(?:[-_]|$))`)

var hostPrefixPattern = newLazyRegexp(`(?i)^(?:ip|host|node)[-_]`)

// spellsAddress reports whether a label of a hostname contains an IP address, as the default names in most clouds do.
func spellsAddress(label string) bool {
	const minSeparators = 3
	if !strings.HasPrefix(label, "ip-") && strings.Count(label, "-")+strings.Count(label, "_") < minSeparators {
		return false
	}
	if ip, ok := parseIP(strings.ReplaceAll(strings.TrimPrefix(label, "ip-"), "-", ":")); ok {
		return ip.IsGlobalUnicast() && strings.IndexByte(strings.TrimPrefix(label, "ip-"), '-') == len("fd00")
	}
	isDate := shortDatePattern.get().MatchString(label) && !hostPrefixPattern.get().MatchString(label)
	return spelledAddressPattern.get().MatchString(label) && !isDate
}

// isDomain reports whether the dotted name s looks like a DNS name.
func isDomain(s string) bool {
	lastDot := strings.LastIndexByte(s, '.')
	if lastDot <= 0 || strings.Contains(s, "..") {
		return false
	}
	tld := s[lastDot+1:]
	if !topLevelDomains[strings.ToLower(tld)] && !strings.HasPrefix(strings.ToLower(tld), "xn--") {
		return false
	}

	lower, upper := true, true
	hasLetters := false
	for i := range lastDot {
		c := s[i]
		switch {
		case c >= utf8.RuneSelf:
			hasLetters = true
		case c >= 'a' && c <= 'z':
			upper = false
			hasLetters = true
		case c >= 'A' && c <= 'Z':
			lower = false
			hasLetters = true
		}
	}
	if !hasLetters && !lower {
		return false
	}

	allUpper := tld == strings.ToUpper(tld)
	switch {
	case ambiguousTLDs[strings.ToLower(tld)]:
		if !lower || allUpper {
			return false // an identifier such as target.ID
		}
		// Two plain words, such as edge.api, are an identifier too.
		return strings.Count(s, ".") >= 2 || strings.ContainsAny(s[:lastDot], "-0123456789")
	case allUpper:
		return upper
	}
	return true
}

// hasFileExtension reports whether s ends in a known file extension, as main.go and raft.db do.
func hasFileExtension(s string) bool {
	at := strings.LastIndexByte(s, '.')
	return at > 0 && fileExtensions[strings.ToLower(s[at+1:])]
}

var fileExtensions = newStringSet(`go c h s py js ts rs java yml yaml json toml ini cfg conf env xml html txt md
	log db bin gz zip tar zst pem crt key cert csr p12 jwt sock pid lock tmp so dll exe service out err sh`)

// topLevelDomains holds the common generic, country and private-use top-level domains.
var topLevelDomains = newStringSet(`com net org io dev app cloud internal local lan corp home intern intranet
	private priv example test invalid localdomain localhost arpa svc edu gov mil int info biz tech online site xyz
	ai me tv gg ly eu de uk fr us ca ch at nl be se no fi dk pl it es pt jp cn kr in au nz br ru ua cz sk hu ro bg
	gr tr il ie is lt lv ee si hr rs by kz mx ar cl co pe za ng ke eg ma ae sa pk bd lk th vn my sg ph id hk tw
	network systems services solutions digital global group company store shop space website host link live cc ws
	name pro engineering works software computer security email agency academy center media studio zone run page
	team ninja rocks onion ziti mesh cluster k8s vpn dmz consul domain site1 dc ad office bank energy health city
	hospital school`)

// ambiguousTLDs holds the top-level domains that are also common last words of dotted keys and sentences.
var ambiguousTLDs = newStringSet(`me is in no it at be us id name info link network services host cluster app
	test group live run page email store local private internal home security domain media center zone int co so
	mesh ziti space site global security works pro team ad dc invalid example my by de`)

// hostOnlyTLDs holds the top-level domains that mark a hostname even among common words.
var hostOnlyTLDs = newStringSet(`com net org io edu gov internal local lan corp svc`)
