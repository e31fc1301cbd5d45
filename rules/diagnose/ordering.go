package diagnose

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
type burst []*findingBuilder

// burstWindow is the longest time between the first lines of the findings in a burst.
const burstWindow = 2 * time.Second

// burstLines is the greatest distance, in lines, between the first lines of the findings in a burst. It applies to logs
// without timestamps.
const burstLines = 5

// orderCausesFirst sorts findings: ongoing before past, then by severity, and within a burst by likely origin. Each
// symptom follows the finding that caused it.
func orderCausesFirst(all []*findingBuilder) []*findingBuilder {
	var independent []*findingBuilder
	symptoms := map[*findingBuilder][]*findingBuilder{}
	for _, t := range all {
		t.cause = t.findCause(all)
	}
	for _, t := range all {
		if t.cause == nil {
			t.cause = t.findIndirectCause(all)
		}
		if t.cause == nil {
			independent = append(independent, t)
		} else {
			symptoms[t.cause] = append(symptoms[t.cause], t)
		}
	}
	var out []*findingBuilder
	for _, t := range orderBursts(independent) {
		out = append(append(out, t), symptoms[t]...)
	}
	return out
}

// findCause returns the finding that causes the symptom t, or nil. Every line of t must fall within the failure of an
// operation that it depends on, coincide with a line of the cause on the same node, or coincide with a controller's
// line about the same operation.
func (t *findingBuilder) findCause(all []*findingBuilder) *findingBuilder {
	if !t.Symptom {
		return nil
	}
	if a := t.set.Operation(t.Operation); a != nil {
		for _, o := range all {
			if !o.Symptom && slices.Contains(a.DependsOn, o.Operation) &&
				!slices.ContainsFunc(t.matches, func(m *event.Match) bool { return !o.activeDuring(m) }) {
				return o
			}
		}
	}
	for _, o := range all {
		if !o.Symptom && !slices.ContainsFunc(t.matches, func(m *event.Match) bool {
			return !slices.ContainsFunc(o.matches, func(c *event.Match) bool {
				return coincideOnNode(m, c) || explainsClientFailure(o.Signature, t.Signature) && coincide(m, c)
			})
		}) {
			return o
		}
	}
	return nil
}

// findIndirectCause returns the cause of another symptom that always coincides with the symptom t, or nil.
func (t *findingBuilder) findIndirectCause(all []*findingBuilder) *findingBuilder {
	if !t.Symptom {
		return nil
	}
	for _, o := range all {
		if o != t && o.Symptom && o.cause != nil && o.cause != t &&
			!slices.ContainsFunc(t.matches, func(m *event.Match) bool {
				return !slices.ContainsFunc(o.matches, func(c *event.Match) bool { return coincideOnNode(m, c) })
			}) {
			return o.cause
		}
	}
	return nil
}

// activeDuring reports whether m lies between the first and the last line of t on the same node.
func (t *findingBuilder) activeDuring(m *event.Match) bool {
	on := t.byNode[m.Node]
	return len(on) > 0 && !m.At.IsZero() && !on[0].At.IsZero() && !m.At.Before(on[0].At) &&
		!m.LastAt.After(on[len(on)-1].LastAt.Add(timeSlack))
}

// coincideOnNode reports whether one node logged both lines at about the same time or, without timestamps, close
// together.
func coincideOnNode(a, b *event.Match) bool {
	if a.Node != b.Node {
		return false
	}
	if a.At.IsZero() || b.At.IsZero() {
		return a.Source == b.Source && max(a.Line-b.Line, b.Line-a.Line) <= burstLines
	}
	return coincide(a, b)
}

// coincide reports whether two lines were logged at about the same time, after clock correction.
func coincide(a, b *event.Match) bool {
	return !a.At.IsZero() && !b.At.IsZero() && !a.At.After(b.LastAt.Add(burstWindow)) &&
		!a.LastAt.Before(b.At.Add(-burstWindow))
}

// orderBursts groups independent findings into bursts and returns them in order of urgency.
func orderBursts(all []*findingBuilder) []*findingBuilder {
	slices.SortStableFunc(all, func(a, b *findingBuilder) int {
		return cmp.Or(a.matches[0].At.Compare(b.matches[0].At), cmp.Compare(a.matches[0].Seq, b.matches[0].Seq))
	})
	var list []burst
	for _, t := range all {
		if n := len(list); n > 0 && t.inBurstOf(list[n-1][0]) {
			list[n-1] = append(list[n-1], t)
			continue
		}
		list = append(list, burst{t})
	}
	slices.SortStableFunc(list, func(a, b burst) int { return cmp.Compare(b.urgency(), a.urgency()) })
	var out []*findingBuilder
	for _, b := range list {
		slices.SortStableFunc(b, func(x, y *findingBuilder) int { return cmp.Compare(y.originRank(), x.originRank()) })
		out = append(out, b...)
	}
	return out
}

// inBurstOf reports whether t began together with first, the earliest finding of a burst.
func (t *findingBuilder) inBurstOf(first *findingBuilder) bool {
	a, b := first.matches[0], t.matches[0]
	if a.At.IsZero() || b.At.IsZero() {
		return a.Source == b.Source && b.Line-a.Line <= burstLines
	}
	return b.At.Sub(a.At) <= burstWindow
}

func (b burst) urgency() int {
	highest := b[0].urgency()
	for _, t := range b[1:] {
		highest = max(highest, t.urgency())
	}
	return highest
}

// urgency ranks a finding against those in other bursts. Higher is more urgent.
func (t *findingBuilder) urgency() int {
	n := 10 * t.Severity.Rank()
	if t.past {
		n -= 100
	}
	if t.quiet {
		n -= 15
	}
	if t.isConclusiveBug() {
		n += 50
	}
	return n
}

// originRank ranks the findings of one burst by how likely each is to be the cause. A controller ranks above routers
// and clients, since its decisions cause their errors.
func (t *findingBuilder) originRank() int {
	switch {
	case t.isConclusiveBug():
		return 2
	case t.Program == string(diagnosis.Controller):
		return 1
	}
	return 0
}
