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
type lookup struct {
	seen  [1 << seenBits / 64]uint64 // bit set of the anchors' hashes
	start [1<<slotBits + 1]int32     // slot i is all[start[i]:start[i+1]]
	all   []block
	few   handful // literals that are shorter than an anchor
}

// A smallFinder finds a few literals of at least minLiteral bytes.
type handful struct {
	texts []literal
	sieve *multimatch.Sieve // nil if there are no literals
}

func newHandful(ls []literal) handful {
	texts := make([]string, len(ls))
	for i, l := range ls {
		texts[i] = l.text
	}
	return handful{ls, multimatch.New(texts)}
}

// find appends every occurrence of a literal in text to out.
func (f handful) find(text string, out []hit) []hit {
	if f.sieve == nil {
		return out
	}
	for i, at := range multimatch.Through(f.sieve, text) {
		if l := &f.texts[i]; strings.HasPrefix(text[at:], l.text) {
			out = append(out, hit{at, l.owner})
		}
	}
	return out
}

type block struct {
	letters uint64
	at      int // offset in the literal
	literal
}

const (
	blockSize = 8
	seenBits  = 18 // 32 KB, with a few thousand bits set
	slotBits  = 12
)

func newLookup(ls []literal) *lookup {
	l := &lookup{}
	often := make([]uint8, 1<<16) // by hash, how often an eight-byte sequence occurs
	for _, x := range ls {
		for end := blockSize; end <= len(x.text); end++ {
			if n := &often[hashOf(load8(x.text, end))>>(seenBits-16)]; *n < 255 {
				*n++
			}
		}
	}
	blocks, short := make([]block, 0, len(ls)), []literal(nil)
	for _, x := range ls {
		if len(x.text) < blockSize {
			short = append(short, x)
			continue
		}
		rarest, least := 0, uint8(255)
		for end := blockSize; end <= len(x.text); end++ {
			if n := often[hashOf(load8(x.text, end))>>(seenBits-16)]; n < least {
				rarest, least = end-blockSize, n
			}
		}
		letters := load8(x.text, rarest+blockSize)
		blocks = append(blocks, block{letters, rarest, x})
		h := hashOf(letters)
		l.seen[h/64] |= 1 << (h % 64)
		l.start[slotOf(h)+1]++
	}
	for i := range l.start[1:] {
		l.start[i+1] += l.start[i]
	}
	l.few, l.all = newHandful(short), make([]block, len(blocks))
	next := l.start
	for _, x := range blocks {
		at := &next[slotOf(hashOf(x.letters))]
		l.all[*at] = x
		*at++
	}
	return l
}

func hashOf(letters uint64) uint64 { return letters * 0x9E3779B97F4A7C15 >> (64 - seenBits) }

func slotOf(hash uint64) uint64 { return hash >> (seenBits - slotBits) }

// find appends every occurrence of a literal in text to out, in no particular order.
func (l *lookup) find(text string, out []hit) []hit {
	out = l.few.find(text, out)
	letters := []byte(text) // the compiler avoids the copy, since it is never written
	for end := blockSize; end <= len(letters); end++ {
		block := binary.LittleEndian.Uint64(letters[end-blockSize : end])
		h := hashOf(block)
		if l.seen[h/64]>>(h%64)&1 == 0 {
			continue
		}
		for i := l.start[slotOf(h)]; i < l.start[slotOf(h)+1]; i++ {
			x := &l.all[i]
			if at := end - blockSize - x.at; x.letters == block && at >= 0 && strings.HasPrefix(text[at:], x.text) {
				out = append(out, hit{at, x.owner})
			}
		}
	}
	return out
}
