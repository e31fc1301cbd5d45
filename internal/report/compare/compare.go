// Package compare determines from newer logs what became of the findings in an earlier report.
package compare

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report/summary"
	"zlog/rules"
)

// sameMessagePrefixLen is how many leading bytes two records must share to count as the same message.
const sameMessagePrefixLen = 40

type comparison struct {
	rules      *rules.Set
	earlier    *diagnosis.Result
	current    *analysis.Outcome
	earlierEnd time.Time
	currentEnd time.Time
	nodeNames  map[string]string // from earlier to current; empty if the node's log is missing now
}

// FollowUp compares an earlier report with the analysis of later logs. It returns the current status of each finding in
// earlier, and the findings that are new in current.
func FollowUp(set *rules.Set, earlier *diagnosis.Result, current *analysis.Outcome) *diagnosis.FollowUp {
	c := &comparison{
		rules: set, earlier: earlier, current: current,
		earlierEnd: analyzedUntil(earlier), currentEnd: analyzedUntil(current.Result), nodeNames: map[string]string{},
	}
	for i := range earlier.Nodes {
		c.nodeNames[earlier.Nodes[i].Name] = c.currentName(&earlier.Nodes[i])
	}
	f := &diagnosis.FollowUp{
		Schema:   diagnosis.FollowUpSchema,
		Earlier:  diagnosis.Time{Time: c.earlierEnd},
		Until:    diagnosis.Time{Time: c.currentEnd},
		Findings: []diagnosis.FollowUpFinding{},
		New:      []diagnosis.FollowUpFinding{},
	}
	for _, d := range summary.Findings(earlier) {
		f.Findings = append(f.Findings, c.outcome(d))
	}
	for _, d := range summary.Findings(current.Result) {
		same := func(e diagnosis.Diagnosis) bool { return c.sameProblem(&e, d) || c.continues(&e, d) }
		known := slices.ContainsFunc(earlier.Diagnoses, same)
		isRecent := d.Last.After(c.earlierEnd) || isFromEvidence(d)
		if !known && isRecent && d.Status != diagnosis.Resolved {
			f.New = append(f.New, diagnosis.FollowUpFinding{
				ID:     d.ID,
				Title:  summary.Title(d),
				Nodes:  d.Nodes,
				Status: diagnosis.NewFinding,
				Line:   latestEvidence(d),
			})
		}
	}
	return f
}

// currentName returns the name of an earlier node in the current logs, or "" if its log is missing. If both runs have
// a single node and one of them has no ID, they are assumed to be the same.
func (c *comparison) currentName(earlier *diagnosis.Node) string {
	inv := c.current.History.Inventory
	nodes := c.current.Result.Nodes
	singleNode := len(nodes) == 1 && len(c.earlier.Nodes) == 1
	if singleNode && (nodes[0].ID == "" || earlier.ID == "") {
		return nodes[0].Name
	}
	return cmp.Or(inv.NodeName(earlier.Name), inv.LoggedController(earlier.ID, ""))
}

// outcome returns the status in the current logs of d, a finding from the earlier report.
func (c *comparison) outcome(d *diagnosis.Diagnosis) diagnosis.FollowUpFinding {
	if isFromEvidence(d) {
		return c.evidenceOutcome(d)
	}
	for _, lead := range summary.Findings(c.current.Result) {
		if !c.continues(d, lead) || !c.currentEnd.After(c.earlierEnd) {
			continue
		}
		out := diagnosis.FollowUpFinding{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes}
		switch lead.Status {
		case diagnosis.Ongoing:
			out.Status = diagnosis.StillPresent
			out.Line = latestEvidence(lead)
			return out
		case diagnosis.Resolved:
			out.Status = diagnosis.Fixed
			out.Line = c.firstLineAfterResolution(lead)
			return out
		}
	}
	return c.logOutcome(d)
}

// continues reports whether a current finding leads the outage that was ongoing in the earlier report. Its lead may
// have changed, and the earlier names may be aliases, so it goes by the start and the symptoms. Damage to a Raft
// cluster outlasts its symptoms, and needs the proof that its rule asks for.
func (c *comparison) continues(earlier, current *diagnosis.Diagnosis) bool {
	isNetworkOutage := earlier.Layer != "" && rules.Layer(earlier.Layer) != rules.RaftLayer
	lacksLogs := len(c.current.Result.Nodes) < len(c.earlier.Nodes)
	if !isNetworkOutage || lacksLogs || earlier.Status != diagnosis.Ongoing {
		return false
	}
	rulesOf := func(d *diagnosis.Diagnosis) []string { return append([]string{d.ID}, d.Explains...) }
	startsWithIt := func(o diagnosis.Occurrence) bool { return o.From.Sub(earlier.From.Time).Abs() <= event.Nearby }
	return textutil.Intersect(rulesOf(earlier), rulesOf(current)) &&
		slices.ContainsFunc(current.Occurrences, startsWithIt)
}

// analyzedUntil returns the end of the logs of a result, or that of its time range if that is earlier.
func analyzedUntil(r *diagnosis.Result) time.Time {
	if until := r.Filters.Until; !until.IsZero() && until.Before(r.End()) {
		return until.Time
	}
	return r.End()
}

