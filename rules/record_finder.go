package rules

import (
	"encoding/binary"
	"strings"

	"zlog/internal/multimatch"
)

// A recordFinder finds thousands of literals in one record. With that many, a blockFinder's window could hardly ever
// shift. Instead, each literal has an eight-byte anchor, and a bit set tells whether the record may have an anchor at
// each offset.
//
//	literal   …invalid edge router for session…
//	anchor            [ge route]                 the eight bytes that the fewest literals share
//
// A recordFinder is immutable and safe for concurrent use.
type recordFinder struct {
	seen  [1 << seenBits / 64]uint64 // bit set of the anchors' hashes
	start [1<<slotBits + 1]int32     // slot i is all[start[i]:start[i+1]]
	all   []anchor
	short smallFinder // literals that are shorter than an anchor
}

// A smallFinder finds a few literals of at least minLiteral bytes.
type smallFinder struct {
	texts  []literal
	filter *multimatch.Sieve // nil if there are no literals
}

func newSmallFinder(ls []literal) smallFinder {
	texts := make([]string, len(ls))
	for i, l := range ls {
		texts[i] = l.text
	}
	return smallFinder{ls, multimatch.New(texts)}
}

// find appends every occurrence of a literal in text to out.
func (f smallFinder) find(text string, out []hit) []hit {
	if f.filter == nil {
		return out
	}
	for i, at := range multimatch.Through(f.filter, text) {
		if l := &f.texts[i]; strings.HasPrefix(text[at:], l.text) {
			out = append(out, hit{at, l.owner})
		}
	}
	return out
}

type anchor struct {
	bytes uint64
	at    int // offset in the literal
	literal
}

const (
	anchorSize = 8
	seenBits   = 18 // 32 KB, with a few thousand bits set
	slotBits   = 12
)

func newRecordFinder(ls []literal) *recordFinder {
	l := &recordFinder{}
	counts := make([]uint8, 1<<16) // by hash, how often an eight-byte sequence occurs
	for _, x := range ls {
		for end := anchorSize; end <= len(x.text); end++ {
			if n := &counts[anchorHash(load8(x.text, end))>>(seenBits-16)]; *n < 255 {
				*n++
			}
		}
	}
	blocks, short := make([]anchor, 0, len(ls)), []literal(nil)
	for _, x := range ls {
		if len(x.text) < anchorSize {
			short = append(short, x)
			continue
		}
		rarest, minCount := 0, uint8(255)
		for end := anchorSize; end <= len(x.text); end++ {
			if n := counts[anchorHash(load8(x.text, end))>>(seenBits-16)]; n < minCount {
				rarest, minCount = end-anchorSize, n
			}
		}
		letters := load8(x.text, rarest+anchorSize)
		blocks = append(blocks, anchor{letters, rarest, x})
		h := anchorHash(letters)
		l.seen[h/64] |= 1 << (h % 64)
		l.start[anchorSlot(h)+1]++
	}
	for i := range l.start[1:] {
		l.start[i+1] += l.start[i]
	}
	l.short, l.all = newSmallFinder(short), make([]anchor, len(blocks))
	next := l.start
	for _, x := range blocks {
		at := &next[anchorSlot(anchorHash(x.bytes))]
		l.all[*at] = x
		*at++
	}
	return l
}

func anchorHash(letters uint64) uint64 { return letters * 0x9E3779B97F4A7C15 >> (64 - seenBits) }

func anchorSlot(hash uint64) uint64 { return hash >> (seenBits - slotBits) }

// find appends every occurrence of a literal in text to out, in no particular order.
func (l *recordFinder) find(text string, out []hit) []hit {
	out = l.short.find(text, out)
	letters := []byte(text) // the compiler avoids the copy, since it is never written
	for end := anchorSize; end <= len(letters); end++ {
		block := binary.LittleEndian.Uint64(letters[end-anchorSize : end])
		h := anchorHash(block)
		if l.seen[h/64]>>(h%64)&1 == 0 {
			continue
		}
		for i := l.start[anchorSlot(h)]; i < l.start[anchorSlot(h)+1]; i++ {
			x := &l.all[i]
			if at := end - anchorSize - x.at; x.bytes == block && at >= 0 && strings.HasPrefix(text[at:], x.text) {
				out = append(out, hit{at, x.owner})
			}
		}
	}
	return out
}
