package intake

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// Logs is everything that a Collector has collected, arranged so that each stream has one writer.
type Logs struct {
	Streams     []*Stream
	Sources     []diagnosis.Source // without those that only repeat others
	Plan        *streams.Plan
	Interleaved map[string][]string // by source, the IDs of nodes whose lines cannot be told apart
	Commands    []string            // Raft command type names, indexed by Entry.Kind
	Growing     bool                // the logs are being followed

	// The arguments of SetTimeRange.
	Since   time.Time
	Offsets map[streams.Key]time.Duration
}

// Arrange returns everything added so far. overlaps are the repeated lines of the sources, which were added only once.
func (c *Collector) Arrange(overlaps streams.Overlaps) *Logs {
	plan := streams.Arrange(c.sources, overlaps)
	logs := &Logs{
		Plan: plan, Interleaved: map[string][]string{}, Commands: c.commandNames,
		Growing: c.growing, Since: c.from, Offsets: c.offsets,
	}

	placed := c.placeStreams(plan)
	separateFalsePreviousRuns(placed)
	for _, st := range placed {
		st.Stub = !c.growing && st.endsAtStartup()
		if ids := st.interleavedIDs(); ids != nil {
			logs.Interleaved[st.Key.Source] = ids
			st = st.withoutEffects()
		}
		logs.Streams = append(logs.Streams, splitByID(st)...)
	}

	isRepeat := func(s diagnosis.Source) bool { return plan.IsRepeat(s.Name) }
	logs.Sources = slices.DeleteFunc(slices.Clone(c.sources), isRepeat)
	plan.Annotate(logs.Sources)
	return logs
}

// placeStreams returns the streams with their place in the plan. It adds those in which nothing matched, so that their
// writers still count as nodes, and appends a stream that resumes another to that one.
func (c *Collector) placeStreams(plan *streams.Plan) []*Stream {
	pieces := map[streams.Log]int{}
	for _, p := range plan.Pieces {
		pieces[p.Log]++
	}
	for _, p := range plan.Pieces {
		isNode := p.Kind != "" && len(pieces) > 1
		isPartOfLog := pieces[p.Log] > 1 && p.Records > 0
		if !p.Repeat && (isNode || isPartOfLog) {
			c.stream(p.Source, p.ID)
		}
	}

	sources := map[string]*diagnosis.Source{}
	for i := range c.sources {
		sources[c.sources[i].Name] = &c.sources[i]
	}
	for _, st := range c.order {
		source := sources[st.Key.Source]
		st.Pieces = []*streams.Piece{plan.Piece(st.Key.Source, st.Key.Stream)}
		st.Supervisor = source != nil && source.Events == 0 || st.Workload().Name != ""
		c.extendToPiece(st)

		// Output such as that of dmesg was collected with the log that it is joined to, and so covers as long.
		isOutput := source != nil && st.Pieces[0].Records == 0 && st.Pieces[0].Host == ""
		if isOutput && event.HasDate(st.Last) && !st.Continues {
			st.Last = event.Later(st.Last, source.Last.Time)
		}
	}

	panics.Each(len(c.order), len(c.order), func() func(int) {
		return func(i int) {
			st := c.order[i]
			if l := c.Record.Log(st.Pieces[0].Key); l != nil {
				st.Matches = l.Matches()
				st.First = event.Later(st.First, l.UnobservedUntil)
			}
		}
	})
	c.applyPodStates()
	c.setWatchedUntil()

	joined := map[streams.Key]*Stream{} // the copy that replaces each stream of a resumed log
	for _, p := range plan.Pieces {
		if p.Resumes {
			c.resume(streams.Key{Source: p.Source, Stream: p.Cut.After}, p.Key, joined)
		}
	}

	var all []*Stream
	for _, st := range c.order {
		source := sources[st.Key.Source]
		isOutput := source != nil && (st.Pieces[0].Records == 0 || source.Format == diagnosis.FormatPlainText)
		if isOutput && len(st.Matches) == 0 && source.Pods != nil {
			continue // applyPodStates has left nothing of it
		}
		if whole := joined[st.Key]; whole == nil {
			all = append(all, st)
		} else if whole.Key == st.Key {
			all = append(all, whole)
		}
	}
	return all
}

// extendToPiece widens the time range of a stream, since a log usually extends beyond its first and last matches.
func (c *Collector) extendToPiece(st *Stream) {
	p := st.Pieces[0]
	end := c.endOf(st.Key)
	if p.First.IsZero() {
		return
	}

	st.Continues = !end.IsZero() && p.Last.After(end)
	if !st.Continues {
		st.Last = event.Later(st.Last, p.Last)
	} else if st.Last.IsZero() {
		st.Last = end
	}
	if st.First.IsZero() || p.First.Before(st.First) {
		st.First = event.Earlier(p.First, st.Last)
	}
}

// resume appends one stream to a copy of another, which may still grow, unless different controllers wrote them.
func (c *Collector) resume(earlier, later streams.Key, joined map[streams.Key]*Stream) {
	first, next := c.streams[earlier], c.streams[later]
	if first == nil || next == nil {
		return
	}
	if x, y := first.StatedID(), next.StatedID(); x != "" && y != "" && x != y {
		return
	}

	whole := joined[earlier]
	if whole == nil {
		clone := *first
		clone.Matches = slices.Clip(first.Matches)
		clone.Applied = slices.Clip(first.Applied)
		clone.failed = maps.Clone(first.failed)
		whole = &clone
	}

	whole.Matches = append(whole.Matches, next.Matches...)
	whole.Applied = append(whole.Applied, next.Applied...)
	whole.Pieces = append(whole.Pieces, next.Pieces...)
	maps.Copy(whole.failed, next.failed)
	whole.First = event.Earlier(whole.First, next.First)
	whole.Last = event.Later(whole.Last, next.Last)
	whole.WatchedUntil = event.Later(whole.WatchedUntil, next.WatchedUntil)
	whole.Continues = whole.Continues || next.Continues

	joined[earlier] = whole
	joined[later] = whole
}
