package parser

import "math/bits"

// jsonScanner scans JSON objects, reusing its buffers from one to the next.
type jsonScanner struct {
	quotes       []quotePos
	fieldBuf     []jsonField
	inner        *jsonScanner // for nested objects
	text         []byte       // buffer for unescaped strings
	reuseBuffers bool         // returned strings point into text, and are valid until it is reset
	ascii        bool         // the last input was pure ASCII
}

// quotePos is the offset of a quotation mark, shifted left by one. The low bit is set if the mark closes a string that
// contains escapes.
type quotePos int

func (q quotePos) offset() int   { return int(q >> 1) }
func (q quotePos) escaped() bool { return q&1 != 0 }

const (
	lowBits  = 0x0101010101010101
	highBits = 0x8080808080808080
)

// load8 returns the eight bytes at s[i] as a little-endian integer. It compiles to a single load.
func load8[T string | []byte](s T, i int) uint64 {
	b := s[i : i+8]
	return uint64(b[0]) | uint64(b[1])<<8 | uint64(b[2])<<16 | uint64(b[3])<<24 |
		uint64(b[4])<<32 | uint64(b[5])<<40 | uint64(b[6])<<48 | uint64(b[7])<<56
}

// indexQuotes stores in j.quotes the opening and closing quote of every string in s, examining 64 bytes at a time. It
// returns false for a control character, an invalid escape, an unterminated string or too many strings.
func (j *jsonScanner) indexQuotes(s string) bool {
	index := j.quotes[:cap(j.quotes)]
	n := 0                 // quotes found so far
	escapes := quotePos(0) // 1 if the open string contains an escape
	j.ascii = true

	for i := 0; i < len(s); {
		if n > maxQuotes {
			return false
		}
		if n+chunkBytes > len(index) {
			index = append(index, make([]quotePos, n+chunkBytes)...)
			index = index[:cap(index)]
		}

		// The last chunk overlaps the previous one, whose bytes are masked out with seen.
		from := min(i, len(s)-chunkBytes)
		var masks chunkMasks
		if from < 0 {
			from = 0
			masks = scanShortChunk(s)
		} else if quotes, plain := scanSimpleChunk(s[from : from+chunkBytes]); plain {
			masks.quotes = quotes
		} else {
			masks = scanChunk(s[from : from+chunkBytes])
		}

		seen := uint64(1)<<(i-from) - 1
		if masks.special&^seen != 0 && !j.acceptNonASCIIBytes(s[from:], masks.special&^seen) {
			return false
		}
		i = from + chunkBytes

		quotes, slashes := masks.quotes&^seen, masks.slashes&^seen
		if slashes == 0 {
			first := n
			for ; quotes != 0; quotes &= quotes - 1 {
				index[n] = quotePos(from+bits.TrailingZeros64(quotes)) << 1
				n++
			}
			if n > first {
				index[first] |= escapes
				escapes = 0
			}
			continue
		}

		// Validate the escapes.
		begin, escaped := findEscapes(slashes)
		for odd := escaped &^ (masks.quotes | masks.slashes); odd != 0; odd &= odd - 1 {
			if !isEscape(s[from+bits.TrailingZeros64(odd):]) {
				return false
			}
		}
		if begin>>(chunkBytes-1) != 0 { // the backslash escapes the first byte of the next chunk
			if !isEscape(s[i:]) {
				return false
			}
			i++
		}

		// Store the quotes that are not escaped.
		for quotes &^= escaped; ; quotes &= quotes - 1 {
			before := quotes&-quotes - 1 // the bits below the next quote; all bits if there is none
			if begin&before != 0 {
				if n&1 == 0 { // a backslash outside a string
					return false
				}
				begin &^= before
				escapes = 1
			}
			if quotes == 0 {
				break
			}
			index[n] = quotePos(from+bits.TrailingZeros64(quotes))<<1 | escapes
			escapes = 0
			n++
		}
	}

	j.quotes = index[:n]
	return n&1 == 0
}

