package analysis

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/evidence"
	"zlog/parser"
	"zlog/rules"
	"zlog/rules/diagnose"
)

// Limits on the detail in a finding that comes from evidence files.
const (
	maxSubjects       = 3 // nodes or services that get a sentence in the summary
	maxQuotedLogLines = 3
	maxCitations      = 60
)

// addEvidence parses an evidence file (a configuration, certificate or entity list rather than a log) and records it as
// a source.
func (r *Session) addEvidence(file parser.EvidenceFile) {
	source := diagnosis.Source{Name: file.Name, Format: string(file.Kind), Evidence: true, Bytes: int64(len(file.Data))}
	if file.Err == nil {
		file.Err = r.evidence.Add(file.Name, file.Kind, file.Data)
	}
	switch {
	case errors.Is(file.Err, evidence.ErrFull):
		return
	case file.Kind == evidence.KindUnknownForm:
		file.Data = nil
	case file.Kind == evidence.KindOtherList:
		source.Notice, file.Data = evidence.OtherListNotice, nil
	case file.Kind == evidence.KindSecret:
		source.Notice = evidence.SecretNotice
	case errors.Is(file.Err, evidence.ErrUnrelated):
		source.Notice, file.Err, file.Data = "skipped: "+evidence.ErrUnrelated.Error(), nil, nil
	case evidence.HasPrivateKey(file.Data):
		source.Notice = "the private key in this file was ignored"
	}
	if file.Err != nil {
		source.Error = file.Err.Error()
	} else if len(file.Data) > 0 {
		source.Lines = 1 + bytes.Count(bytes.TrimSuffix(file.Data, []byte("\n")), []byte("\n"))
		source.Continuation = source.Lines
		if file.Kind != evidence.KindCollection && file.Kind != evidence.KindEmptyList {
			source.Events, source.Continuation = 1, source.Lines-1
		}
	}
	r.evidenceSources = append(r.evidenceSources, source)
}

// applyEvidence runs the evidence checks. A failed check becomes a finding, and the root cause of the log findings
// that it explains. A passed check is recorded on the log findings that it would have explained.
func (r *Session) applyEvidence(result *diagnosis.Result, history *cluster.History) *evidence.Report {
	if len(r.evidenceSources) == 0 {
		return r.evidence.Check(evidence.Logs{}, time.Now)
	}
	report := r.evidence.Check(logsForEvidence(result, history), time.Now)
	var found []diagnosis.Diagnosis
	for _, name := range evidence.CheckNames {
		rule := r.analyzer.Rules.Diagnosis(name)
		var failed, passed []evidence.Outcome
		for _, o := range report.Outcomes {
			switch {
			case string(o.Check) != name || rule == nil:
			case o.Failed:
				failed = append(failed, o)
			default:
				passed = append(passed, o)
			}
		}
		if d := diagnoseCheckFailures(r.analyzer.Rules, failed); d != nil {
			linkFindingsToCause(d, rule, failed, result.Diagnoses)
			quoteLogLines(d, rule, failed, result, history)
			found = append(found, *d)
		} else if len(passed) > 0 {
			recordPassedCheck(rule, passed, result.Diagnoses)
		}
	}
	for i := range found {
		linkFindingsToCause(&found[i], r.analyzer.Rules.Diagnosis(found[i].ID), nil, found[i+1:])
	}
	result.Diagnoses = insertEvidenceFindings(result.Diagnoses, found)
	return report
}

// appendEvidenceSources adds the evidence files to a result's sources.
func (r *Session) appendEvidenceSources(result *diagnosis.Result, report *evidence.Report) {
	nodes := map[string]string{} // by source
	for _, n := range report.Nodes {
		nodes[n.Source] = n.Name
	}
	for _, source := range r.evidenceSources {
		if source.Format == string(evidence.KindCertificates) && report.TimeSource == "clock" {
			result.CheckedAt.Time = report.Time
		}
		source.Node = nodes[source.Name]
		result.Sources = append(result.Sources, source)
	}
}

// collectionFailures returns the hosts and logs that "zlog collect" could not read.
func (r *Session) collectionFailures() []diagnosis.Unassessed {
	var limits []diagnosis.Unassessed
	for _, collection := range r.evidence.Collections() {
		for _, m := range collection.Missed {
			if m.Required {
				limits = append(limits, diagnosis.Unassessed{
					ID: diagnosis.NotCollected, Need: m.What + " from " + m.Target,
					Reason: fmt.Sprintf("could not collect %s from %s: %s", m.What, m.Target, m.Reason),
				})
			}
		}
	}
	return limits
}

