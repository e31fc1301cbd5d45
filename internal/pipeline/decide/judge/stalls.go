package judge

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// The kernel reports a blocked task every two minutes, and has one name for a controller, a router and the ziti CLI. So
// a report is about its node only if that node stopped working.

// isStall reports whether m is the kernel's report of a blocked task.
func isStall(m *event.Match) bool { return m.Capture(capture.Blocked) != "" }

// hasHostTime reports whether m is from a journal. The local times of dmesg cannot be compared with those of a log.
func hasHostTime(m *event.Match) bool { return diagnosis.StreamHost(m.Stream) != "" }

// isSingleStall reports whether lines are the reports of one stall. If stalls keep returning, the work between them is
// no recovery.
func isSingleStall(lines []*event.Match) bool {
	return isStall(lines[0]) && len(health.SplitAtGaps(health.Failures(lines), health.DefaultLimit)) == 1
}

// withoutOthersStalls drops the reports during which their node worked.
func (j *judge) withoutOthersStalls(lines []*event.Match) []*event.Match {
	if len(lines) == 0 || !isStall(lines[0]) {
		return lines
	}

	isOthers := stallsDuring(lines, j.workTimes)
	return slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool { return isOthers[m] && hasHostTime(m) })
}

// doubtStalls doubts a stall that has no date, is no known node's, or during which its node carried on. If nothing
// else still fails, it returns found without the stall, which then only withholds the all-clear.
func (j *judge) doubtStalls(found []*finding.Judged) []*finding.Judged {
	i := slices.IndexFunc(found, func(c *finding.Judged) bool {
		return c.Kind == finding.Signature && len(c.Lines) > 0 && isStall(c.Lines[0])
	})
	if i < 0 || !event.HasDate(j.History.End()) {
		return found
	}

	c := found[i]
	if c.Status() == diagnosis.Resolved && hasHostTime(c.Lines[0]) { // local times can make a current stall look old
		return found
	}

	carriedOn := stallsDuring(c.Lines, j.routineTimes)
	isDoubtful := func(m *event.Match) bool {
		return m.At.IsZero() || carriedOn[m] || len(j.History.Nodes) > 1 && j.History.Node(m.Node).IsPlatformOutput()
	}
	if !generic.Every(c.Lines, isDoubtful) {
		return found
	}

	stillFails := func(o *finding.Judged) bool { return o != c && o.IsProblem() && o.Status() != diagnosis.Resolved }
	if !slices.ContainsFunc(found, stillFails) {
		j.Dispositions.Note(c.ID, diagnosis.Unexplained)
		return slices.Delete(found, i, i+1)
	}
	c.Confidence = diagnosis.Possible
	c.Settle(subject.Sign{})
	return found
}

// stallsDuring returns the reports of each stall in whose second half its node was active. activity returns the
// sorted times of a node.
func stallsDuring(lines []*event.Match, activity func(node string) []time.Time) map[*event.Match]bool {
	const minHalf = 100 * time.Second // older kernels always report 120 seconds
	during := map[*event.Match]bool{}
	for _, own := range groupByNode(lines) {
		work := activity(own[0].Node)
		for _, run := range health.SplitAtGaps(health.Failures(own), health.DefaultLimit) {
			stall := health.Merge(run)
			seconds, _ := strconv.Atoi(stall.Lines[len(stall.Lines)-1].Capture(capture.Blocked))
			half := max(minHalf, time.Duration(seconds)*time.Second/2)
			worked := anyBetween(work, stall.Last.Add(-half), stall.Last)
			for _, m := range stall.Lines {
				during[m] = worked
			}
		}
	}
	return during
}

// workTimes returns the times, in order, at which a controller applied a Raft entry, or another node served a dial.
func (j *judge) workTimes(node string) []time.Time {
	if j.Node(node).Kind == diagnosis.Controller {
		return j.Times([]string{"effect:" + string(effect.Applied)}, nil)[node]
	}
	return j.Dials.SuccessesOn(node)
}

// routineTimes returns the times, in order, at which a node worked or logged an info line. A controller
// whose disk hangs can still serve reads, so such lines do not prove that it works.
func (j *judge) routineTimes(node string) []time.Time {
	times := slices.Clone(j.workTimes(node))
	for _, m := range j.Matches {
		if m.Node == node && m.Level == event.LevelInfo && m.Effect == "" && !m.InShutdown && !isStall(m) {
			times = append(times, m.At, m.LastAt)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}
