package judge

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// withPlatformState corrects the successes around the last exit of a container by its present state.
func (j *judge) withPlatformState(successes []time.Time, exit *event.Match) []time.Time {
	// Every turn of a loop logs a start. Kubernetes keeps the logs of only two runs, so its own count shows a loop.
	if exit.Capture(capture.Looping) != "" {
		return generic.Filter(successes, func(at time.Time) bool { return at.Before(exit.LastAt) })
	}

	// The start may have been rotated out of the log, or precede the collected period.
	restarted := exit.LastAt.Add(1)
	startsLater := len(successes) > 0 && successes[len(successes)-1].After(restarted)
	runsAgain := exit.Capture(capture.Running) != "" || startsLater && j.longPrecedesLog(exit)
	if runsAgain && !anyBetween(successes, restarted, restarted.Add(event.Unrelated)) {
		i, _ := slices.BinarySearchFunc(successes, restarted, time.Time.Compare)
		return slices.Insert(slices.Clone(successes), i, restarted)
	}
	return successes
}

// isRequestedExit reports whether m would be harmless at a shutdown, and is about one that only systemd logs.
func (j *judge) isRequestedExit(m *event.Match) bool {
	n, sig := j.History.Node(m.Node), j.Rules.Signature(m.Signature)
	atStop := func(c rules.HarmlessCondition) bool { return c.Stop.Duration > 0 }
	if n == nil || sig == nil || !slices.ContainsFunc(sig.Harmless, atStop) {
		return false
	}
	// Without any record, the exit is all that the answer could show.
	return n.ExitsOnRequestAt(m.At) && n.ExitsOnRequestAt(m.LastAt) &&
		slices.ContainsFunc(j.History.Nodes, (*nodes.Node).HasRecords)
}

// excuseExits lowers the findings about requested exits if the logs show nothing that they could have caused.
func (j *judge) excuseExits(found []*finding.Judged) {
	isFault := func(c *finding.Judged) bool { return len(c.Lines) == 0 || !generic.Every(c.Lines, j.isRequestedExit) }
	problems := generic.Filter(found, (*finding.Judged).IsProblem)
	if len(j.Brief)+len(j.Unsettled) > 0 || slices.ContainsFunc(problems, isFault) {
		return
	}

	for _, c := range problems {
		excuse(c)
	}
}

// longPrecedesLog reports whether m is a kill that dmesg remembers from days before the first record of its node.
// Nothing then shows for how long the process was down.
func (j *judge) longPrecedesLog(m *event.Match) bool {
	const minAge = 24 * time.Hour // more than any difference between time zones
	n := j.History.Node(m.Node)
	if n == nil || n.IsPlatformOutput() || m.Capture(capture.Killed) == "" || !event.HasDate(m.LoggedAt) {
		return false
	}

	return generic.Every(n.Pieces(), func(p *streams.Piece) bool {
		first, _ := p.RecordSpan()
		return p.Records == 0 || first.Sub(m.LastLoggedAt) > minAge
	})
}
