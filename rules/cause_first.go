package rules

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// A burst is a group of findings that began together: one failure and its side effects.
//
//	18:00:05.101  DNS lookup failed               the cause
//	18:00:05.101  could not verify the token      a side effect
//	18:00:05.102  enrollment was rejected         a side effect
type burst []*telling

// burstWindow is the longest time between the first lines of the findings in a burst.
const moment = 2 * time.Second

// burstLines replaces burstWindow in logs without timestamps.
const nearLines = 5

// orderCausesFirst sorts findings: ongoing before past, then by severity, and within a burst by likely origin. Each
// symptom follows the finding that caused it.
func causesFirst(all []*telling) []*telling {
	var clear []*telling
	echoes := map[*telling][]*telling{}
	for _, t := range all {
		t.cause = t.causeAmong(all)
	}
	for _, t := range all {
		if t.cause == nil {
			t.cause = t.echoOfEcho(all)
		}
		if t.cause == nil {
			clear = append(clear, t)
		} else {
			echoes[t.cause] = append(echoes[t.cause], t)
		}
	}
	var out []*telling
	for _, t := range bursts(clear) {
		out = append(append(out, t), echoes[t]...)
	}
	return out
}

// findCause returns the finding that causes the symptom t, or nil. Every line of t must fall within the failure of an
// operation that it depends on, coincide with a line of the cause on the same node, or coincide with a controller's
// line about the same operation.
func (t *telling) causeAmong(all []*telling) *telling {
	if !t.Vague {
		return nil
	}
	if a := t.set.attempts[t.Attempt]; a != nil {
		for _, o := range all {
			if !o.Vague && slices.Contains(a.Needs, o.Attempt) && !slices.ContainsFunc(t.all, func(m *event.Match) bool { return !o.during(m) }) {
				return o
			}
		}
	}
	for _, o := range all {
		if !o.Vague && !slices.ContainsFunc(t.all, func(m *event.Match) bool {
			return !slices.ContainsFunc(o.all, func(c *event.Match) bool {
				return comesWith(m, c) || o.answers(t.Signature) && atOnce(m, c)
			})
		}) {
			return o
		}
	}
	return nil
}

// findIndirectCause returns the cause of another symptom that always coincides with the symptom t, or nil.
func (t *telling) echoOfEcho(all []*telling) *telling {
	if !t.Vague {
		return nil
	}
	for _, o := range all {
		if o != t && o.Vague && o.cause != nil && o.cause != t && !slices.ContainsFunc(t.all, func(m *event.Match) bool {
			return !slices.ContainsFunc(o.all, func(c *event.Match) bool { return comesWith(m, c) })
		}) {
			return o.cause
		}
	}
	return nil
}

// activeDuring reports whether m lies between the first and the last line of t on the same node.
func (t *telling) during(m *event.Match) bool {
	on := t.nodes[m.Node]
	return len(on) > 0 && !m.At.IsZero() && !on[0].At.IsZero() && !m.At.Before(on[0].At) && !m.LastAt.After(on[len(on)-1].LastAt.Add(meanwhile))
}

// coincideOnNode reports whether one node logged both lines at about the same time or, without timestamps, close
// together.
func comesWith(a, b *event.Match) bool {
	if a.Node != b.Node {
		return false
	}
	if a.At.IsZero() || b.At.IsZero() {
		return a.Source == b.Source && max(a.Line-b.Line, b.Line-a.Line) <= nearLines
	}
	return atOnce(a, b)
}

// coincide reports whether two lines were logged at about the same time, after clock correction.
func atOnce(a, b *event.Match) bool {
	return !a.At.IsZero() && !b.At.IsZero() && !a.At.After(b.LastAt.Add(moment)) && !a.LastAt.Before(b.At.Add(-moment))
}

// orderBursts groups independent findings into bursts and returns them in order of urgency.
func bursts(all []*telling) []*telling {
	slices.SortStableFunc(all, func(a, b *telling) int {
		return cmp.Or(a.all[0].At.Compare(b.all[0].At), cmp.Compare(a.all[0].Seq, b.all[0].Seq))
	})
	var list []burst
	for _, t := range all {
		if n := len(list); n > 0 && t.echoes(list[n-1][0]) {
			list[n-1] = append(list[n-1], t)
			continue
		}
		list = append(list, burst{t})
	}
	slices.SortStableFunc(list, func(a, b burst) int { return cmp.Compare(b.urgency(), a.urgency()) })
	var out []*telling
	for _, b := range list {
		slices.SortStableFunc(b, func(x, y *telling) int { return cmp.Compare(y.origin(), x.origin()) })
		out = append(out, b...)
	}
	return out
}

// inBurstOf reports whether t began together with first, the earliest finding of a burst.
func (t *telling) echoes(first *telling) bool {
	a, b := first.all[0], t.all[0]
	if a.At.IsZero() || b.At.IsZero() {
		return a.Source == b.Source && b.Line-a.Line <= nearLines
	}
	return b.At.Sub(a.At) <= moment
}

func (b burst) urgency() int {
	most := b[0].urgency()
	for _, t := range b[1:] {
		most = max(most, t.urgency())
	}
	return most
}

// urgency ranks a finding against those in other bursts. Higher is more urgent.
func (t *telling) urgency() int {
	n := 10 * t.Severity.Rank()
	if t.past {
		n -= 100
	}
	if t.quiet {
		n -= 15
	}
	if t.certain() {
		n += 50
	}
	return n
}

// originRank ranks the findings of one burst by how likely each is to be the cause. A controller ranks above routers
// and clients, since its decisions cause their errors.
func (t *telling) origin() int {
	switch {
	case t.certain():
		return 2
	case t.Program == string(diagnosis.Controller):
		return 1
	}
	return 0
}
