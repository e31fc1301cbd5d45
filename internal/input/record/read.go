package record

import (
	"iter"
	"time"

	"zlog/internal/data/event"
)

// A Line is a recorded line, or a counted run of lines.
type Line struct {
	// Model has its signatures and the captures of its subject. It is the same for all lines of a series.
	Model      []*event.Match
	Series     int // numbers the series of its log from 0
	Time       time.Time
	Span       time.Duration // until the last of them
	Refinement event.Refinement
	Number     int
	Count      int
	Later      int    // the number of Lines after it in its log, traced or not
	Circuit    uint64 // see CircuitKey

	log  *Log
	tick *tick
	own  *sample        // nil if its text was dropped
	like []*event.Match // the nearest earlier line of its series that has its text
}

// HasText reports whether the line is a sample.
func (line *Line) HasText() bool { return line.own != nil }

// Match returns the match that corresponds to Model[i]. If the text of the line was dropped, it has that of
// event.Match.Like instead.
func (line *Line) Match(i int) *event.Match {
	var m *event.Match
	if line.own != nil {
		m = line.own.line[i]
	} else {
		borrowed := *line.like[i]
		m = &borrowed
		m.Like = line.like[i]
		m.Captures = line.Model[i].Captures
		m.LoggedAt = line.Time
		m.Line = line.Number
		m.Seq = line.log.seqBase + int(line.tick.seq) + i
		m.Silence = time.Duration(line.tick.silence) * time.Millisecond
	}
	m.Refinement = line.Refinement
	m.Count = line.Count
	m.LastLoggedAt = m.LoggedAt.Add(line.Span)
	m.Repeats = nil
	return m
}

// Traced yields the lines about dials and their paths. A Line is valid only until the next one.
func (l *Log) Traced() iter.Seq[*Line] { return l.lines(role.isTraced) }

// Matches returns the matches of all other lines: one for each sample, and for each run that has none. The other lines
// of a run are counted in the match before them. The matches are valid until the next call.
func (l *Log) Matches() []*event.Match {
	var all []*event.Match
	ends := make([]int, len(l.series)) // for each series, the index after its latest matches
	for line := range l.lines(func(r role) bool { return !r.isTraced() }) {
		end := &ends[line.tick.series]
		if line.own != nil || line.tick.startsRun() || *end == 0 {
			for i := range line.Model {
				m := line.Match(i)
				if of := l.series[line.Series]; *end == 0 && line.Time.Sub(of.givenUpTo) <= event.Related {
					m.Unkept = line.Time.Sub(of.givenUpFrom)
				}
				all = append(all, m)
			}
			*end = len(all)
			continue
		}
		for _, m := range all[*end-len(line.Model) : *end] {
			m.Count += line.Count
			m.LastLoggedAt = event.Later(m.LastLoggedAt, line.Time.Add(line.Span))
			if l.series[line.tick.series].role != counted {
				m.Repeats = append(m.Repeats, event.Repeat{
					After: line.Time.Sub(m.LoggedAt), Span: line.Span, Line: int32(line.Number),
					Count: int32(line.Count), Refinement: line.Refinement,
				})
			}
		}
	}
	return all
}

func (l *Log) lines(wanted func(role) bool) iter.Seq[*Line] {
	return func(yield func(*Line) bool) {
		samples := l.samples
		quoted := make([][]*event.Match, len(l.series))
		line := Line{log: l}
		for i, t := range l.ticks.all {
			of := l.series[t.series]
			for len(samples) > 0 && samples[0].seq < t.seq {
				samples = samples[1:]
			}
			var own *sample
			if len(samples) > 0 && samples[0].seq == t.seq {
				own = &samples[0]
				quoted[t.series] = own.line
			}
			if !wanted(of.role) || l.IsRepeat != nil && l.IsRepeat(t.time()) {
				continue
			}
			line.Model = of.model
			line.Series = int(t.series)
			line.tick = t
			line.own = own
			line.like = quoted[t.series]
			line.Time = t.time()
			line.Span = t.duration()
			line.Refinement = t.refinement()
			line.Circuit = t.circuit
			line.Number = int(t.line)
			line.Count = int(t.count)
			line.Later = l.ticks.length - 1 - i
			if line.like == nil {
				line.like = of.model
			}
			if !yield(&line) {
				return
			}
		}
	}
}

// TracedSamples yields the matches of the traced lines whose text was kept, with all their captures. l may be nil.
func (l *Log) TracedSamples(yield func(*event.Match) bool) {
	if l == nil {
		return
	}
	for _, x := range l.samples {
		for _, m := range x.line {
			if IsTraced(m) && !yield(m) {
				return
			}
		}
	}
}

// Texts yields the lines whose text was kept: the first of each series, and the samples.
func (l *Log) Texts(yield func(string) bool) {
	for _, of := range l.series {
		if !yield(of.model[0].Text) {
			return
		}
	}
	for _, x := range l.samples {
		if !yield(x.line[0].Text) {
			return
		}
	}
}
