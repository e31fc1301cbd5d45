package event

// KindPeriod is the number of seconds after which a kind of record counts as novel again; see Event.Novel.
const KindPeriod = 3600

// maxKindsPerSite limits a log statement whose message has an ID near its start, which makes each record a new kind.
const maxKindsPerSite = 8

// RecentKinds remembers the hashes of recent kinds of record, and counts them by the hash of their log statement, the
// site. A site of 0 is unknown, and has no limit. It forgets a hash when another needs its place, so a kind can be
// reported as new more than once. The zero value is empty.
type RecentKinds struct {
	kinds [1 << 13]uint32 // the top bits of a hash are its index, and the next 32 its tag
	sites [1 << 10]struct{ tag, kinds uint32 }
}

func tagOf(hash uint64) uint32 { return uint32(hash >> 19) }

// IsNew reports whether a kind is not remembered, and its site has room for another.
func (r *RecentKinds) IsNew(kind, site uint64) bool {
	if r.kinds[kind>>51] == tagOf(kind) {
		return false
	}
	s := &r.sites[site>>54]
	isSiteFull := site != 0 && s.tag == tagOf(site) && s.kinds >= maxKindsPerSite
	return !isSiteFull
}

// Add remembers a kind if it is new, and reports whether it was.
func (r *RecentKinds) Add(kind, site uint64) bool {
	if !r.IsNew(kind, site) {
		return false
	}

	r.kinds[kind>>51] = tagOf(kind)
	s := &r.sites[site>>54]
	if s.tag != tagOf(site) {
		s.tag, s.kinds = tagOf(site), 0
	}
	s.kinds++
	return true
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
