package finding

import (
	"cmp"

	"zlog/internal/base/panics"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/rules"
)

// linesPerReader is how many lines make it worth starting another goroutine.
const linesPerReader = 256

// readingKey identifies the lines that read the same: repeats of a record or, without a digest, one match.
type readingKey struct {
	signature string
	digest    uint64
	match     *event.Match
}

func keyOf(m *event.Match) readingKey {
	if m.Digest == 0 {
		return readingKey{match: m}
	}
	return readingKey{signature: m.Signature, digest: m.Digest}
}

// Read returns what some lines say. Reading is the most expensive thing that the stages do with a line, so each
// distinct record is read only once, and many are read in parallel.
func (s *Scope) Read(lines ...*event.Match) []*rules.Reading {
	if s.readings == nil {
		s.readings = map[readingKey]*rules.Reading{}
	}

	out := make([]*rules.Reading, len(lines))
	var unread []int
	for i, m := range lines {
		if i > 0 && m == lines[i-1] { // lines whose text was dropped share that of another
			out[i] = out[i-1]
			continue
		}

		out[i] = s.readings[keyOf(m)]
		if out[i] == nil {
			out[i] = &rules.Reading{}
			s.readings[keyOf(m)] = out[i]
			unread = append(unread, i)
		}
	}

	panics.Each(len(unread), 1+len(unread)/linesPerReader, func() func(int) {
		return func(i int) { *out[unread[i]] = s.read(lines[unread[i]]) }
	})
	return out
}

// read returns what one line says, with the port of the backend server that its dial was really for.
func (s *Scope) read(m *event.Match) rules.Reading {
	reading := s.Rules.Read(m)
	for i, ref := range reading.References {
		if ref.Kind == string(inventory.Backend) {
			reading.References[i].Port = cmp.Or(s.Dials.ActualPort(m), ref.Port)
		}
	}
	return reading
}
