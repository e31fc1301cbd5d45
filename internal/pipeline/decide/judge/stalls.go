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
	"zlog/internal/input/streams"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// The kernel reports a blocked task every two minutes, and has one name for a controller, a router and the ziti CLI. So
// a report is about its node only if that node stopped working.

// isStall reports whether m is the kernel's report of a blocked task.
func isStall(m *event.Match) bool { return m.Capture(capture.Blocked) != "" }

// withoutOthersStalls drops the reports during which every process that they may be about worked.
func (j *judge) withoutOthersStalls(lines []*event.Match) []*event.Match {
	if len(lines) == 0 || !isStall(lines[0]) {
		return lines
	}

	isOthers := j.stallsDuringWork(lines, j.mayBeStalled)
	return slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool { return isOthers[m] })
}

// limitToDatedStalls doubts a current stall that has no date, or at whose time its node worked.
func (j *judge) limitToDatedStalls(c *finding.Judged) {
	if len(c.Lines) == 0 || !isStall(c.Lines[0]) || c.Status == diagnosis.Resolved || !event.HasDate(j.History.End()) {
		return
	}

	worked := j.stallsDuringWork(c.Lines, func(m *event.Match) []string { return []string{m.Node} })
	if generic.Every(c.Lines, func(m *event.Match) bool { return m.At.IsZero() || worked[m] }) {
		c.Confidence = diagnosis.Possible
		c.Doubt()
	}
}

// mayBeStalled returns the nodes on the host of m that run the blocked executable. It returns none for dmesg, whose
// local times cannot be compared with those of a log.
func (j *judge) mayBeStalled(m *event.Match) (names []string) {
	host := diagnosis.StreamHost(m.Stream)
	if host == "" && m.IsOfDmesg() { // syslog keeps that prefix behind its own
		return nil
	}

	isOnHost := func(p *streams.Piece) bool { return p.Host == host && (host != "" || p.Source == m.Source) }
	for _, n := range j.History.Nodes {
		isTunneler := n.Kind() == diagnosis.Tunneler
		if isTunneler == (m.Capture(capture.BlockedTunneler) != "") && slices.ContainsFunc(n.Pieces(), isOnHost) {
			names = append(names, n.Name)
		}
	}
	return names
}

// stallsDuringWork returns the reports of each stall in whose second half all of some nodes worked.
func (j *judge) stallsDuringWork(lines []*event.Match, nodesOf func(*event.Match) []string) map[*event.Match]bool {
	const minHalf = 100 * time.Second // older kernels always report 120 seconds
	during := map[*event.Match]bool{}
	for _, own := range groupByNode(lines) {
		work := generic.Map(nodesOf(own[0]), j.workTimes)
		for _, run := range health.SplitAtGaps(health.Failures(own), health.DefaultLimit) {
			stall := health.Merge(run)
			seconds, _ := strconv.Atoi(stall.Lines[len(stall.Lines)-1].Capture(capture.Blocked))
			half := max(minHalf, time.Duration(seconds)*time.Second/2)
			worked := func(times []time.Time) bool { return anyBetween(times, stall.Last.Add(-half), stall.Last) }
			for _, m := range stall.Lines {
				during[m] = len(work) > 0 && generic.Every(work, worked)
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
