package rules

import (
	"hash/fnv"
	"strings"
)

// MessageKey returns a value that two lines of a signature share if they are repeats of one message: they contain the
// same text of the signature, and name the same entities. sig may be nil.
func (s *Set) MessageKey(sig *Signature, line string) uint64 {
	var parts []string
	for i := 0; sig != nil && i < len(sig.Texts); i++ {
		parts = append(parts, sig.Texts[i].literalParts()...)
	}
	for i := 0; sig != nil && i < len(sig.When); i++ {
		for _, f := range sig.When[i].Fields {
			if f.Field == "msg" && f.Op != OpRegex {
				parts = append(parts, f.Text)
			}
		}
	}
	longest := ""
	for _, part := range parts {
		if len(part) > len(longest) && strings.Contains(line, part) {
			longest = part
		}
	}
	key := fnv.New64a()
	key.Write([]byte(longest))
	for _, ref := range s.References(line) {
		key.Write([]byte("\x00" + ref.Name + ref.ID + ref.Host + ref.Channel))
	}
	return key.Sum64()
}
