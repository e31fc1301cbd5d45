package rules

import (
	"hash/maphash"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A matchCache remembers the matches of recent records. In a log storm, many records differ only in their time:
//
//	record ─► everything but its time ─► seen before? ─► its signatures and captures
//
// A record is cached the second time that it occurs. The first time, only its hash is stored.
type matchCache struct {
	hashes   [maxCachedRecords]uint64
	entries  [maxCachedRecords]cacheEntry
	patterns textutil.Cache[[]*messagePattern] // those that may occur in a value, by its shape
	key      []byte
	digest   uint64 // the hash of the record that was last passed to lookup; 0 if it cannot be cached
}

// digestSeed is shared, so that the digests of all matchers can be compared.
var digestSeed = maphash.MakeSeed()

type cacheEntry struct {
	key     string
	matches []cachedMatch
	words   uint32 // see hashWords; 0 until it is needed
}

// A cachedMatch is a signature and its captures. Captures that depend on the raw text, which includes the time, are not
// cached.
type cachedMatch struct {
	*Signature
	captures []event.Field
	wording  int32
}

// Limits on the number and the length of cached records.
const (
	maxCachedRecords = 1 << 13
	maxCachedBytes   = 1 << 10
)

// lookup returns the cache entry for e, or nil if e is new or cannot be cached. On the second occurrence it returns an
// entry without a key, which the caller should fill with store.
func (c *matchCache) lookup(e *event.Event) *cacheEntry {
	c.digest = 0
	if len(e.Text) > maxCachedBytes || strings.IndexByte(e.Text, '\n') >= 0 || e.Loose && e.Msg != e.Text {
		return nil
	}

	key := append(append(c.key[:0], byte(e.Level), byte(generic.Btoi(e.Loose))), e.Program...)
	for _, s := range [...]string{e.File, e.Func, e.Msg} {
		key = append(append(key, 0), s...)
	}
	for i := range e.Fields {
		f := &e.Fields[i]
		key = append(append(append(append(key, 0), f.Key...), 0), f.Value...)
	}

	hash := maphash.Bytes(digestSeed, key)
	c.key = key
	c.digest = hash

	if x := &c.entries[hash%maxCachedRecords]; x.key == string(key) {
		return x
	}
	if last := &c.hashes[hash%maxCachedRecords]; *last != hash {
		*last = hash
		return nil
	}

	x := &c.entries[hash%maxCachedRecords]
	*x = cacheEntry{}
	return x
}

// store fills x with the matches of the record that was last passed to lookup.
func (c *matchCache) store(x *cacheEntry, matches []event.Match, set *Set) {
	x.key = string(c.key)
	x.matches = make([]cachedMatch, len(matches))
	for i := range matches {
		cached := &x.matches[i]
		cached.wording = matches[i].Wording
		cached.Signature = set.byID[matches[i].Signature]
		if cached.capturesRaw {
			continue
		}

		cached.captures = slices.Clone(matches[i].Captures)
		for j := range cached.captures {
			cached.captures[j].Value = strings.Clone(cached.captures[j].Value)
		}
	}
}

// wordsOf returns hashWords(e). digest is that of e, which was last passed to lookup, or 0. c may be nil.
func (c *matchCache) wordsOf(e *event.Event, digest uint64) uint32 {
	if digest == 0 || c.entries[digest%maxCachedRecords].key != string(c.key) {
		return hashWords(e)
	}

	x := &c.entries[digest%maxCachedRecords]
	if x.words == 0 {
		x.words = hashWords(e)
	}
	return x.words
}

// usesRawText reports whether one of the conditions tests a record's raw text.
func usesRawText(tests ...Condition) bool {
	return slices.ContainsFunc(tests, func(t Condition) bool {
		return slices.ContainsFunc(t.Fields, func(f FieldCondition) bool { return f.Field == "text" })
	})
}

// capturesRawText reports whether the captures or harmless conditions of sig depend on a record's raw text.
func (sig *Signature) capturesRawText() bool {
	testsRaw := func(c HarmlessCondition) bool { return c.When != nil && usesRawText(*c.When) }
	return slices.ContainsFunc(sig.Harmless, testsRaw) ||
		slices.ContainsFunc(sig.Capture, func(c Capture) bool {
			return slices.ContainsFunc(c.From, func(x Extractor) bool { return x.Field == "text" })
		})
}
