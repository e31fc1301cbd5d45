// Package decide turns matches and facts into findings and a verdict:
//
//	candidates ─► judge ─► link ─► rank ─► settle ─► describe ─► plan ─► assess
//	    ▲                            │
//	    └────────── divide ◄─────────┘ at most once
//
// Each stage is a package in this directory, and package finding has the types that they exchange.
package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/assess"
	"zlog/internal/pipeline/decide/candidates"
	"zlog/internal/pipeline/decide/describe"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/judge"
	"zlog/internal/pipeline/decide/link"
	"zlog/internal/pipeline/decide/plan"
	"zlog/internal/pipeline/decide/settle"
	"zlog/rules"
	"zlog/rules/solve"
)

// Input is what a decision is based on.
type Input struct {
	Clusters []*finding.Scope
	Whole    *finding.Scope // the logs of all clusters together
	Evidence *evidence.Set

	// Complete applies the user's filters to the described findings, and adds the limitations of the input.
	Complete func(*diagnosis.Result, *evidence.Report)
	// Selected reports whether those filters would keep a finding.
	Selected func(*diagnosis.Diagnosis) bool
	// Client is set if the user asked only about one client.
	Client *diagnosis.Subject
}

// Run fills in the findings and the verdict of r, which has the sources, nodes and unrecognized messages. It returns
// the problems that the user's filters removed.
func Run(in Input, r *diagnosis.Result) assess.Hidden {
	var doubts []*finding.Judged
	var undecided []diagnosis.Unassessed
	listed := make([][]*finding.Candidate, len(in.Clusters))
	for i, s := range in.Clusters {
		found, open := candidates.FromLogs(s)
		listed[i] = append(found, candidates.Doubts(s)...)
		undecided = append(undecided, open...)
	}
	report := in.Evidence.Check(candidates.LogsForChecks(in.Whole, slices.Concat(listed...)), time.Now)
	checks := candidates.FromChecks(in.Whole, report.Outcomes)

	brief := make([]link.BriefFailures, len(in.Clusters))
	judged := make([][]*finding.Judged, len(in.Clusters))
	open := make([]assess.Open, len(in.Clusters))
	ledger := judge.Ledger{}
	for i, s := range in.Clusters {
		result := judge.Run(s, listed[i])
		judged[i], brief[i] = result.Found, result.Brief
		open[i] = assess.Open{Scope: s, Client: in.Client, Unsettled: result.Unsettled}
		for id, disposition := range result.Ledger {
			ledger.Note(id, disposition)
		}
		doubts = append(doubts, finding.OfKind(judged[i], finding.Doubt)...)
		judged[i] = slices.DeleteFunc(judged[i], func(c *finding.Judged) bool { return c.Kind == finding.Doubt })
	}

	linked := linkBySubject(in.Clusters, judged, judge.Checks(checks))
	found := settle.Run(linked.Found, report)
	for i, s := range in.Clusters {
		brief[i] = append(brief[i], linked.Brief[s]...)
		open[i].Unsettled = append(open[i].Unsettled, linked.Brief[s]...)
		ledger.NoteBrief(brief[i])
	}
	var interruptions *diagnosis.Interruptions
	var summary panics.Group // weeks of logs have thousands
	summary.Go(func() {
		for i, failures := range brief {
			open[i].Bursts = failures.Bursts()
			interruptions = interruptions.Merge(failures.Summarize(found))
		}
	})
	planner := plan.New(r, in.Whole, found, report)
	r.Diagnoses = planner.Findings(describe.Findings(r.Nodes, found, linked.Dropped, report.Outcomes))
	r.Signatures = describe.Signatures(r, in.Clusters, found)
	for _, s := range r.OtherMessages() {
		s.Disposition = cmp.Or(ledger[s.ID], diagnosis.Harmless) // a signature that says more took its lines
	}
	summary.Wait()
	r.Interruptions = interruptions
	r.NotAssessable = mergeUndecided(undecided)
	unfiltered := slices.Clone(r.Diagnoses)
	in.Complete(r, report)

	hidden := findHidden(unfiltered, r.Diagnoses, found)
	for i := range open {
		open[i].Hidden = hidden
		in.addDoubts(&open[i], r, doubts, planner)
	}
	assess.Run(r, open, in.firstUnknown(r, linked.All, planner))
	return hidden
}

