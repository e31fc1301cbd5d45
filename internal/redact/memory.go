package redact

import (
	"hash/crc32"
	"strings"
	"unsafe"
)

// resultCache maps texts to their redacted forms. Most log messages and field values occur many times.
type memory map[string]made

type made struct {
	out    string
	counts []Class // one element per replacement
}

// Cache limits. Deeply nested text is not cached, because maxDepth may have cut its redaction short. cacheEntryOverhead
// estimates the bytes that a map uses per entry.
const (
	longestRemembered = 1024
	deepRemembered    = 16
	mostRemembered    = 16 << 20
	aboutEach         = 96
	quicklyMade       = 48 // a shorter name or address is faster to redact than to cache
)

// clearCaches discards all cached results. Call it after any change that could alter how a text is redacted.
func (r *Redactor) forget() {
	clear(r.seen)
	clear(r.seenSecrets)
	clear(r.fronts)
	r.age++
	r.room = mostRemembered
}

// lookupCache returns the cached result for s, if there is one, and counts its replacements again.
func (r *Redactor) recall(m memory, s string) (string, bool) {
	x, ok := m[s]
	if ok {
		r.counted = append(r.counted, x.counts...)
	}
	return x.out, ok
}

// checkpoint records the redactor's counters before a text is redacted, so that storeCache can see what changed.
type begun struct{ counted, values, noted int }

func (r *Redactor) begin() begun { return begun{len(r.counted), len(r.book.values), r.noted} }

// castagnoli is the CRC-32 table for which CPUs have a hardware instruction.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// seenBefore records s in a fixed-size hash table and reports whether it was already there, so that texts which occur
// only once are not cached. The hash is unseeded because the replacement counts depend slightly on what is cached.
func (r *Redactor) again(s string) bool {
	h := crc32.Checksum(unsafe.Slice(unsafe.StringData(s), len(s)), castagnoli) //nolint:gosec // audited: it only reads
	at := &r.met[h%uint32(len(r.met))]
	before := *at
	*at = h
	return before == h
}

// storeCache caches out as the result for s, unless redacting s had a side effect: it added a value or reported an
// unknown word.
func (r *Redactor) remember(m memory, s, out string, since begun) {
	if len(s) > longestRemembered || !r.again(s) || since.noted != r.noted || since.values != len(r.book.values) && out != s {
		return
	}
	if r.room -= len(s) + len(out) + aboutEach; r.room < 0 {
		r.forget()
		return
	}
	s = strings.Clone(s)
	x := made{out: s}
	if out != s {
		x.out = strings.Clone(out)
	}
	if n := len(r.counted) - since.counted; n > 0 {
		x.counts = append(make([]Class, 0, n), r.counted[since.counted:]...)
	}
	m[s] = x
}
