package health

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/connection"
)

const (
	// minCuts is how many connections must end after the same time.
	minCuts = 5
	// A connection that ends sooner is a retry that was rejected at once. Proxies default to 30 seconds or more.
	minLifetime = 10 * time.Second
	// A longer one is more likely ended by a nightly job. Firewalls default to two hours or less.
	maxLifetime = 3 * time.Hour
	// maxRedial is the longest that a node takes to restore a connection whose peer is up.
	maxRedial = 30 * time.Second
)

// A Cut is the end of a connection that had worked, and whose peer was still there afterward.
type Cut struct {
	Loss     *Span
	Lifetime time.Duration
}

// Cuts returns the losses, among the spans of one connection, after which the first attempt restored it. The last may
// not be restored yet.
func (all Spans) Cuts() (cuts []Cut) {
	for i := 1; i < len(all); i++ {
		up, loss := all[i-1], all[i]
		isLoss := up.State == connection.Up && loss.Previous == connection.Up && loss.State == connection.Down
		isRestored := loss.Recovery != nil && loss.Until.Sub(loss.Time) <= maxRedial || loss.Until.IsZero()
		if isLoss && isRestored && loss.Match != nil && len(loss.Attempts) == 0 {
			cuts = append(cuts, Cut{loss, loss.Time.Sub(up.Time)})
		}
	}
	return cuts
}

// SameLifetime returns the ordered cuts that came after the same time, and that time. It returns nil unless there are
// five, and they are most of the cuts of their period.
func SameLifetime(cuts []Cut) (same []Cut, lifetime time.Duration) {
	var sorted []time.Duration
	for _, c := range cuts {
		if c.Lifetime >= minLifetime && c.Lifetime <= maxLifetime {
			sorted = append(sorted, c.Lifetime)
		}
	}
	slices.Sort(sorted)

	var common []time.Duration
	for i, shortest := range sorted {
		longest := shortest + event.Simultaneous + shortest/100 // timers drift, and some timestamps have whole seconds
		if end := sort.Search(len(sorted), func(i int) bool { return sorted[i] > longest }); end-i > len(common) {
			common = sorted[i:end]
		}
	}
	if len(common) < minCuts {
		return nil, 0
	}

	first, last := -1, 0
	for i, c := range cuts {
		if c.Lifetime >= common[0] && c.Lifetime <= common[len(common)-1] {
			same = append(same, c)
			last = i
			if first < 0 {
				first = i
			}
		}
	}
	if 2*len(same) <= last-first+1 {
		return nil, 0
	}
	return same, common[len(common)/2]
}
