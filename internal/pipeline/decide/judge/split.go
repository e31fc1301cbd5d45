package judge

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// maxTroubleKinds limits the findings into which the troubles of one rule are split.
const maxTroubleKinds = 8

// splitByTrouble gives each kind of trouble of a rule a candidate of its own, because a finding has one headline and
// one member table. The kind that lasts longest into the logs keeps the candidate, and the others get a subject.
func (j *judge) splitByTrouble(all []*finding.Judged) (out []*finding.Judged) {
	for _, c := range all {
		out = append(out, c)
		var kinds []*cluster.Trouble // the last of each kind
		for _, t := range j.troublesOf(c) {
			kinds = append(slices.DeleteFunc(kinds, t.IsRelapseOf), t)
		}
		for i := 0; i < len(kinds)-1 && len(kinds) <= maxTroubleKinds; i++ {
			if kinds[i].Subject != nil && kinds[i].End().After(kinds[len(kinds)-1].From) {
				continue // members that are in trouble together are told together
			}
			isOwn := func(a *solve.Solution) bool {
				t := j.History.TroubleIn(a.Evidence)
				return t != nil && t.IsRelapseOf(kinds[i])
			}
			part := *c
			part.Subjects = slices.Clone(c.Subjects)
			part.Subject = textutil.And(cluster.Names(kinds[i].Members)) + " from " +
				kinds[i].From.UTC().Format(time.RFC3339)
			removeSolutions(&part, func(a *solve.Solution) bool { return !isOwn(a) })
			removeSolutions(c, isOwn)
			out = append(out, &part)
		}
	}
	return out
}

// splitRecovered gives the controllers that crashed and have come back a candidate of their own, if another is still
// down. The headline of an ongoing finding must not name a node that is running.
func (j *judge) splitRecovered(all []*finding.Judged) (out []*finding.Judged) {
	for _, c := range all {
		out = append(out, c)
		back := generic.Filter(c.Subjects, (*solve.Subject).Recovered)
		isAboutCrashes := c.Rule.Layer == rules.ProcessLayer && c.Rule.Program != "any"
		if !isAboutCrashes || len(back) == 0 || len(back) == len(c.Subjects) {
			continue
		}
		part := *c
		part.Subjects, c.Subjects = back, slices.DeleteFunc(slices.Clone(c.Subjects), (*solve.Subject).Recovered)
		part.Subject = textutil.And(j.blamedNodes(solutions(&part)))
		out = append(out, &part)
	}
	return out
}

// troublesOf returns the troubles that the solutions of c report, in order of their end.
func (j *judge) troublesOf(c *finding.Judged) (all []*cluster.Trouble) {
	seen := map[*cluster.Trouble]bool{nil: true}
	for _, a := range solutions(c) {
		if t := j.History.TroubleIn(a.Evidence); !seen[t] {
			all, seen[t] = append(all, t), true
		}
	}
	slices.SortStableFunc(all, func(a, b *cluster.Trouble) int { return a.End().Compare(b.End()) })
	return all
}

// troubleOccurrences returns an occurrence for each trouble of c, or nil if c has none. The history shows exactly when
// each ended, so they are not merged, however soon one follows another.
func (j *judge) troubleOccurrences(c *finding.Judged) (all []diagnosis.Occurrence) {
	for _, t := range j.troublesOf(c) {
		o := diagnosis.Occurrence{Status: diagnosis.Ongoing}
		o.From.Time, o.Last.Time, o.Until.Time = t.From, t.LastShown(), t.Until
		if t.IsOver() {
			o.Status = diagnosis.Resolved
		}
		all = append(all, o)
	}
	return all
}
