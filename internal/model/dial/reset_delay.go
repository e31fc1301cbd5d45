package dial

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// A server that ends some connections with a reset does so whenever their requests are done. A broken server resets
// them at once, and a timeout after a constant delay. Each reset is paired with the connections to one service before
// it, and only at such a delay do many of the pairs agree.
const (
	minRegularResets = 10
	promptDelay      = 20 * time.Millisecond // a fast server can have answered a request soon after
	quickDelay       = 5 * promptDelay
	maxExactJitter   = 50 * time.Millisecond
	maxDelayJitter   = 5 * time.Second
	maxRegularDelay  = 2 * time.Hour

	resetsPerSample   = 60
	maxResetSamples   = 8
	maxPairedArrivals = 100 // for each reset and service
)

// regularDelay returns the delay after a connection at which resets keep coming, if there is one. Both lists are in
// order.
func regularDelay(arrivals []backendConn, resets []time.Time) (time.Duration, bool) {
	services := generic.Group(arrivals, func(a backendConn) string { return a.service })
	stride := max(resetsPerSample, len(resets)/maxResetSamples)
	for end := len(resets); end >= minRegularResets; end -= stride {
		for _, own := range services {
			if len(own) < minRegularResets {
				continue
			}
			if delay, ok := pairDelays(own, resets[max(0, end-resetsPerSample):end]).regular(); ok {
				return delay, true
			}
		}
	}
	return 0, false
}

// delays holds the time from each of some connections to each of some resets after it.
type delays struct {
	pairs     []delayedReset // by delay
	resets    int
	perSecond float64 // the rate of connections before a reset
	isCoarse  bool    // the log has only whole seconds, and no uptimes
}

type delayedReset struct {
	delay time.Duration
	reset int
}

func pairDelays(arrivals []backendConn, resets []time.Time) delays {
	d := delays{resets: len(resets)}
	wholeSeconds := 0
	var span time.Duration
	for i, at := range resets {
		end := sort.Search(len(arrivals), func(k int) bool { return arrivals[k].at.After(at) })
		var longest time.Duration
		for _, a := range arrivals[max(0, end-maxPairedArrivals):end] {
			if delay := at.Sub(a.at); delay <= maxRegularDelay {
				d.pairs = append(d.pairs, delayedReset{delay, i})
				wholeSeconds += generic.Btoi(delay%time.Second == 0)
				longest = max(longest, delay)
			}
		}
		span += longest
	}

	slices.SortFunc(d.pairs, func(a, b delayedReset) int { return cmp.Compare(a.delay, b.delay) })
	d.isCoarse = 2*wholeSeconds > len(d.pairs) // the times of some repeated lines are estimated
	d.perSecond = float64(len(d.pairs)) / max(1, span.Seconds())
	return d
}

// regular returns the shortest delay on which too many resets agree for chance. Among frequent connections only an
// exact delay stands out, so that is tried first.
func (d delays) regular() (time.Duration, bool) {
	for i, p := range d.pairs {
		exact := max(promptDelay-p.delay, min(p.delay/10, maxExactJitter))
		for _, width := range []time.Duration{exact, min(p.delay/10, maxDelayJitter)} {
			if count := d.agreeing(i, width); count > 0 {
				return d.pairs[i+count/2].delay, !d.isEcho(i, width, count)
			}
		}
	}
	return 0, false
}

// agreeing returns how many resets have about the delay of pair i, or 0 if they are too few.
func (d delays) agreeing(i int, width time.Duration) int {
	delay, needed, covered := d.pairs[i].delay, d.resets/2, width
	switch {
	case d.isCoarse && delay <= event.Simultaneous: // irregular delays of a second or two look alike
		needed, covered = d.resets*19/20, time.Second
	case d.isCoarse:
		width = max(width, time.Second)
		covered = width + time.Second
	case delay+width == promptDelay && !d.isTail(i, width):
		needed = 0
	}

	needed = max(needed, minRegularResets)
	chance := d.perSecond * covered.Seconds() // at most, even if the connections come on a schedule
	if last := i + needed - 1; chance >= 1 || last >= len(d.pairs) || d.pairs[last].delay-delay > width {
		return 0
	}

	count := d.countWithin(i, width)
	if count < needed || surprise(count, d.resets, chance) <= math.Log(riseOdds*float64(len(d.pairs))) {
		return 0
	}
	return count
}

// isTail reports whether the prompt delays from pair i on are only the short end of a broad spread: a span four times
// as long, just after them, has at least half as many.
func (d delays) isTail(i int, width time.Duration) bool {
	const after = quickDelay - promptDelay
	prompt := d.countWithin(i, width)
	return 2*(d.countWithin(i, width+after)-prompt) >= prompt
}

// countWithin returns how many resets have a delay from that of pair i up to width more.
func (d delays) countWithin(i int, width time.Duration) int {
	var seen [resetsPerSample]bool
	count := 0
	for _, p := range d.pairs[i:] {
		if p.delay-d.pairs[i].delay > width {
			break
		}
		if !seen[p.reset] {
			seen[p.reset] = true
			count++
		}
	}
	return count
}

// isEcho reports whether as many resets also follow a later connection closely. If connections come on a schedule,
// resets with short, irregular delays follow the earlier ones by nearly the same time. The later connection may be to
// another service, which d does not have, so a schedule alone casts doubt on a long delay.
func (d delays) isEcho(i int, width time.Duration, count int) bool {
	if d.countWithin(0, max(width, event.Simultaneous)) < max(count, d.resets*9/10) {
		return false
	}

	isShortest := d.pairs[i].delay-d.pairs[0].delay <= event.Simultaneous
	return !isShortest || d.pairs[i].delay >= resetDelay && d.mayBeScheduled(i, width, count)
}

// mayBeScheduled reports whether the connections may keep a schedule as exactly as some resets keep the delay of pair
// i. The resets then also agree on a longer delay, to an earlier connection.
func (d delays) mayBeScheduled(i int, width time.Duration, count int) bool {
	if d.isCoarse {
		width = max(width, time.Second)
	}

	end := d.pairs[i].delay + max(width, event.Simultaneous)
	longer := sort.Search(len(d.pairs), func(k int) bool { return d.pairs[k].delay > end })
	for k := longer; k < len(d.pairs); k++ {
		if 2*d.countWithin(k, width) >= count {
			return true
		}
	}
	return len(d.pairs)-longer < count // too few earlier connections to tell
}
