package textutil

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
)

// A Cache holds a value for each of some recent texts. A new text replaces whichever has its slot, so the memory is
// bounded. The zero value is ready for use. It is not safe for concurrent use.
type Cache[V any] struct {
	slots *[1 << 10]cacheSlot[V]
}

type cacheSlot[V any] struct {
	text  []byte
	value V
}

// MaxCachedBytes is the length of the longest text that is worth caching.
const MaxCachedBytes = 512

var cacheSeed = maphash.MakeSeed()

// Lookup returns the value for a text, which must not be empty. Unless it is known, it is that of an earlier text, and
// the caller must overwrite it. The text is copied.
func (c *Cache[V]) Lookup(text []byte) (value *V, isKnown bool) {
	if c.slots == nil {
		c.slots = new([1 << 10]cacheSlot[V])
	}

	slot := &c.slots[maphash.Bytes(cacheSeed, text)%uint64(len(c.slots))]
	if isKnown = bytes.Equal(slot.text, text); !isKnown {
		slot.text = append(slot.text[:0], text...)
	}
	return &slot.value, isKnown
}

// A Shaper finds the shapes of texts. Lines that differ only in their digits have the same shape.
type Shaper struct{ buf []byte }

// Shape returns text with every digit replaced by 0. The result is valid until the next call.
func (s *Shaper) Shape(text string) []byte {
	const ones = 0x0101010101010101
	s.buf = append(append(s.buf[:0], text...), "1234567"...) // the last word must be whole
	for rest := s.buf; len(rest) >= 8; rest = rest[8:] {
		word := binary.LittleEndian.Uint64(rest)
		value := word ^ '0'*ones                                             // a digit is now below 10
		isDigit := ^(value&(0x7f*ones) + (0x80-10)*ones | value) >> 7 & ones // 1 in each such byte
		binary.LittleEndian.PutUint64(rest, word&^(isDigit*0x0f))
	}
	return s.buf[:len(text)]
}
