package redact

import "strings"

// redactOnce makes one cached redaction pass over free text. It handles embedded JSON, encoded data, key-value pairs,
// patterns and known values.
func (r *Redactor) text(s string, depth int) string {
	if len(s) < 3 {
		return s
	}
	r.hear(s)
	if depth > deepest {
		return r.asItStands(s, depth)
	}
	if r.now == nil || depth > deepRemembered {
		return r.fresh(s, depth)
	}
	if out, ok := r.recall(r.seen, s); ok {
		return out
	}
	begun := r.begin()
	out := r.fresh(s, depth)
	r.remember(r.seen, s, out, begun)
	return out
}

// redactUncached is like redactOnce but bypasses the cache.
func (r *Redactor) fresh(s string, depth int) string {
	s = r.oneTimeCodes(s) // before JSON is split into members, because the context is in another member
	if at := strings.Index(s, `{"`); at >= 0 || len(s) > 1 && (s[0] == '{' || s[0] == '[') {
		if out, ok := r.embedded(s, depth); ok {
			return out
		}
	}
	s = r.unescaped(r.pemBlocks(s), depth)
	s = r.encoded(s, depth)
	s = r.pairs(s, depth)
	return r.byForm(s)
}

// redactTooDeep redacts text that is nested too deeply to parse, using only key-value pairs and patterns.
func (r *Redactor) asItStands(s string, depth int) string {
	if depth <= deepest+3 { // allow a few more levels of nested pairs
		s = r.pairs(s, depth)
	}
	return r.byForm(s)
}

// redactByPattern replaces the values in s that match a pattern of the current mode, and those that are already known.
func (r *Redactor) byForm(s string) string {
	s = r.secrets(s)
	if r.mode >= Standard {
		s = r.logons(s)
		s = r.addresses(s, false)
		s = r.phrases(s)
	}
	s = r.patterns(s)
	if r.mode >= Strict {
		s = r.strict(s)
	}
	return r.knownValues(s)
}

// redactEmbeddedJSON redacts the JSON objects and arrays in s, and the text around them. It returns false if s has
// none.
func (r *Redactor) embedded(s string, depth int) (string, bool) {
	var b strings.Builder
	last, found := 0, false
	for i := 0; i < len(s); i++ {
		if s[i] != '{' && s[i] != '[' {
			continue
		}
		if j := space(s, i+1); j >= len(s) || s[j] != '"' && (s[i] != '[' || s[j] != '{') {
			continue
		}
		end := jsonEnd(s, i, 0)
		if end < 0 {
			if s[i] == '{' && len(s)-i > 4096 {
				i += 512 // truncated; skip ahead to avoid rescanning it
			}
			continue
		}
		if s[i] == '[' && end-i < 8 {
			continue
		}
		found = true
		if i > last {
			b.WriteString(r.text(s[last:i], depth+1))
		}
		key, class := "", Class("")
		if i > 0 && (s[i-1] == ':' || s[i-1] == '=' || s[i-1] == ' ') {
			if key = keyOf(s, i); key != "" { // a key in truncated JSON or in free text
				class = r.classOf(key)
			}
		}
		if class != "" {
			b.WriteString(r.value(s[i:end], key, class, depth+1))
		} else if s[i] == '{' {
			b.Write(r.object(nil, s[i:end], scope{}, depth+1))
		} else {
			b.WriteString(r.array(s[i:end], "", "", depth+1))
		}
		last, i = end, end-1
	}
	if !found {
		return "", false
	}
	if last < len(s) {
		b.WriteString(r.text(s[last:], depth+1))
	}
	return b.String(), true
}

// keyForValueAt returns the key of the value that starts at s[i], or "" if it has none.
func keyOf(s string, i int) string {
	for i > 0 && s[i-1] == ' ' {
		i--
	}
	if i == 0 || s[i-1] != ':' && s[i-1] != '=' {
		return ""
	}
	key, _ := keyBefore(s, i-1)
	return key
}

// redactConfigPatterns replaces the matches of the patterns from the built-in and user configurations.
func (r *Redactor) patterns(s string) string {
	for i := range r.shapes {
		p := &r.shapes[i]
		if p.from > r.mode || p.compiled == nil {
			continue
		}
		s = r.replace(s, p.compiled, func(v string) string {
			if r.isToken(v) || r.keep[strings.ToLower(v)] {
				return v
			}
			if t := r.put(p.Class, v); t != v {
				return t
			}
			t := r.book.token(p.Class, v) // the pattern's mode is lower than that of its class
			r.count(p.Class)
			return t
		})
	}
	return s
}

// replaceMatches replaces each match of re in s by the result of f. If a capture group matched, only the first such
// group is replaced.
func (r *Redactor) replace(s string, re *pattern, f func(string) string) string {
	all := re.get().FindAllStringSubmatchIndex(s, -1)
	if all == nil {
		return s
	}
	var b strings.Builder
	last := 0
	for _, m := range all {
		from, to := m[0], m[1]
		for g := 2; g+1 < len(m); g += 2 {
			if m[g] >= 0 {
				from, to = m[g], m[g+1]
				break
			}
		}
		if from < last || from == to {
			continue
		}
		b.WriteString(s[last:from])
		b.WriteString(f(s[from:to]))
		last = to
	}
	b.WriteString(s[last:])
	return b.String()
}
