package event

// KindPeriod is the number of seconds after which a kind of record counts as novel again; see Event.Novel.
const KindPeriod = 3600

// RecentKinds remembers the hashes of recent kinds of record. It forgets one when another needs its place, so a kind
// can be reported as new more than once. The zero value is empty.
type RecentKinds [1 << 11]uint64

// Has reports whether a hash is remembered.
func (r *RecentKinds) Has(hash uint64) bool { return r[hash>>53] == hash }

// Add remembers a hash, and reports whether it is new.
func (r *RecentKinds) Add(hash uint64) bool {
	isNew := !r.Has(hash)
	r[hash>>53] = hash
	return isNew
}

const hashPrime = 0x9e3779b97f4a7c15

// HashLetters adds text to a hash. Digits, spaces and most punctuation all count as the same character.
func HashLetters(hash uint64, text string) uint64 {
	for at := 8; at < len(text); at += 8 {
		hash = mix(hash, onlyLetters(load8(text[at-8:at])))
	}
	return mix(hash, onlyLetters(lastWord(text)))
}

// HashText adds all of text to a hash.
func HashText(hash uint64, text string) uint64 {
	for at := 8; at < len(text); at += 8 {
		hash = mix(hash, load8(text[at-8:at]))
	}
	return mix(hash, lastWord(text))
}

// HashPeriod adds to a hash the period that contains a Unix time.
func HashPeriod(hash uint64, seconds int64) uint64 { return mix(hash, uint64(seconds/KindPeriod)) }

func mix(hash, word uint64) uint64 { return (hash ^ hash>>29 ^ word) * hashPrime }

// onlyLetters clears the bytes of a word that lack bit 6, which every ASCII letter has.
func onlyLetters(word uint64) uint64 {
	const lowBits = 0x0101010101010101
	return word & (word >> 6 & lowBits * 0xff)
}

// load8 returns the first eight bytes of s as a number. It compiles to a single load.
func load8(s string) uint64 {
	_ = s[7]
	return uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
		uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
}

// lastWord returns the last of the eight-byte words of s as a number, padded with zeros.
func lastWord(s string) (word uint64) {
	if len(s) >= 8 {
		padding := -len(s) & 7
		return load8(s[len(s)-8:]) >> (8 * padding)
	}
	for i := range len(s) {
		word |= uint64(s[i]) << (8 * i)
	}
	return word
}
