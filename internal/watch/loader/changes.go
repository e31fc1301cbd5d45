package loader

import (
	"context"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// TypedLog is the part of an index that tells which types of message were logged when.
type TypedLog interface {
	Version() uint64
	Len() int
	At(row int) uint32
	Type(id uint32) uint32
	Head(id uint32) event.Event
	CorrectedTime(id uint32) time.Time
}

// A Survey groups the records of one version of a log by their type of message.
type Survey struct {
	Version  uint64
	Unfolded bool // the routine lines of a restart are listed too
	log      TypedLog
	types    [][]uint32 // the records of each type, in time order
}

// NewSurvey groups the records by the types that they got as they were loaded. It returns nil if ctx is canceled.
func NewSurvey(ctx context.Context, log TypedLog) *Survey {
	const rowsPerCheck = 8192
	s := &Survey{Version: log.Version(), log: log}
	indexOf := map[uint32]int{}
	for row := range log.Len() {
		if row%rowsPerCheck == 0 && ctx.Err() != nil {
			return nil
		}

		id := log.At(row)
		number := log.Type(id)
		i, known := indexOf[number]
		if !known {
			i = len(s.types)
			indexOf[number] = i
			s.types = append(s.types, nil)
		}
		s.types[i] = append(s.types[i], id)
	}
	return s
}

// A Period is a range of time that includes its start.
type Period struct{ From, To time.Time }

// PeriodsAround returns the periods that a list of changes can cover, from minutes to the whole day.
func PeriodsAround(at time.Time, zone timefmt.Zone) []Period {
	day := zone.Floor(at, 24*time.Hour)
	return []Period{
		{at.Add(-10 * time.Minute), at.Add(5 * time.Minute)},
		{at.Add(-90 * time.Minute), at.Add(30 * time.Minute)},
		{day, zone.Next(day, 24*time.Hour)},
	}
}

// Changes is what stands out in a period.
type Changes struct {
	Period                      // as far as the logs cover it
	Baseline time.Duration      // of the logs before the period; without one, no message is unusual
	Moments  []diagnosis.Moment // the restarts and edits, and the starts and ends of incidents, in order
	Messages []UnusualMessage   // in order of their first lines
}

// An UnusualMessage is a type of message that is new, surging or rare in a period.
type UnusualMessage struct {
	Kind    string    // "new", "surge" or "rare"
	At      time.Time // of the first of Within
	Within  []uint32  // its records in the period
	Records []uint32  // all of them
}

// ChangesIn returns what stands out in a period of the logs that u describes.
func (s *Survey) ChangesIn(u Update, p Period) Changes {
	begin, end := u.Result.Timeline.From.Time, u.Result.Timeline.To.Time
	p = Period{event.Later(p.From, begin), event.Earlier(p.To, end.Add(time.Millisecond))}
	c := Changes{Period: p, Baseline: p.From.Sub(begin), Moments: u.Changes(p.From, p.To)}

	for _, e := range u.Events {
		if e.IsIncident() && !e.Time.Before(p.From) && e.Time.Before(p.To) {
			c.Moments = append(c.Moments, e)
		}
	}
	slices.SortStableFunc(c.Moments, func(a, b diagnosis.Moment) int { return a.Time.Compare(b.Time.Time) })

	// The routine lines of a restart are left to its moment.
	isOfRestart := func(id uint32) bool {
		e, at := s.log.Head(id), s.log.CorrectedTime(id)
		return e.Level < event.LevelWarning && slices.ContainsFunc(c.Moments, func(m diagnosis.Moment) bool {
			return m.StandsFor(at) && diagnosis.Unmarked(m.Node) == diagnosis.Unmarked(u.NodeOf(e.Source, e.Stream))
		})
	}

	for _, ids := range s.types {
		if m := s.judge(ids, c); m.Kind != "" && (s.Unfolded || !generic.Every(m.Within, isOfRestart)) {
			c.Messages = append(c.Messages, m)
		}
	}
	slices.SortStableFunc(c.Messages, func(a, b UnusualMessage) int { return a.At.Compare(b.At) })
	return c
}

// A message type surges if it has at least minSurge lines, at surgeFactor times its earlier rate. It is rare if
// that rate would yield fewer than maxRare lines in the period.
const (
	minSurge    = 5
	surgeFactor = 5
	maxRare     = 0.05
)

// judge returns how the records of one type stand out in the period of c. The Kind is "" if they do not.
func (s *Survey) judge(ids []uint32, c Changes) (m UnusualMessage) {
	countBefore := func(at time.Time) int {
		return sort.Search(len(ids), func(i int) bool { return !s.log.CorrectedTime(ids[i]).Before(at) })
	}
	earlier := countBefore(c.From)
	within := ids[earlier:max(earlier, countBefore(c.To))]
	if len(within) == 0 || c.Baseline <= 0 {
		return m
	}

	m = UnusualMessage{At: s.log.CorrectedTime(within[0]), Within: within, Records: ids}
	switch expected := float64(earlier) * c.To.Sub(c.From).Seconds() / c.Baseline.Seconds(); {
	case earlier == 0:
		m.Kind = "new"
	case float64(len(within)) >= max(minSurge, surgeFactor*expected):
		m.Kind = "surge"
	case expected < maxRare:
		m.Kind = "rare"
	}
	return m
}
