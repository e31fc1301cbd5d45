package nodes

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
)

// placeSharedKernelLines gives the kernel's lines about "ziti" to the controller or the router on a host that has both.
// If neither log shows which was meant, they go to the first.
func placeSharedKernelLines(parts []*intake.Stream) {
	for _, kernel := range parts {
		if kernel.Log().Process != diagnosis.KernelNameOfServer {
			continue
		}

		servers := serversOn(kernel.Log().Host, parts)
		dropKillsOfSeveral(kernel, servers)
		if len(servers) > 0 {
			kernel.Pieces[0].Log.Process = likeliestServer(servers, kernel.Matches).Streams[0].Log().Process
		}
	}
}

// likeliestServer narrows some servers down by each test that any of them passes, and returns the first that is left.
func likeliestServer(servers []*Node, kernel []*event.Match) *Node {
	if len(kernel) == 0 {
		return servers[0]
	}

	end := kernel[len(kernel)-1].LastLoggedAt
	for _, p := range servers {
		end = event.Later(end, p.lastRecord())
	}

	tests := []kernelTest{reportsSameKill, restartsAfterKill, mayStillRun}
	if !stallEnded(kernel, end) {
		tests = append(tests, func(p *Node, kernel []*event.Match) bool { return fallsSilent(p, kernel, end) })
	}
	for _, isAbout := range tests {
		if left := generic.Filter(servers, func(p *Node) bool { return isAbout(p, kernel) }); len(left) > 0 {
			servers = left
		}
	}
	return servers[0]
}

// serversOn returns the streams of the controller and of the router on a host, each as a node, in the order of the
// input. It leaves out the kernel's, whose pieces keep the kernel's name even once their log is known.
func serversOn(host string, parts []*intake.Stream) (servers []*Node) {
	for _, st := range parts {
		log := st.Log()
		isServer := diagnosis.KernelName(log.Process) == diagnosis.KernelNameOfServer
		if log.Host != host || !isServer || diagnosis.IsKernelName(st.Pieces[0].Process) {
			continue
		}

		i := slices.IndexFunc(servers, func(n *Node) bool { return n.Streams[0].Log().Process == log.Process })
		if i < 0 {
			i = len(servers)
			servers = append(servers, &Node{})
		}
		servers[i].Streams = append(servers[i].Streams, st)
	}

	slices.SortStableFunc(servers, func(a, b *Node) int {
		x, y := a.Streams[0].Pieces[0], b.Streams[0].Pieces[0]
		return cmp.Or(cmp.Compare(x.Source, y.Source), cmp.Compare(x.FirstLine, y.FirstLine))
	})
	return servers
}

// stallEnded reports whether the kernel stopped reporting a blocked task well before the end of its host's logs.
func stallEnded(kernel []*event.Match, end time.Time) bool {
	const maxReports = 10 // kernel.hung_task_warnings
	last := kernel[len(kernel)-1]
	return last.Capture(capture.Blocked) != "" && len(kernel) < maxReports && end.Sub(last.LastLoggedAt) > event.Related
}

// mayStillRun reports whether the log of p does not end with a shutdown before the kernel's first report.
func mayStillRun(p *Node, kernel []*event.Match) bool {
	last := p.lastRecord()
	isFinalStop := func(m *event.Match) bool { return isStop(m) && last.Sub(m.LoggedAt) <= event.Nearby }
	hasStop := func(st *intake.Stream) bool { return slices.ContainsFunc(st.Matches, isFinalStop) }
	return last.After(kernel[0].LoggedAt) || !slices.ContainsFunc(p.Streams, hasStop)
}

// fallsSilent reports whether the last record of p comes shortly before the kernel's first kill or stall. After a kill,
// the other server logs the lost connection. During a stall it may be idle, so the silence must outlast such a pause.
func fallsSilent(p *Node, kernel []*event.Match, end time.Time) bool {
	last := p.lastRecord()
	blocked, _ := strconv.Atoi(kernel[0].Capture(capture.Blocked))
	silence := kernel[0].LoggedAt.Add(-time.Duration(blocked) * time.Second).Sub(last)
	mayBeIdle := blocked > 0 && end.Sub(last) <= event.Related
	return silence > -event.Simultaneous && silence <= event.Related && !mayBeIdle
}

func isStop(m *event.Match) bool {
	return m.Effect == effect.Stopping || m.Effect == effect.Stopped || m.Effect == effect.RouterStopping
}

// lastRecord returns when the process of n last logged, on its own clock.
func (n *Node) lastRecord() (last time.Time) {
	for _, p := range n.Pieces() {
		_, at := p.RecordSpan()
		last = event.Later(last, at)
	}
	return last
}
