package parser

import "math/bits"

// jsonScanner scans JSON objects, reusing its buffers from one to the next.
type objectReader struct {
	quotes []quote
	list   []keyValue
	inner  *objectReader // for nested objects
	text   []byte        // buffer for unescaped strings
	lend   bool          // returned strings point into text, and are valid until it is reset
	ascii  bool          // the last input was pure ASCII
}

// quotePos is the offset of a quotation mark, shifted left by one. The low bit is set if the mark closes a string that
// contains escapes.
type quote int

func (q quote) at() int       { return int(q >> 1) }
func (q quote) escaped() bool { return q&1 != 0 }

const (
	ones  = 0x0101010101010101
	highs = 0x8080808080808080
)

// load8 returns the eight bytes at s[i] as a little-endian integer. It compiles to a single load.
func load8[T string | []byte](s T, i int) uint64 {
	b := s[i : i+8]
	return uint64(b[0]) | uint64(b[1])<<8 | uint64(b[2])<<16 | uint64(b[3])<<24 | uint64(b[4])<<32 | uint64(b[5])<<40 | uint64(b[6])<<48 | uint64(b[7])<<56
}

// indexQuotes stores in r.quotes the opening and closing quote of every string in s, examining 64 bytes at a time. It
// returns false for a control character, an invalid escape, an unterminated string or too many strings.
func (r *objectReader) find(s string) bool {
	q, n, escapes := r.quotes[:cap(r.quotes)], 0, quote(0)
	r.ascii = true
	for i := 0; i < len(s); {
		if n > mostQuotes {
			return false
		}
		if n+stride > len(q) {
			q = append(q, make([]quote, n+stride)...)
			q = q[:cap(q)]
		}
		from, x := min(i, len(s)-stride), sight{}
		if from < 0 {
			from, x = 0, lookAtFew(s)
		} else if quotes, plain := look(s[from : from+stride]); plain {
			x.quotes = quotes
		} else {
			x = lookClosely(s[from : from+stride])
		}
		seen := uint64(1)<<(i-from) - 1
		if x.odd&^seen != 0 && !r.odd(s[from:], x.odd&^seen) {
			return false
		}
		i = from + stride
		quotes, slashes := x.quotes&^seen, x.slashes&^seen
		if slashes == 0 {
			first := n
			for ; quotes != 0; quotes &= quotes - 1 {
				q[n] = quote(from+bits.TrailingZeros64(quotes)) << 1
				n++
			}
			if n > first {
				q[first] |= escapes
				escapes = 0
			}
			continue
		}
		begin, guarded := escapesAmong(slashes)
		for odd := guarded &^ (x.quotes | x.slashes); odd != 0; odd &= odd - 1 {
			if !isEscape(s[from+bits.TrailingZeros64(odd):]) {
				return false
			}
		}
		if begin>>(stride-1) != 0 { // the backslash escapes the first byte of the next chunk
			if !isEscape(s[i:]) {
				return false
			}
			i++
		}
		for quotes &^= guarded; ; quotes &= quotes - 1 {
			before := quotes&-quotes - 1 // the bits below the next quote; all bits if there is none
			if begin&before != 0 {
				if n&1 == 0 { // a backslash outside a string
					return false
				}
				begin, escapes = begin&^before, 1
			}
			if quotes == 0 {
				break
			}
			q[n] = quote(from+bits.TrailingZeros64(quotes))<<1 | escapes
			escapes = 0
			n++
		}
	}
	r.quotes = q[:n]
	return n&1 == 0
}

// checkNonASCII reports whether the bytes of s selected by the bit mask odd are all non-ASCII rather than control
// characters. If so, it clears r.ascii.
func (r *objectReader) odd(s string, odd uint64) bool {
	for ; odd != 0; odd &= odd - 1 {
		if s[bits.TrailingZeros64(odd)] < ' ' {
			return false
		}
	}
	r.ascii = false
	return true
}

// maxQuotes bounds the quote index, which takes eight bytes per quote and is kept between objects.
const mostQuotes = 16 << 10

// chunkBytes is the number of bytes that the scanner examines at a time, one per bit of a mask.
const stride = 64

// scanSimpleChunk returns the bit mask of the quotes in a 64-byte chunk. plain is false if the chunk contains a
// backslash, a control character or a non-ASCII byte.
func look(s string) (quotes uint64, plain bool) {
	for i := 0; i < stride; i += 8 {
		// For a byte b below 128, the high bit of 128-b is set if b is 0, and that of 159-b if b is below 32. Neither
		// subtraction borrows from the next byte.
		x := load8(s, i)
		if (x|(highs-(x^ones*'\\'))|(ones*(0x80+' '-1)-x))&highs != 0 {
			return 0, false
		}
		quotes |= (highs - (x ^ ones*'"')) & highs >> 7 * gather >> 56 << i // packs the high bits into one byte
	}
	return quotes, true
}

// chunkMasks has one bit per byte of a 64-byte chunk for each of: quotes, backslashes, and control or non-ASCII bytes.
type sight struct{ quotes, slashes, odd uint64 }

// scanChunk returns the masks for any 64-byte chunk.
func lookClosely(s string) (x sight) {
	for i := 0; i < stride; i += 8 {
		b := load8(s, i)
		beyond := b & highs
		b &^= highs
		odd := (ones*(0x80+' '-1)-b)&highs | beyond
		x.odd |= odd >> 7 * gather >> 56 << i
		x.slashes |= (highs - (b ^ ones*'\\')) & highs &^ beyond >> 7 * gather >> 56 << i
		x.quotes |= (highs - (b ^ ones*'"')) & highs &^ beyond >> 7 * gather >> 56 << i
	}
	return x
}

// scanShortChunk is scanChunk for fewer than 64 bytes.
func lookAtFew(s string) sight {
	var all [stride]byte
	x := lookClosely(string(all[:copy(all[:], s)+stride-len(s)]))
	x.odd &= 1<<len(s) - 1
	return x
}

// packBits is the multiplier that moves the lowest bit of each of eight bytes into the top byte of the product.
const gather = 1<<56 | 1<<49 | 1<<42 | 1<<35 | 1<<28 | 1<<21 | 1<<14 | 1<<7

// findEscapes takes a bit mask of backslashes and returns the masks of those that start an escape and of the bytes that
// they escape. In a run of backslashes, every other one starts an escape. Carry propagation finds the end of each run,
// as in Langdale and Lemire's simdjson.
func escapesAmong(slashes uint64) (begin, guarded uint64) {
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
		return guards[s[0]]
	}
	return len(s) >= 5 && isHex(s[1]) && isHex(s[2]) && isHex(s[3]) && isHex(s[4])
}

// singleByteEscapes is the set of bytes that form a complete JSON escape after a backslash.
var guards = [256]bool{'"': true, '\\': true, '/': true, 'b': true, 'f': true, 'n': true, 'r': true, 't': true}

func isHex(c byte) bool { return isDigit(c) || c|0x20 >= 'a' && c|0x20 <= 'f' }