// findHidden returns the findings in all that are not shown. found has their lines.
func findHidden(all, shown []diagnosis.Diagnosis, found []*finding.Linked) (hidden assess.Hidden) {
	type key struct{ cluster, subject, id string }
	removed := map[key]*diagnosis.Diagnosis{}
	for i := range all {
		removed[key{all[i].Cluster, all[i].Subject, all[i].ID}] = &all[i]
	}
	for i := range shown {
		delete(removed, key{shown[i].Cluster, shown[i].Subject, shown[i].ID})
	}
	for _, c := range found {
		if d := removed[key{c.Scope.Cluster, c.Scope.Subject, c.ID}]; d != nil {
			hidden.Add(d, c.AllLines())
		}
	}
	return hidden
}

// addDoubts describes the doubts of one cluster, except those that the user has accepted or excluded.
func (in *Input) addDoubts(open *assess.Open, r *diagnosis.Result, doubts []*finding.Judged, planner *plan.Planner) {
	describeDoubt := func(doubt *finding.Judged) (diagnosis.Diagnosis, bool) {
		c := finding.NewLinked(doubt)
		listed := func(sig diagnosis.Signature) bool { return sig.ID == c.ID }
		if c.Scope != open.Scope || !in.Selected(c.Outline()) || !slices.ContainsFunc(r.Signatures, listed) {
			return diagnosis.Diagnosis{}, false
		}
		return planner.Alone(describe.One(c, r.Nodes)), true
	}
	isExcused := func(m *event.Match) bool { return open.Hidden.Excuses(open.Scope, m) }
	for _, doubt := range doubts {
		if generic.Every(doubt.Lines, isExcused) {
			continue
		}
		if d, ok := describeDoubt(doubt); ok {
			open.Doubts = append(open.Doubts, d)
		}
	}
	open.Describe = func(lines []*event.Match) (diagnosis.Diagnosis, bool) {
		return describeDoubt(judge.Doubt(open.Scope, lines))
	}
}

// firstUnknown describes the unknown message that a reader should see first, or returns nil if there is none.
func (in *Input) firstUnknown(r *diagnosis.Result, all []*finding.Linked, planner *plan.Planner) *diagnosis.Diagnosis {
	unknown := slices.DeleteFunc(finding.OfKind(all, finding.Unknown), func(c *finding.Linked) bool {
		return !c.Outline().Reaches(r.Filters.Since.Time)
	})
	if len(unknown) == 0 {
		return nil
	}
	c := slices.MaxFunc(unknown, func(a, b *finding.Linked) int { return a.Severity.Rank() - b.Severity.Rank() })
	if !in.Selected(c.Outline()) {
		return nil
	}
	d := planner.Alone(describe.One(c, r.Nodes))
	d.Role = diagnosis.RootCause
	return &d
}

// maxUndecidedReasons limits the reasons that are listed when a rule could not be assessed in several clusters.
const maxUndecidedReasons = 3

// mergeUndecided returns one entry for each rule that could not be assessed, in order of ID.
func mergeUndecided(all []diagnosis.Unassessed) []diagnosis.Unassessed {
	reasons := map[string][]string{}
	for _, u := range all {
		if !slices.Contains(reasons[u.ID], u.Reason) {
			reasons[u.ID] = append(reasons[u.ID], u.Reason)
		}
	}
	var out []diagnosis.Unassessed
	for _, id := range textutil.SortedKeys(reasons) {
		why := reasons[id]
		if more := len(why) - maxUndecidedReasons; more > 0 {
			why = append(why[:maxUndecidedReasons], fmt.Sprintf("and %d more", more))
		}
		out = append(out, diagnosis.Unassessed{ID: id, Reason: strings.Join(why, "; ")})
	}
	return out
}

// FailedCheck returns the finding for one failed evidence check, or nil if its rule is disabled.
func FailedCheck(set *rules.Set, o *evidence.Outcome) *diagnosis.Diagnosis {
	checks := candidates.FromChecks(finding.NewScope(set, solve.Input{}), []evidence.Outcome{*o})
	found := link.Run(judge.Checks(checks)).Found
	if len(found) == 0 {
		return nil
	}
	d := plan.Unedited(describe.One(found[0], nil))
	return &d
}
