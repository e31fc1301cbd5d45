package analysis

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/rules"
	"zlog/rules/diagnose"
)

const (
	// An input is an excerpt if it has no more records than a person pastes, or covers less time than an election.
	maxExcerptRecords = 60
	minLogSpan        = 10 * time.Second

	// settleTime is how long a log must continue without a message to show that the message has stopped. A symptom that
	// lasts longer than this is not the side effect of a restart.
	settleTime = 10 * time.Minute
)

// detectExcerpt describes the input if it is only a fragment of a log, and returns nil otherwise.
func (r *Session) detectExcerpt(sources []diagnosis.Source) *diagnosis.Excerpt {
	x := &diagnosis.Excerpt{}
	records, span := 0, time.Duration(0)
	for i := range sources {
		s := &sources[i]
		x.Lines += s.Lines - s.Blank
		records += max(s.Events, int(s.Stored))
		span = max(span, s.Last.Sub(s.First.Time))
		if !s.First.IsZero() && (x.From.IsZero() || s.First.Before(x.From.Time)) {
			x.From = s.First
		}
		if s.Last.After(x.To.Time) {
			x.To = s.Last
		}
	}
	x.Filtered = records > 0 && r.warnings >= records && !r.unfiltered
	// A search for "error" also finds a few lines of lower levels.
	mostlyWarnings := r.warnings*10 >= records*8
	short := records <= maxExcerptRecords || !x.From.IsZero() && span < minLogSpan
	if x.Lines == 0 || !short && !x.Filtered && (!mostlyWarnings || span >= settleTime) {
		return nil
	}
	return x
}

const restartCaveat = "The excerpt is too short to rule out a brief disruption, such as a restart."

// downgradeWeakFindings lowers the confidence of findings that rest only on messages that healthy systems log too.
// Neither such a finding nor a single line shows that a problem is ongoing.
func downgradeWeakFindings(set *rules.Set, findings []diagnosis.Diagnosis) {
	for i := range findings {
		d := &findings[i]
		brief := d.Last.Sub(d.First.Time) < settleTime
		conclusive := slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
			return !set.CanBeHarmless(e.Signature)
		})
		// A critical finding combines messages in a way that no restart does, even if each one is harmless alone.
		ordinary := d.Severity != diagnosis.Info && d.Severity != diagnosis.Critical && d.Role != diagnosis.Transient
		if ordinary && brief && !conclusive {
			d.Confidence, d.Caveat = diagnosis.Possible, restartCaveat
		}
		if d.Status == diagnosis.Ongoing && (d.SeenOnce() || brief && d.Confidence == diagnosis.Possible) {
			d.Status = diagnosis.UnknownStatus
			for j := range d.Occurrences {
				if d.Occurrences[j].Status == diagnosis.Ongoing {
					d.Occurrences[j].Status = diagnosis.UnknownStatus
				}
			}
		}
	}
}

// inconclusiveSymptoms returns the warnings and errors that an excerpt does not show to be harmless.
func (r *Session) inconclusiveSymptoms(history *cluster.History, result *diagnosis.Result) []diagnosis.Diagnosis {
	open := slices.DeleteFunc(slices.Clone(history.Matches), func(m *event.Match) bool {
		stopped := !m.At.IsZero() && history.EndOf(m.Node).Sub(m.LastAt) >= settleTime
		return stopped || !m.At.IsZero() && m.LastAt.Before(r.from) || supportsResolvedFinding(result.Diagnoses, m) ||
			!matchesNodeFilter([]string{m.Node}, r.analyzer.Node)
	})
	symptoms := slices.DeleteFunc(diagnose.Symptoms(r.analyzer.Rules, open), func(d diagnosis.Diagnosis) bool {
		// Signatures that the user has accepted were already removed from result.Signatures.
		listed := slices.ContainsFunc(result.Signatures, func(s diagnosis.Signature) bool { return s.ID == d.ID })
		return !listed || !isSelected(d.ID, r.analyzer.Only, r.analyzer.Skip)
	})
	for i := range symptoms {
		d := &symptoms[i]
		d.Cause = strings.TrimSpace(d.Cause + " The excerpt does not show whether the problem persisted.")
		d.Remediation = fullLogExportSteps(kindOf(result.Nodes, d.Nodes[0]))
	}
	return symptoms
}

// supportsResolvedFinding reports whether m is evidence of a resolved finding, such as a completed restart.
func supportsResolvedFinding(findings []diagnosis.Diagnosis, m *event.Match) bool {
	return slices.ContainsFunc(findings, func(d diagnosis.Diagnosis) bool {
		return d.Status == diagnosis.Resolved && !m.LastAt.After(d.Until.Time) &&
			slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
				return e.Signature == m.Signature && e.Node == m.Node
			})
	})
}

func kindOf(nodes []diagnosis.Node, name string) diagnosis.Kind {
	if i := slices.IndexFunc(nodes, func(n diagnosis.Node) bool { return n.Name == name }); i >= 0 {
		return nodes[i].Kind
	}
	return diagnosis.UnknownKind
}

// fullLogExportSteps returns the steps that fetch the complete log of a kind of node.
func fullLogExportSteps(kind diagnosis.Kind) []diagnosis.Step {
	export := diagnosis.Step{Do: "Export the full log of the process that logged these lines."}
	switch kind {
	case diagnosis.Controller:
		export = journalStep("Export the full log on each controller.", "ziti-controller")
	case diagnosis.Router:
		export = journalStep("Export the router's full log.", "ziti-router")
	case diagnosis.Tunneler:
		export.Do = "Export the tunneler's full log."
	}
	return []diagnosis.Step{
		export,
		{Do: "Copy the files to one directory and analyze them together.", Command: "zlog *.log"},
	}
}

func journalStep(do, unit string) diagnosis.Step {
	return diagnosis.Step{Do: do, Command: "sudo journalctl -u " + unit + ` > "$(hostname).log"`}
}
