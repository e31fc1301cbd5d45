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
	Series  uint32 `json:"s"`
	At      int64  `json:"t"`
	Line    uint32 `json:"l"`
	Repeats uint16 `json:"n,omitempty"`
	Span    int32  `json:"d,omitempty"`
	Silence uint32 `json:"q,omitempty"`
	Circuit uint64 `json:"c,omitempty,string"`
	Sample  bool   `json:"m,omitempty"` // the next of Saved.Matches are its own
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
		out.Matches = append(out.Matches, line.own...)
		out.Ticks = append(out.Ticks,
			SavedTick{t.series, t.at, t.line, t.count - 1, t.span, t.silence, t.circuit, line.own != nil})
	}
	return out
}

// Restore adds a saved log.
func (s *Store) Restore(key streams.Key, saved Saved) error {
	matches := slices.DeleteFunc(saved.Matches, func(m *event.Match) bool { return m == nil })
	l := s.log(key)
	if len(saved.Ticks) == 0 {
		s.restoreMatches(l, matches)
		return nil
	}
	for _, t := range saved.Ticks {
		var model, line []*event.Match
		if int(t.Series) < len(saved.Series) {
			model = saved.Series[t.Series]
		}
		sampleMissing := t.Sample && len(matches) < len(model)
		if len(model) == 0 || slices.Contains(model, nil) || sampleMissing {
			return fmt.Errorf("line %d of %s is incomplete", t.Line, key.Source)
		}
		if t.Sample {
			line = matches[:len(model)]
			matches = matches[len(model):]
		}
		s.addTick(l, s.seriesOf(l, model), tick{
			at: t.At, line: t.Line, count: t.Repeats + 1, span: t.Span, silence: t.Silence, circuit: t.Circuit,
		}, line)
	}
	return nil
}

// restoreMatches adds matches that may each stand for many lines, of which only the first and the last time are known.
func (s *Store) restoreMatches(l *Log, matches []*event.Match) {
	for i, m := range matches {
		line := matches[i : i+1]
		of := s.seriesOf(l, line)
		t := newTick(m)
		t.span = int32(max(0, min(m.LastLoggedAt.Sub(m.LoggedAt).Milliseconds(), math.MaxInt32)))
		for left := max(1, min(m.Count, math.MaxInt32)); left > 0; left -= int(t.count) {
			t.count = uint16(min(left, math.MaxUint16))
			s.addTick(l, of, t, line)
			line = nil
		}
	}
}
