package cluster

import (
	"slices"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// maxSnapshotExitDelay is how soon after installing or restoring a snapshot an exit is attributed to it. Version 1.1
// exits immediately and silently, later versions log it and wait five seconds, and 2.1.0-pre2 exits before flushing its
// last lines.
const snapshotEnd = 15 * time.Second

// findLifetimes divides the node's log into process lifetimes.
func (n *Node) runs() {
	var run *Run
	var hint Ending // the exit that the process has logged so far
	var said *event.Match
	var filled *event.Match // the last snapshot that the process installed
	end := func() {
		if run == nil {
			return
		}
		run.How, run.End = hint, said
		if hint == "" {
			run.How = NoTrace
			if filled != nil && run.To.Sub(filled.At) < snapshotEnd {
				run.How, run.End = Snapshot, filled
			}
		}
	}
	begin := func(m *event.Match) {
		if run != nil && m.Silence > 0 { // the line before the silence, matched or not, ended the previous process
			run.To = later(run.To, m.At.Add(-m.Silence))
		}
		run = &Run{From: m.At, To: m.LastAt, begins: m.Effect == effect.Starting || m.Effect == effect.RouterStarting && !n.controls}
		n.Runs = append(n.Runs, run)
		hint, said, filled = "", nil, nil
	}
	n.controls = slices.ContainsFunc(n.matches, func(m *event.Match) bool { return m.Effect == effect.Started || m.Effect == effect.Blank })
	for _, m := range n.matches {
		// A startup line after a failure or exit begins a new process. A process logs several startup lines before the
		// one with its ID.
		fresh := starts(m.Effect) && (m.Effect != effect.RouterStarting || !n.controls)
		switch {
		case run == nil:
			begin(m)
		case fresh && run.told(m):
		case fresh && (run.Start != nil || run.Failed || hint != "") && !(m.Effect == effect.Started && hint == "" && run.Start == nil):
			end()
			begin(m)
		}
		run.To = m.LastAt
		if fresh {
			run.fresh = m
		}
		switch m.Effect {
		case effect.Started:
			run.Start, run.Version = m, m.Capture("version")
			if run.Blank == nil {
				run.From = m.At
			}
		case effect.StartFailed:
			run.Failed, hint, said = true, Panic, m
		case effect.Blank:
			run.Blank = m
		case effect.Stopping, effect.Stopped:
			if hint == "" || hint == Snapshot {
				hint, said = Clean, m
			}
		case effect.RouterStopping:
			if hint == "" && !n.controls {
				hint, said = Clean, m
			}
		case effect.Panicked:
			hint, said = Panic, m
		case effect.Aborted:
			hint, said = Aborted, m
		case effect.SnapshotReceived, effect.SnapshotApplied:
			filled = m
			run.filled = m
		case effect.RestartDue:
			hint, said = Snapshot, m
		}
	}
	n.stretch()
	if run != nil {
		run.How, run.End = LogEnd, said
		if hint != "" {
			run.How = hint
		}
		if n.Last.After(run.To) {
			run.To = n.Last
		}
	}
}

// isDuplicateStartup reports whether m repeats the process's last startup line with the same text and millisecond, as
// happens when a log shipper delivers a line twice. Timestamps in whole seconds are too coarse for this.
func (r *Run) told(m *event.Match) bool {
	f := r.fresh
	return f != nil && f.Signature == m.Signature && f.At.Equal(m.At) && f.Text == m.Text && m.Time.Nanosecond() != 0
}

// extendLifetimesToEntries extends each lifetime to cover its applied entries, which are stored separately from the
// matches.
func (n *Node) stretch() {
	for _, st := range n.streams {
		i := 0
		for _, a := range st.applied {
			at := a.at().Add(-n.Offset)
			for i+1 < len(n.Runs) && !n.Runs[i+1].From.After(at) {
				i++
			}
			if i < len(n.Runs) && !n.Runs[i].From.After(at) {
				n.Runs[i].To = later(n.Runs[i].To, at)
			}
		}
	}
}

// lifetimeAt returns the last process that started at or before t, or nil.
func (n *Node) runAt(t time.Time) *Run {
	var at *Run
	for _, r := range n.Runs {
		if !r.From.After(t) {
			at = r
		}
	}
	return at
}

// ranThroughout reports whether one process of the node is known to have run for the whole period.
func (n *Node) up(from, to time.Time) bool {
	for _, r := range n.Runs {
		if !r.From.After(from) && !r.To.Before(to) {
			return true
		}
	}
	return false
}

// addRestartFacts adds the facts restart, killed and restart-loop.
func (s *Story) restarts(n *Node) {
	var bad []*event.Match
	for i := 1; i < len(n.Runs); i++ {
		was, is := n.Runs[i-1], n.Runs[i]
		at := is.Start
		if at == nil && is.Failed {
			at = is.End
		}
		if at == nil {
			continue
		}
		ended := s.ended(n, i-1)
		away := is.From.Sub(ended)
		caps := []event.Field{{Key: "how", Value: string(was.How)}, {Key: "away", Value: spell(away)}, {Key: "id", Value: n.ID}}
		f := s.fact("restart", n.Name, ended, caps, at, was.End)
		lasts(f, is.From)
		if was.How == NoTrace && was.Start != nil && !s.heldOn(n, is.Start) && !s.waits(n, i) {
			lasts(s.fact("killed", n.Name, ended, caps, n.lastBefore(is.From), at), is.From)
		}
		if was.How != Clean && was.How != Snapshot && was.How != Aborted && was.How != Unseen {
			bad = append(bad, f)
			if k := len(bad) - 1; k >= 2 && bad[k].At.Sub(bad[k-2].At) <= 10*time.Minute {
				lasts(s.fact("restart-loop", n.Name, bad[k-2].At, append([]event.Field{{Key: "times", Value: itoa(k + 1)}}, caps...),
					at, bad[k-1].Because[0], bad[k-2].Because[0]), is.From)
			}
		}
	}
	// If the log ends and peers then get connection refused, the process exited without logging a shutdown.
	last := lastRun(n)
	if last == nil || last.How != LogEnd || n.cutShort() || last.filled != nil && last.To.Sub(last.filled.At) < snapshotEnd {
		return
	}
	var closed []*event.Match
	for _, m := range s.about(n) {
		if (m.Effect == effect.PeerConnected || m.Effect == effect.Replicating) && m.At.After(last.To.Add(time.Second)) &&
			s.whose(m.Capture("peer"), m.Capture("address")) == n {
			return // it came back, so its log is incomplete
		}
		if m.Effect == effect.Unreachable && m.At.After(last.To.Add(-time.Second)) &&
			m.Capture("why") == "refused" && s.whose(m.Capture("peer"), m.Capture("address")) == n {
			closed = append(closed, m)
		}
	}
	if len(closed) > 0 && closed[len(closed)-1].LastAt.Sub(last.To) > 3*time.Second {
		s.fact("killed", n.Name, last.To, []event.Field{{Key: "how", Value: "none"}, {Key: "away", Value: "to the end"}, {Key: "id", Value: n.ID}},
			closed[0], lastMatch(n))
	}
}

// addRouterReturnFacts adds the fact returned: a router stopped cleanly and restarted. Router logs are not reliable
// enough for the other restart facts.
func (s *Story) returns(n *Node) {
	if isController(n) {
		return
	}
	for i, is := range n.Runs[min(1, len(n.Runs)):] {
		if was := n.Runs[i]; was.How == Clean && is.begins {
			away := []event.Field{{Key: "away", Value: spell(is.From.Sub(was.End.At))}}
			lasts(s.fact("returned", n.Name, was.End.At, away, is.fresh, was.End), is.From)
		}
	}
}

// exitTime estimates when the node's i-th process, which must not be the last, exited. A killed process may have been
// idle for days, so the estimate is when a peer lost contact. Failing that, it is the next startup, or the last line if
// that is within a minute of the startup.
func (s *Story) ended(n *Node, i int) time.Time {
	was, next := n.Runs[i], n.Runs[i+1].From
	if was.How != NoTrace && was.How != Unseen {
		return was.To
	}
	for _, m := range s.between(was.To.Add(-time.Second), next) {
		if cut[m.Effect] && m.Node != n.Name && s.whose(m.Capture("peer"), m.Capture("address")) == n || m.Effect == effect.LostLeader && n.ID != "" && m.Capture("leader") == n.ID {
			return later(was.To, m.At)
		}
	}
	if next.Sub(was.To) > time.Minute {
		return next
	}
	return was.To
}

// assumeStartedAfter is how long a process must run to count as fully started if no line shows it.
const firstMinute = time.Minute

// addStartupFacts adds the fact came-up for each process that completed its startup.
func (s *Story) arrivals(n *Node) {
	rest := n.telling
	for _, r := range n.Runs {
		for len(rest) > 0 && rest[0].At.Before(r.From) {
			rest = rest[1:]
		}
		if r.Start == nil || r.Failed {
			continue
		}
		var works *event.Match
		for ; len(rest) > 0 && !rest[0].At.After(r.To) && works == nil; rest = rest[1:] {
			if atWork(rest[0]) {
				works = rest[0]
			}
		}
		if lived := r.To.Sub(r.From); works != nil || lived >= firstMinute {
			s.fact("came-up", n.Name, r.From, []event.Field{{Key: "id", Value: n.ID}, {Key: "for", Value: spell(lived)}}, r.Start, works)
		}
	}
}

// exitUnconfirmed reports whether it is too early to conclude that the process before the i-th has exited. That is so
// while the log is being followed and no later process has opened the storage, since the new one may be waiting for the
// lock.
func (s *Story) waits(n *Node, i int) bool {
	if !s.growing {
		return false
	}
	before := false
	for _, m := range n.telling {
		if m.At.Before(n.Runs[i].From) {
			before = before || opens(m.Effect)
		} else if opens(m.Effect) {
			return false
		}
	}
	return before
}

func lastRun(n *Node) *Run {
	if len(n.Runs) == 0 {
		return nil
	}
	return n.Runs[len(n.Runs)-1]
}

// lastBefore returns the node's last match before t, or nil.
func (n *Node) lastBefore(t time.Time) *event.Match {
	var last *event.Match
	for _, m := range n.matches {
		if !m.At.Before(t) {
			break
		}
		last = m
	}
	return last
}

func lastMatch(n *Node) *event.Match {
	if len(n.matches) == 0 {
		return nil
	}
	return n.matches[len(n.matches)-1]
}
