package views

import (
	"cmp"
	"fmt"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// certainties maps the basis of a state to State.Certainty.
var certainties = map[process.Basis]string{
	process.Logged: "known", process.Inferred: "inferred", process.Unproven: "unknown",
}

// maxIdle is how long after its last line a node still counts as last seen running.
const maxIdle = 7 * 24 * time.Hour

// describePeriod puts into words the period of a node that includes a time. n is nil if its log was not provided.
func describePeriod(st *diagnosis.NodeState, p process.Period, n *nodes.Node, at time.Time) {
	st.Certainty = certainties[p.Basis]
	st.Since.Time = p.Since
	st.CrashLoop = p.CrashLoopAt(at)

	line := p.Line
	switch {
	case p.State == diagnosis.MemberRunning && p.Basis == process.Unproven && at.Sub(p.LastSeen) > maxIdle:
		st.Role = "unknown"
		st.Why = "its log ends at " + timeSeenFrom(p.LastSeen, at)
	case p.State == diagnosis.MemberRunning:
		line = cmp.Or(p.Role.Line, line)
		describeRunning(st, p, at)
	case p.State == diagnosis.MemberStopped:
		st.Role = "stopped"
		st.Why = describeExit(p.Process)
		if p.IsFinalStop() {
			st.Why = stoppedOnRequest
		}
	case p.State.IsDown():
		st.Role = "gone"
		st.Why = describeDown(p, n, at)
	default:
		st.Role = "unknown"
		st.Why = describeUnknown(p, n, at)
	}

	if p.Line != nil && p.Line.Untimed && p.State.IsDown() {
		st.Certainty = "inferred"
	}

	if p.Role.Name == process.Follower && p.Role.Line == nil {
		line = nil // its startup line does not show this
	}
	if line != nil {
		st.Source, st.Line = line.Source, line.Line
	}
}

// describeRunning sets the role of a node that runs, or that ran when it was last seen.
func describeRunning(st *diagnosis.NodeState, p process.Period, at time.Time) {
	role := p.Role
	st.Role = string(cmp.Or(role.Name, "running"))
	st.Term = role.Term
	st.Since.Time = cmp.Or(role.Since, p.Since)

	switch {
	case role.Name != "" && role.Name != process.Starting:
		st.Why = describeRole(role, st.Node, at)
		st.Certainty = certainties[min(p.Basis, role.Basis)]
	case p.Process == nil:
		st.Why = "connected to " + p.Line.Node
	case p.Line != nil:
		st.Why = "started at " + timeSeenFrom(p.Since, at)
	default:
		st.Why = "logs before and after this time"
	}

	if st.CrashLoop != nil {
		st.Why += "; " + describeLoop(p.Loop(), at)
	} else if p.Process != nil && p.Process.OpenLoop() != nil {
		st.Why += "; " + describeLoop(p.Process.OpenLoop(), at)
	}

	switch lastLine := "as of its last log line at " + timeSeenFrom(p.LastSeen, at); {
	case p.Basis != process.Unproven:
	case at.Sub(p.LastSeen) < time.Second: // the logs were collected together
		st.Certainty = certainties[cmp.Or(role.Basis, process.Logged)]
	case role.Name == "" && p.Line == nil:
		st.Why = lastLine
	default:
		st.Why += "; " + lastLine
	}
}

// describeRole returns the evidence for the role of a node.
func describeRole(role process.Role, node string, at time.Time) string {
	switch line := role.Line; {
	case role.Name == process.Waiting:
		return "not initialized; waiting to bootstrap or join a cluster"
	case role.Name == process.Candidate:
		return "has no leader"
	case line == nil:
		return "has applied Raft log entries"
	case line.Effect == effect.BecameLeader:
		return "elected at " + timeSeenFrom(line.At, at)
	case role.Name == process.Leader && line.Node == node:
		return "has acted as leader since " + timeSeenFrom(line.At, at)
	case role.Name == process.Leader:
		return "followed by " + line.Node
	case line.Effect == effect.SteppedDown:
		return "stepped down"
	case line.Capture(capture.Leader) != "":
		return "following " + line.Capture(capture.Leader)
	}
	return "leader not logged"
}

// describeDown says why a node is down, other than by an orderly shutdown, and what came next.
func describeDown(p process.Period, n *nodes.Node, at time.Time) string {
	if p.State == diagnosis.MemberRefusing {
		return p.Line.Node + " got connection refused"
	}

	why := describeExit(p.Process) + timePhrase(p.Line, p.Since, at)
	next := n.LifetimeAfter(p.Process)
	if loop := p.Loop(); loop != nil {
		why = describeLoop(loop, at)
		next = n.LifetimeAt(loop.Until)
		if loop.Until.IsZero() {
			next = nil
		}
	}

	switch {
	case next == nil:
		return why
	case next.NeverRan():
		return why + "; failed to start again" + timePhrase(next.StartLine(), next.From(), at)
	}
	return why + "; restarted at " + timeSeenFrom(next.From(), at)
}

// describeUnknown says why the logs do not show whether a node runs. n is nil if its log was not provided.
func describeUnknown(p process.Period, n *nodes.Node, at time.Time) string {
	switch {
	case p.State == diagnosis.MemberStalled:
		return "hung since " + timeSeenFrom(p.Since, at)
	case p.State == diagnosis.MemberSilent && p.Process != nil:
		return "unreachable from " + p.Line.Node + "; its log ends at " + timeSeenFrom(p.LastSeen, at)
	case p.State == diagnosis.MemberSilent:
		return "unreachable from " + p.Line.Node
	case n == nil:
		return "log not provided"
	case p.Process != nil:
		return "logged nothing from " + timeSeenFrom(p.LastSeen, at) + " until it restarted at " +
			timeSeenFrom(n.LifetimeAfter(p.Process).From(), at)
	case at.Before(n.First):
		return "log starts at " + timeSeenFrom(n.First, at)
	}
	return "its log does not show this time"
}

const stoppedOnRequest = "stopped on request"

// exitDescriptions describes how a process exited.
var exitDescriptions = map[process.ExitKind]string{
	process.ExitClean:    "stopped cleanly",
	process.ExitPanic:    "exited with a panic or fatal error",
	process.ExitCrashed:  "crashed or exited with a fatal error",
	process.ExitAborted:  "exited on SIGQUIT",
	process.ExitSnapshot: "exited to load a snapshot",
	process.ExitInGap:    "exited during a gap in the log",
}

// describeExit says how a process that is known to have exited did so.
func describeExit(l *process.Lifetime) string {
	switch {
	case l.IsFailedStart():
		return "failed to start"
	case l.StoppedSilently():
		return stoppedOnRequest
	case l.Exit() == process.ExitInGap || l.End() != nil && l.Ended().Line == l.End():
		return exitDescriptions[l.Exit()]
	case l.Ended().State == "" && l.Exit() == process.ExitLogEnd:
		return "exited without logging a shutdown; peers got connection refused"
	}
	return "exited without logging a shutdown"
}

// describeLoop returns a phrase such as "crashed 14 times from 09:00:05 to 09:13:10: out of memory".
func describeLoop(c *process.CrashLoop, now time.Time) string {
	verb := "crashed"
	if c.Line == nil {
		verb = "exited without logging a shutdown"
	}

	text := fmt.Sprintf("%s %s times", verb, textutil.Thousands(c.Count))
	switch {
	case c.Last.Sub(c.From) < time.Second: // lines without timestamps all get the time of the line before them
		text += timePhrase(c.Line, c.From, now)
	case c.Line == nil: // no line dates an exit
		text += ", with restarts from " + timeSeenFrom(c.FirstRestart, now) + " to " + timeSeenFrom(c.LastRestart, now)
	default:
		text += " from " + timeSeenFrom(c.From, now) + " to " + timeSeenFrom(c.Last, now)
	}

	if c.Reason != "" {
		text += ": " + c.Reason
	}
	return text
}

// timePhrase returns " at 09:00:00", or " after 09:00:00" if the line that shows the event has no timestamp.
func timePhrase(line *event.Match, t, now time.Time) string {
	switch {
	case t.IsZero():
		return ""
	case line != nil && line.Untimed:
		return " after " + timeSeenFrom(t, now)
	}
	return " at " + timeSeenFrom(t, now)
}

// noteRemoval explains the state of a former member by its removal, unless the state has a better explanation.
func noteRemoval(st *diagnosis.NodeState, member *cluster.Status, at time.Time) {
	if member == nil || member.Removal == nil {
		return
	}
	logsOtherRole := member.HasLog && st.Role != "follower"
	if member.State.IsAway() || logsOtherRole {
		return
	}

	st.Why = "removed from the cluster at " + timeSeenFrom(member.Removal.At, at)
	st.Source, st.Line = member.Removal.Source, member.Removal.Line
	if !member.HasLog {
		st.Role = "unknown"
		st.Certainty = "unknown"
		st.Since.Time = member.Removal.At
		st.Why += "; log not provided"
	}
}

// noteGap casts doubt on a state if the node's log has a hole between the line that shows it and a time.
func noteGap(st *diagnosis.NodeState, n *nodes.Node, at time.Time) {
	p := n.Periods.At(at)
	confirmed := cmp.Or(p.Role.Line, p.Line, &event.Match{}).At
	for _, g := range n.Gaps {
		if g.Kind == nodes.GapHole && !g.From.Before(confirmed) && !g.From.After(at) {
			st.Why += "; may be stale, the log has a gap from " + timeSeenFrom(g.From, at) + " to " +
				timeSeenFrom(g.To, at)
			st.Certainty = "unknown"
			return
		}
	}
}
