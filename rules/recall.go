package rules

import (
	"hash/maphash"
	"slices"
	"strings"

	"zlog/internal/event"
)

// recall knows what matched records that came before. In a storm many come again and again, and differ in their time alone:
//
//	record ─► all that it says but its time ─► came before? ─► its signatures, and what they captured
//
// What comes once is not kept: of a record that is new only the hash is noted.
type recall struct {
	seed   maphash.Seed
	hashes [mostRecalled]uint64
	known  [mostRecalled]recalled
	key    []byte
}

type recalled struct {
	key     string
	matches []recalledMatch
}

// recalledMatch is a signature that matched, and its captures, unless it looks at the text, where the time stands, too.
type recalledMatch struct {
	*Signature
	captures []event.Field
}

// What is kept: so many records, none of them longer.
const (
	mostRecalled    = 1 << 13
	longestRecalled = 1 << 10
)

// of gives what is known of a record. It is nil for one that is new, or none to remember, and has no key if the record comes for the
// second time.
func (r *recall) of(e *event.Event) *recalled {
	if r == nil || e.Loose || len(e.Text) > longestRecalled || strings.IndexByte(e.Text, '\n') >= 0 {
		return nil
	}
	key := append(append(r.key[:0], byte(e.Level)), e.Program...)
	for _, s := range [...]string{e.File, e.Func, e.Msg} {
		key = append(append(key, 0), s...)
	}
	for i := range e.Fields {
		f := &e.Fields[i]
		key = append(append(append(append(key, 0), f.Key...), 0), f.Value...)
	}
	r.key = key
	hash := maphash.Bytes(r.seed, key)
	if x := &r.known[hash%mostRecalled]; x.key == string(key) {
		return x
	}
	if last := &r.hashes[hash%mostRecalled]; *last != hash {
		*last = hash
		return nil
	}
	x := &r.known[hash%mostRecalled]
	*x = recalled{}
	return x
}

// keep notes what matched the record that was asked for last.
func (r *recall) keep(x *recalled, matches []event.Match, set *Set) {
	x.key, x.matches = string(r.key), make([]recalledMatch, len(matches))
	for i := range matches {
		of := &x.matches[i]
		if of.Signature = set.byID[matches[i].Signature]; of.takesText {
			continue
		}
		of.captures = slices.Clone(matches[i].Captures)
		for j := range of.captures {
			of.captures[j].Value = strings.Clone(of.captures[j].Value)
		}
	}
}

// readText says whether some tests look at a record as it was written.
func readText(tests ...Test) bool {
	return slices.ContainsFunc(tests, func(t Test) bool {
		return slices.ContainsFunc(t.Fields, func(f FieldTest) bool { return f.Field == "text" })
	})
}

// takesFromText says whether what a signature captures, or its circumstances, may be of a record as it was written.
func (sig *Signature) takesFromText() bool {
	return slices.ContainsFunc(sig.Harmless, func(c Circumstance) bool { return c.When != nil && readText(*c.When) }) ||
		slices.ContainsFunc(sig.Capture, func(c Capture) bool {
			return slices.ContainsFunc(c.From, func(x Extract) bool { return x.Field == "text" })
		})
}
