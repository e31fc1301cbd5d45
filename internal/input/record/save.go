package record

import (
	"fmt"
	"math"
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// Saved is the serializable form of a Log.
type Saved struct {
	// Matches are the samples. Without Ticks, as earlier versions wrote them, they are all the lines.
	Matches []*event.Match   `json:"matches"`
	Series  [][]*event.Match `json:"series,omitempty"` // the model of each
	Ticks   []SavedTick      `json:"ticks,omitempty"`
}

// SavedTick is the serializable form of a line.
type SavedTick struct {
	Series     uint32           `json:"s"`
	At         int64            `json:"t"`
	Line       uint32           `json:"l"`
	Repeats    uint16           `json:"n,omitempty"`
	Span       int32            `json:"d,omitempty"`
	Silence    uint32           `json:"q,omitempty"`
	Circuit    uint64           `json:"c,omitempty,string"`
	Refinement event.Refinement `json:"u,omitempty"`
	Sample     bool             `json:"m,omitempty"` // the next of Saved.Matches are its own
}

// Save returns the contents of a log, which may be nil.
func (l *Log) Save() (out Saved) {
	if l == nil {
		return out
	}
	for _, of := range l.series {
		out.Series = append(out.Series, of.model)
	}
	for line := range l.lines(func(role) bool { return true }) {
		t := line.tick
		if line.HasText() {
			out.Matches = append(out.Matches, line.own.line...)
		}
		out.Ticks = append(out.Ticks, SavedTick{
			t.series, t.at, t.line, t.count - 1, t.span, t.silence, t.circuit, t.refinement(), line.own != nil,
		})
	}
	return out
}

// savedLine is a tick with its own matches or, if it is no sample, the model of its series.
type savedLine struct {
	SavedTick
	matches []*event.Match
}

// lines returns the lines of a saved log, in order.
func (saved *Saved) lines() (out []savedLine, err error) {
	matches := slices.DeleteFunc(slices.Clone(saved.Matches), func(m *event.Match) bool { return m == nil })
	if len(saved.Ticks) == 0 {
		for i, m := range matches {
			t := newTick(m)
			out = append(out, savedLine{SavedTick{At: t.at, Line: t.line, Sample: true}, matches[i : i+1]})
		}
		return out, nil
	}

	for _, t := range saved.Ticks {
		var line []*event.Match
		if int(t.Series) < len(saved.Series) {
			line = saved.Series[t.Series]
		}
		sampleMissing := t.Sample && len(matches) < len(line)
		if len(line) == 0 || slices.Contains(line, nil) || sampleMissing {
			return nil, fmt.Errorf("line %d is incomplete", t.Line)
		}

		if t.Sample {
			line, matches = matches[:len(line)], matches[len(line):]
		}
		out = append(out, savedLine{t, line})
	}
	return out, nil
}

// Restore adds a saved log.
func (s *Store) Restore(key streams.Key, saved Saved) error {
	lines, err := saved.lines()
	if err != nil {
		return fmt.Errorf("%s: %w", key.Source, err)
	}

	l := s.log(key)
	for _, t := range lines {
		if len(saved.Ticks) == 0 {
			s.restoreMatch(l, t.matches[0])
			continue
		}

		var own []*event.Match
		if t.Sample {
			own = t.matches
		}
		s.addTick(l, s.seriesOf(l, saved.Series[t.Series]), tick{
			at: t.At, line: t.Line, count: t.Repeats + 1, span: t.Span, silence: t.Silence, circuit: t.Circuit,
			packed: 2 * int16(t.Refinement),
		}, own)
	}
	return nil
}

// restoreMatch adds a match that may stand for many lines, of which only the first and the last time are known.
func (s *Store) restoreMatch(l *Log, m *event.Match) {
	line := []*event.Match{m}
	of := s.seriesOf(l, line)
	t := newTick(m)
	t.span = int32(max(0, min(m.LastLoggedAt.Sub(m.LoggedAt).Milliseconds(), math.MaxInt32)))
	for left := max(1, min(m.Count, math.MaxInt32)); left > 0; left -= int(t.count) {
		t.count = uint16(min(left, math.MaxUint16))
		s.addTick(l, of, t, line)
		line = nil
	}
}
