package analysis

import (
	"slices"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/panics"
)

// buildOutcome diagnoses the events added so far. all holds the statistics of the sources that were read.
func (r *Session) buildOutcome(all []diagnosis.Source) *Outcome {
	a, history := r.analyzer, r.buildHistory()
	r.connections.Attach(history)
	out := &Outcome{History: history, Network: r.network, Rules: a.Rules}
	c := history.View()
	res := &diagnosis.Result{Schema: diagnosis.Schema, Sources: all, Nodes: c.Nodes}
	out.Result = res
	var limits []diagnosis.Unassessed
	var wg panics.Group // the sections that need only the history are built concurrently with the diagnoses
	wg.Go(func() {
		res.Unrecognized = r.unknown.Groups(history.NodeOf)
		res.Wanted, res.Timeline, limits = history.WantedInputs(), history.Lanes(), history.MissingLogLimitations()
		res.Timeline.StartAt(r.from)
	})
	missing := r.filteredInputCaveats(all)
	f := r.diagnoseClusters(history)
	wg.Wait()
	for i := range res.Unrecognized {
		if why := a.Rules.InnermostReason(res.Unrecognized[i].Text); why != nil {
			res.Unrecognized[i].Because = why.Summary
		}
	}
	res.Diagnoses, res.Signatures, res.NotAssessable = f.Diagnoses, f.Signatures, f.NotAssessable
	res.Interruptions = f.Interruptions
	r.addUnmatchedErrorFindings(res)
	if res.Excerpt = r.detectExcerpt(all); res.Excerpt != nil {
		downgradeWeakFindings(a.Rules, res.Diagnoses)
	} else {
		r.downgradeShortLogFindings(history, res.Diagnoses)
	}
	out.Evidence = r.applyEvidence(res, history)
	if !r.from.IsZero() {
		res.Diagnoses = dropEarlierFindings(res.Diagnoses, r.from)
	}
	missing = append(missing, r.collectionFailures()...)
	a.adaptSteps(res, history)
	res.Story, res.OmittedEvents = briefTimeline(history, res.Diagnoses)
	res.Zlog = diagnosis.Tool{Version: a.Version, Rules: diagnosis.Rules{
		Files: a.Rules.Files, Signatures: len(a.Rules.Signatures), Diagnoses: len(a.Rules.Diagnoses),
	}}
	a.applyFilters(res, history.Aliases())
	r.appendEvidenceSources(res, out.Evidence)
	events := 0
	for i := range res.Sources {
		events += res.Sources[i].UsableEvents()
		if res.Sources[i].Error != "" {
			out.ReadFailed = true
		}
		if res.Sources[i].Node == "" && !res.Sources[i].Evidence {
			res.Sources[i].Node = history.NodeOf(res.Sources[i].Name, "")
		}
	}
	res.Filters.Since.Time, res.Filters.Until.Time = r.from, r.to
	res.Filters.Empty = r.windowIsEmpty(res.Sources)
	if res.Filters.Empty {
		res.Diagnoses = slices.DeleteFunc(res.Diagnoses, func(d diagnosis.Diagnosis) bool { return !d.Last.IsZero() })
		events = 0
	}
	res.Verdict = Verdict(res.Diagnoses, events, out.ReadFailed || slices.ContainsFunc(res.Sources, isUnreliable))
	res.Clusters = clusterVerdicts(history, res, len(missing) > 0)
	res.NotAssessable = append(mostlyUnparsedCaveats(res.Sources), res.NotAssessable...)
	r.downgradeHealthyVerdict(out, history)
	var stored []diagnosis.Unassessed
	if a.Store != nil {
		stored = a.Store.Limits(res.Sources)
	}
	res.NotAssessable = slices.Concat(res.NotAssessable, limits, missing, stored,
		a.overlaps.possibleOverlapCaveats(), droppedLineCaveats(res.Sources), newerVersionCaveats(res.Nodes))
	lost := append(history.MixedSources(), history.UnreachableMembers()...)
	if res.Verdict != diagnosis.Problem && len(lost)+len(missing) > 0 {
		res.Verdict, res.NotAssessable = diagnosis.NotAssessable, append(res.NotAssessable, lost...)
		out.Undecided = out.Undecided && res.Excerpt != nil && len(res.Inconclusive) > 0
	}
	r.reportSkipped(out)
	r.addQuotedErrorText(res)
	res.RestoreLineNumbers()
	replaceNilSlices(res)
	return out
}

// downgradeShortLogFindings treats the logs of each cluster as an excerpt if they are short, so that the logs of an
// unrelated cluster do not make its findings more certain.
func (r *Session) downgradeShortLogFindings(history *cluster.History, findings []diagnosis.Diagnosis) {
	// Warnings are not counted per cluster. A session without any detects excerpts by length alone.
	var byLength Session
	for _, p := range history.Parts() {
		if p.Name == "" || byLength.detectExcerpt(p.Sources) == nil {
			continue
		}
		for i := range findings {
			if findings[i].Cluster == p.Name {
				downgradeWeakFindings(r.analyzer.Rules, findings[i:i+1])
			}
		}
	}
}

// maxTimelineEvents is the number of timeline events that a report includes.
const maxTimelineEvents = 12

// briefTimeline returns up to maxTimelineEvents events, preferring those during incidents, and the number of events
// omitted.
func briefTimeline(s *cluster.History, ds []diagnosis.Diagnosis) ([]diagnosis.Moment, int) {
	var incidents []diagnosis.Occurrence
	for i := range ds {
		if ds[i].Role == diagnosis.RootCause || i == 0 {
			incidents = append(incidents, ds[i].Occurrences...)
		}
	}
	return s.KeyMoments(maxTimelineEvents, incidents)
}

// windowIsEmpty reports whether --since and --until exclude every line that was read.
func (r *Session) windowIsEmpty(sources []diagnosis.Source) bool {
	var first, last time.Time
	for _, s := range sources {
		if first.IsZero() || !s.First.IsZero() && s.First.Before(first) {
			first = s.First.Time
		}
		if s.Last.After(last) {
			last = s.Last.Time
		}
	}
	return !first.IsZero() && (last.Before(r.from) || !r.to.IsZero() && r.to.Before(first))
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
	if r.Filters.Only == nil {
		r.Filters.Only = []string{}
	}
	if r.Filters.Skip == nil {
		r.Filters.Skip = []string{}
	}
	if r.NotAssessable == nil {
		r.NotAssessable = []diagnosis.Unassessed{}
	}
	if r.Wanted == nil {
		r.Wanted = []diagnosis.Wanted{}
	}
}
