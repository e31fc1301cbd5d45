package link

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// A pace says when a message was logged. Of a frequent message, only the number of lines in part of each minute is
// kept.
type pace struct {
	times  []time.Time     // at most one in two seconds; within a flood, they are spread evenly
	floods []health.Outage // those parts, in order
}

func paceOf(lines []*event.Match) pace {
	p := pace{times: health.Attempts(lines)}
	addFlood := func(from time.Time, span time.Duration, count int) {
		if count <= 2 || span > event.Nearby {
			return
		}
		p.floods = append(p.floods, health.Outage{From: from, Last: from.Add(span)})
		steps := min(count-1, int(span/event.Simultaneous))
		for i := range steps {
			p.times = append(p.times, from.Add(span*time.Duration(i+1)/time.Duration(steps)))
		}
	}

	for _, m := range lines {
		if len(m.Repeats) == 0 {
			addFlood(m.At, m.LastAt.Sub(m.At), m.Count)
		}
		for _, r := range m.Repeats {
			addFlood(m.At.Add(r.After), r.Span, int(r.Count))
		}
	}
	slices.SortFunc(p.floods, health.ByStart)
	slices.SortFunc(p.times, time.Time.Compare)
	p.times = health.AttemptsAt(p.times)
	return p
}

// count returns how often the message was logged within a period.
func (p pace) count(from, to time.Time) int {
	return sort.Search(len(p.times), func(i int) bool { return p.times[i].After(to) }) -
		sort.Search(len(p.times), func(i int) bool { return !p.times[i].Before(from) })
}

// covers reports whether the message was logged, or may have been, at about some time.
func (p pace) covers(at time.Time) bool {
	next := sort.Search(len(p.floods), func(i int) bool { return p.floods[i].From.After(at) })
	isInFlood := next > 0 && !at.After(p.floods[next-1].Last)
	return isInFlood || p.count(at.Add(-event.Simultaneous), at.Add(event.Simultaneous)) > 0
}

// resembles reports whether the message, at any time, was logged half as often as some attempts within as long a
// period, and in half as many minutes. It may then be their echo in a log with another clock.
func (p pace) resembles(attempts []time.Time) bool {
	period := attempts[len(attempts)-1].Sub(attempts[0])
	isAsDense := func(gap time.Duration) bool {
		own := health.Spaced(slices.Clone(p.times), gap)
		wanted := (len(health.Spaced(slices.Clone(attempts), gap)) + 1) / 2
		for i := 0; wanted > 0 && i+wanted <= len(own); i++ {
			if own[i+wanted-1].Sub(own[i]) <= period {
				return true
			}
		}
		return false
	}
	return isAsDense(event.Simultaneous) && isAsDense(event.Nearby)
}
