// Package multimatch quickly finds the positions at which any of a set of literals may occur in a text.
package multimatch

import (
	"iter"
	"math"
	"math/bits"
)

// Filter is a prefilter for a set of literals. It samples four bytes (a 4-gram) of its input every stride bytes. The
// stride is short enough that every occurrence of a literal contains a sample. A Filter is immutable and safe for
// concurrent use.
//
//	text     dial tcp 10.0.0.1: i/o timeout      sampled every stride bytes
//	         ····  ····  ····  ····  ····
//	literal  broken pipe                         indexed: each 4-gram that starts in its first stride bytes
type Filter struct {
	stride int
	shift  int
	bitmap []uint64                  // one bit per hash of a 4-gram; rejects most samples without a map lookup
	grams  map[uint32][]gramPosition // the positions of each 4-gram in the literals
}

// gramPosition is the location of a 4-gram: the index of a literal and the offset in that literal.
type gramPosition struct{ literal, offset int }

// bitsPerGram is the size of Filter.bitmap per indexed 4-gram. One sample in that many needs a map lookup in vain.
const bitsPerGram = 512

// New returns a Filter for literals. It returns nil if there are none or if one is shorter than four bytes, in which
// case the caller must search without a filter.
func New(literals []string) *Filter {
	s := &Filter{stride: math.MaxInt, grams: map[uint32][]gramPosition{}}
	for _, t := range literals {
		s.stride = min(s.stride, len(t)-3)
	}
	if s.stride < 1 || len(literals) == 0 {
		return nil
	}

	size := max(6, bits.Len(uint(bitsPerGram*len(literals)*s.stride-1)))
	s.shift = 32 - size
	s.bitmap = make([]uint64, 1<<size/64)

	for i, t := range literals {
		for end := 4; end < 4+s.stride; end++ {
			x := gramBefore(t, end)
			h := hash(x, s.shift)
			s.bitmap[h/64] |= 1 << (h % 64)
			s.grams[x] = append(s.grams[x], gramPosition{i, end - 4})
		}
	}
	return s
}

func hash(x uint32, shift int) uint32 { return x * 0x9E3779B1 >> (shift & 31) }

// gramBefore returns the four bytes of text before end as an integer. It compiles to a single load.
func gramBefore[T string | []byte](text T, end int) uint32 {
	b := text[end-4 : end]
	return uint32(b[0]) | uint32(b[1])<<8 | uint32(b[2])<<16 | uint32(b[3])<<24
}

// Candidates yields the index and start offset of each literal that may occur in text. There are false positives but no
// false negatives. s must not be nil.
func Candidates[T string | []byte](s *Filter, text T) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		bitmap := s.bitmap
		shift := s.shift
		stride := s.stride
		for end := 4; end <= len(text); end += stride {
			x := gramBefore(text, end)
			if h := hash(x, shift); bitmap[h/64]>>(h%64)&1 == 0 {
				continue
			}
			for _, p := range s.grams[x] {
				if at := end - 4 - p.offset; at >= 0 && !yield(p.literal, at) {
					return
				}
			}
		}
	}
}
