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
	lastText string // shared by the matches of one line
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
	if m.Text != mc.lastText {
		mc.lastText = mc.cloneString(m.Text)
	}
	c.Text = mc.lastText
	n := len(m.Captures)
	if len(mc.captures) <= n {
		mc.captures = make([]Field, max(n+1, captureBatchSize))
	}
	c.Captures, mc.captures = mc.captures[:n:n], mc.captures[n:]
	for i, f := range m.Captures {
		c.Captures[i] = Field{f.Key, findOrClone(c.Text, f.Value, mc.cloneString)}
	}
	return c
}

// findOrClone returns value as a part of text, where most values appear as they are, or else a clone of it.
func findOrClone(text, value string, clone func(string) string) string {
	if at := strings.Index(text, value); at >= 0 {
		return text[at : at+len(value)]
	}
	return clone(value)
}

func (mc *MatchCloner) cloneString(s string) string {
	if mc.text.Cap()-mc.text.Len() < len(s) {
		mc.text.Reset()
		mc.text.Grow(max(len(s), textBatchBytes))
	}
	mc.text.WriteString(s)
	return mc.text.String()[mc.text.Len()-len(s):]
}

// Clone copies m. Unlike a MatchCloner it shares no memory between copies, so each can be freed on its own.
func (m *Match) Clone() *Match {
	c := *m
	c.Text = strings.Clone(m.Text)
	c.Captures = slices.Clone(m.Captures)
	for i := range c.Captures {
		c.Captures[i].Value = findOrClone(c.Text, c.Captures[i].Value, strings.Clone)
	}
	return &c
}
