package redact

import (
	"hash/maphash"
	"maps"
)

// maxSeenIDs bounds the memory for IDs, because every circuit has one. A later ID that also appears in an unknown field
// gets an alias.
const maxSeenIDs = 1 << 20

// An idSet holds the hashes of the generated IDs that were learned under the key of an ID. Each learning worker has its
// own, and only finishLearning reads their union, so the order of the lines does not matter.
type idSet map[uint64]struct{}

var idSeed = maphash.MakeSeed()

func (s idSet) add(id string) {
	if len(s) < maxSeenIDs {
		s[maphash.String(idSeed, id)] = struct{}{}
	}
}

func (s idSet) has(id string) bool {
	_, ok := s[maphash.String(idSeed, id)]
	return ok
}

// moveTo empties s into other. A full set takes none, because a part would depend on the order of the map.
func (s idSet) moveTo(other idSet) {
	if len(other) < maxSeenIDs {
		maps.Copy(other, s)
	}
	clear(s)
}

// keepSeenIDs forgets the unknown words that another line shows to be IDs. A word that is also a name or a secret has a
// later entry of that class, and one from an earlier map keeps its alias.
func (r *Redactor) keepSeenIDs() {
	for i := range r.aliases.entries {
		v := &r.aliases.entries[i]
		if v.class == Word && !v.written && r.seenIDs.has(v.text) && r.aliases.find(v.text) == v {
			delete(r.aliases.positions, lowerASCII(v.text))
			v.searchable = false
			r.knownIDs[v.text] = true
		}
	}
}
