package loader

import (
	"context"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/fileio"
	"zlog/parser"
	"zlog/tui"
	"zlog/tui/index"
)

// indexAll adds every record to the index: first the static sources, one at a time, then the growing ones as complete
// lines arrive.
func (l *Loader) fill(ctx context.Context) error {
	o := &ordering{l: l, next: 256}
	growing := l.following.Load()
	for _, s := range l.feeds() {
		if s.pump != nil {
			growing = true
			continue
		}
		if err := l.fillOne(ctx, s, o); err != nil {
			return err
		}
		l.publish(ctx, func(u *tui.Update) { l.done[s.src.Name] = -1; u.Loading = l.progress() })
	}
	o.now(ctx)
	if growing {
		return l.grow(ctx)
	}
	return ctx.Err()
}

// indexFile indexes a static file or archive. Read errors are left for the analysis to report.
func (l *Loader) fillOne(ctx context.Context, s *feed, o *ordering) error {
	name := s.src.Name
	opt := parser.Options{Limits: l.analysis.Limits, Loose: true, Progress: func(n int64) {
		if l.done[name] != n {
			l.mu.Lock()
			l.done[name] = n
			l.mu.Unlock()
			o.perhaps(ctx)
		}
	}}
	if !s.container {
		f, err := l.index.Open(name, name)
		if err != nil {
			return nil //nolint:nilerr // the report names what cannot be read
		}
		l.read(ctx, name, f.Reader(s.src.Size()), opt, func(e *event.Event) { f.Add(e, 0) })
		return ctx.Err()
	}
	var read []diagnosis.Source
	err := l.keep(ctx, func(emit func(*event.Event)) { read = s.src.Read(ctx, opt, emit) })
	for i := range read {
		if read[i].Turned > 0 {
			l.index.Turn(read[i].Name, read[i].Turned)
		}
	}
	return err
}

// spoolRecords indexes a compressed file or archive. It copies the text of each record that read emits to the spool,
// because the index cannot read it back from the source.
func (l *Loader) keep(ctx context.Context, read func(emit func(*event.Event))) error {
	if l.spool == nil {
		spool, err := fileio.CreateTemp()
		if err != nil {
			return err
		}
		l.spool = spool
	}
	var f *index.File
	var member string
	var end int64
	var failed error
	if info, err := l.spool.Stat(); err == nil {
		end = info.Size()
	}
	read(func(e *event.Event) {
		if f == nil || e.Source != member {
			if f != nil {
				end = f.End()
			}
			f, member = l.index.Spooled(e.Source, l.spool, end), e.Source
		}
		if failed == nil && f.End() < fileio.MaxTempBytes {
			failed = f.Keep(e)
		}
	})
	if failed != nil {
		return failed
	}
	return ctx.Err()
}

// sortScheduler sorts the index whenever it has grown by half, so that all the sorts together cost at most three times
// as much as the last one.
type ordering struct {
	l    *Loader
	next int
	told time.Time
}

func (o *ordering) perhaps(ctx context.Context) {
	if o.l.index.Added() >= o.next {
		o.now(ctx)
	} else if time.Since(o.told) > 200*time.Millisecond {
		o.tell(ctx)
	}
}

func (o *ordering) now(ctx context.Context) {
	o.l.index.Order()
	o.next = o.l.index.Added() * 3 / 2
	o.tell(ctx)
}

func (o *ordering) tell(ctx context.Context) {
	o.told = time.Now()
	o.l.publish(ctx, func(u *tui.Update) { u.Loading = o.l.progress() })
}

// growingSource tracks how much of a pipe or followed file has been indexed.
type segment struct {
	s     *feed
	f     *index.File
	lines int
	cut   bool // the last record may continue in the next batch
}

// indexGrowing indexes new data from the spoolers until all of them have finished.
func (l *Loader) grow(ctx context.Context) error {
	var segs []*segment
	known := map[*feed]bool{}
	for {
		ended := l.pumpsDone()
		for _, s := range l.feeds() {
			if s.pump != nil && !known[s] {
				known[s] = true
				segs = append(segs, &segment{s: s})
			}
		}
		before := l.index.Added()
		for _, g := range segs {
			if err := l.add(ctx, g, ended); err != nil {
				return err
			}
		}
		if l.index.Added() != before {
			l.index.Order()
			l.publish(ctx, func(*tui.Update) {})
		}
		if ended {
			return ctx.Err()
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// indexNewLines indexes the complete lines that g has gained since the last call.
func (l *Loader) add(ctx context.Context, g *segment, ended bool) error {
	to := g.s.pump.lines()
	if to == 0 && !ended {
		return nil
	}
	if g.f == nil && g.s.pump.packed() {
		if !ended || g.cut {
			return nil
		}
		g.cut = true // an archive is read only once
		return l.keep(ctx, func(emit func(*event.Event)) {
			l.read(ctx, g.s.src.Name, g.s.pump.whole(), parser.Options{}, emit)
		})
	}
	if g.f == nil {
		g.f = l.index.Grown(g.s.src.Name, g.s.pump.spool)
	}
	if to <= g.f.End() {
		return nil
	}
	first, last := true, 0
	base := g.lines
	l.read(ctx, g.s.src.Name, g.f.Reader(to), parser.Options{}, func(e *event.Event) {
		if first && g.cut && e.Line > 1 { // leading lines continue the previous record
			g.f.Extend(e.Line - 1)
		}
		first = false
		last = e.Line + e.Lines - 1
		g.f.Add(e, base)
	})
	g.lines = g.f.Lines()
	if first && g.cut {
		g.f.Extend(g.lines - base)
		return nil
	}
	g.cut = base+last >= g.lines
	return nil
}
