package cmd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/logstore"
	"zlog/internal/report"
	"zlog/parser"
)

// fetched is what was read from a log store: a source for each node, whose lines lie in a spool.
//
//	rules ─► texts ─┐
//	flags ─► span ──┴► logstore.Fetch ─► spool of each node ─► parser.Source ─► the same engine as for files
type fetched struct {
	sources []*parser.Source
	parts   map[string]*part
	missing []logstore.Missing
	until   time.Time // that was asked for
	silent  time.Time // no line has come since then; zero if they come
	refused bool      // the store may have refused lines when they came
}

// part is one node's lines.
type part struct {
	*fileio.Spool
	node   logstore.Node
	times  []int64 // of each line, by the store
	drifts []drift
}

// mostNodes is how many nodes one diagnosis is about. More are not one cluster, but a selector that is too wide.
const mostNodes = 64

// mostMissing is how many stretches that were not fetched are named on standard error; the report has them all.
const mostMissing = 3

// amend adds to a source's account what the store has of it, and what could not be fetched.
func (f *fetched) amend(s *diagnosis.Source) {
	if p := f.parts[s.Name]; p != nil {
		s.Stored, s.StoredBytes = p.node.Stored, p.node.Bytes
	}
	if !f.silent.IsZero() {
		s.Error = fmt.Sprintf("no line has come since %s: nothing is written, or it does not reach the store", f.silent.UTC().Format(time.RFC3339))
		s.Gaps = append(s.Gaps, diagnosis.Gap{From: diagnosis.Time{Time: f.silent}, To: diagnosis.Time{Time: f.until}, Reason: "no line has come"})
	}
	if len(f.missing) == 0 {
		return
	}
	for _, m := range f.missing {
		s.Gaps = append(s.Gaps, diagnosis.Gap{From: diagnosis.Time{Time: m.Span.From}, To: diagnosis.Time{Time: m.Span.To}, Reason: "not fetched: " + m.Why.Error()})
	}
	m := f.missing[0]
	s.Error = fmt.Sprintf("fetch %s: not whole: %s to %s: %v", s.Name, m.Span.From.UTC().Format(time.RFC3339), m.Span.To.UTC().Format(time.RFC3339), m.Why)
	if n := len(f.missing) - 1; n > 0 {
		s.Error += fmt.Sprintf(" (and %d more stretches)", n)
	}
}

// limits names what of the store makes the answer less sure. That lines may have been refused is a gap of each source that is told when all
// is judged: they are few, and what would show in others can still be believed.
func (f *fetched) limits(sources []diagnosis.Source) []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	if f.refused {
		why := "the store refuses a line in which a field is of another type than in its index, so lines may be missing"
		for i := range sources {
			s := &sources[i]
			s.Gaps = append(s.Gaps, diagnosis.Gap{From: s.First, To: s.Last, Reason: why})
		}
		out = append(out, diagnosis.Unassessed{ID: diagnosis.LinesRefused, Reason: why + "; docs/stores.md has a mapping that takes all",
			Need: "an index that takes all lines"})
	}
	for _, s := range f.sources {
		n := f.parts[s.Name].node
		if n.Copies == 0 {
			continue
		}
		out = append(out, diagnosis.Unassessed{ID: diagnosis.LinesTwice,
			Reason: fmt.Sprintf("%s: the store has lines twice, alike in time and text: %d that were fetched count once, so how often a line was written is not sure", n.Name, n.Copies),
			Need:   "a store into which each line of " + n.Name + " was sent once"})
	}
	return out
}

// readsFrom lets an analysis read what was fetched. The store has cut out the span already, by its own times.
func readsFrom(a *analysis.Run, f *fetched) {
	a.Stored = &analysis.Stored{Amend: f.amend, Limits: f.limits}
	a.Since, a.Until = analysis.When{}, analysis.When{}
}

// spanOf is the time that a store is asked about: --since is a time or a span before --until, which is now unless it is said.
func spanOf(a *analysis.Run, now time.Time) logstore.Span {
	s := logstore.Span{To: a.Until.On(time.Time{}, now)}
	if s.To.IsZero() {
		s.To = now
	}
	if s.From = a.Since.On(time.Time{}, s.To); s.From.IsZero() {
		s.From = s.To.Add(-defaultSpan)
	}
	return s
}

// errExplained ends a command that was only to say what it would ask.
var errExplained = errors.New("explained")

// fetch reads from the store that the flags name, once for a command.
func (e *env) fetch(ctx context.Context, in *input, a *analysis.Run) (*fetched, error) {
	if in.fetched != nil {
		return in.fetched, nil
	}
	sf := &in.store
	var wire atomic.Int64
	s, err := sf.open(ctx, e.err, func(n int64) { wire.Add(n) })
	if err != nil {
		return nil, err
	}
	return e.fetchFrom(ctx, s, in, a, &wire)
}

