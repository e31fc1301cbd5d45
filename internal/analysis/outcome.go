package analysis

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
)

// buildOutcome diagnoses the events added so far. all holds the statistics of the sources that were read.
func (x *Reading) buildOutcome(all []diagnosis.Source) *Outcome {
	a, history := x.analyzer, x.buildHistory()
	x.connections.Attach(history)
	out := &Outcome{Story: history, Network: x.network, Rules: a.Rules}
	c := history.Case()
	r := &diagnosis.Result{Schema: diagnosis.Schema, Sources: all, Nodes: c.Nodes}
	out.Result = r
	var limits []diagnosis.Unassessed
	var wg sync.WaitGroup // the sections that need only the history are built concurrently with the diagnoses
	wg.Go(func() {
		r.Unrecognised = x.unknown.Groups(history.NodeOf)
		r.Wanted, r.Timeline, limits = history.Wanted(), history.Lanes(), history.Limits()
	})
	missing := x.missingLines(all)
	f := x.diagnoseClusters(history)
	wg.Wait()
	for i := range r.Unrecognised {
		if why := a.Rules.Reason(r.Unrecognised[i].Text); why != nil {
			r.Unrecognised[i].Because = why.Because
		}
	}
	r.Diagnoses, r.Signatures, r.NotAssessable = f.Diagnoses, f.Signatures, f.NotAssessable
	r.Interruptions = f.Interruptions
	x.addUnmatched(r)
	if r.Excerpt = x.detectExcerpt(all); r.Excerpt != nil {
		qualifyFindings(a.Rules, r.Diagnoses)
	} else {
		x.qualifyShortClusters(history, r.Diagnoses)
	}
	out.Evidence = x.applyEvidence(r, history)
	missing = append(missing, x.collectionFailures()...)
	a.adaptSteps(r, history)
	r.Story, r.Untold = briefTimeline(history, f.Diagnoses)
	r.Zlog = diagnosis.Tool{Version: a.Version, Rules: diagnosis.Rules{
		Files: a.Rules.Files, Signatures: len(a.Rules.Signatures), Diagnoses: len(a.Rules.Diagnoses),
	}}
	a.applyFilters(r, history.Aliases())
	x.appendEvidenceSources(r, out.Evidence)
	events := 0
	for i := range r.Sources {
		events += r.Sources[i].Known()
		if r.Sources[i].Error != "" {
			out.Failed = true
		}
		if r.Sources[i].Node == "" && !r.Sources[i].Evidence {
			r.Sources[i].Node = history.NodeOf(r.Sources[i].Name, "")
		}
	}
	r.Asked.Since.Time, r.Asked.Until.Time = x.from, x.to
	r.Asked.Empty = x.windowIsEmpty(r.Sources)
	if r.Asked.Empty {
		events = 0
	}
	r.Verdict = Verdict(r.Diagnoses, events, out.Failed || slices.ContainsFunc(r.Sources, isUnreliable))
	r.Clusters = clusterVerdicts(history, r, len(missing) > 0)
	r.NotAssessable = append(mostlyUnparsed(r.Sources), r.NotAssessable...)
	x.downgradeHealthyVerdict(out, history)
	var stored []diagnosis.Unassessed
	if a.Stored != nil {
		stored = a.Stored.Limits(r.Sources)
	}
	r.NotAssessable = slices.Concat(r.NotAssessable, limits, missing, stored,
		a.overlaps.limits(), lostLines(r.Sources), newerVersionLimit(r.Nodes))
	lost := append(history.Mixed(), history.Unreached()...)
	if r.Verdict != diagnosis.Problem && len(lost)+len(missing) > 0 {
		r.Verdict, r.NotAssessable = diagnosis.NotAssessable, append(r.NotAssessable, lost...)
		out.Undecided = out.Undecided && r.Excerpt != nil && len(r.Inconclusive) > 0
	}
	x.addQuotes(r)
	r.TurnLines()
	replaceNilSlices(r)
	return out
}

// qualifyShortClusters treats the logs of each cluster as an excerpt if they are short, so that the logs of an
// unrelated cluster do not make its findings more certain.
func (x *Reading) qualifyShortClusters(history *cluster.Story, findings []diagnosis.Diagnosis) {
	// Warnings are not counted per cluster. A session without any detects excerpts by length alone.
	var byLength Reading
	for _, p := range history.Parts() {
		if p.Name == "" || byLength.detectExcerpt(p.Sources) == nil {
			continue
		}
		for i := range findings {
			if findings[i].Cluster == p.Name {
				qualifyFindings(x.analyzer.Rules, findings[i:i+1])
			}
		}
	}
}

// maxTimelineEvents is the number of timeline events that a report includes.
const maxTimelineEvents = 12

// briefTimeline returns up to maxTimelineEvents events, preferring those during incidents, and the number of events
// omitted.
func briefTimeline(s *cluster.Story, ds []diagnosis.Diagnosis) ([]diagnosis.Moment, int) {
	var incidents []diagnosis.Occurrence
	for i := range ds {
		if ds[i].Role == diagnosis.RootCause || i == 0 {
			incidents = append(incidents, ds[i].Occurrences...)
		}
	}
	return s.Brief(maxTimelineEvents, incidents)
}

// windowIsEmpty reports whether --since and --until exclude every line that was read.
func (x *Reading) windowIsEmpty(sources []diagnosis.Source) bool {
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
func replaceNilSlices(r *diagnosis.Result) {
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