func logsForEvidence(result *diagnosis.Result, history *cluster.History) evidence.Logs {
	logs := evidence.Logs{Nodes: result.Nodes}
	if end := result.End(); end.Year() > 1970 { // relative timestamps count from the epoch
		logs.End = end
	}
	unresolved := func(id string) bool {
		return slices.ContainsFunc(result.Diagnoses, func(d diagnosis.Diagnosis) bool {
			return d.ID == id && d.Status != diagnosis.Resolved
		})
	}
	refused, merged := unresolved("cluster-id-mismatch"), unresolved("two-bootstrapped-clusters-joined")
	var dialed, refusing, added []string
	for _, m := range history.Matches {
		switch m.Effect {
		case effect.RefusedCluster:
			if address := m.Capture("address"); refused && address != "" {
				dialed = append(dialed, address)
			} else if refused {
				refusing = append(refusing, m.Node)
			}
		case effect.MembersChanged:
			if merged && m.Capture("address") != "" {
				added = []string{m.Capture("member"), m.Capture("address")}
			}
		case effect.BecameLeader, effect.SeesLeader, effect.Leads:
			logs.HasLeader = true
		case effect.BecameFollower:
			logs.HasLeader = m.Capture("leader") != ""
		case effect.BecameCandidate, effect.LostLeader, effect.Leaderless, effect.SteppedDown:
			logs.HasLeader = false
		case effect.ReadOnly, effect.ReadWrite:
			logs.Writable = m.Effect == effect.ReadWrite
		}
	}
	// A member dials the controller that it adds. If the member's log is missing, assume that the joining controller is
	// the one that rejected the connection.
	if len(dialed) == 0 {
		dialed = refusing
	}
	logs.Joining = slices.Concat(dialed, added)
	if len(logs.Joining) == 0 && unresolved("clusters-never-joined") {
		bootstraps := history.Bootstraps()
		slices.SortStableFunc(bootstraps, func(a, b *event.Match) int { return a.At.Compare(b.At) })
		for _, m := range bootstraps[min(1, len(bootstraps)):] { // all but the first controller
			logs.Joining = append(logs.Joining, m.Node)
		}
	}
	return logs
}

// DiagnoseFailedCheck returns the pack's diagnosis for a failed check, or nil if that rule is disabled.
func DiagnoseFailedCheck(set *rules.Set, o *evidence.Outcome) *diagnosis.Diagnosis {
	finding := diagnose.Run(set, &diagnose.Input{
		Facts: []*event.Match{o.Fact()},
		Nodes: []diagnosis.Node{{Name: o.Nodes[0], Version: o.Version}},
	})
	i := slices.IndexFunc(finding.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == string(o.Check) })
	if i < 0 {
		return nil
	}
	d := &finding.Diagnoses[i]
	d.Evidence = d.Evidence[:0]
	return d
}

// diagnoseCheckFailures merges the failures of one check into one diagnosis, whose steps address the first failure.
func diagnoseCheckFailures(set *rules.Set, failed []evidence.Outcome) *diagnosis.Diagnosis {
	if len(failed) == 0 {
		return nil
	}
	d := DiagnoseFailedCheck(set, &failed[0])
	if d == nil {
		return nil
	}
	d.Count, d.Nodes = 0, nil // Count is the number of log lines
	for i, o := range failed {
		d.Nodes = append(d.Nodes, o.Nodes...)
		if i > 0 && i < maxSubjects {
			if next := DiagnoseFailedCheck(set, &o); next != nil && !strings.Contains(d.Summary, next.Summary) {
				d.Summary += " " + next.Summary
			}
		}
		for _, c := range o.Cited {
			cited := diagnosis.Evidence{
				Source: c.Source, Line: c.Line, Node: c.Node, Signature: "evidence:" + string(c.Kind), Text: c.Text,
				Count: 1,
			}
			if len(d.Evidence) < maxCitations && !slices.Contains(d.Evidence, cited) {
				d.Evidence = append(d.Evidence, cited)
			}
		}
	}
	if len(failed) > maxSubjects {
		d.Summary += fmt.Sprintf(" The same check failed in %d cases in total.", len(failed))
	}
	slices.Sort(d.Nodes)
	d.Nodes = slices.Compact(d.Nodes)
	return d
}

// concernsCheckSubject reports whether a finding concerns the node or value that an evidence check examined.
func concernsCheckSubject(d *diagnosis.Diagnosis, o *evidence.Outcome) bool {
	if slices.ContainsFunc(d.Nodes, func(node string) bool { return slices.Contains(o.Nodes, node) }) {
		return true
	}
	return mentionsSubject(d.Summary, o) ||
		slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return mentionsSubject(e.Text, o) })
}

func mentionsSubject(text string, o *evidence.Outcome) bool {
	return slices.ContainsFunc(o.Mentions, func(word string) bool { return evidence.ContainsWord(text, word) })
}

// mayExplain reports whether a rule lists a finding among its consequences, and the finding is not resolved.
func mayExplain(rule *rules.Diagnosis, d *diagnosis.Diagnosis) bool {
	return (slices.Contains(rule.Explains, d.ID) || slices.Contains(rule.Evidence, d.ID)) &&
		d.Status != diagnosis.Resolved
}

