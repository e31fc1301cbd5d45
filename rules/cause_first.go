package rules

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// burst is findings that began at one moment: one thing went wrong, and the others are its echo.
//
//	18:00:05.101  no address is known for that name      the cause
//	18:00:05.101  the token could not be checked         an echo
//	18:00:05.102  the enrolment was refused              an echo
type burst []*telling

// moment is how far from each other the first lines of a burst may be.
const moment = 2 * time.Second

// nearLines is how many lines that is where no times are known.
const nearLines = 5

// causesFirst orders findings: first what goes on, then the more severe; within a burst what began it. What is vague comes behind the
// finding that it is an echo of.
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

// causeAmong gives the finding that a vague one is an echo of: each time that it came, the other came on the same node, too. Of what a
// client attempts the controller knows more, and says so in its own log.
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

// echoOfEcho gives the finding behind a vague one that comes with another of its echoes.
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

// during says whether a line came while this went wrong on its node again and again.
func (t *telling) during(m *event.Match) bool {
	on := t.nodes[m.Node]
	return len(on) > 0 && !m.At.IsZero() && !on[0].At.IsZero() && !m.At.Before(on[0].At) && !m.LastAt.After(on[len(on)-1].LastAt.Add(meanwhile))
}

// comesWith says whether two lines of a node came at one moment: in logs without times, within some lines.
func comesWith(a, b *event.Match) bool {
	if a.Node != b.Node {
		return false
	}
	if a.At.IsZero() || b.At.IsZero() {
		return a.Source == b.Source && max(a.Line-b.Line, b.Line-a.Line) <= nearLines
	}
	return atOnce(a, b)
}

// atOnce says whether two lines came at one moment by the common clock.
func atOnce(a, b *event.Match) bool {
	return !a.At.IsZero() && !b.At.IsZero() && !a.At.After(b.LastAt.Add(moment)) && !a.LastAt.Before(b.At.Add(-moment))
}

// bursts orders findings that each say something of their own.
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

// echoes says whether a finding began at the moment of another: in logs without times, within some lines.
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

// urgency ranks a finding among those that began at other times.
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

// origin ranks findings of one burst. A controller decides what routers and clients are then refused, so its word comes first.
func (t *telling) origin() int {
	switch {
	case t.certain():
		return 2
	case t.Program == string(diagnosis.Controller):
		return 1
	}
	return 0
}
