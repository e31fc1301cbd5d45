package summary

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// ImpactStatement returns what d affects, unless that only repeats the services that its headline names.
func ImpactStatement(d *diagnosis.Diagnosis) string {
	if d.Impact == nil {
		return ""
	}

	isCounted := func(t diagnosis.DialTally) bool { return t.Failed > 1 }
	unnamed := func(service string) bool { return !strings.Contains(d.Headline, service) }
	if s := d.Impact; len(s.Services) == 0 || slices.ContainsFunc(s.Services, unnamed) ||
		strings.Contains(s.Statement, ". ") || slices.ContainsFunc(s.Dials, isCounted) {
		return s.Statement
	}
	return ""
}

// ImpactOfAll says what the logs cannot show of any incident if a opens with a list of past ones, or returns "".
func (a *Answer) ImpactOfAll(r *diagnosis.Result) string {
	if a.Status != StatusResolved || len(a.Rows) == 0 {
		return ""
	}
	return unseenImpact(r)
}

// FullImpact returns what d affects, for a layout that has a place for it even if the headline says the same.
func (a *Answer) FullImpact(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	leads := d == a.Finding && (a.Status == StatusProblem || a.Status == StatusResolved)
	switch {
	case d.Impact != nil && d.Impact.Statement != "":
		return a.Clock.RewriteTimestamps(d.Impact.Statement)
	case leads && a.ImpactOfAll(r) == "":
		return limitedImpact(r, d)
	}
	return ""
}

// limitedImpact says who is known to be affected by d if the input cannot show more, or returns "".
func limitedImpact(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	unseen := unseenImpact(r)
	switch {
	case unseen == "" || len(d.Nodes) == 0:
		return ""
	case len(r.Nodes) == 1 || d.Members != nil:
		return unseen
	}
	return "The problem involves " + textutil.And(diagnosis.AllInSentence(r.Nodes, d.Nodes)) + ". " + unseen
}

// unseenImpact says on whom the input cannot show an effect, or returns "".
func unseenImpact(r *diagnosis.Result) string {
	switch {
	case len(r.Nodes) == 0 || diagnosis.OnlyNameless(r.Nodes) != "":
		return ""
	case len(r.Nodes) == 1:
		return "The failures were logged by " + r.Nodes[0].Name + ", the only node with a log. The effect on others " +
			"is not known."
	case slices.ContainsFunc(r.Nodes, func(n diagnosis.Node) bool { return n.Kind != diagnosis.Controller }):
		return ""
	}
	return "There is no log from a router or a client, so the effect on users is not known."
}
