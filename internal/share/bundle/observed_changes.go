package bundle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/report/summary"
)

const (
	maxObservedChanges = 10
	maxLesserChanges   = 4 // restarts, and likewise first databases and edits that are not known to be related
)

// observeChanges returns what was done. Operations and related edits take precedence over restarts, first databases
// and other edits. Within each of these, what is closest to the onset does.
func (s *ranking) observeChanges() diagnosis.ObservationList {
	related, unrelated := s.edits()
	operations, setup, aboutAsked := s.operations()
	tiers := []struct {
		changes []diagnosis.Observation
		limit   int
		fold    func([]diagnosis.Observation) []diagnosis.Observation
	}{
		{slices.Concat(related, operations, s.unloggedMembershipChanges(operations)), maxObservedChanges - 1, foldRuns},
		{s.restarts(), maxLesserChanges, foldRepeats},
		{setup, maxLesserChanges, foldRepeats},
		{unrelated, maxLesserChanges, foldRepeats},
	}

	onset := cmp.Or(s.incident, s.outcome.History.End())
	distance := func(o diagnosis.Observation) time.Duration {
		return min(o.Time.Sub(onset).Abs(), o.Last.Sub(onset).Abs())
	}
	var list diagnosis.ObservationList
	cited := map[event.Position]bool{}
	for _, tier := range tiers {
		all := tier.fold(slices.DeleteFunc(tier.changes, func(o diagnosis.Observation) bool {
			at := event.Position{Source: o.Source, Line: o.Line}
			isExcluded := o.Source != "" && (cited[at] || !s.mayQuote(o.Source, s.lineInFile(o.Source, o.Line)))
			cited[at] = true
			if aboutAsked[at] { // the leader logs what is done to a member
				o.Node = s.outcome.Result.Filters.Node
			}
			return isExcluded || !s.isAsked(&event.Match{Node: o.Node, At: o.Time.Time, LastAt: o.Last.Time})
		}))
		slices.SortStableFunc(all,
			func(a, b diagnosis.Observation) int { return cmp.Compare(distance(a), distance(b)) })

		chosen := firstOf(all, min(tier.limit, maxObservedChanges-len(list.Entries)))
		list.Entries = append(list.Entries, chosen.Entries...)
		list.Omitted += chosen.Omitted
	}
	slices.SortStableFunc(list.Entries, byTime)
	return list
}

func byTime(a, b diagnosis.Observation) int { return a.Time.Compare(b.Time.Time) }

func repeatKey(o *diagnosis.Observation) [3]string {
	return [3]string{o.Node, o.What, summary.ReadableMessage(o.Text)}
}

// foldRuns is like foldRepeats for consecutive changes only, because one in between may have undone the first.
func foldRuns(all []diagnosis.Observation) (folded []diagnosis.Observation) {
	slices.SortStableFunc(all, byTime)
	start := 0
	for i := range all {
		if i+1 == len(all) || repeatKey(&all[i]) != repeatKey(&all[i+1]) {
			folded = append(folded, foldRepeats(all[start:i+1])...)
			start = i + 1
		}
	}
	return folded
}

// foldRepeats counts the changes that read alike on one node with the first of them.
func foldRepeats(all []diagnosis.Observation) (folded []diagnosis.Observation) {
	index := map[[3]string]int{}
	for _, o := range all {
		key := repeatKey(&o)
		if i, seen := index[key]; seen {
			folded[i].Count += o.Count
			folded[i].Last.Time = event.Later(folded[i].Last.Time, o.Last.Time)
			continue
		}
		index[key] = len(folded)
		folded = append(folded, o)
	}
	return folded
}

// operations returns the operations, with those of a first start apart, and the lines about the member of --node.
func (s *ranking) operations() (main, setup []diagnosis.Observation, aboutAsked map[event.Position]bool) {
	aboutAsked = map[event.Position]bool{}
	operations := s.outcome.Views.Operations()
	for i, op := range operations {
		m := op.Line
		if m.Effect == effect.OperationRequested && i+1 < len(operations) {
			next := operations[i+1].Line
			if next.Effect == effect.MembersChanged && next.At.Sub(m.At) <= event.Simultaneous {
				continue // the change says the same
			}
		}

		line := s.lineOf(m.Quotable())
		o := diagnosis.Observation{Node: m.Node, What: op.What, Count: m.Count, Source: line.Source, Line: line.Line}
		o.Time.Time, o.Last.Time = m.At, m.LastAt
		if op.What == "" {
			o.Text, o.Level = line.Text, levelName(line.Level)
		}
		if op.Member != "" && op.Member == s.outcome.Result.Filters.Node {
			aboutAsked[event.Position{Source: o.Source, Line: o.Line}] = true
		}
		if op.IsSetup {
			setup = append(setup, o)
		} else {
			main = append(main, o)
		}
	}
	return main, setup, aboutAsked
}

// unloggedMembershipChanges returns the changes that only followers show, because the leader's log is missing.
func (s *ranking) unloggedMembershipChanges(logged []diagnosis.Observation) (all []diagnosis.Observation) {
	isLogged := map[int64]bool{}
	for _, o := range logged {
		isLogged[o.Time.UnixMilli()] = true
	}
	for _, membership := range s.outcome.Result.Memberships {
		for _, c := range membership.Changes {
			if !isLogged[c.Time.UnixMilli()] {
				what := strings.TrimSuffix(fmt.Sprintf("member %s, now at %s", c.Kind, c.Address), ", now at ")
				all = append(all,
					diagnosis.Observation{Time: c.Time, Last: c.Time, Node: c.Member, What: what, Count: 1})
			}
		}
	}
	return all
}

// restarts returns the starts and exits since shortly before the onset. A start that opens the logs is no change.
func (s *ranking) restarts() (all []diagnosis.Observation) {
	since := event.Later(s.incident.Add(-changeWindow), s.outcome.History.Begin().Add(event.Simultaneous))
	for _, m := range s.outcome.Views.Restarts(since) {
		all = append(all, diagnosis.Observation{
			Time: m.Time, Last: m.Time, Node: m.Node, What: m.What, Count: m.Count,
			Source: m.Source, Line: s.lineInFile(m.Source, m.Line),
		})
	}
	return all
}

// edits returns the changes before the leading incident, apart from the unrelated starts.
func (s *ranking) edits() (related, unrelated []diagnosis.Observation) {
	found := summary.Findings(s.outcome.Result)
	if len(found) == 0 {
		return nil, nil
	}

	for _, e := range found[0].Changes {
		at := summary.LineTime(s.outcome.Result, &e)
		o := diagnosis.Observation{
			Time: at, Last: at, Node: e.Node, What: e.Label, Count: 1, Source: e.Source, Line: e.Line,
		}
		if e.Key {
			o.What += "; related"
			related = append(related, o)
		} else if !s.followsStart(e.Node, at.Time, event.Simultaneous) {
			unrelated = append(unrelated, o)
		}
	}
	return related, unrelated
}

// followsStart reports whether a time is within d of the start of a node's process, or of its log.
func (s *ranking) followsStart(node string, at time.Time, d time.Duration) bool {
	n := s.outcome.History.Node(node)
	if n == nil {
		return false
	}
	if at.Sub(n.First) <= d {
		return true
	}

	l := n.LifetimeAt(at.Add(event.Simultaneous))
	return l != nil && l.StartLine() != nil && at.Sub(l.From()) <= d
}
