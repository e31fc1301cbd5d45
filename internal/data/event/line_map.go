package event

import "zlog/internal/base/generic"

// A LineMap has a value for each log line. A crash loop has a hundred thousand adjacent lines, for which a map by
// Position is several times slower. The zero value is ready for use. Even reading it is not safe for concurrent use.
type LineMap[V any] struct {
	blocks map[Position]*[linesPerBlock]V // by their first line
	first  Position                       // that of block
	block  *[linesPerBlock]V
}

const linesPerBlock = 16 // a power of two

// At returns the address of a line's value, which is zero until it is set.
func (m *LineMap[V]) At(p Position) *V {
	first := Position{p.Source, p.Line &^ (linesPerBlock - 1)}
	if m.blocks == nil {
		m.blocks = map[Position]*[linesPerBlock]V{}
	}
	if m.block == nil || first != m.first {
		m.first, m.block = first, generic.Ensure(m.blocks, first)
	}
	return &m.block[p.Line-first.Line]
}

// A LineSet is a set of log lines; see LineMap.
type LineSet struct{ lines LineMap[bool] }

// Has reports whether a line was added.
func (s *LineSet) Has(p Position) bool { return *s.lines.At(p) }

// Add adds a line, and reports whether it is new.
func (s *LineSet) Add(p Position) bool {
	isNew := !s.Has(p)
	*s.lines.At(p) = true
	return isNew
}