// logOutcome returns the status of d as far as the logs show it.
func (c *comparison) logOutcome(d *diagnosis.Diagnosis) diagnosis.FollowUpFinding {
	var nodes []string
	for _, n := range d.Nodes {
		if name := c.nodeNames[n]; name != "" {
			nodes = append(nodes, name)
		}
	}
	since := lastSeen(d)
	recurrence := c.latestRecurrence(d, nodes)
	if recurrence != nil {
		since = lastSeen(recurrence)
		if recurrence.Status == diagnosis.Resolved {
			since = recurrence.Until.Add(-time.Nanosecond) // include the line that ended it
		}
	}
	out := diagnosis.FollowUpFinding{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes}
	line, expected := c.findRecoveryLine(d, nodes, since)
	rule := c.rules.Diagnosis(d.ID)
	// The end of another problem that shares a symptom does not replace the rule's own proof of recovery.
	otherProblemEnded := recurrence != nil && recurrence.Status == diagnosis.Resolved && recurrence.ID != d.ID
	definesRecovery := rule != nil && len(rule.ResolvedBy) > 0
	if otherProblemEnded && definesRecovery {
		recurrence = nil
	}
	switch {
	// A success between two crashes is no recovery, and the analysis of the newer logs has weighed it.
	case recurrence != nil && recurrence.Status == diagnosis.Ongoing:
		out.Status = diagnosis.StillPresent
		out.Line = latestEvidence(recurrence)
	case line != nil:
		if rule != nil && rule.RecoveryLabel != "" {
			line.Label = rules.Capitalize(rule.RecoveryLabel)
		}
		out.Status = diagnosis.Fixed
		out.Line = line
	case recurrence != nil && recurrence.Status != diagnosis.Resolved:
		out.Status = diagnosis.StillPresent
		out.Line = latestEvidence(recurrence)
	case recurrence != nil && recurrence.Until.After(c.earlierEnd):
		out.Status = diagnosis.Fixed
		out.Line = c.firstLineAfterResolution(recurrence)
	case d.Status == diagnosis.Resolved || recurrence != nil:
		out.Status = diagnosis.AlreadyResolved
	default:
		out.Status = diagnosis.TooEarly
		out.Wait = c.verificationAdvice(d, nodes, expected)
	}
	return out
}

// latestRecurrence returns the latest current finding that repeats d on one of nodes, or nil.
func (c *comparison) latestRecurrence(d *diagnosis.Diagnosis, nodes []string) *diagnosis.Diagnosis {
	var latest *diagnosis.Diagnosis
	since := lastSeen(d)
	for i := range c.current.Result.Diagnoses {
		candidate := &c.current.Result.Diagnoses[i]
		sharesNode := slices.ContainsFunc(candidate.Nodes, func(n string) bool { return slices.Contains(nodes, n) })
		samePlace := len(d.Nodes) == 0 || sharesNode
		if c.sameProblem(d, candidate) && lastSeen(candidate).After(since) && samePlace {
			latest = candidate
			since = lastSeen(candidate)
		}
	}
	return latest
}

// sameProblem reports whether two findings have the same rule or share a symptom. Shorter logs may show the symptom
// without its cause.
func (c *comparison) sameProblem(earlier, current *diagnosis.Diagnosis) bool {
	if was, is := earlier.FailingServices(), current.FailingServices(); earlier.Subject != current.Subject &&
		len(was) > 0 && len(is) > 0 && !textutil.Intersect(was, is) {
		return false
	}
	if slices.Contains(slices.Concat(current.IDLists(c.rules.AllIDs)...), earlier.ID) {
		return true
	}
	isSymptom := func(e diagnosis.Evidence) bool {
		sig := c.rules.Signature(e.Signature)
		return sig != nil && sig.Severity.Rank() >= diagnosis.Warning.Rank()
	}
	return slices.ContainsFunc(earlier.Evidence, func(old diagnosis.Evidence) bool {
		return isSymptom(old) && slices.ContainsFunc(current.Evidence, func(e diagnosis.Evidence) bool {
			sameText := len(old.Text) > sameMessagePrefixLen &&
				strings.HasPrefix(e.Text, old.Text[:sameMessagePrefixLen])
			return slices.Contains(c.rules.AllIDs(e.Signature), old.Signature) || sameText && isSymptom(e)
		})
	})
}

// lastSeen returns when a problem last occurred. Unlike d.Last, it excludes the evidence of the recovery.
func lastSeen(d *diagnosis.Diagnosis) time.Time {
	if n := len(d.Occurrences); n > 0 {
		return d.Occurrences[n-1].Last.Time
	}
	return d.Last.Time
}

func latestEvidence(d *diagnosis.Diagnosis) *diagnosis.Evidence {
	var latest *diagnosis.Evidence
	for i := range d.Evidence {
		if e := &d.Evidence[i]; latest == nil || e.Last.After(latest.Last.Time) {
			latest = e
		}
	}
	return latest
}