// linkFindingsToCause makes cause the root cause of the findings that its rule explains, and gives it their timing.
func linkFindingsToCause(cause *diagnosis.Diagnosis, rule *rules.Diagnosis, failed []evidence.Outcome,
	findings []diagnosis.Diagnosis) {
	subjects := append(slices.Clone(failed), evidence.Outcome{Nodes: cause.Nodes})
	for i := range findings {
		d := &findings[i]
		if !mayExplain(rule, d) || !slices.ContainsFunc(subjects,
			func(o evidence.Outcome) bool { return concernsCheckSubject(d, &o) }) {
			continue
		}
		if d.Role == diagnosis.RootCause || d.Role == diagnosis.Contributing {
			d.Role = diagnosis.Consequence
		}
		d.ExplainedBy = cmp.Or(d.ExplainedBy, cause.ID)
		cause.Explains = append(cause.Explains, d.ID)
		if cause.First.IsZero() && !d.First.IsZero() {
			cause.First, cause.Last, cause.From, cause.Status = d.First, d.Last, d.From, d.Status
			cause.Count, cause.Occurrences = d.Count, slices.Clone(d.Occurrences)
			cause.Evidence = append(cause.Evidence, d.Evidence[:min(len(d.Evidence), maxQuotedLogLines)]...)
		}
	}
}

// quoteLogLines adds the latest log lines that a rule explains to d's evidence, unless d already quotes log lines.
func quoteLogLines(d *diagnosis.Diagnosis, rule *rules.Diagnosis, failed []evidence.Outcome, result *diagnosis.Result,
	history *cluster.History) {
	var quoted []diagnosis.Evidence
	var previous *event.Match
	count := 0
	for _, m := range slices.Backward(history.Matches) {
		if !slices.Contains(rule.Evidence, m.Signature) || !slices.ContainsFunc(failed, func(o evidence.Outcome) bool {
			return slices.Contains(o.Nodes, m.Node) || mentionsSubject(m.Text, &o)
		}) {
			continue
		}
		for i := range result.Signatures {
			if s := &result.Signatures[i]; s.ID == m.Signature {
				s.ExplainedBy = cmp.Or(s.ExplainedBy, d.ID)
			}
		}
		if previous != nil && previous.Source == m.Source && previous.Line == m.Line {
			continue // one line can match several signatures
		}
		previous, count = m, count+m.Count
		if len(quoted) < maxQuotedLogLines {
			quoted = append(quoted, diagnosis.Evidence{
				Source: m.Source, Line: m.Line, Node: m.Node, Signature: m.Signature, Text: m.Text, Count: m.Count,
				Time: diagnosis.Time{Time: m.Time}, Last: diagnosis.Time{Time: m.Last},
			})
		}
	}
	if d.First.IsZero() && len(quoted) > 0 {
		slices.Reverse(quoted)
		d.Evidence = append(d.Evidence, quoted...)
		d.First.Time, d.Last, d.Count = previous.Time, quoted[len(quoted)-1].Last, count
	}
}

// recordPassedCheck records a passed check on the findings that it would have explained. It requires the check to have
// passed for every node of the finding.
func recordPassedCheck(rule *rules.Diagnosis, passed []evidence.Outcome, findings []diagnosis.Diagnosis) {
	for i := range findings {
		d := &findings[i]
		if !mayExplain(rule, d) {
			continue
		}
		excluded := diagnosis.RuledOut{ID: rule.ID, Title: rule.Title}
		for _, o := range passed {
			if !slices.Contains(d.Nodes, o.Nodes[0]) {
				continue
			}
			excluded.Nodes = append(excluded.Nodes, o.Nodes[0])
			if excluded.Source == "" {
				excluded.Source, excluded.Line = o.Cited[0].Source, o.Cited[0].Line
			}
		}
		slices.Sort(excluded.Nodes)
		if excluded.Nodes = slices.Compact(excluded.Nodes); len(excluded.Nodes) == len(d.Nodes) && len(d.Nodes) > 0 {
			d.RuledOut = append(d.RuledOut, excluded)
		}
	}
}

// insertEvidenceFindings inserts findings from evidence files into the ranked log findings. They describe the present
// state and are certain, so only a more severe root cause that is not resolved stays ahead of them.
func insertEvidenceFindings(logged, found []diagnosis.Diagnosis) []diagnosis.Diagnosis {
	if len(found) == 0 {
		return logged
	}
	slices.SortStableFunc(found, func(a, b diagnosis.Diagnosis) int { return b.Severity.Rank() - a.Severity.Rank() })
	var merged []diagnosis.Diagnosis
	for _, d := range found {
		for len(logged) > 0 && logged[0].Severity.Rank() > d.Severity.Rank() &&
			(logged[0].Status != diagnosis.Resolved || d.Severity == diagnosis.Info) {
			merged, logged = append(merged, logged[0]), logged[1:]
		}
		merged = append(merged, d)
	}
	merged = append(merged, logged...)
	secondary := func(d diagnosis.Diagnosis) int {
		return slices.Index([]diagnosis.Role{diagnosis.Consequence, diagnosis.Transient}, d.Role)
	}
	slices.SortStableFunc(merged, func(a, b diagnosis.Diagnosis) int { return secondary(a) - secondary(b) })
	return merged
}
