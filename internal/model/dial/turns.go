package dial

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// A turn is a change in the record of a service. Its format is a sentence with a verb for one or more services.
type turn struct {
	service, format string
	line            *event.Match // may be nil
}

const unnamedServices = "services that no line names"

// Turns returns when services appeared, began to fail, worked again, stopped being dialed, and lost a terminator or
// their last host, within a period. The turns of one kind in one minute of a log are one moment.
func (n *Network) Turns(from, to time.Time) []diagnosis.Moment {
	const minFailures, maxNamed = 3, 3
	all := n.removals()
	for _, s := range n.KnownServices() {
		d, _ := n.newDial(s)
		_, left := n.lastHostLeft(d)
		all = append(all, turn{s, "Service %s appeared", n.appearance(s)}, turn{s, "The last host of %s left", left})
		if unusualIdleness(d) > 0 {
			all = append(all, turn{s, "Dials to %s stopped; no later one is logged", d.dialAt(true, d.lastAttempt())})
		}

		isFailing := false
		for _, p := range n.Periods(s) {
			if !isFailing && p.Failures.Failed >= minFailures {
				all, isFailing = append(all, turn{s, "Dials to %s began to fail", d.dialAt(false, p.From)}), true
			} else if isFailing && !p.IsFailing() {
				all, isFailing = append(all, turn{s, "Dials to %s worked again", d.dialAt(true, p.From)}), false
			}
		}
	}

	isOutside := func(t turn) bool { return t.line == nil || t.line.At.Before(from) || t.line.At.After(to) }
	all = slices.DeleteFunc(all, isOutside)
	slices.SortStableFunc(all, func(a, b turn) int { return a.line.At.Compare(b.line.At) })
	kindOf := func(t turn) string { return fmt.Sprint(t.format, t.line.Node, t.line.At.Unix()/60) }
	return generic.Map(generic.Group(all, kindOf), func(same []turn) diagnosis.Moment {
		services := slices.Sorted(slices.Values(generic.Map(same, func(t turn) string { return t.service })))
		line := same[0].line
		return diagnosis.Moment{
			Time: diagnosis.Time{Time: line.At}, Node: line.Node, Source: line.Source, Line: line.Line,
			What: fmt.Sprintf(same[0].format, textutil.AndAtMost(slices.Compact(services), maxNamed, "other services")),
		}
	})
}

// dialAt returns the node of the dial that succeeded or failed at a time, and its line unless that was folded.
func (d *Dial) dialAt(ok bool, at time.Time) *event.Match {
	dials := selectDials(d.all, ok, at, at)
	if len(dials) == 0 {
		return nil
	}

	line := &event.Match{Node: dials[0].log.node.Name, At: at}
	if !dials[0].folded {
		line.Source, line.Line = dials[0].source, dials[0].line
	}
	return line
}

// removals returns a turn for each terminator that was removed, in order.
func (n *Network) removals() (all []turn) {
	serviceOf := map[string]string{}
	for _, m := range n.registered {
		serviceOf[m.Capture(capture.Terminator)] = m.Capture(capture.Service)
	}
	for _, c := range n.changes {
		for _, id := range TerminatorsIn(c.Line) {
			all = append(all, turn{cmp.Or(serviceOf[id], unnamedServices), "Terminators of %s were removed", c.Line})
		}
	}
	return all
}