// fetchFrom reads from an open store; wire counts what came of it.
func (e *env) fetchFrom(ctx context.Context, s logstore.Store, in *input, a *analysis.Run, wire *atomic.Int64) (*fetched, error) {
	sf := &in.store
	span := spanOf(a, time.Now())
	if sf.explain {
		return nil, e.explain(s.Explain(logstore.Selection{Query: sf.query, Label: sf.label, Span: span}))
	}
	f := &fetched{parts: map[string]*part{}, until: span.To}
	var nodes []logstore.Node
	err := e.labelled(ctx, s, sf, span, func(sel logstore.Selection) (int, error) {
		run := &logstore.Fetch{Store: s, Sel: sel, Emit: func(l logstore.Line) error {
			p, err := e.partOf(f, l.Node)
			if err != nil {
				return err
			}
			return p.add(l)
		}}
		if sf.keep != "" {
			run.Keep = &logstore.Keep{Dir: sf.keep, Of: strings.Join([]string{sf.from, sf.tenant, sf.index}, " ")}
		}
		m := newMeter(e.err, nil, nil)
		if m != nil {
			run.Progress = func(done, stored int64) { m.fetched(done, stored, wire.Load()) }
		}
		var err error
		nodes, f.missing, err = run.Run(ctx)
		m.done()
		if k := run.Keep; k != nil && k.Failed != nil {
			fmt.Fprintf(e.err, "zlog: --store-keep: %s\n", report.Safe(k.Failed.Error()))
		}
		if a.Until == (analysis.When{}) { // up to now
			f.silent = silentSince(run.Written, span.To)
		}
		return len(nodes), err
	})
	if err != nil {
		return nil, err
	}
	if len(nodes) == 0 {
		return nil, fmt.Errorf("%s has no line with the label %q from %s to %s%s", sf.from, sf.label, span.From.UTC().Format(time.RFC3339), span.To.UTC().Format(time.RFC3339), ofQuery(sf.query))
	}
	if len(nodes) > mostNodes {
		return nil, fmt.Errorf("%d nodes, more than a cluster has; name one cluster's with --query, or see zlog fleet", len(nodes))
	}
	for _, n := range nodes {
		p, err := e.partOf(f, n.Name)
		if err != nil {
			return nil, err
		}
		p.node = n
		if err := p.Flush(); err != nil {
			return nil, fmt.Errorf("spool: %w", err)
		}
		if p, err = e.ordered(p); err != nil {
			return nil, err
		}
		f.parts[n.Name] = p
		f.sources = append(f.sources, parser.Fetched(n.Name, p.File, p.Size(), in.limits))
	}
	for i, m := range f.missing {
		if i == mostMissing {
			fmt.Fprintf(e.err, "zlog: not fetched: %d more stretches\n", len(f.missing)-i)
			break
		}
		fmt.Fprintf(e.err, "zlog: not fetched: %s to %s: %s\n", m.Span.From.UTC().Format(time.RFC3339), m.Span.To.UTC().Format(time.RFC3339), report.Safe(m.Why.Error()))
	}
	f.refused = logstore.Refuses(s)
	in.fetched = f
	return f, nil
}

// labelled asks about the lines that have the node's label, and once more with the one that otherLabel finds, if there are
// none. ask gives how much it found.
func (e *env) labelled(ctx context.Context, s logstore.Store, sf *storeFlags, span logstore.Span, ask func(logstore.Selection) (int, error)) error {
	sel := logstore.Selection{Query: sf.query, Label: sf.label, Span: span}
	if found, err := ask(sel); err != nil || found > 0 {
		return err
	}
	if other, err := e.otherLabel(ctx, s, sf, sel); err != nil || !other {
		return err
	}
	sel.Label = sf.label
	_, err := ask(sel)
	return err
}

// otherLabel looks for a label that the usual shippers name the node by, where no line has the one that is usual here. It
// is taken, and said on standard error.
func (e *env) otherLabel(ctx context.Context, s logstore.Store, sf *storeFlags, sel logstore.Selection) (bool, error) {
	if sf.label != logstore.DefaultLabel {
		return false, nil
	}
	label, values, err := logstore.NodeLabel(ctx, s, sel)
	if err != nil || label == "" {
		return false, err
	}
	fmt.Fprintf(e.err, "zlog: no line has the label %q; nodes are told apart by %s (%s)\n", sf.label, label, report.Safe(logstore.Some(values, 5)))
	sf.label = label
	return true, nil
}

func ofQuery(q string) string {
	if q == "" {
		return ""
	}
	return " of " + q
}

// partOf gives a node's spool.
func (e *env) partOf(f *fetched, node string) (*part, error) {
	if p := f.parts[node]; p != nil {
		return p, nil
	}
	p, err := e.newPart(logstore.Node{Name: node})
	if err == nil {
		f.parts[node] = p
	}
	return p, err
}

func (e *env) newPart(node logstore.Node) (*part, error) {
	s, err := e.temp.NewSpool()
	return &part{Spool: s, node: node}, err
}

// add spools a line, or the lines of a record that a shipper has put together.
func (p *part) add(l logstore.Line) error {
	if p.Size()+int64(len(l.Text)) > fileio.MaxTempBytes {
		return fmt.Errorf("spool: more than %d GB of %s; take a shorter span", fileio.MaxTempBytes>>30, p.node.Name)
	}
	p.drifted(l)
	for range 1 + strings.Count(l.Text, "\n") {
		p.times = append(p.times, l.Time)
	}
	_, err := p.Write([]byte(l.Text + "\n"))
	return err
}

// explain prints what a store would be asked.
func (e *env) explain(query string) error {
	fmt.Fprintln(e.out, query)
	return errExplained
}
