package redact

import (
	"slices"
	"strings"
)

// dependsOnPrevious reports whether the previous line changes how a line is redacted.
func (t *batchLine) dependsOnPrevious() bool {
	return t.inPEM || t.pendingKey != "" || t.afterSecretName || t.wrapped != nil || t.command != ""
}

// appendStreamLine appends the redacted line s. Listed secrets and tails are replaced last, so that they cannot take
// away the key or command that marks another value.
func (r *Redactor) appendStreamLine(dst []byte, t *batchLine, s string) []byte {
	if !t.printed.isEmpty() && !t.inPEM {
		return r.appendPrintedLine(dst, t, s)
	}

	for _, secret := range t.listedSecrets {
		r.Declare(Secret, secret)
	}

	start := len(dst)
	dst = r.appendInContext(dst, t, s)
	out := borrowString(dst[start:])
	for _, secret := range t.listedSecrets {
		out = r.replaceRemains(r.replaceSecretWord(out, secret), secret)
	}
	return append(dst[:start], r.redactSecretTails(out)...)
}

// replaceSecretWord is replaceWord for a secret, which is escaped if line is JSON.
func (r *Redactor) replaceSecretWord(line, secret string) string {
	line = r.replaceWord(line, Secret, secret)
	if !strings.HasPrefix(line, "{") {
		return line
	}
	quoted := quoteJSONLike(secret, line)
	return r.replaceWord(line, Secret, quoted[1:len(quoted)-1])
}

// appendInContext appends the redacted line s. The previous line can add to what is replaced, but never takes from it:
// what looks like the rest of its secret may be the key that marks another value, as in "Token: 5b0e7a52".
func (r *Redactor) appendInContext(dst []byte, t *batchLine, s string) []byte {
	if !t.dependsOnPrevious() {
		return r.appendLineAlone(dst, s)
	}

	ownValues := slices.Clone(r.probe(func(p *Redactor) { p.appendLineAlone(nil, s) }))
	slices.SortStableFunc(ownValues, func(a, b aliasEntry) int { return len(b.text) - len(a.text) })
	if len(ownValues) > maxOwnValues {
		return append(dst, r.replaceValue(Secret, s)...)
	}

	out := string(r.appendContinuedLine(nil, t, s, ownValues))
	for _, v := range ownValues {
		if v.alias != "" && v.class != IP { // an address needs no key, and another's alias may be spelled like it
			out = r.replaceWord(out, v.class, v.text)
		}
		if v.searchable && r.learning { // a longer secret may have covered the value here, but not in other lines
			r.Declare(v.class, v.text)
		}
	}
	return append(dst, out...)
}

// maxOwnValues bounds the searches in one continued line. A line with more private values is replaced as a whole.
const maxOwnValues = 256

func (r *Redactor) appendLineAlone(dst []byte, s string) []byte {
	return r.appendRedacted(dst, r.redactIndentedName(r.redactPEM(s)))
}

// appendContinuedLine appends the redacted line s, which continues a secret or follows a key. own holds the private
// values that s has alone.
func (r *Redactor) appendContinuedLine(dst []byte, t *batchLine, s string, own []aliasEntry) []byte {
	if t.wrapped != nil {
		r.learnWrappedSecret(s, t.wrapped)
	}
	if t.inPEM {
		r.countReplacement(Secret)
		dst = append(dst, r.aliases.aliasFor(Secret, "PEM block")...)
		if s == "" {
			return dst
		}
	}

	if w := t.wrapped; w != nil {
		s = r.replaceWrappedSecret(s, w, own)
	}
	if t.command != "" {
		s = r.redactContinuedCommand(t.command, s)
	}
	if t.afterSecretName {
		s = r.redactVariableValue(s)
	}
	if t.pendingKey != "" { // the previous line ended in a key such as "password":
		key := `"` + t.pendingKey + `":`
		value := strings.TrimLeft(s, " \t")
		if redacted, ok := strings.CutPrefix(string(r.appendRedacted(nil, key+value)), key); ok {
			return append(append(dst, s[:len(s)-len(value)]...), redacted...)
		}
	}

	return r.appendLineAlone(dst, s)
}

// replaceWrappedSecret replaces w in s, and the line's own secrets, which may be unrecognizable without that text.
func (r *Redactor) replaceWrappedSecret(s string, w *wrappedSecret, own []aliasEntry) string {
	to := endOfValueAt(s, w.to, own)
	isTransformed := func(v aliasEntry) bool { return v.class == Secret && !strings.Contains(s, v.text) }
	if slices.ContainsFunc(own, isTransformed) { // it was decoded or has another inside, so its end is unknown
		to = len(s)
	}

	head := s[:w.from] + r.replaceValue(Secret, s[w.from:to])
	rest := s[to:]
	for _, v := range own {
		if v.class == Secret {
			rest = r.replaceWord(rest, Secret, v.text)
		}
	}
	return head + rest
}

// endOfValueAt returns the end of the value that offset at would split, or at if there is none.
func endOfValueAt(s string, at int, values []aliasEntry) int {
	for _, v := range values {
		start := max(0, at-len(v.text)+1)
		if i := strings.Index(s[start:], v.text); i >= 0 && start+i < at {
			return start + i + len(v.text)
		}
	}
	return at
}

// replaceWord replaces value wherever it appears in s other than within a longer word or an alias.
func (r *Redactor) replaceWord(s string, c Class, value string) string {
	if value == "" {
		return s
	}
	isInWord := func(i int) bool { return isWordByte(byteAt(s, i)) || byteAt(s, i) == '-' }
	startsWord := func(i int) bool { return !isInWord(i-1) || followsEscape(s, i) }

	sp := splicer{src: s}
	for to := 0; ; {
		i := strings.Index(s[to:], value)
		if i < 0 {
			return sp.finish()
		}
		from := to + i
		to = from + len(value)
		if isInWord(to) {
			continue
		}
		afterFlag := byteAt(s, from-2) == '-' && startsWord(from-2) // -pPASSWORD
		if afterFlag || startsWord(from) {
			sp.replace(from, to, r.replaceValue(c, value))
		}
	}
}

// probe returns the private values that the function redact finds, without learning them. The result is valid until
// the next call.
func (r *Redactor) probe(redact func(*Redactor)) []aliasEntry {
	if r.prober == nil {
		r.prober = r.newWorker(true)
		r.prober.learning = true
		r.prober.current = nil
	}

	table := r.prober.aliases
	clear(table.positions)
	table.entries = table.entries[:0]
	redact(r.prober)
	return table.entries
}
