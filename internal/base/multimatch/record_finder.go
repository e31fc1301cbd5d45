package multimatch

import (
	"encoding/binary"
	"slices"
	"strings"
)

// A RecordFinder finds thousands of literals in one record. With that many, a BlockFinder's window could hardly ever
// shift. Instead, each literal has an eight-byte anchor, and a bit set tells whether the record may have an anchor at
// each offset.
//
//	literal   …invalid edge router for session…
//	anchor            [ge route]                 the eight bytes that the fewest literals share
//
// A RecordFinder is immutable and safe for concurrent use.
type RecordFinder struct {
	seen  [1 << seenBits / 64]uint64 // bit set of the anchors' hashes
	start [1<<slotBits + 1]int32     // slot i is all[start[i]:start[i+1]]
	all   []anchor
	short SmallFinder // literals that are shorter than an anchor
}

// A SmallFinder finds a few literals, which must not be empty.
type SmallFinder struct {
	texts  []Literal
	filter *Filter   // nil if there are no texts
	tiny   []Literal // these are searched for one by one, because the filter would have to sample every byte
}

// NewSmallFinder returns a finder for ls.
func NewSmallFinder(ls []Literal) SmallFinder {
	var f SmallFinder
	var texts []string
	for _, l := range ls {
		if len(l.Text) <= MinLiteral {
			f.tiny = append(f.tiny, l)
		} else {
			f.texts = append(f.texts, l)
			texts = append(texts, l.Text)
		}
	}
	f.filter = New(texts)
	return f
}

// Find appends every occurrence of a literal in text to out.
func (f *SmallFinder) Find(text string, out []Hit) []Hit {
	for _, l := range f.tiny {
		for at := 0; at < len(text); at++ {
			skip := strings.Index(text[at:], l.Text)
			if skip < 0 {
				break
			}
			at += skip
			out = append(out, Hit{at, l.Owner})
		}
	}

	if f.filter == nil {
		return out
	}
	for i, at := range Candidates(f.filter, text) {
		if l := &f.texts[i]; strings.HasPrefix(text[at:], l.Text) {
			out = append(out, Hit{at, l.Owner})
		}
	}
	return out
}

// An anchor is the part of a literal by which a RecordFinder recognizes it.
type anchor struct {
	bytes uint64
	at    int // offset in the literal
	Literal
}

const (
	anchorSize = 8
	seenBits   = 18 // 32 KB, with a few thousand bits set
	slotBits   = 12
)

// NewRecordFinder returns a finder for literals, which must be at least MinLiteral bytes long.
func NewRecordFinder(literals []Literal) *RecordFinder {
	f := &RecordFinder{}

	counts := make([]uint8, 1<<16) // by hash, how often an eight-byte sequence occurs
	for _, literal := range literals {
		for end := anchorSize; end <= len(literal.Text); end++ {
			if n := &counts[anchorHash(load8(literal.Text, end))>>(seenBits-16)]; *n < 255 {
				*n++
			}
		}
	}

	anchors := make([]anchor, 0, len(literals))
	var short []Literal
	for _, literal := range literals {
		if len(literal.Text) < anchorSize {
			short = append(short, literal)
			continue
		}

		rarest, minCount := 0, uint8(255)
		for end := anchorSize; end <= len(literal.Text); end++ {
			if n := counts[anchorHash(load8(literal.Text, end))>>(seenBits-16)]; n < minCount {
				rarest, minCount = end-anchorSize, n
			}
		}

		letters := load8(literal.Text, rarest+anchorSize)
		anchors = append(anchors, anchor{letters, rarest, literal})
		h := anchorHash(letters)
		f.seen[h/64] |= 1 << (h % 64)
		f.start[anchorSlot(h)+1]++
	}

	for i := range f.start[1:] {
		f.start[i+1] += f.start[i]
	}

	f.short = NewSmallFinder(short)
	f.all = make([]anchor, len(anchors))
	next := f.start
	for _, a := range anchors {
		at := &next[anchorSlot(anchorHash(a.bytes))]
		f.all[*at] = a
		*at++
	}
	return f
}

// Anchors returns the substring by which f recognizes each literal, with the literal's owner. A finder that is built
// from the anchors finds a superset of the hits, and is faster to build.
func (f *RecordFinder) Anchors() []Literal {
	anchors := slices.Concat(f.short.texts, f.short.tiny)
	for _, a := range f.all {
		anchors = append(anchors, Literal{a.Text[a.at : a.at+anchorSize], a.Owner})
	}
	return anchors
}

func anchorHash(letters uint64) uint64 { return letters * 0x9E3779B97F4A7C15 >> (64 - seenBits) }

func anchorSlot(hash uint64) uint64 { return hash >> (seenBits - slotBits) }

// Find appends every occurrence of a literal in text to out, in no particular order.
func (f *RecordFinder) Find(text string, out []Hit) []Hit {
	out = f.short.Find(text, out)
	letters := []byte(text) // the compiler avoids the copy, since it is never written
	for end := anchorSize; end <= len(letters); end++ {
		block := binary.LittleEndian.Uint64(letters[end-anchorSize : end])
		h := anchorHash(block)
		if f.seen[h/64]>>(h%64)&1 == 0 {
			continue
		}
		for i := f.start[anchorSlot(h)]; i < f.start[anchorSlot(h)+1]; i++ {
			x := &f.all[i]
			if at := end - anchorSize - x.at; x.bytes == block && at >= 0 && strings.HasPrefix(text[at:], x.Text) {
				out = append(out, Hit{at, x.Owner})
			}
		}
	}
	return out
}
