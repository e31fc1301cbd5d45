package rules

import (
	"cmp"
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
// A record is cached the second time that it occurs. The first time, only its hash is stored. A number that no rule
// tests, such as the ID of a connection, does not tell records apart.
type matchCache struct {
	hashes   [maxCachedRecords]uint64
	entries  [maxCachedRecords]cacheEntry
	patterns textutil.Cache[[]*messagePattern] // those that may occur in a value, by its shape
	isTested func(field string) bool
	key      []byte
	slot     uint64 // of key
	digest   uint64 // the hash of the record that was last passed to lookup; 0 if it cannot be cached
}

// digestSeed is shared, so that the digests of all matchers can be compared.
var digestSeed = maphash.MakeSeed()

type cacheEntry struct {
	key      string
	matches  []cachedMatch
	rawTests []rawTest
	words    uint32 // see hashWords; 0 until it is needed
}

// A rawTest is a test of the raw text, which includes the time, with its result for the record that was cached.
type rawTest struct {
	*FieldCondition
	held bool
}

// fitsRawText reports whether the tests of raw text have the same results for e.
func (x *cacheEntry) fitsRawText(e *event.Event) bool {
	return generic.Every(x.rawTests, func(t rawTest) bool { return t.Holds(e) == t.held })
}

// A cachedMatch is a signature and its captures. Captures that depend on the raw text, which includes the time, are not
// cached.
type cachedMatch struct {
	*Signature
	captures []event.Field
	numbers  []*Capture // those of its captures that may read an untested number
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
	numbers := uint64(0)
	for i := range e.Fields {
		f := &e.Fields[i]
		key = append(append(key, 0), f.Key...)
		if c.ignores(f) {
			numbers = 31*numbers + maphash.String(digestSeed, f.Value)
		} else {
			key = append(append(key, 0), f.Value...)
		}
	}

	hash := maphash.Bytes(digestSeed, key)
	c.key, c.slot, c.digest = key, hash%maxCachedRecords, hash+numbers
	x := &c.entries[c.slot]
	if x.key == string(key) {
		return x
	}
	if last := &c.hashes[c.slot]; *last != hash {
		*last = hash
		return nil
	}

	*x = cacheEntry{}
	return x
}

// ignores reports whether f is a number that no rule tests.
func (c *matchCache) ignores(f *event.Field) bool {
	isOther := func(r rune) bool { return r < '0' || r > '9' }
	return f.Value != "" && !strings.ContainsFunc(f.Value, isOther) && !c.isTested(f.Key)
}

// store fills x with the matches of e, which was last passed to lookup.
func (c *matchCache) store(x *cacheEntry, e *event.Event, matches []event.Match, set *Set) {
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

		readsNumber := func(from Extractor) bool {
			value, _ := e.Field(from.Field)
			return c.ignores(&event.Field{Key: from.Field, Value: value})
		}
		for j := range cached.Capture {
			if slices.ContainsFunc(cached.Capture[j].From, readsNumber) {
				cached.numbers = append(cached.numbers, &cached.Capture[j])
			}
		}
	}
}

// wordsOf returns hashWords(e). digest is that of e, which was last passed to lookup, or 0. c may be nil.
func (c *matchCache) wordsOf(e *event.Event, digest uint64) uint32 {
	if digest == 0 || c.entries[c.slot].key != string(c.key) {
		return hashWords(e)
	}

	x := &c.entries[c.slot]
	if x.words == 0 {
		x.words = hashWords(e)
	}
	return x.words
}

// findTestedFields returns the fields whose values decide whether a signature matches, or what it captures.
func (s *Set) findTestedFields() map[string]bool {
	tested := map[string]bool{}
	for _, sig := range s.Signatures {
		conditions := slices.Concat(sig.When, sig.Unless)
		for _, harmless := range sig.Harmless {
			conditions = append(conditions, *cmp.Or(harmless.When, &Condition{}))
		}
		for _, c := range conditions {
			for i := range c.Fields {
				for f := &c.Fields[i]; f != nil; f = f.Not {
					tested[f.Field] = true
					if other, isField := strings.CutPrefix(f.Text, "$"); isField {
						tested[other] = true
					}
				}
			}
		}
		for _, c := range sig.Capture {
			for _, from := range c.From {
				tested[from.Field] = tested[from.Field] || from.re != nil
			}
		}
	}
	return tested
}

// rawTestsIn returns the parts of some conditions that test a record's raw text.
func rawTestsIn(tests ...Condition) (found []*FieldCondition) {
	for _, t := range tests {
		for i := range t.Fields {
			if t.Fields[i].Field == "text" {
				found = append(found, &t.Fields[i])
			}
		}
	}
	return found
}

// capturesRawText reports whether the captures or harmless conditions of sig depend on a record's raw text.
func (sig *Signature) capturesRawText() bool {
	testsRaw := func(c HarmlessCondition) bool { return c.When != nil && rawTestsIn(*c.When) != nil }
	return slices.ContainsFunc(sig.Harmless, testsRaw) ||
		slices.ContainsFunc(sig.Capture, func(c Capture) bool {
			return slices.ContainsFunc(c.From, func(x Extractor) bool { return x.Field == "text" })
		})
}
