package event

import (
	"slices"
	"strings"
)

// MatchCloner copies matches so that they share no memory with the parser's buffers. It allocates in batches. A batch
// is freed only when all of its matches are unreachable, so batches are small.
type MatchCloner struct {
	matches  []Match
	captures []Field
	text     strings.Builder
}

// The sizes of a MatchCloner's batches.
const (
	matchBatchSize   = 16      // 4.5 KB
	captureBatchSize = 64      // 2 KB
	textBatchBytes   = 4 << 10 // about ten lines
)

// Clone returns a deep copy of m's text and captures in a new Match.
func (mc *MatchCloner) Clone(m *Match) *Match {
	if len(mc.matches) == 0 {
		mc.matches = make([]Match, matchBatchSize)
	}
	c := &mc.matches[0]
	mc.matches = mc.matches[1:]
	*c = *m
	size, n := len(m.Text), len(m.Captures)
	for i := range m.Captures {
		size += len(m.Captures[i].Value)
	}
	if mc.text.Cap()-mc.text.Len() < size {
		mc.text.Reset()
		mc.text.Grow(max(size, textBatchBytes))
	}
	from := mc.text.Len()
	mc.text.WriteString(m.Text)
	for i := range m.Captures {
		mc.text.WriteString(m.Captures[i].Value)
	}
	all := mc.text.String()[from:]
	take := func(n int) (s string) { s, all = all[:n], all[n:]; return s }
	c.Text = take(len(m.Text))
	if len(mc.captures) <= n {
		mc.captures = make([]Field, max(n+1, captureBatchSize))
	}
	c.Captures, mc.captures = mc.captures[:n:n], mc.captures[n:]
	for i, f := range m.Captures {
		c.Captures[i] = Field{f.Key, take(len(f.Value))}
	}
	return c
}

// Clone copies m. Unlike a MatchCloner it shares no memory between copies, so each can be freed on its own.
func (m *Match) Clone() *Match {
	c := *m
	c.Text = strings.Clone(m.Text)
	c.Captures = slices.Clone(m.Captures)
	for i := range c.Captures {
		c.Captures[i].Value = strings.Clone(c.Captures[i].Value)
	}
	return &c
}
