package intake

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A journal is that of one host in a source.
type journal struct {
	diagnosis.Journal
	source string
}

// setWatchedUntil sets Stream.WatchedUntil for the streams that are part of a journal.
func (c *Collector) setWatchedUntil() {
	byHost := map[string][]journal{}
	for i := range c.sources {
		for _, j := range c.sources[i].Journals {
			byHost[j.Host] = append(byHost[j.Host], journal{j, c.sources[i].Name})
		}
	}
	for _, journals := range byHost {
		slices.SortStableFunc(journals, func(a, b journal) int { return a.First.Compare(b.First) })
	}

	type place struct{ source, host string }
	lastRecord := map[place]time.Time{} // the journals of two units may have been joined, in either order
	for _, st := range c.order {
		at := place{st.Key.Source, st.Log().Host}
		lastRecord[at] = event.Later(lastRecord[at], st.Last)
	}

	for _, st := range c.order {
		st.WatchedUntil = st.watchedUntil(byHost[st.Log().Host])
		if !st.WatchedUntil.IsZero() && st.Pieces[0].Records == 0 {
			st.WatchedUntil = event.Later(st.WatchedUntil, lastRecord[place{st.Key.Source, st.Log().Host}])
		}
		if end := c.endOf(st.Key); !end.IsZero() {
			st.WatchedUntil = event.Earlier(st.WatchedUntil, end)
		}
	}
}

// watchedUntil returns how far the journal of s goes on, in its own file and in others of the same host. journals are
// those of that host, in order. Another file counts only if systemd writes to one of the two, and if it leaves no gap
// in which an exit may have been logged.
func (s *Stream) watchedUntil(journals []journal) (until time.Time) {
	p := s.Pieces[0]
	own := slices.IndexFunc(journals, func(j journal) bool { return j.source == p.Source && j.File == p.File })
	if own < 0 || event.HasDate(journals[own].Last) != event.HasDate(s.Last) {
		return until
	}

	until = journals[own].Last
	for _, j := range journals {
		var shift time.Duration
		if j.IsLocal && p.Prefix != nil && len(p.Prefix.Shifts) > 0 {
			shift = p.Prefix.Shifts[len(p.Prefix.Shifts)-1].By
		}

		logsExits := j.HasSystemd || journals[own].HasSystemd
		if j.Host != "" && logsExits && j.First.Add(shift).Sub(until) <= event.Related {
			until = event.Later(until, j.Last.Add(shift))
		}
	}
	return until
}
