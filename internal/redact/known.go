package redact

import (
	"slices"
	"strings"
)

// valueIndex is a prefix index for finding known private values in free text. It yields candidate lengths, which are
// then looked up in the aliasTable.
type index struct {
	lengths map[[3]byte][]int // value lengths by three-byte prefix, longest first
	first   [256][4]uint64    // bit set of second bytes, by first byte
	low     []byte            // scratch space for the lowercase text
}

// add indexes a lowercase value of at least minSearchBytes.
func (x *index) add(v string) {
	if x.lengths == nil {
		x.lengths = map[[3]byte][]int{}
	}
	k := [3]byte{v[0], v[1], v[2]}
	all := x.lengths[k]
	if at, has := slices.BinarySearchFunc(all, len(v), func(have, want int) int { return want - have }); !has {
		x.lengths[k] = slices.Insert(all, at, len(v))
	}
	x.first[v[0]][v[1]>>6] |= 1 << (v[1] & 63)
}

// Length limits for the values that are searched for in free text. Shorter values would match too often.
const (
	shortest     = 3
	longestKnown = 512
)

// addKnownValue registers a private value, so that it is replaced wherever it appears from now on.
func (r *Redactor) spread(c Class, text string) {
	if !r.unseen(text) {
		r.seek(r.book.entry(c, text))
	}
}

// enableSearch adds v to the index of values that are replaced in free text, unless it is too generic to search for.
func (r *Redactor) seek(v *value) {
	c, text := v.class, v.text
	if v.sought || len(text) < shortest || len(text) > longestKnown || strings.Contains(text, "\n") || digits(text) && len(text) < 6 || c == IP || c == Path || c == Word || c == Secret && len(text) < 4 {
		return // ambiguous, or found by other means
	}
	exactly := false
	if !r.side && r.isCommon(text) {
		if text[0] < 'A' || text[0] > 'Z' || lower(text[1]) != text[1] {
			return
		}
		exactly = true // "Max" is a name, "max" is not
	}
	if r.book.frozen {
		r.book.late = true
		return
	}
	if v.sought, v.exactly = true, exactly; r.side { // the main redactor indexes it in mergeWorker
		return
	}
	r.known.add(folded(text))
	if !r.learn {
		r.forget()
	}
}

// replaceKnownFrom replaces known values in dst[from:]. A value that is kept for its form, such as a file name or an ID,
// may still contain a name that is known from another line.
func (r *Redactor) replaceKnownFrom(dst []byte, from int) []byte {
	s := lent(dst[from:])
	if out := r.knownValues(s); out != s {
		return append(dst[:from], out...)
	}
	return dst
}

// redactKnownValues replaces the whole-word occurrences in s of private values that were learned elsewhere.
func (r *Redactor) knownValues(s string) string {
	if r.learn || len(r.known.lengths) == 0 {
		return s
	}
	var b *strings.Builder
	last, low := 0, r.known.low[:0]
	for i := 0; i+shortest <= len(s); i++ {
		c, d := lower(s[i]), lower(s[i+1])
		if r.known.first[c][d>>6]&(1<<(d&63)) == 0 {
			continue
		}
		if i > 0 && wordByte(s[i]) && wordByte(s[i-1]) && !escaped(s, i) {
			continue
		}
		lengths := r.known.lengths[[3]byte{c, d, lower(s[i+2])}]
		if lengths == nil {
			continue
		}
		if len(low) == 0 {
			for j := range len(s) {
				low = append(low, lower(s[j]))
			}
		}
		for _, n := range lengths {
			end := i + n
			if end > len(s) || end < len(s) && wordByte(s[end]) && wordByte(s[end-1]) {
				continue
			}
			at, known := r.book.places[string(low[i:end])]
			if !known {
				continue
			}
			v := &r.book.values[at]
			if !v.sought || v.exactly && s[i:end] != v.text || r.stays(v.class, s[i:end]) || inToken(s, i, end) {
				continue
			}
			if b == nil {
				b = &strings.Builder{}
			}
			b.WriteString(s[last:i])
			b.WriteString(r.book.token(v.class, v.text))
			r.count(v.class)
			last = end
			i = end - 1
			break
		}
	}
	r.known.low = low
	if b == nil {
		return s
	}
	b.WriteString(s[last:])
	return b.String()
}

// followsEscape reports whether s[i] follows an escape such as
// or \u003e, and so may start a word.
func escaped(s string, i int) bool {
	return i >= 2 && s[i-2] == '\\' && strings.IndexByte("nrt", s[i-1]) >= 0 || i >= 6 && s[i-6] == '\\' && s[i-5] == 'u'
}

// isAliasPrefix reports whether s[i:end] is the class in an alias such as secret-4.
func inToken(s string, i, end int) bool {
	if end+1 >= len(s) || s[end] != '-' || s[end+1] < '0' || s[end+1] > '9' {
		return false
	}
	return s[i:end] == "net" || slices.Contains(builtinClasses, Class(s[i:end]))
}

func lower(c byte) byte {
	if c >= 'A' && c <= 'Z' {
		return c | 0x20
	}
	return c
}
