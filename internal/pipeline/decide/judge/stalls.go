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
	"zlog/internal/pipeline/decide/finding"
)

// The kernel reports a blocked task every two minutes, and has one name for a controller, a router and the ziti CLI. So
// a report is about its node only if that node stopped working.

// isStall reports whether m is the kernel's report of a blocked task.
func isStall(m *event.Match) bool { return m.Capture(capture.Blocked) != "" }

// isStallInJournal reports whether m is also on the clock of its node's log. dmesg -T has local times, which drift.
func isStallInJournal(m *event.Match) bool { return isStall(m) && !m.IsOfDmesg() }

// withoutHarmlessStalls drops the reports in a journal during which their node worked, and those that are long over.
func (j *judge) withoutHarmlessStalls(lines []*event.Match) []*event.Match {
	if len(lines) == 0 || !isStall(lines[0]) {
		return lines
	}

	isOthers := j.stallsDuringWork(lines)
	isOver := j.reportsStopped(lines)
	return slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool {
		return isOver || isOthers[m] && !m.IsOfDmesg()
	})
}

// reportsStopped reports whether an undated dmesg goes on for an hour after a few reports. After ten, the kernel stops
// reporting even if the task stays blocked.
func (j *judge) reportsStopped(lines []*event.Match) bool {
	const maxReports = 4
	count := 0
	return generic.Every(lines, func(m *event.Match) bool {
		count += m.Count
		at := event.KernelUptime(m.Text)
		goesOn := func(s diagnosis.Source) bool { return s.Name == m.Source && s.KernelUptime-at > time.Hour }
		return count <= maxReports && at > 0 && slices.ContainsFunc(j.Sources, goesOn)
	})
}

// limitToDatedStalls doubts a current stall that dmesg reports without a date, or at a time when its node worked.
func (j *judge) limitToDatedStalls(c *finding.Judged) {
	if len(c.Lines) == 0 || !isStall(c.Lines[0]) || c.Status == diagnosis.Resolved || !event.HasDate(j.History.End()) {
		return
	}

	isOthers := j.stallsDuringWork(c.Lines)
	if generic.Every(c.Lines, func(m *event.Match) bool { return m.At.IsZero() || isOthers[m] }) {
		c.Confidence = diagnosis.Possible
		c.Doubt()
	}
}

// stallsDuringWork returns the reports of each stall in whose second half the node worked.
func (j *judge) stallsDuringWork(lines []*event.Match) map[*event.Match]bool {
	const minHalf = 100 * time.Second // older kernels always report 120 seconds
	during := map[*event.Match]bool{}
	for node, own := range groupByNode(lines) {
		work := j.workTimes(node)
		for _, run := range health.SplitAtGaps(health.Failures(own), health.DefaultLimit) {
			stall := health.Merge(run)
			seconds, _ := strconv.Atoi(stall.Lines[len(stall.Lines)-1].Capture(capture.Blocked))
			half := max(minHalf, time.Duration(seconds)*time.Second/2)
			for _, m := range stall.Lines {
				during[m] = anyBetween(work, stall.Last.Add(-half), stall.Last)
			}
		}
	}
	return during
}

// workTimes returns the times, in order, at which a node served a dial or applied a Raft entry.
func (j *judge) workTimes(node string) []time.Time {
	times := slices.Concat(j.Dials.SuccessesOn(node), j.Times([]string{"effect:" + string(effect.Applied)}, nil)[node])
	slices.SortFunc(times, time.Time.Compare)
	return times
}
