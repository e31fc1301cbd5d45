package redact

import (
	"hash/crc32"
	"strings"
	"unsafe"
)

// resultCache maps texts to their redacted forms. Most log messages and field values occur many times.
type resultCache map[string]cachedResult

type cachedResult struct {
	out    string
	counts []Class // one element per replacement
}

// Cache limits. Deeply nested text is not cached, because maxDepth may have cut its redaction short. cacheEntryOverhead
// estimates the bytes that a map uses per entry.
const (
	maxCachedTextBytes  = 1024
	maxCachedDepth      = 16
	maxCacheBytes       = 16 << 20
	cacheEntryOverhead  = 96
	minCachedValueBytes = 48 // a shorter name or address is faster to redact than to cache
)

// clearCaches discards all cached results. Call it after any change that could alter how a text is redacted.
func (r *Redactor) clearCaches() {
	clear(r.textCache)
	clear(r.secretsCache)
	clear(r.lineCache)
	clear(r.prefixCache)
	r.cacheGeneration++
	r.cacheBudget = maxCacheBytes
}

// lookupCache returns the redacted form of s from m, if it is cached. A hit adds the cached replacements to the counts,
// as if s had been redacted again.
func (r *Redactor) lookupCache(m resultCache, s string) (string, bool) {
	if r.current == nil {
		return "", false
	}
	result, ok := m[s]
	r.pendingCounts = append(r.pendingCounts, result.counts...)
	return result.out, ok
}

// checkpoint records the redactor's counters before a text is redacted, so that storeCache can see what changed.
type checkpoint struct{ numCounts, numEntries int }

func (r *Redactor) newCheckpoint() checkpoint {
	return checkpoint{len(r.pendingCounts), len(r.aliases.entries)}
}

// castagnoli is the CRC-32 table for which CPUs have a hardware instruction.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// testAndMarkSeen records s in a fixed-size hash table and reports whether it was already there, so that texts which
// occur only once are not cached. The hash is unseeded because the replacement counts depend slightly on what is
// cached.
func (r *Redactor) testAndMarkSeen(s string) bool {
	data := unsafe.Slice(unsafe.StringData(s), len(s)) //nolint:gosec // the bytes are only read
	h := crc32.Checksum(data, castagnoli)
	at := &r.recentHashes[h%uint32(len(r.recentHashes))]
	before := *at
	*at = h
	return before == h
}

// storeCache caches out in m as the result for s. since is the checkpoint taken before s was redacted. It skips texts
// that are long or seen for the first time, and those whose redaction added a value.
func (r *Redactor) storeCache(m resultCache, s, out string, since checkpoint) {
	if r.plain || r.current == nil || len(s) > maxCachedTextBytes || !r.testAndMarkSeen(s) {
		return
	}

	addedValue := since.numEntries != len(r.aliases.entries) && out != s
	if addedValue {
		return
	}

	r.cacheBudget -= len(s) + len(out) + cacheEntryOverhead
	if r.cacheBudget < 0 {
		r.clearCaches()
		return
	}

	s = strings.Clone(s)
	result := cachedResult{out: s}
	if out != s {
		result.out = strings.Clone(out)
	}
	if n := len(r.pendingCounts) - since.numCounts; n > 0 {
		result.counts = append(make([]Class, 0, n), r.pendingCounts[since.numCounts:]...)
	}
	m[s] = result
}
