package summary

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// leadUp is how long before the onset of an incident a symptom can be part of it. Raft takes a few seconds to give up
// on a peer.
const leadUp = 5 * time.Second

// isBeforeOnset reports whether at is too early for a symptom of the occurrence that d reports.
func isBeforeOnset(d *diagnosis.Diagnosis, at diagnosis.Time) bool {
	return !at.IsZero() && d.From.Sub(at.Time) > leadUp
}

// reportedEvidence returns the lines of the occurrence that d reports, and the recent causes of all its occurrences.
func reportedEvidence(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.Evidence {
	reported := d.ReportedWindow()
	return generic.Filter(d.Evidence, func(e diagnosis.Evidence) bool {
		at := LineTime(r, &e).Time
		if reported.Contains(e.Time.Time) || reported.Contains(at) {
			return true
		}
		if d.Unmatched && e.Count > 1 && reported.Contains(e.Last.Time) {
			return true // only the first line of an unknown message is kept
		}
		if e.Key && e.Signature == d.ID && len(d.Occurrences) == 1 {
			return true // whatever its time, which is wrong if the node's clock had jumped
		}
		precedesAll := len(d.Occurrences) > 0 && at.Before(d.Occurrences[0].From.Time)
		return e.Key && precedesAll && d.From.Sub(at) <= event.Related
	})
}

// sinceOnset returns lines without the symptoms that had stopped before the incident began, and takes those out of the
// totals. Key lines remain. If there are none, any line may be the cause, so all remain.
func sinceOnset(r *diagnosis.Result, d *diagnosis.Diagnosis, lines []diagnosis.Evidence) (kept []diagnosis.Evidence) {
	if !slices.ContainsFunc(lines, func(e diagnosis.Evidence) bool { return e.Key && !e.Recovery }) {
		return lines
	}

	persists := persistingMessages(r, d, lines)
	dropped := map[messageKey]int{}
	for _, e := range lines {
		if k := messageKeyOf(&e); isBeforeOnset(d, LineTime(r, &e)) && !persists[k] {
			dropped[k] += e.Count
		} else {
			kept = append(kept, e)
		}
	}

	for i := range kept {
		kept[i].Total.Count = max(0, kept[i].Total.Count-dropped[messageKeyOf(&kept[i])])
	}
	return kept
}

// persistingMessages returns the messages whose lines from before the onset still count: those that may be a cause, and
// the failures that go on into the incident, if they began with a labeled line or are not quoted again at the onset.
func persistingMessages(r *diagnosis.Result, d *diagnosis.Diagnosis, lines []diagnosis.Evidence) map[messageKey]bool {
	quotedAtOnset := map[messageKey]bool{}
	for _, e := range lines {
		if at := LineTime(r, &e); !isBeforeOnset(d, at) && at.Sub(d.From.Time) <= event.Nearby {
			quotedAtOnset[messageKeyOf(&e)] = true
		}
	}

	persists := map[messageKey]bool{}
	for _, e := range lines {
		if !isBeforeOnset(d, LineTime(r, &e)) {
			continue
		}

		k := messageKeyOf(&e)
		stillHolds := !isFailure(r, &e) || !isBeforeOnset(d, onCommonClock(r, e.Node, e.Source, e.Last))
		followsCause := slices.ContainsFunc(lines, func(o diagnosis.Evidence) bool {
			return o.Note != "" && LineTime(r, &e).Sub(LineTime(r, &o).Time).Abs() <= event.Simultaneous
		})
		isNeeded := followsCause || !quotedAtOnset[k]
		if isProof(d, &e) || stillHolds && isNeeded {
			persists[k] = true
		}
	}
	return persists
}

// isFailure reports whether e has a known error, or its signature is at least a warning.
func isFailure(r *diagnosis.Result, e *diagnosis.Evidence) bool {
	return e.Phrase != "" || slices.ContainsFunc(r.Signatures, func(s diagnosis.Signature) bool {
		return s.ID == e.Signature && s.Severity.Rank() >= diagnosis.Warning.Rank()
	})
}

// isProof reports whether d rests on e, as opposed to listing it in support.
func isProof(d *diagnosis.Diagnosis, e *diagnosis.Evidence) bool {
	if e.Key || e.Symptom || e.Note != "" {
		return true
	}
	return e.Signature == d.ID || strings.HasPrefix(e.Signature, "evidence:")
}

// wasOverBeforeOnset reports whether an event without a line has no bearing on d. Of those before the onset, only an
// exit counts, and only if the process was still down.
func wasOverBeforeOnset(r *diagnosis.Result, d *diagnosis.Diagnosis, m *diagnosis.Moment) bool {
	if !isBeforeOnset(d, m.Time) {
		return false
	}
	return m.Kind != diagnosis.ProcessExited || slices.ContainsFunc(r.Events, func(next diagnosis.Moment) bool {
		isRestart := next.Kind == diagnosis.ProcessStarted && next.Node == m.Node && next.Time.After(m.Time.Time)
		return isRestart && isBeforeOnset(d, next.Time)
	})
}

// dropIrrelevant removes the recoveries that did not last, the side issues of a finding that has proof, and the routine
// lines that only date another row.
func dropIrrelevant(r *diagnosis.Result, d *diagnosis.Diagnosis, rows []EvidenceLine) []EvidenceLine {
	hasProof := slices.ContainsFunc(rows, func(l EvidenceLine) bool { return l.Key && !l.Recovery })
	return generic.Filter(rows, func(l EvidenceLine) bool {
		switch {
		case l.Recovery:
			return d.Status != diagnosis.Ongoing
		case l.Source == "", l.Note != "", l.Signature == d.ID, d.Dial != nil:
			return true
		case hasProof && isSideIssue(r, d, l, rows):
			return false
		}
		return isFailure(r, &l.Evidence) || !slices.ContainsFunc(rows, l.leadsUpTo)
	})
}

// isSideIssue reports whether l, one of rows, is a supporting line that came after the recovery, repeats the error of
// the line before it, only shows from outside that a process is down, or is from a bystander whose part a labeled line
// already shows.
func isSideIssue(r *diagnosis.Result, d *diagnosis.Diagnosis, l EvidenceLine, rows []EvidenceLine) bool {
	if isProof(d, &l.Evidence) {
		return false
	}
	if d.Status == diagnosis.Resolved && !d.Until.IsZero() && LineTime(r, &l.Evidence).Sub(d.Until.Time) > leadUp {
		return true
	}
	if slices.ContainsFunc(rows, l.repeatsErrorOf) {
		return true
	}
	if !slices.Contains(d.Nodes, l.Node) && explainsOwnFailure(r, d, rows) {
		return true
	}

	isBystander := len(d.Place) == 0 && !slices.Contains(d.Nodes, l.Node)
	isLabeledOnNode := func(o EvidenceLine) bool { return o.Node == l.Node && o.isLabeled() }
	return isBystander && slices.ContainsFunc(rows, isLabeledOnNode)
}

// explainsOwnFailure reports whether d is about a process that failed, and one of rows is that process's own error.
func explainsOwnFailure(r *diagnosis.Result, d *diagnosis.Diagnosis, rows []EvidenceLine) bool {
	return slices.ContainsFunc(rows, func(l EvidenceLine) bool {
		if !slices.Contains(d.Nodes, l.Node) || !isFailure(r, &l.Evidence) {
			return false
		}
		isQuoted := func(c diagnosis.Crash) bool { return quotesCrash(l.Evidence, c) }
		isProcessError := l.Key && d.Layer == diagnosis.ProcessLayer
		return isProcessError || slices.ContainsFunc(r.Crashes, isQuoted)
	})
}

// repeatsErrorOf reports whether l directly follows previous, and wraps the same error in other words.
func (l EvidenceLine) repeatsErrorOf(previous EvidenceLine) bool {
	if l.Source != previous.Source || l.Line != previous.Line+1 {
		return false
	}
	_, inner, _ := strings.Cut(ParseMessage(previous.Text).Text, ": ")
	return len(inner) >= minDistinctError && strings.HasSuffix(ParseMessage(l.Text).Text, inner)
}

// isLabeled reports whether a note says what l proves about the fault.
func (l EvidenceLine) isLabeled() bool { return l.Note != "" && !l.Recovery }

// leadsUpTo reports whether the node that logged l went on to an event without a line, such as a silent exit, or
// straight to a labeled line.
func (l EvidenceLine) leadsUpTo(next EvidenceLine) bool {
	delay := next.Time.Sub(l.Time.Time)
	if l.Time.IsZero() || delay < 0 || !slices.Contains(strings.Split(next.Node, ", "), l.Node) {
		return false
	}
	return next.Source == "" || next.isLabeled() && delay <= event.Simultaneous
}
