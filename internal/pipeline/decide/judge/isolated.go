package judge

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An isolation identifies the failures that are isolated, and so are no part of an outage: the failures of a laptop as
// it wakes, and the bursts that the table health.bursts sets aside.
type isolation struct {
	contains  func(*event.Match) bool
	decidedBy []table.Rule
}

// findIsolated returns the isolation of some lines, which must be in order. source says what sets the pace of their
// attempts.
func (j *judge) findIsolated(lines []*event.Match, source health.Source) isolation {
	series := health.Series{
		Attempts: health.Attempts(lines), End: j.networkEnd, Source: source,
		Successes: j.Dials.Successes,
		Sample:    func(o health.Outage) []health.Failure { return j.sample(linesBetween(lines, o.From, o.Last)) },
	}

	seen := map[string]bool{}
	for _, m := range lines {
		if !seen[m.Node] {
			seen[m.Node] = true
			_, end := j.Span(m.Node)
			series.End = event.Later(series.End, end)
			series.OneUser = len(seen) == 1 && j.Node(m.Node).Kind != diagnosis.Controller
		}
	}

	// A burst is not isolated if other logs show that dials kept failing at that time.
	bursts := slices.DeleteFunc(series.Isolated(), func(e health.Outage) bool {
		return slices.ContainsFunc(j.sustained,
			func(o health.Outage) bool { return e.From.After(o.From) && e.From.Before(o.Last) })
	})

	return isolation{decidedBy: series.DecidedBy, contains: func(m *event.Match) bool {
		return bursts.Contain(m.At, m.LastAt) || j.Wakings[m.Node].Contain(m.At, m.LastAt)
	}}
}

// findIsolatedDials returns one isolation for the lines of all signatures about failed dials. One dial leaves several
// messages, and some of them say too little to tell that dial from another.
func (j *judge) findIsolatedDials(all []*finding.Judged) isolation {
	var lines []*event.Match
	for _, c := range all {
		if j.isDial(c.Signature) {
			lines = append(lines, c.Lines...)
		}
	}
	slices.SortFunc(lines, event.ByTime)
	return j.findIsolated(lines, health.Requests)
}

// isDial reports whether the lines of sig are about failed dials, including a host's failure to reach a backend.
func (j *judge) isDial(sig *rules.Signature) bool {
	layer := cmp.Or(j.Rules.LayerOf(sig), diagnosis.DialLayer)
	return (sig.Symptom || j.Rules.IsOnDemand(sig.Operation)) && layer.Depth() >= diagnosis.BackendLayer.Depth()
}

// sourceOf returns what sets the pace of the failed attempts of a signature: its own retries, those of its peers, or
// the requests of users.
func (j *judge) sourceOf(sig *rules.Signature) health.Source {
	layer := j.Rules.LayerOf(sig)
	onDemand := j.Rules.IsOnDemand(sig.Operation)
	switch {
	case sig.Program == string(diagnosis.Router) && layer == diagnosis.EdgeLayer:
		return health.PeerRetries
	case sig.Program == string(diagnosis.Controller) && layer == diagnosis.APILayer && onDemand:
		return health.Logins
	case onDemand, j.isDial(sig):
		return health.Requests
	}
	return health.OwnRetries
}

// findIsolatedOf returns the isolation that applies to some lines of sig.
func (j *judge) findIsolatedOf(sig *rules.Signature, lines []*event.Match) isolation {
	if j.isDial(sig) {
		return j.isolatedDials
	}
	return j.findIsolated(lines, j.sourceOf(sig))
}

// findStray returns the periods in which some lines of c are so few failed requests that they are no outage. An error
// about the host or the process, such as a full disk, is never stray.
func (j *judge) findStray(c *finding.Judged, lines []*event.Match) health.Periods {
	source := j.sourceOf(c.Signature)
	isRequest := source != health.OwnRetries || c.Symptom
	if !j.isFull || !isRequest || j.depthOfOwnError(c) <= diagnosis.ProcessLayer.Depth() {
		return nil
	}
	return (&health.Series{Attempts: health.Attempts(lines), Source: source}).Stray()
}

// isStrayRetry reports whether c is a single failed attempt that would have been retried, and logged again, if the
// fault had lasted. once is set if the program does not log its retries.
func (j *judge) isStrayRetry(c *finding.Judged, once bool) bool {
	s := health.Series{Attempts: health.Attempts(c.Lines), End: event.Later(j.networkEnd, c.ProvisionalAt)}
	return j.isFull && !once && j.depthOfOwnError(c) > diagnosis.ProcessLayer.Depth() && s.IsUnrepeated()
}

// hasFullLogs reports whether the logs are long enough to show an outage, or do show one. found are the diagnosis rules
// that stand. Other input was probably chosen for its few failures, so those are not dismissed as stray. That includes
// excerpts, unless most of them cover over an hour, as the logs of quiet nodes do.
func (j *judge) hasFullLogs(found []*finding.Judged) bool {
	// longestLog counts from the first match, and an uneventful log begins long before that.
	isLong := j.longestLog() > health.DefaultLimit || slices.ContainsFunc(j.History.Nodes,
		func(n *nodes.Node) bool { return n.Last.Sub(n.First) > health.DefaultLimit })
	if j.Excerpt != nil {
		from, to := j.History.Period()
		isLong = to.Sub(from) > time.Hour
	}
	return isLong || len(j.sustained) > 0 || slices.ContainsFunc(found, isOutage)
}

// isOutage reports whether c is a confirmed problem that lasted for more than five minutes.
func isOutage(c *finding.Judged) bool {
	return c.IsProblem() && c.ProvisionalAt.IsZero() && c.Duration() > health.DefaultLimit
}

// linesBetween returns the lines, which must be in order, that begin in [from, to).
func linesBetween(lines []*event.Match, from, to time.Time) []*event.Match {
	index := func(t time.Time) int {
		i, _ := slices.BinarySearchFunc(lines, t, func(m *event.Match, t time.Time) int { return m.At.Compare(t) })
		return i
	}
	return lines[index(from):index(to)]
}

// sample returns the service and the error of up to 200 evenly spaced lines.
func (j *judge) sample(lines []*event.Match) (failures []health.Failure) {
	const maxLines = 200
	for i := 0; i < len(lines); i += 1 + len(lines)/maxLines {
		text := j.Read(lines[i])[0]
		f := health.Failure{Error: lines[i].Signature + " " + cmp.Or(text.Reason, &rules.Reason{}).ID}
		for _, ref := range text.References {
			if ref.Kind == string(inventory.Service) {
				f.Service = cmp.Or(ref.Name, ref.ID)
			}
		}
		failures = append(failures, f)
	}
	return failures
}
