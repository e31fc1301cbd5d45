package analysis

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
)

// buildOutcome diagnoses the events added so far. all holds the statistics of the sources that were read.
func (x *Reading) conclude(all []diagnosis.Source) *Outcome {
	a, story := x.run, x.tellStory()
	x.connections.Attach(story)
	out := &Outcome{Story: story, Network: x.network, Rules: a.Rules}
	c := story.Case()
	r := &diagnosis.Result{Schema: diagnosis.Schema, Sources: all, Nodes: c.Nodes}
	out.Result = r
	var limits []diagnosis.Unassessed
	var beside sync.WaitGroup // the sections that need only the history are built concurrently with the diagnoses
	beside.Go(func() {
		r.Unrecognised, r.Wanted, r.Timeline, limits = x.unknown.Groups(story.NodeOf), story.Wanted(), story.Lanes(), story.Limits()
	})
	part := x.missingLines(all)
	f := x.judge(story)
	beside.Wait()
	for i := range r.Unrecognised {
		if why := a.Rules.Reason(r.Unrecognised[i].Text); why != nil {
			r.Unrecognised[i].Because = why.Because
		}
	}
	r.Diagnoses, r.Signatures, r.NotAssessable = f.Diagnoses, f.Signatures, f.NotAssessable
	r.Interruptions = f.Interruptions
	x.addUnmatched(r)
	if r.Excerpt = x.excerpt(all); r.Excerpt != nil {
		qualifyFindings(a.Rules, r.Diagnoses)
	}
	out.Evidence = x.applyEvidence(r, story)
	part = append(part, x.uncollected()...)
	a.fit(r, story)
	r.Story, r.Untold = brief(story, f.Diagnoses)
	r.Zlog = diagnosis.Tool{Version: a.Version, Rules: diagnosis.Rules{Files: a.Rules.Files, Signatures: len(a.Rules.Signatures), Diagnoses: len(a.Rules.Diagnoses)}}
	a.choose(r, story.Aliases())
	x.appendEvidenceSources(r, out.Evidence)
	events := 0
	for i := range r.Sources {
		events += r.Sources[i].Known()
		if r.Sources[i].Error != "" {
			out.Failed = true
		}
		if r.Sources[i].Node == "" && !r.Sources[i].Evidence {
			r.Sources[i].Node = story.NodeOf(r.Sources[i].Name, "")
		}
	}
	r.Asked.Since, r.Asked.Until, r.Asked.Empty = diagnosis.Time{Time: x.from}, diagnosis.Time{Time: x.to}, x.missed(r.Sources)
	if r.Asked.Empty {
		events = 0
	}
	r.Verdict = Verdict(r.Diagnoses, events, out.Failed || slices.ContainsFunc(r.Sources, isUnreliable))
	r.Clusters = clustersOf(story, r, len(part) > 0)
	r.NotAssessable = append(mostlyUnparsed(r.Sources), r.NotAssessable...)
	x.withholdAllClear(out, story)
	var stored []diagnosis.Unassessed
	if a.Stored != nil {
		stored = a.Stored.Limits(r.Sources)
	}
	r.NotAssessable = append(append(r.NotAssessable, limits...), slices.Concat(part, stored, a.repeats.limits(), lostLines(r.Sources), newer(r.Nodes))...)
	if lost := append(story.Mixed(), story.Unreached()...); r.Verdict != diagnosis.Problem && len(lost)+len(part) > 0 {
		r.Verdict, r.NotAssessable = diagnosis.NotAssessable, append(r.NotAssessable, lost...)
		out.Undecided = out.Undecided && r.Excerpt != nil && len(r.Inconclusive) > 0
	}
	x.annotate(r)
	r.TurnLines()
	fill(r)
	return out
}

// maxTimelineEvents is the number of timeline events that a report includes.
const mostTold = 12

// briefTimeline returns up to maxTimelineEvents events, preferring those during incidents, and the number of events
// omitted.
func brief(s *cluster.Story, ds []diagnosis.Diagnosis) ([]diagnosis.Moment, int) {
	var wrong []diagnosis.Occurrence
	for i := range ds {
		if ds[i].Role == diagnosis.RootCause || i == 0 {
			wrong = append(wrong, ds[i].Occurrences...)
		}
	}
	return s.Brief(mostTold, wrong)
}

// windowIsEmpty reports whether --since and --until exclude every line that was read.
func (x *Reading) missed(sources []diagnosis.Source) bool {
	var first, last time.Time
	for _, s := range sources {
		if first.IsZero() || !s.First.IsZero() && s.First.Before(first) {
			first = s.First.Time
		}
		if s.Last.After(last) {
			last = s.Last.Time
		}
	}
	return !first.IsZero() && (last.Before(x.from) || !x.to.IsZero() && x.to.Before(first))
}

// replaceNilSlices replaces nil slices in r with empty ones, so that no JSON list is null.
func fill(r *diagnosis.Result) {
	for i := range r.Sources {
		if r.Sources[i].Gaps == nil {
			r.Sources[i].Gaps = []diagnosis.Gap{}
		}
	}
	if r.Sources == nil {
		r.Sources = []diagnosis.Source{}
	}
	if r.Nodes == nil {
		r.Nodes = []diagnosis.Node{}
	}
	if r.Diagnoses == nil {
		r.Diagnoses = []diagnosis.Diagnosis{}
	}
	if r.Asked.Only == nil {
		r.Asked.Only = []string{}
	}
	if r.Asked.Skip == nil {
		r.Asked.Skip = []string{}
	}
	if r.NotAssessable == nil {
		r.NotAssessable = []diagnosis.Unassessed{}
	}
	if r.Wanted == nil {
		r.Wanted = []diagnosis.Wanted{}
	}
}
