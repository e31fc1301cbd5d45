package redact

import "strings"

// What is known to name nobody: numbers, times, versions, ids that a program drew by itself, and the words that OpenZiti's texts and
// plain English are made of.

// figure says whether a value is a number, a span or a point of time, a version, or a truth: it begins with a digit, and what follows are
// digits, signs and units. An IP address is none, and neither is a number as long as a telephone's.
func figure(v string) bool {
	switch v {
	case "", "true", "false", "nil", "<nil>", "null", "none", "-", "[]", "{}", "map[]":
		return true
	}
	if hex, ok := strings.CutPrefix(strings.TrimPrefix(v, "+"), "0x"); ok { // a pointer, an offset
		return strings.Trim(hex, "0123456789abcdefABCDEF") == ""
	}
	if len(v) == 8 && v[0] == 'g' && strings.Trim(v[1:], "0123456789abcdef") == "" && strings.ContainsAny(v, "0123456789") { // a commit
		return true
	}
	i := 0
	if len(v) < 7 && v[0] == ':' { // a port
		i = 1
	}
	for i < len(v) && strings.IndexByte("v+-#.", v[i]) >= 0 {
		i++
	}
	if i == len(v) || i > 1 || v[i] < '0' || v[i] > '9' {
		return false
	}
	if len(v) > 18 && len(v) < 64 && v[i+4] == '-' && v[i+7] == '-' { // 2026-11-22T19:32:09.475Z, 2026-11-22 19:32:09 +0000 UTC m=+0.01
		return strings.Trim(v, "0123456789-:.+TZUCmMSE= ") == ""
	}
	digits, run, letters, dots := 0, 0, 0, 0
	for ; i < len(v); i++ {
		switch c := v[i]; {
		case c >= '0' && c <= '9':
			digits++
			run++
			if run > 8 && letters == 0 && dots == 0 || run > 12 {
				return false
			}
			continue
		case c == '.':
			dots++
		case strings.IndexByte("hmsunµ\xc2%", c) >= 0: // 30m0s, 288.996ms, 12µs, 40%
			letters++
		case c == ':' && i == 2 || c == ':' && i == 5: // 19:32:09
		case c == '-' && dots == 2 && strings.HasPrefix(v[i:], "-pre") || c == '-' && dots == 2 && strings.HasPrefix(v[i:], "-rc"):
			return len(v)-i < 8
		default:
			return false
		}
		run = 0
	}
	return dots < 3 && letters < 8
}

// drawn says whether an id was drawn by a program rather than chosen by somebody: 3waMmq7w7, 40X2wPSbvVMiIuHE7N4J6J, a UUID, a hash.
// What a person writes has few changes between small letters, capitals and digits, or words in it.
func drawn(v string) bool {
	switch {
	case len(v) == 36 && v[8] == '-' && v[13] == '-' && v[18] == '-' && v[23] == '-':
		return strings.Trim(v, "0123456789abcdefABCDEF-") == ""
	case len(v) == 25 && v[0] == 'c':
		return strings.Trim(v, "0123456789abcdefghijklmnopqrstuvwxyz") == "" && strings.ContainsAny(v, "0123456789")
	case len(v) < 8 || len(v) > 64:
		return false
	case len(v) >= 12 && strings.Trim(v, "0123456789abcdef") == "" && strings.ContainsAny(v, "0123456789"):
		return true
	case len(v) > 24:
		return false
	}
	last, changes, word, longest, vowel := byte(other), 0, 0, 0, false
	for i := 0; i < len(v); i++ {
		kind := kinds[v[i]]
		if kind == none {
			return false
		}
		is := kind &^ aVowel
		begins := last == capital && is == small && word == 1 // a word's first letter
		if is != last && !begins {
			if is != other && last != other {
				changes++
			}
			word, vowel = 0, false
		}
		last = is
		if last == small || last == capital {
			word++
			if vowel = vowel || kind&aVowel != 0; vowel {
				longest = max(longest, word)
			}
		}
	}
	return changes >= 3 && longest < 5 || changes == 2 && longest < 3 || len(v) > 20 && changes >= 8 && longest < 7 // in a long one chance writes a word
}

// The kinds of letters that an id is made of.
const (
	none = iota // in no id
	other
	small
	capital
	digit
	aVowel = 8
)

var kinds = func() (k [256]byte) {
	for _, of := range []struct {
		letters string
		kind    byte
	}{{".-_", other}, {"bcdfghjklmnpqrstvwxz", small}, {"BCDFGHJKLMNPQRSTVWXZ", capital}, {"0123456789", digit}, {"aeiouy", small | aVowel}, {"AEIOUY", capital | aVowel}} {
		for _, c := range []byte(of.letters) {
			k[c] = of.kind
		}
	}
	return k
}()

// hash says whether an id that was drawn is one of SHA-1 or SHA-256, by its length.
func hash(v string) bool { return len(v) == 40 || len(v) == 64 }

// knows says whether a word names nobody: each part of it is a word that zlog knows, or a number. CreateCircuit, pool.listener.link and
// edge-router-7 have several.
func (r *Redactor) knows(word string) bool {
	for i := 0; i < len(word); {
		if word[i] >= 0x80 {
			return false
		}
		end := lettersEnd(word, i)
		if end == i {
			i++
			continue
		}
		if !r.knowsLetters(word[i:end]) {
			return false
		}
		i = end
	}
	return true
}

// knowsLetters is knows for letters alone. If they are no word, each capital may begin one.
func (r *Redactor) knowsLetters(s string) bool {
	if len(s) < 2 || r.isCommon(s) {
		return true
	}
	from := 0
	for i := 1; i <= len(s); i++ {
		if i < len(s) && (s[i] >= 'a' || s[i-1] < 'a' && (i+1 == len(s) || s[i+1] < 'a')) {
			continue
		}
		if from == 0 && i == len(s) || i-from > 1 && !r.isCommon(s[from:i]) {
			return false
		}
		from = i
	}
	return true
}

// isCommon says whether a word is one that zlog knows, in capitals or not.
func (r *Redactor) isCommon(word string) bool {
	var low [32]byte
	if len(word) > len(low) {
		return false
	}
	for i := range len(word) {
		low[i] = lower(word[i])
	}
	return r.common[string(low[:len(word)])]
}

// lettersEnd gives the end of the letters from i on.
func lettersEnd(s string, i int) int {
	for i < len(s) && s[i]|0x20 >= 'a' && s[i]|0x20 <= 'z' {
		i++
	}
	return i
}

// knowsAll says whether a value consists of words that name nobody.
func (r *Redactor) knowsAll(v string) bool {
	for w := range strings.FieldsSeq(v) {
		if !figure(w) && !r.knows(w) {
			return false
		}
	}
	return v != ""
}

// saysNothing says whether a value is a state or a type rather than a name: known words without a number, a pattern, or host.v1.
func (r *Redactor) saysNothing(v string) bool {
	return r.knowsAll(v) && (!strings.ContainsAny(v, "0123456789") || strings.ContainsAny(v, "*/") || configType.get().MatchString(v))
}
