package analysis

import (
	"context"
	"errors"
	"slices"
	"time"

	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/parser"
)

// settled is what can be known only after the input has been read, and yet decides which lines count. If it is not
// what a pass assumed, the input is read again, so that no later stage has to undo anything.
type settled struct {
	overlaps streams.Overlaps
	dumps    streams.SplitDumps
	programs inheritedPrograms
	from, to time.Time                     // Since and Until; zero means unbounded
	offsets  map[streams.Key]time.Duration // of the clocks that differ from the one that from and to refer to
}

// commonTime returns the time of e on the clock that the time range refers to.
func (s *settled) commonTime(e *event.Event) time.Time {
	return e.Time.Add(-s.offsets[streams.Key{Source: e.Source, Stream: e.Stream}])
}

// endOf returns the end of the time range on the clock of a stream.
func (s *settled) endOf(source, stream string) time.Time {
	return s.to.Add(s.offsets[streams.Key{Source: source, Stream: stream}])
}

// rejoins reports whether some lines of a finished job count differently because of the lines of another source.
func (s *settled) rejoins(j *readJob) bool {
	for i := range j.stats {
		for _, stream := range j.stats[i].Streams {
			key := streams.Key{Source: j.stats[i].Name, Stream: stream.ID}
			inheritsProgram := len(j.tentative) > 0 && s.programs[key] != ""
			if inheritsProgram || s.overlaps.Affect(key) || s.dumps.Affect(key) {
				return true
			}
		}
	}
	return false
}

var errReadOnce = errors.New("this time range requires reading the pipe twice, but it is over 1 GiB or TMPDIR is " +
	"not writable; save the logs to a file first")

// read reads the sources, more than once if their writers, dates, zones, overlaps, rotation or time range require it.
func (a *Analyzer) read(ctx context.Context, sources []*parser.Source) (*pass, error) {
	var p *pass
	writerFilter := a.newWriterFilter()
	run := func(s settled) {
		p = &pass{Session: a.newSession(s)}
		p.Options.WriterFilter = writerFilter
		p.readAll(ctx, sources)
		for sess := p.Session; sess != nil; sess = sess.trusted {
			sess.lacksZiti = writerFilter.LacksZiti()
			sess.evidence.AssignDevices(p.sources)
		}
	}
	rewind := func() bool {
		return ctx.Err() == nil && !slices.ContainsFunc(sources, func(s *parser.Source) bool { return !s.Rewind() })
	}

	run(a.absoluteRange())
	if writerFilter.Settle() && rewind() {
		run(a.absoluteRange())
	}
	if completeCalendar(a.Limits.Calendar, p.sources) && rewind() {
		run(a.absoluteRange())
	}

	changed, err := p.assignNodeZones()
	switch {
	case ctx.Err() != nil:
	case err != nil:
		return nil, err
	case changed && !rewind():
		return nil, errZoneReadOnce
	case changed:
		run(a.absoluteRange())
	}

	assumed := p.settled
	learned, err := p.settleTimeRange()
	if err != nil && ctx.Err() == nil {
		return nil, err
	}
	if a.Store == nil {
		learned.overlaps = streams.FindOverlaps(p.sources, &p.edges)
		learned.dumps = streams.FindSplitDumps(p.sources)
		learned.programs = findInheritedPrograms(p.sources)
	}

	rangeMoved := !learned.to.Equal(assumed.to)
	rejoins := learned.overlaps.Any() || learned.dumps.Any() || learned.programs.changeMatches(a.Rules, p.tentative)
	clipsSkewedClocks := !learned.to.IsZero() && len(learned.offsets) > 0
	switch again := rangeMoved || rejoins || clipsSkewedClocks; {
	case again && p.isProvisional && rewind():
		p.settle(learned)
		p.rereadRejoined(ctx)
	case again && rewind():
		run(learned)
	case ctx.Err() == nil && rangeMoved:
		return nil, errReadOnce
	default:
		learned.overlaps = learned.overlaps.Unremoved()
		p.settle(learned)
	}

	p.mergeHeld()
	for sess := p.Session; sess != nil; sess = sess.trusted {
		sess.History.Record.Finish(sess.from)
	}
	return p, ctx.Err()
}

// absoluteRange returns the ends of the time range that do not depend on the logs.
func (a *Analyzer) absoluteRange() (s settled) {
	if a.Since.IsAbsolute() {
		s.from = a.Since.Resolve(time.Time{}, time.Time{})
	}
	if a.Until.IsAbsolute() {
		s.to = a.Until.Resolve(time.Time{}, time.Time{})
	}
	return s
}

// rangeDependsOnLogs reports whether the time range needs the times of the logs or the offsets of their clocks.
func (a *Analyzer) rangeDependsOnLogs() bool {
	return !a.Since.IsAbsolute() || a.Until != (timespec.Spec{})
}

// completeCalendar adds to c what some lines show of the times that others lacked, and reports whether there are any.
func completeCalendar(c *parser.Calendar, sources []diagnosis.Source) bool {
	if c == nil {
		return false
	}

	year := statedYear(sources)
	starts := streams.FindStarts(sources)
	if !year.IsZero() {
		c.LearnYear(year)
	}
	for key, start := range starts {
		c.LearnStart(key.Source, key.Stream, start)
	}

	hasShifts := false
	for i := range sources {
		hasShifts = c.LearnPrefixClocks(&sources[i]) || hasShifts
	}
	return !year.IsZero() || len(starts) > 0 || hasShifts
}

// statedYear returns a time from a line that shows its year, if another year was assumed for some stream before that
// line was read. Otherwise it returns the zero time.
func statedYear(sources []diagnosis.Source) time.Time {
	const halfYear = 183 * 24 * time.Hour
	dated := slices.IndexFunc(sources, func(s diagnosis.Source) bool { return !s.Dated.IsZero() })
	for i := 0; dated >= 0 && i < len(sources); i++ {
		for _, s := range sources[i].Streams {
			if s.YearAssumed && s.Last.Sub(sources[dated].Dated).Abs() > halfYear {
				return sources[dated].Dated
			}
		}
	}
	return time.Time{}
}

// settleTimeRange resolves Since and Until on the common clock of the lines that were added so far.
func (sess *Session) settleTimeRange() (settled, error) {
	a := sess.analyzer
	s := sess.settled
	if !a.rangeDependsOnLogs() {
		return s, nil
	}

	history := sess.buildHistory()
	s.offsets = map[streams.Key]time.Duration{}
	var begin, end time.Time
	for _, p := range history.Plan.Pieces {
		offset := history.OffsetOf(p.Source, p.ID)
		if offset != 0 {
			s.offsets[p.Key] = offset
		}
		if first := p.First.Add(-offset); !p.First.IsZero() && (begin.IsZero() || first.Before(begin)) {
			begin = first
		}
		end = event.Later(end, p.Last.Add(-offset))
	}
	end = event.Later(end, history.End()) // a supervisor's lines are no records

	var err error
	s.from, s.to, err = timespec.Range{Since: a.Since, Until: a.Until}.Resolve(begin, end)
	return s, err
}

// SettleTimeRange resolves a relative Since against the sources of a session that follows logs.
func (sess *Session) SettleTimeRange(sources []diagnosis.Source) error {
	sess.History.SetSources(sources, true)
	s, err := sess.settleTimeRange()
	sess.settle(s)
	return err
}

func (sess *Session) settle(s settled) {
	for ; sess != nil; sess = sess.trusted {
		sess.settled = s
		sess.History.SetTimeRange(s.from, s.to, s.offsets)
		if !s.to.IsZero() {
			sess.Options.Cutoff = s.endOf
		}
	}
}