// acceptNonASCIIBytes reports whether the bytes of s selected by mask are all non-ASCII rather than control
// characters. If so, it clears j.ascii.
func (j *jsonScanner) acceptNonASCIIBytes(s string, mask uint64) bool {
	for ; mask != 0; mask &= mask - 1 {
		if s[bits.TrailingZeros64(mask)] < ' ' {
			return false
		}
	}
	j.ascii = false
	return true
}

// maxQuotes bounds the quote index, which takes eight bytes per quote and is kept between objects.
const maxQuotes = 16 << 10

// chunkBytes is the number of bytes that the scanner examines at a time, one per bit of a mask.
const chunkBytes = 64

// scanSimpleChunk returns the bit mask of the quotes in a 64-byte chunk. plain is false if the chunk contains a
// backslash, a control character or a non-ASCII byte.
func scanSimpleChunk(s string) (quotes uint64, plain bool) {
	for i := 0; i < chunkBytes; i += 8 {
		// For a byte b below 128, the high bit of 128-b is set if b is 0, and that of 159-b if b is below 32. Neither
		// subtraction borrows from the next byte.
		x := load8(s, i)
		if (x|(highBits-(x^lowBits*'\\'))|(lowBits*(0x80+' '-1)-x))&highBits != 0 {
			return 0, false
		}
		quotes |= (highBits - (x ^ lowBits*'"')) & highBits >> 7 * byteLowBitsMultiplier >> 56 << i
	}
	return quotes, true
}

// chunkMasks has one bit per byte of a 64-byte chunk for each of: quotes, backslashes, and control or non-ASCII bytes.
type chunkMasks struct{ quotes, slashes, special uint64 }

// scanChunk returns the bit masks of the quotes, backslashes and control or non-ASCII bytes in a 64-byte chunk.
func scanChunk(s string) (x chunkMasks) {
	for i := 0; i < chunkBytes; i += 8 {
		b := load8(s, i)
		beyond := b & highBits
		b &^= highBits
		odd := (lowBits*(0x80+' '-1)-b)&highBits | beyond
		x.special |= odd >> 7 * byteLowBitsMultiplier >> 56 << i
		x.slashes |= (highBits - (b ^ lowBits*'\\')) & highBits &^ beyond >> 7 * byteLowBitsMultiplier >> 56 << i
		x.quotes |= (highBits - (b ^ lowBits*'"')) & highBits &^ beyond >> 7 * byteLowBitsMultiplier >> 56 << i
	}
	return x
}

// scanShortChunk returns the bit masks of the quotes, backslashes and control or non-ASCII bytes in a chunk of fewer
// than 64 bytes.
func scanShortChunk(s string) chunkMasks {
	var all [chunkBytes]byte
	x := scanChunk(string(all[:copy(all[:], s)+chunkBytes-len(s)]))
	x.special &= 1<<len(s) - 1
	return x
}

// byteLowBitsMultiplier is the multiplier that moves the lowest bit of each of eight bytes into the top byte of the
// product.
const byteLowBitsMultiplier = 1<<56 | 1<<49 | 1<<42 | 1<<35 | 1<<28 | 1<<21 | 1<<14 | 1<<7

// findEscapes takes a bit mask of backslashes and returns the masks of those that start an escape and of the bytes that
// they escape. In a run of backslashes, every other one starts an escape. Carry propagation finds the end of each run,
// as in Langdale and Lemire's simdjson.
func findEscapes(slashes uint64) (begin, escaped uint64) {
	const odd = 0xaaaaaaaaaaaaaaaa
	ends := (slashes<<1 | odd) - slashes ^ odd
	return ends & slashes, ends ^ slashes
}

// isEscape reports whether s, the text after a backslash, starts with a valid JSON escape.
func isEscape(s string) bool {
	switch {
	case s == "":
		return false
	case s[0] != 'u':
		return singleByteEscapes[s[0]]
	}
	return len(s) >= 5 && isHex(s[1]) && isHex(s[2]) && isHex(s[3]) && isHex(s[4])
}

// singleByteEscapes is the set of bytes that form a complete JSON escape after a backslash.
var singleByteEscapes = [256]bool{
	'"': true, '\\': true, '/': true, 'b': true, 'f': true, 'n': true, 'r': true, 't': true,
}

func isHex(c byte) bool { return isDigit(c) || c|0x20 >= 'a' && c|0x20 <= 'f' }
