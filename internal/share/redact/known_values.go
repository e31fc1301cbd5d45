package redact

import (
	"slices"
	"strings"
)

// valueIndex is a prefix index for finding known private values in free text. It yields candidate lengths, which are
// then looked up in the aliasTable.
type valueIndex struct {
	lengths       map[[3]byte][]int // value lengths by three-byte prefix, longest first
	firstTwoBytes [256][4]uint64    // bit set of second bytes, by first byte
	lowerBuf      []byte            // scratch space for the lowercase text
}

// add indexes a lowercase value of at least minSearchBytes.
func (i *valueIndex) add(v string) {
	if i.lengths == nil {
		i.lengths = map[[3]byte][]int{}
	}
	k := [3]byte{v[0], v[1], v[2]}
	all := i.lengths[k]
	if at, has := slices.BinarySearchFunc(all, len(v), func(have, want int) int { return want - have }); !has {
		i.lengths[k] = slices.Insert(all, at, len(v))
	}
	i.firstTwoBytes[v[0]][v[1]>>6] |= 1 << (v[1] & 63)
}

// Length limits for the values that are searched for in free text. Shorter values would match too often.
const (
	minSearchBytes = 3
	maxSearchBytes = 512
)

// addKnownValue registers a private value, so that it is replaced wherever it appears from now on.
func (r *Redactor) addKnownValue(c Class, text string) {
	r.indexForFreeTextSearch(r.aliases.findOrInsert(c, text))
}

// indexForFreeTextSearch adds v to the index of values that are replaced in free text, unless it is too generic to
// search for.
func (r *Redactor) indexForFreeTextSearch(v *aliasEntry) {
	if v.searchable {
		return
	}

	class := v.class
	text := v.text
	tooShort := len(text) < minDistinctiveBytes(class, text)
	tooLong := len(text) > maxSearchBytes || strings.Contains(text, "\n")
	if tooShort || tooLong || class == IP {
		return // ambiguous, or found by other means
	}

	matchCase := false
	if !r.learningWorker && r.isCommonWord(text) {
		if text[0] < 'A' || text[0] > 'Z' || lowerByte(text[1]) != text[1] {
			return
		}
		matchCase = true // "Max" is a name, "max" is not
	}

	if r.aliases.readOnly {
		r.aliases.missed = true
		return
	}
	v.searchable = true
	v.matchCase = matchCase
	if r.learningWorker { // the main redactor indexes it in mergeWorker
		return
	}

	r.knownIndex.add(lowerASCII(text))
	if mayHoldChangingNumber(text) {
		r.numberIndex.add(lowerASCII(text))
	}
	if class == Secret {
		r.secretIndex.add(lowerASCII(text))
	}
	if class.isChosenName() {
		r.indexName(text)
	}
	if class == Path && isIrregularDirectory(text) {
		r.compoundIndex.add(lowerASCII(text))
	}
	if !r.learning {
		r.clearCaches()
	}
}

// minDistinctiveBytes returns the length below which text, a value of class c, could occur in free text by chance.
func minDistinctiveBytes(c Class, text string) int {
	switch {
	case isDigits(text):
		return 6 // longer than a port
	case c == Secret:
		return 4
	}
	return minSearchBytes
}

// redactKnownInTail replaces the learned private values in dst[from:] and returns the updated slice. Text that was kept
// because it looks like a file name or an ID may still contain a name that was learned from another line.
func (r *Redactor) redactKnownInTail(dst []byte, from int) []byte {
	s := borrowString(dst[from:])
	if out := r.redactKnownValues(s); out != s {
		return append(dst[:from], out...)
	}
	return dst
}

// redactKnownValues replaces the whole-word occurrences in s of private values that were learned elsewhere.
func (r *Redactor) redactKnownValues(s string) string {
	if r.mode < Standard && !r.plain { // all others are exempt
		return r.redactIndexed(&r.secretIndex, s)
	}
	return r.redactMarkedWordNames(r.redactIndexed(&r.knownIndex, s))
}

