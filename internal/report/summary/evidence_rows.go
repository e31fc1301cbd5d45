package summary

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
)

// A candidateLine is a line of evidence, with what decides how much it tells.
type candidateLine struct {
	*diagnosis.Evidence
	of         *diagnosis.Diagnosis
	severity   diagnosis.Severity // of its signature
	inTimeline bool
	namesPeer  bool // its entry in the timeline names another node
}

// An evidenceRow is one reason to show a line.
type evidenceRow struct {
	name    string
	applies func(candidateLine) bool
}

// evidenceRows ranks the lines of a finding, from the most telling to the least. The first row that applies gives a
// line its rank.
var evidenceRows = []evidenceRow{
	// ctrl.yml:12 has the wrong address.
	{"from-a-file", func(l candidateLine) bool { return strings.HasPrefix(l.Signature, "evidence:") }},
	// "service unavailable: wiki", a second before its dials fail.
	{"the-change", func(l candidateLine) bool {
		return slices.ContainsFunc(l.of.Changes, func(c diagnosis.Evidence) bool {
			return c.Key && c.Source == l.Source && c.Line == l.Line
		})
	}},
	// "shutting down ← quorum is lost"
	{"proves-a-claim", func(l candidateLine) bool { return l.Note != "" && !l.Recovery }},
	// "heartbeat not received in time ← router er1", and not the "disconnected" that follows it.
	{"says-who-and-why", candidateLine.precedesBareLoss},
	// "reconnection attempt failed (i/o timeout) ×354", and not the one "rx error" before it.
	{"keeps-failing", func(l candidateLine) bool {
		isBetweenNodes := l.of.HasInferredPlace() && (l.of.Dial == nil || l.isAtFault())
		return isBetweenNodes && l.Key && l.Phrase != "" && l.Total.Count > 1 &&
			!slices.ContainsFunc(l.of.Evidence, func(e diagnosis.Evidence) bool {
				return e.Key && e.Node == l.Node && e.Phrase != "" && e.Total.Count > l.Total.Count
			})
	}},
	// The host's "connect to wiki:8080 failed: connection refused", and not the router's "rejected by application".
	{"says-why", func(l candidateLine) bool {
		if l.Phrase == "" {
			return false
		}
		if l.Signature == l.of.ID && strings.Contains(l.of.Error, l.Phrase) {
			return true // the headline names its error
		}
		isTraced := l.of.Dial != nil || l.of.HasInferredPlace()
		return isTraced && l.Key && l.isAtFault()
	}},
	// An exit without a shutdown message, or a line that was new just before the failures.
	{silentRow, func(l candidateLine) bool { return l.Source == "" }},
	// The diagnosis rests on the next four kinds. "peer ctrl2 has version v1.6.9" says who else is involved.
	{"key-event", func(l candidateLine) bool {
		if !l.Key {
			return false
		}
		if l.namesPeer {
			return true
		}

		isFirst := l.Time.Sub(l.of.First.Time) <= time.Second
		isProblem := l.severity.Rank() >= diagnosis.Warning.Rank()
		return l.inTimeline && (isFirst || isProblem)
	}},
	{"key-failure", func(l candidateLine) bool { return l.Key && l.severity.Rank() >= diagnosis.Warning.Rank() }},
	{"traces-a-dial", func(l candidateLine) bool { return l.Key && l.of.Dial != nil }},
	{"key-at-the-fault", func(l candidateLine) bool { return l.Key && (l.isAtFault() || l.inTimeline) }},
	// The reader is likely to search for an error.
	{"error", func(l candidateLine) bool { return l.severity.Rank() >= diagnosis.Error.Rank() }},
	{"key", func(l candidateLine) bool { return l.Key }},
	{"warning-at-the-fault", func(l candidateLine) bool {
		return l.severity == diagnosis.Warning && (l.isAtFault() || l.inTimeline)
	}},
	{"notable", func(l candidateLine) bool { return l.severity == diagnosis.Warning || l.inTimeline }},
}

const silentRow = "silent-event"

// isAtFault reports whether a node that the finding is about logged l.
func (l candidateLine) isAtFault() bool {
	return slices.Contains(l.of.Place, l.Node) || slices.Contains(l.of.Nodes, l.Node)
}

// precedesBareLoss reports whether l is a warning about an entity at fault, directly before a key line that is about
// the same entity and has no error of its own.
func (l candidateLine) precedesBareLoss() bool {
	_, name, _ := strings.Cut(l.Names, " ")
	return l.severity.Rank() >= diagnosis.Warning.Rank() && slices.Contains(l.of.Place, name) &&
		slices.ContainsFunc(l.of.Evidence, func(e diagnosis.Evidence) bool {
			return e.Key && e.Source == l.Source && e.Line == l.Line+1 && e.Names == l.Names && e.Phrase == ""
		})
}

// weight returns the rank of l, counted from the last row. It is 0 for a routine line, to which no row applies.
func (l candidateLine) weight() int {
	return weightOfRow(func(row evidenceRow) bool { return row.applies(l) })
}

// silentWeight is the weight of an event without a line, and of a clue.
var silentWeight = weightOfRow(func(row evidenceRow) bool { return row.name == silentRow })

func weightOfRow(is func(evidenceRow) bool) int {
	if i := slices.IndexFunc(evidenceRows, is); i >= 0 {
		return len(evidenceRows) - i
	}
	return 0
}
