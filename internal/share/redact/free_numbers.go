package redact

import (
	"strconv"
	"strings"
	"sync"
)

// In a typed command or in prose, a long number may be a password, a one-time code or a phone number. Like an unknown
// word, it is replaced unless something explains it. OpenZiti's own records are judged by their structure instead.

const (
	minUnknownDigits = 6 // longer than a port

	// labelSuffixes may end a longer label, as in lastIndex, whereas labelWords must stand alone.
	labelSuffixes = `pid|uid|gid|index|idx|size|byte|length|limit|offset|time|timeout|stamp|[nu]sec|nofile|max|` +
		`errno|took|elapsed|duration|latency`
	labelWords = `count|process|kill|goroutine|thread|tid|term|entry|sector|block|inode|ino|page|line|len|` +
		`capacity|seq|serial|since|until|tail|min|total|used|free|available|usage|rss|ttl|version|build|` +
		`revision|status|error|(?:exit|error|status|return) code|chown|file|expected|got|wanted|port|applied|` +
		`listening on|commit|committed|(?:memory|tasks|limit)[a-z]+|(?:net|fs|vm|kernel)\.[\w.-]+`
)

var (
	// freeNumberPattern matches a phone number without a country code, a code in groups, or else a long number.
	freeNumberPattern = newLazyRegexp(strings.Join([]string{
		`\(\d{2,5}\) ?(?:\d{2,5}(?:[ .-]\d{2,4}){1,3}|\d{6,9})`, // (202) 555-0143
		`(?:1[ .-])?[2-9]\d\d[ .-]\d{3}[ .-]\d{4}`,              // 202 555 0143
		`0[1-9]\d{0,3}[ -]\d{3,4}[ -]\d{2}[ -]?\d+`,             // 020 7946 0958
		`0[1-9]\d{0,3}[ /-]\d{6,8}`,                             // 07700 900123
		`0[1-9](?:[ .]\d\d){4}`,                                 // 01 99 00 12 34
		`\b0[1-9]\d{1,3}[ /-]\d{2,4}(?:[ -]\d{2,4}){1,3}`,       // 030 555 01 44
		`\b(?:\d\d )?\d{3}(?: \d{3})?(?: \d\d){2,3}\b`,          // 22 555 01 44
		`\b\d{3}[ -]\d{3}(?:[ -]\d{2,4}){0,2}`,                  // 224 555 871, or a one-time code
		`\b\d{4}(?: \d{4})+`,                                    // 5550 0144
		`\b\d{5} \d{5}\b`,                                       // 98765 43210
		`\d{6,}`,
	}, "|"))

	// labeledPhonePattern matches a line of a signature, such as "Mobile: +1 (202) 555-0143".
	labeledPhonePattern = newLazyRegexp(`(?i)\b(?:(?:tele)?phone|mobile|fax|tel): *([+(\d][\d ().-]{5,}\d)`)

	// numberLabelPattern matches a text, in lowercase, that ends in the label of a count, a size, a time or an ID.
	numberLabelPattern = newLazyRegexp(`(?:` + strings.Join([]string{
		`(?:` + labelSuffixes + `|(?:^|[^a-z])(?:` + labelWords + `))(?:es|s)?(?: is| was| of)?[ =:#'"(]*`,
		`\w\[|range \[:?|/proc/|[├└]─ *`,                              // ziti[1234567], and in systemctl status
		`\b(?:ps|top|lsof|agent [a-z -]+) -p |\bkill (?:-\w+ |\d+ )+`, // a PID
		`\bnsenter (?:-t|--target)[ =]|\b(?:gcore|coredumpctl \w+) `,  // likewise
		`\btask \S+:|^\[\d+\][+-]? +|: line \d+: +`,                   // as the kernel and a shell report one
		`\d:\d\d:\d\d\.\d+ +`,                                         // a thread in a line's header
		`http/[\d.]+"? `,                                              // a status and a size
		`\b0x[0-9a-f]+ +`,                                             // a dump of memory
	}, "|") + `)$`)

	// numberUnitPattern matches a text that starts with a unit, or with what is counted.
	numberUnitPattern = newLazyRegexp(`^(?: ?(?:%|[kKMGT]i?B\b)| (?i:bytes?|bits|[nuµm]?s|\w*seconds|secs?|minutes|` +
		`times|lines|entries|records|files|pages|blocks|packets|messages|events|errors|connections|circuits|dials|` +
		`requests|attempts|goroutines|sessions|identities|services|terminators|more|in use|of \d+)\b|` +
		`/[a-z]| (?:/|ziti|zrok))`) // and a PID before its program, as netstat and pgrep print it

	// timeNumberPattern matches a Unix time up to 2033, or a date since 2020 with an optional time.
	timeNumberPattern = newLazyRegexp(`^(?:1[5-9]\d{8}(?:\d{3}){0,3}|20[23]\d[01]\d[0-3]\d(?:\d{4}|\d{6})?)$`)

	// tableRowPattern matches a row of ls -l, du, df, free or ps, whose numbers are explained by their column.
	tableRowPattern = newLazyRegexp(`^[-dl][-rwxsStT]{9}|^\d+\t|\S(?: {2,}|\t)\S.*(?: {2,}|\t)\S|^\S.* \d+% /` +
		`|^\S+ +\d+ +\d[\d. ]* .*\d:\d\d +\S+ +[\d:]+:\d\d \S`)

	// secretLabelPattern matches a text, in lowercase, after which a number is private even if it could be a time or a
	// size. It may end in the earlier numbers of a list.
	secretLabelPattern = newLazyRegexp(`\b(?:code|pin|pass[a-z]*|secret|token|key|t?otp|mfa|2fa|typed|entered|admin|` +
		`phone|call)s?(?: (?:is|was|are|were))?[ =:#'"(]*(?:\d+[ ,]+)*$`)

	// raftWordPattern and privateWordPattern match a word that says what the other numbers of its line are.
	raftWordPattern    = newLazyRegexp(`(?i)\b(?:raft|index|indexes|applied)\b`)
	privateWordPattern = newLazyRegexp(`(?i)\b(?:codes?|pin|pass\w*|t?otp|mfa|phone|tel|mobile|call|typed)\b`)
)