// redactIndexed replaces the whole-word occurrences in s of the values in index.
func (r *Redactor) redactIndexed(index *valueIndex, s string) string {
	sp := splicer{src: s}
	for {
		entry, from, to := r.findIndexed(index, s, sp.last)
		if entry == nil {
			return sp.finish()
		}

		alias := r.aliases.aliasFor(entry.class, entry.text) + r.keptSuffix(entry)
		startsWord := byteAt(s, from-1) != '-'
		if r.keepsPodNames && entry.class != Secret && startsWord {
			alias += deploymentSuffix(entry.text, s[to:])
		}
		if entry.class == Path && s[from] == '/' { // still an absolute path
			alias = "/" + alias
		}
		sp.replace(from, to, alias)
		r.countReplacement(entry.class)
	}
}

// findIndexed returns the first private occurrence in s[start:] of a value in index, or nil.
func (r *Redactor) findIndexed(index *valueIndex, s string, start int) (entry *aliasEntry, from, to int) {
	if r.learning || len(index.lengths) == 0 {
		return nil, 0, 0
	}

	for i := start; i+minSearchBytes <= len(s); i++ {
		c, d := lowerByte(s[i]), lowerByte(s[i+1])
		if index.firstTwoBytes[c][d>>6]&(1<<(d&63)) == 0 {
			continue
		}
		if i > 0 && isWordByte(s[i]) && isWordByte(s[i-1]) && !followsEscape(s, i) {
			continue
		}
		lengths := index.lengths[[3]byte{c, d, lowerByte(s[i+2])}]
		if lengths == nil {
			continue
		}

		low := index.lowerBuf[:0]
		for j := i; j < min(len(s), i+lengths[0]); j++ {
			low = append(low, lowerByte(s[j]))
		}
		index.lowerBuf = low

		for _, n := range lengths {
			if i+n > len(s) || endsInsideWord(s, i+n) {
				continue
			}
			at, known := r.aliases.positions[string(low[:n])]
			if known && r.isPrivateOccurrence(&r.aliases.entries[at], s, i, i+n) {
				return &r.aliases.entries[at], i, i + n
			}
		}
	}
	return nil, 0, 0
}

// endsInsideWord reports whether s[:end], which is not empty, ends in the middle of a word of s.
func endsInsideWord(s string, end int) bool {
	return end < len(s) && isWordByte(s[end]) && isWordByte(s[end-1])
}

// isPrivateOccurrence reports whether s[from:to], which equals v except in case, must be replaced.
func (r *Redactor) isPrivateOccurrence(v *aliasEntry, s string, from, to int) bool {
	if !v.searchable {
		return false
	}
	if v.matchCase && s[from:to] != v.text {
		return false // "Max" is a name, "max" is not
	}
	if r.isExempt(v.class, s[from:to]) || v.class != Secret && r.isInPublicPod(s, from, to) {
		return false
	}
	writtenByZlog := isAliasPrefix(s, from, to) || r.isOwnWord(s, from, to)
	return !writtenByZlog
}

// followsEscape reports whether s[i] follows a backslash escape such as \n or \u003e, and so may start a word.
func followsEscape(s string, i int) bool {
	if i >= 2 && s[i-2] == '\\' && strings.IndexByte("nrt", s[i-1]) >= 0 {
		return true
	}
	start := i - len(`\u003e`)
	return start >= 0 && s[start:start+2] == `\u`
}

// isAliasPrefix reports whether s[i:end] is the class in an alias such as secret-4.
func isAliasPrefix(s string, i, end int) bool {
	if end+1 >= len(s) || s[end] != '-' || !isDigit(s[end+1]) {
		return false
	}
	return s[i:end] == "net" || slices.Contains(builtinClasses, Class(s[i:end]))
}
