package redact

import "strings"

// redactOnce makes one cached redaction pass over free text. It handles embedded JSON, encoded data, key-value pairs,
// patterns and known values.
func (r *Redactor) redactOnce(s string, depth int) string {
	if len(s) < 3 {
		return s
	}
	if depth > maxDepth {
		return r.redactTooDeep(s, depth)
	}
	if depth > maxCachedDepth {
		return r.redactUncached(s, depth)
	}

	if out, ok := r.lookupCache(r.textCache, s); ok {
		return out
	}
	start := r.newCheckpoint()
	out := r.redactUncached(s, depth)
	r.storeCache(r.textCache, s, out, start)
	return out
}

// redactUncached makes one redaction pass over the free text s without using the cache.
func (r *Redactor) redactUncached(s string, depth int) string {
	s = r.redactOneTimeCodes(s) // before JSON is split into members, because the context is in another member
	startsLikeJSON := len(s) > 1 && (s[0] == '{' || s[0] == '[')
	if startsLikeJSON || strings.Contains(s, `{"`) {
		if out, ok := r.redactEmbeddedJSON(s, depth); ok {
			return out
		}
	}

	s = r.redactHexEscaped(r.redactSecretCommands(r.redactPEM(s), depth), depth)
	s, done := r.redactHTMLQuoted(s, depth)
	if done {
		return s
	}
	s = r.redactCompoundNames(r.redactEncoded(s, depth))
	s = r.redactPairs(s, depth)
	return r.redactByPattern(s)
}

// redactTooDeep redacts text that is nested too deeply to parse, using only key-value pairs and patterns.
func (r *Redactor) redactTooDeep(s string, depth int) string {
	if depth <= maxDepth+3 { // allow a few more levels of nested pairs
		s = r.redactPairs(s, depth)
	}
	return r.redactByPattern(s)
}

// redactByPattern replaces the values in s that match a pattern of the current mode, and those that are already known.
func (r *Redactor) redactByPattern(s string) string {
	s = r.redactLabeledSecrets(r.redactSecrets(s))
	if r.mode >= Standard {
		s = r.redactWindowsAccounts(s)
		s = r.redactAddresses(s, false)
		s = r.redactNamesInProse(s)
	}
	s = r.redactConfigPatterns(s)
	if r.mode >= Strict {
		s = r.redactPodsIDsAndPaths(s)
	}
	return r.redactKnownValues(s)
}

// redactEmbeddedJSON redacts the JSON objects and arrays in s, and the text around them. It returns false if s has
// none.
func (r *Redactor) redactEmbeddedJSON(s string, depth int) (string, bool) {
	out := r.jsonBuf[:0]
	r.jsonBuf = nil // nested calls must not share the buffer
	defer func() { r.jsonBuf = out }()

	last := 0
	for i := 0; i < len(s); i++ {
		if s[i] != '{' && s[i] != '[' {
			continue
		}
		first := byteAt(s, skipSpace(s, i+1))
		isListOfObjects := s[i] == '[' && first == '{'
		if first != '"' && !isListOfObjects {
			continue // brackets in a message, as in ch{ctrl} or service[wiki]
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
		if i > last {
			out = append(out, r.redactOnce(s[last:i], depth+1)...)
		}

		key := ""
		class := Class("")
		if previous := byteAt(s, i-1); previous == ':' || previous == '=' || previous == ' ' {
			key = keyForValueAt(s, i)
			if key != "" { // a key in truncated JSON or in free text
				class = r.classOf(key)
			}
		}

		if class != "" {
			out = append(out, r.redactJSONValue(s[i:end], key, class, depth+1)...)
		} else if s[i] == '{' {
			out = r.appendObject(out, s[i:end], objectContext{}, depth+1)
		} else {
			out = append(out, r.redactArray(s[i:end], "", "", depth+1)...)
		}
		last = end
		i = end - 1
	}

	if last == 0 {
		return "", false
	}
	if last < len(s) {
		out = append(out, r.redactOnce(s[last:], depth+1)...)
	}
	if string(out) == s {
		return s, true // the common case needs no copy
	}
	return string(out), true
}

// keyForValueAt returns the key of the value that starts at s[i], or "" if it has none.
func keyForValueAt(s string, i int) string {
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
func (r *Redactor) redactConfigPatterns(s string) string {
	for i := range r.configPatterns {
		p := &r.configPatterns[i]
		if p.minMode > r.mode || p.compiled == nil {
			continue
		}
		s = r.replaceMatches(s, p.compiled, func(v string) string {
			if r.isAlias(v) || p.Class != Secret && r.allowedValues[strings.ToLower(v)] {
				return v
			}
			if alias := r.replaceValue(p.Class, v); alias != v {
				return alias
			}
			alias := r.aliases.aliasFor(p.Class, v) // the pattern's mode is lower than that of its class
			r.countReplacement(p.Class)
			return alias
		})
	}
	return s
}

// replaceMatches replaces each match of re in s by the result of f. If a capture group matched, only the first such
// group is replaced.
func (r *Redactor) replaceMatches(s string, re *lazyRegexp, f func(string) string) string {
	sp := splicer{src: s}
	for _, m := range re.findAll(s) {
		from, to := m[0], m[1]
		for g := 2; g+1 < len(m); g += 2 {
			if m[g] >= 0 {
				from, to = m[g], m[g+1]
				break
			}
		}

		if from >= sp.last && from < to {
			sp.replace(from, to, f(s[from:to]))
		}
	}
	return sp.finish()
}
