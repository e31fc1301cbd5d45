package judge

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// A Ledger says, by signature, why its warnings and errors are no finding.
type Ledger map[string]diagnosis.Disposition

// seriousness orders the dispositions. A signature gets the most serious one that any of its lines has.
var seriousness = []diagnosis.Disposition{
	diagnosis.Harmless, diagnosis.Recovered, diagnosis.Isolated, diagnosis.Unexplained,
}

// Note records the disposition of some lines of a signature.
func (l Ledger) Note(id string, d diagnosis.Disposition) {
	if slices.Index(seriousness, d) > slices.Index(seriousness, l[id]) {
		l[id] = d
	}
}

// NoteBrief records how some failures ended that were too brief to be a problem.
func (l Ledger) NoteBrief(brief []health.Outage) {
	for _, e := range brief {
		d := diagnosis.Isolated
		if e.End.IsRecovery() {
			d = diagnosis.Recovered
		}
		for _, m := range e.Lines {
			l.Note(m.Signature, d)
		}
	}
}

// noteDismissed records a signature that is no finding. lines are those that no rule accounts for. The note with which
// a signature calls its lines harmless is about a few of them, so it does not cover a run that began and lasted,
// unless the rest of the log has as many.
func (j *judge) noteDismissed(c *finding.Judged, lines []*event.Match) {
	j.Ledger.Note(c.ID, diagnosis.Harmless)
	if c.Signature.IsFinding() || c.Signature.Severity.Rank() < diagnosis.Error.Rank() {
		return
	}
	for node, own := range groupByNode(lines) {
		var runs event.Runs
		attempts := health.Attempts(own)
		for _, at := range attempts {
			runs.Add(at)
		}
		if begin, _ := j.Span(node); runs.Lasting.IsNew(begin) && 2*runs.Lasting.Count > len(attempts) {
			j.Ledger.Note(c.ID, diagnosis.Unexplained)
		}
	}
}