// redactFreeNumbers replaces the phone numbers and the unexplained long numbers in a line that is not a record.
func (r *Redactor) redactFreeNumbers(line string) string {
	if !hasManyDigits(line) {
		return line
	}

	start := payloadStart(line)
	text := line[start:]
	isAboutCounts := sync.OnceValue(func() bool { return holdsCounts(text) && commandStart(line) < 0 })

	sp := splicer{src: text}
	for _, m := range freeNumberPattern.findAll(text) {
		from, to := m[0], m[1]
		number := text[from:to]
		if !standsAlone(text, from, to) || r.isExempt(Word, number) {
			continue
		}

		isCount := strings.Trim(number, "0123456789 ") == "" && isAboutCounts()
		if isCount || isExplainedNumber(text[:from], number, text[to:]) {
			continue
		}

		if !isDigits(number) {
			sp.replace(from, to, r.replaceValue(Phone, number))
			continue
		}
		// It is not searched for elsewhere, where the same digits may be a size or an index.
		r.countReplacement(Word)
		sp.replace(from, to, r.aliases.aliasFor(Word, number))
	}
	return line[:start] + sp.finish()
}

// redactLabeledPhones replaces a whole number after its label. Read as a key and a value, it would lose only its first
// group of digits.
func (r *Redactor) redactLabeledPhones(line string) string {
	if !hasManyDigits(line) || !hasPhoneKeyword(line) {
		return line
	}
	return r.replaceMatches(line, labeledPhonePattern, func(v string) string { return r.replaceValue(Phone, v) })
}

// holdsCounts reports whether a line is a row of a table or is about Raft's log, and names no secret or phone. A bare
// number may be a PID, but also a password that was printed or typed, so it is no count.
func holdsCounts(text string) bool {
	if privateWordPattern.get().MatchString(text) {
		return false
	}
	return tableRowPattern.get().MatchString(text) || raftWordPattern.get().MatchString(text)
}

// isRoundSize reports whether number is a multiple of a memory page, as the bare output of ulimit or a cgroup is.
func isRoundSize(number string) bool {
	const pageBytes = 4096
	n, err := strconv.ParseUint(number, 10, 64)
	return err == nil && number[0] != '0' && n%pageBytes == 0
}

// hasManyDigits reports whether s has minUnknownDigits digits with nothing but a phone number's punctuation among them.
func hasManyDigits(s string) bool {
	digits := 0
	for i := 0; i < len(s) && digits < minUnknownDigits; i++ {
		if isDigit(s[i]) {
			digits++
		} else if strings.IndexByte(" .-/)", s[i]) < 0 {
			digits = 0
		}
	}
	return digits == minUnknownDigits
}

// standsAlone reports whether s[from:to] is neither a part of a word, a decimal or a time, nor a number in JSON.
func standsAlone(s string, from, to int) bool {
	before, after := byteAt(s, from-1), byteAt(s, to)
	if isWordByte(before) || isWordByte(after) || strings.IndexByte("-+@", before) >= 0 {
		return false
	}

	continuesWord := before == '.' && isWordByte(byteAt(s, from-2))
	wordContinues := (after == '.' || after == '-') && isWordByte(byteAt(s, to+1))
	startsTime := after == ':' && isDigit(byteAt(s, to+1))
	isJSONValue := strings.HasSuffix(strings.TrimRight(s[:from], " "), `":`)
	return !continuesWord && !wordContinues && !startsTime && !isJSONValue
}

// isExplainedNumber reports whether number has a label or a unit, or else looks like a time or a size and does not
// follow the label of a secret.
func isExplainedNumber(before, number, after string) bool {
	const maxLabel = 48
	label := lowerASCII(before[max(0, len(before)-maxLabel):])
	unit := after[:min(len(after), maxLabel)]
	if numberLabelPattern.get().MatchString(label) || numberUnitPattern.get().MatchString(unit) {
		return true
	}

	hasKnownForm := timeNumberPattern.get().MatchString(number) || isRoundSize(number)
	return hasKnownForm && !secretLabelPattern.get().MatchString(label)
}
