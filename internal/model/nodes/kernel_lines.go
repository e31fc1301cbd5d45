package nodes

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
)

// A kernelTest reports whether the log of p shows that some lines of the kernel are about its process.
type kernelTest func(p *Node, kernel []*event.Match) bool

// dropKillsOfSeveral removes the kills that the supervisors of several nodes report too. The kernel's lines can go to
// only one node, and each node has a line of its own.
func dropKillsOfSeveral(kernel *intake.Stream, all []*Node) {
	owners := generic.Filter(all, func(p *Node) bool { return reportsSameKill(p, kernel.Matches) })
	if len(owners) < 2 {
		return
	}

	kernel.Matches = generic.Filter(kernel.Matches, func(m *event.Match) bool {
		isItsKill := func(p *Node) bool { return reportsSameKill(p, []*event.Match{m}) }
		return !event.HasDate(m.LoggedAt) || !slices.ContainsFunc(owners, isItsKill)
	})
}

// killsOtherProgram reports whether the kernel killed only tunnelers, and p is a controller or a router.
func killsOtherProgram(kernel []*event.Match, p *Node) bool {
	kills := generic.Filter(kernel, func(m *event.Match) bool { return m.Capture(capture.Killed) != "" })
	isOfTunneler := func(m *event.Match) bool {
		return diagnosis.KernelName(m.Capture(capture.Killed)) == diagnosis.KernelNameOfTunneler
	}
	isServer := func(st *intake.Stream) bool {
		isController := slices.ContainsFunc(st.Matches, func(m *event.Match) bool { return m.Effect == effect.Started })
		return isController || st.Pieces[0].Kind == diagnosis.Controller || st.Pieces[0].Kind == diagnosis.Router
	}
	return len(kills) > 0 && generic.Every(kills, isOfTunneler) && slices.ContainsFunc(p.Streams, isServer)
}

// reportsSameKill reports whether the supervisor of p logs a kill that the kernel reports too. Without a date on that
// report, any kill counts.
func reportsSameKill(p *Node, kernel []*event.Match) bool {
	return slices.ContainsFunc(kernel, func(kill *event.Match) bool {
		isSame := func(m *event.Match) bool {
			isNear := !event.HasDate(kill.LoggedAt) || m.LoggedAt.Sub(kill.LoggedAt).Abs() <= event.Nearby
			return m.Signature == kill.Signature && isNear
		}
		hasIt := func(st *intake.Stream) bool { return slices.ContainsFunc(st.Matches, isSame) }
		return kill.Capture(capture.Killed) != "" && slices.ContainsFunc(p.Streams, hasIt)
	})
}

// restartsAfterKill reports whether p starts again without a shutdown, just after the kernel reports a kill.
func restartsAfterKill(p *Node, kernel []*event.Match) bool {
	const maxRestart = 2 * time.Minute
	precedes := func(start *event.Match) bool {
		return slices.ContainsFunc(kernel, func(kill *event.Match) bool {
			delay := start.LoggedAt.Sub(kill.LoggedAt)
			isNear := delay >= -event.Simultaneous && delay <= maxRestart
			return kill.Capture(capture.Killed) != "" && isNear
		})
	}

	for _, st := range p.Streams {
		isStopped := false
		for _, m := range st.Matches {
			switch {
			case isStop(m):
				isStopped = true
			case !effect.IsStartup(m.Effect):
			case !isStopped && m.LoggedAt.Sub(st.First) > event.Nearby && precedes(m):
				return true
			case m.Effect == effect.Started, m.Effect == effect.RouterStarting:
				isStopped = false
			}
		}
	}
	return false
}

// reportsStall reports whether the kernel reports nothing but blocked tasks that may be those of p.
func reportsStall(p *Node, kernel []*event.Match) bool {
	return len(kernel) > 0 && generic.Every(kernel, p.MayBeStalled)
}

// MayBeStalled reports whether m is the report of a blocked task, and n runs that executable on that host. It is false
// for dmesg, whose local times cannot be compared with those of a log.
func (n *Node) MayBeStalled(m *event.Match) bool {
	host := diagnosis.StreamHost(m.Stream)
	isOfDmesg := host == "" && m.IsOfDmesg() // syslog keeps that prefix behind its own
	if m.Capture(capture.Blocked) == "" || isOfDmesg || n.IsPlatformOutput() {
		return false
	}

	isOnHost := func(p *streams.Piece) bool { return p.Host == host && (host != "" || p.Source == m.Source) }
	isTunneler := n.Kind() == diagnosis.Tunneler
	return isTunneler == (m.Capture(capture.BlockedTunneler) != "") && slices.ContainsFunc(n.Pieces(), isOnHost)
}
