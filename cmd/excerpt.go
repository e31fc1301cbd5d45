package cmd

import (
	"context"
	"maps"
	"sort"
	"strings"
	"time"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/parser"
)

// ticketContext is how many lines a ticket has before and after each line of evidence, and at its time in the other
// nodes' logs.
const ticketContext = 20

// pulse is the longest stretch of time that an excerpt leaves out at once. It is shorter than what the parser takes for
// a silence, so that an excerpt has the same silences as its log.
const pulse = 2 * time.Second

// keepSet says which lines of each source a ticket keeps.
type keepSet map[string]map[int]bool

func (k keepSet) add(source string, from, to int) {
	m := k[source]
	if m == nil {
		m = map[int]bool{}
		k[source] = m
	}
	for l := max(from, 1); l <= to; l++ {
		m[l] = true
	}
}

// of gives the lines that are kept of a source or of any of its members.
func (k keepSet) of(source string) map[int]bool {
	out := map[int]bool{}
	for name, lines := range k {
		if within(name, source) {
			maps.Copy(out, lines)
		}
	}
	return out
}

// choose reads the sources once more and chooses what a ticket keeps: what the story and the diagnoses rest on, what
// stands around the evidence on its node and, at the same time, on the others, the ends of each log, and enough of the
// rest that silences stay what they were.
func chooseLines(ctx context.Context, rep *replay, o *analysis.Outcome, plain *diagnosis.Result) keepSet {
	keep := keepSet{}
	ends := map[string]map[int64]bool{} // when the last of matches alike was written, of which the story has the first
	for _, m := range o.Story.Matches {
		keep.add(m.Source, m.Line, m.Line)
		if m.Last.After(m.Time) {
			if ends[m.Source] == nil {
				ends[m.Source] = map[int64]bool{}
			}
			ends[m.Source][m.Last.UnixNano()] = true
		}
	}
	for _, f := range o.Story.Facts {
		for _, m := range f.Because {
			keep.add(m.Source, m.Line, m.Line)
		}
	}
	var times []time.Time // of the evidence, on the common clock
	offset := map[string]time.Duration{}
	for _, n := range plain.Nodes {
		for _, s := range n.Sources {
			offset[s] = time.Duration(n.ClockOffsetMS) * time.Millisecond
		}
	}
	for _, d := range plain.Diagnoses {
		for _, e := range d.Evidence {
			keep.add(e.Source, e.Line-ticketContext, e.Line+ticketContext)
			if !e.Time.IsZero() {
				times = append(times, e.Time.Add(-offset[e.Source]))
			}
		}
	}
	for _, u := range plain.Unrecognised {
		keep.add(u.Source, u.Line, u.Line)
	}
	sort.Slice(times, func(i, j int) bool { return times[i].Before(times[j]) })
	sources, _ := rep.sources()
	for _, src := range sources {
		walkers := map[string]*walker{}
		got := src.Read(ctx, parser.Options{Limits: rep.lim, Lend: true, Ahead: true}, func(e *event.Event) {
			w := walkers[e.Source]
			if w == nil {
				name := strings.Clone(e.Source)
				w = &walker{keep: keep, source: name, times: times, ends: ends[name], offset: offset[name], streams: map[string]*pace{}}
				walkers[name] = w
			}
			w.event(e)
		})
		for _, s := range got {
			keep.add(s.Name, 1, 5)
			keep.add(s.Name, s.Lines-4, s.Lines)
		}
	}
	keep.entries(o)
	return keep
}

// entries adds the other nodes' lines of each raft entry of which one is kept: an excerpt is to show no holes that the logs do not have.
func (k keepSet) entries(o *analysis.Outcome) {
	kept := map[uint64]bool{}
	for e := range o.Story.Entries {
		if k[e.Source][e.Line] {
			kept[e.Index] = true
		}
	}
	for e := range o.Story.Entries {
		if kept[e.Index] {
			k.add(e.Source, e.Line, e.Line)
		}
	}
}

// walker chooses lines of one source as its records go by.
type walker struct {
	keep    keepSet
	source  string
	times   []time.Time
	ends    map[int64]bool
	offset  time.Duration
	next    int // of times
	streams map[string]*pace
}

// pace is the last record of a stream, and the last that was kept.
type pace struct {
	line, lines int
	at          time.Time
	kept        time.Time
}

func (w *walker) event(e *event.Event) {
	end := e.Line + max(e.Lines, 1) - 1
	if w.keep[w.source][e.Line] {
		w.keep.add(w.source, e.Line, end)
	}
	if e.Time.IsZero() {
		return
	}
	if w.ends[e.Time.UnixNano()] {
		w.keep.add(w.source, e.Line, end)
	}
	common := e.Time.Add(-w.offset)
	for w.next < len(w.times) && !common.Before(w.times[w.next]) {
		w.next++
		w.keep.add(w.source, e.Line-ticketContext, end+ticketContext)
	}
	p := w.streams[e.Stream]
	if p == nil {
		p = &pace{}
		w.streams[strings.Clone(e.Stream)] = p
		w.keep.add(w.source, e.Line, end)
		p.kept = e.Time
	}
	if p.line > 0 && (e.Time.Sub(p.kept) >= pulse || p.at.Sub(e.Time) >= pulse || e.Silence > 0) { // a clock that is set back stays so
		w.keep.add(w.source, p.line, p.line+p.lines-1)
		w.keep.add(w.source, e.Line, end)
		p.kept = e.Time
	} else if w.keep[w.source][e.Line] {
		p.kept = e.Time
	}
	p.line, p.lines, p.at = e.Line, max(e.Lines, 1), e.Time
}
