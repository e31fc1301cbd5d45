package judge

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
)

// hungTaskTimeout is how long a task is blocked before the kernel first reports it, by default.
const hungTaskTimeout = 2 * time.Minute

// isStall reports whether m is the kernel's report of a blocked task.
func isStall(m *event.Match) bool { return m.Capture(capture.Blocked) != "" }

// withoutOthersStalls drops the reports of a blocked task if their node still worked in the second half of that time.
// The kernel has one name for a controller, a router and the ziti CLI.
func (j *judge) withoutOthersStalls(lines []*event.Match) []*event.Match {
	if len(lines) == 0 || !isStall(lines[0]) {
		return lines
	}

	isOthers := map[*event.Match]bool{}
	for node, own := range groupByNode(lines) {
		work := j.workTimes(node)
		for _, run := range health.SplitAtGaps(health.Failures(own), health.DefaultLimit) {
			stall := health.Merge(run)
			half := (stall.Last.Sub(stall.From) + hungTaskTimeout) / 2
			for _, m := range stall.Lines {
				isOthers[m] = anyBetween(work, stall.Last.Add(-half), stall.Last)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool { return isOthers[m] })
}

// workTimes returns the times, in order, at which a node served a dial or applied a Raft entry.
func (j *judge) workTimes(node string) []time.Time {
	times := slices.Concat(j.Dials.SuccessesOn(node), j.Times([]string{"effect:" + string(effect.Applied)}, nil)[node])
	slices.SortFunc(times, time.Time.Compare)
	return times
}
