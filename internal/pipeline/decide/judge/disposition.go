package judge

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// Dispositions records, by signature ID, why the warnings and errors of that signature are not reported as a finding.
type Dispositions map[string]diagnosis.Disposition

// seriousness orders the dispositions. A signature gets the most serious one that any of its lines has.
var seriousness = []diagnosis.Disposition{
	diagnosis.Harmless, diagnosis.Recovered, diagnosis.Isolated, diagnosis.Unexplained,
}

// Note records the disposition of some lines of a signature.
func (l Dispositions) Note(id string, d diagnosis.Disposition) {
	if slices.Index(seriousness, d) > slices.Index(seriousness, l[id]) {
		l[id] = d
	}
}

// NoteBrief records the disposition of the lines in some interruptions: recovered if a recovery was logged, and
// otherwise isolated.
func (l Dispositions) NoteBrief(brief []health.Outage) {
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

// noteDismissed records the disposition of a signature that is not reported. lines are its lines that no diagnosis rule
// accounts for. A rule that calls an error harmless means a few occurrences, so the error is unexplained instead if
// most of its lines belong to one run that began during the log and lasted for minutes.
func (j *judge) noteDismissed(c *finding.Judged, lines []*event.Match) {
	j.Dispositions.Note(c.ID, diagnosis.Harmless)
	if c.Signature.IsFinding() || c.Signature.Severity.Rank() < diagnosis.Error.Rank() {
		return
	}

	for node, own := range groupByNode(lines) {
		var runs event.Runs
		attempts := health.Attempts(own)
		for _, at := range attempts {
			runs.Add(at)
		}

		begin, _ := j.Span(node)
		if run := runs.Lasting; run.IsNew(begin) && 2*run.Count > len(attempts) && !j.isDuringBriefLoss(node, run) {
			j.Dispositions.Note(c.ID, diagnosis.Unexplained)
		}
	}
}

// isDuringBriefLoss reports whether a node had no control channel during a run of errors, and was back within minutes.
func (j *judge) isDuringBriefLoss(node string, run event.Run) bool {
	losses := j.History.Connected(node, run.From.Add(-event.Nearby), run.From)
	return slices.ContainsFunc(losses, func(s *health.Span) bool {
		isBrief := s.Recovery != nil && s.Until.Sub(s.Time) <= event.Related
		return s.Kind == diagnosis.ControlChannel && isBrief && run.Last.Sub(s.Until) <= event.Nearby
	})
}

// noteOpenRejections handles the certificate errors that begin during a log and repeat up to its end. Any browser or
// scanner causes a few, but a steady series may be the only sign in that log that a client cannot connect.
func (j *judge) noteOpenRejections(c *finding.Judged, lines []*event.Match) {
	if c.Signature.IsFinding() || c.Signature.Severity == diagnosis.Info {
		return
	}
	if len(j.Nodes) > 1 { // the other nodes would reject a bad certificate too, and say so
		return
	}

	isRejection := func(m *event.Match) bool {
		reason := j.Rules.InnermostReason(m.Text)
		return reason != nil && reason.Class == rules.Trust
	}
	for node, own := range groupByNode(lines) {
		series := health.SplitAtGaps(health.Failures(own), health.DefaultLimit)
		if len(series) == 0 {
			continue
		}

		e := health.Merge(series[len(series)-1])
		run := event.Run{From: e.From, Last: e.Last, Count: len(health.Attempts(e.Lines))}
		begin, end := j.Span(node)
		if n := j.History.Node(node); n != nil {
			begin = n.First // the span begins only at the first line that matches a rule
		}

		isNew := run.IsNew(begin) && 2*len(e.Lines) > len(own)
		if isNew && end.Sub(e.Last) <= health.DefaultLimit && generic.Every(e.Lines, isRejection) {
			j.Dispositions.Note(c.ID, diagnosis.Unexplained)
		}
	}
}

// noteOpenElection handles the elections that a controller keeps losing or rejecting up to the end of its log. A few
// are harmless, but they may be the only sign in that log that a member has lost the leader.
func (j *judge) noteOpenElection(c *finding.Judged, lines []*event.Match) {
	isElection := c.Signature.Effect == effect.VoteRequested || c.Signature.Effect == effect.BecameCandidate
	if !isElection || c.Signature.Severity == diagnosis.Info {
		return
	}

	for _, run := range health.SplitAtGaps(health.Failures(lines), event.Nearby) {
		e := health.Merge(run)
		switch lasted := e.Last.Sub(e.From); {
		case j.History.End().Sub(e.Last) > event.Nearby:
		case lasted > health.DefaultLimit:
			j.Dispositions.Note(c.ID, diagnosis.Unexplained)
		case lasted >= event.Nearby:
			j.Unsettled = append(j.Unsettled, e)
		}
	}
}
