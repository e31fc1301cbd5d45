package cluster

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// maxSnapshotExitDelay is how soon after installing or restoring a snapshot an exit is attributed to it. Version 1.1
// exits immediately and silently, later versions log it and wait five seconds, and 2.1.0-pre2 exits before flushing its
// last lines.
const maxSnapshotExitDelay = 15 * time.Second

// maxStartupPause is the longest time between two startup lines of one process, such as those for two identities.
const maxStartupPause = 10 * time.Second

// findLifetimes divides the node's log into process lifetimes.
func (n *Node) findLifetimes() {
	n.HasController = slices.ContainsFunc(n.Matches, func(m *event.Match) bool {
		return m.Effect == effect.Started || m.Effect == effect.Blank
	})
	var run *ProcessLifetime
	for _, m := range n.Matches {
		startup := effect.IsStartup(m.Effect) && (!startsRouterOrClient(m) || !n.HasController)
		if run == nil || startup && run.isSupersededBy(m) {
			if run != nil {
				run.endBefore(m)
			}
			run = &ProcessLifetime{From: m.At}
			if m.Effect == effect.Starting || startup && startsRouterOrClient(m) {
				run.FirstLine = m
			}
			n.Lifetimes = append(n.Lifetimes, run)
		}
		if m.Effect != effect.ServiceStarted || run.Exit == "" { // that line is about the next process
			run.To = m.LastAt
		}
		if startup {
			run.LastStartupLine = m
		}
		if m.Effect != effect.RouterStopping || !n.HasController {
			run.noteStartupOrExit(m)
		}
	}
	n.extendLifetimesToEntries()
	if run != nil {
		run.Exit = cmp.Or(run.Exit, ExitLogEnd)
		run.To = event.Later(n.Last, run.To)
	}
}

// isSupersededBy reports whether the startup line m belongs to a new process. One process logs several startup lines,
// ending with the one that has its ID. Those of a router or client have no such end, but follow each other closely, and
// come only once it can no longer fail to start.
func (l *ProcessLifetime) isSupersededBy(m *event.Match) bool {
	pastStartup := l.Start != nil || l.Exit != ""
	return (pastStartup || l.startsOverAt(m)) && !l.isDuplicateStartup(m)
}

// startsOverAt reports whether m begins a new sequence of startup lines instead of continuing that of l.
func (l *ProcessLifetime) startsOverAt(m *event.Match) bool {
	if m.Effect == effect.Launched {
		return true
	}
	last := l.LastStartupLine
	if last == nil || last.Effect != effect.RouterStarting {
		return false
	}
	sameMessage := last.Signature == m.Signature && last.Wording == m.Wording
	return m.Effect == effect.StartFailed || sameMessage && m.At.Sub(last.LastAt) > maxStartupPause
}

// endBefore completes the lifetime, given the first line of the next process.
func (l *ProcessLifetime) endBefore(next *event.Match) {
	if l.Exit == "" {
		l.Exit = ExitSilent
		if l.endsAfterSnapshot() {
			l.Exit = ExitSnapshot
			l.End = l.lastSnapshot
		}
	}
	if next.Silence > 0 { // the line before the silence, matched or not, was this process's last
		l.To = event.Later(l.To, next.At.Add(-next.Silence))
	} else if l.Exit == ExitSilent && (startsRouterOrClient(next) || startsRouterOrClient(l.LastStartupLine)) {
		l.To = next.At // few of its lines match anything
	}
}

// startsRouterOrClient reports whether m, which may be nil, is a startup line of a process other than a controller.
func startsRouterOrClient(m *event.Match) bool {
	return m != nil && (m.Effect == effect.Launched || m.Effect == effect.RouterStarting)
}

// IsFailedStart reports whether the process has no event other than its failure to start.
func (l *ProcessLifetime) IsFailedStart() bool { return l.Failed && l.Start == nil }

func (l *ProcessLifetime) endsAfterSnapshot() bool {
	return l.lastSnapshot != nil && l.To.Sub(l.lastSnapshot.At) < maxSnapshotExitDelay
}

// noteStartupOrExit updates the lifetime with what one of its lines shows about its startup or exit.
func (l *ProcessLifetime) noteStartupOrExit(m *event.Match) {
	switch m.Effect {
	case effect.Started:
		l.Start = m
		l.Version = m.Capture("version")
		if l.Blank == nil {
			l.From = m.At
		}
	case effect.StartFailed:
		l.Failed = true
		l.Exit = ExitPanic
		l.End = m
	case effect.Blank:
		l.Blank = m
	case effect.Stopping, effect.Stopped:
		if l.Exit == "" || l.Exit == ExitSnapshot {
			l.Exit = ExitClean
			l.End = m
		}
	case effect.RouterStopping:
		if l.Exit == "" {
			l.Exit = ExitClean
			l.End = m
		}
	case effect.Panicked:
		l.Exit = ExitPanic
		l.End = m
	case effect.Aborted:
		l.Exit = ExitAborted
		l.End = m
	case effect.SnapshotReceived, effect.SnapshotApplied:
		l.lastSnapshot = m
	case effect.RestartDue:
		l.Exit = ExitSnapshot
		l.End = m
	}
}

// isDuplicateStartup reports whether m repeats the process's last startup line with the same text and millisecond, as
// happens when a log shipper delivers a line twice. Timestamps in whole seconds are too coarse for this.
func (l *ProcessLifetime) isDuplicateStartup(m *event.Match) bool {
	f := l.LastStartupLine
	sameText := f != nil && f.Signature == m.Signature && f.Text == m.Text
	preciseTime := m.Time.Nanosecond() != 0 && !m.Untimed
	return sameText && preciseTime && f.At.Equal(m.At)
}

// extendLifetimesToEntries extends each process lifetime to cover the Raft log entries that the process applied, which
// are stored separately from the matches.
func (n *Node) extendLifetimesToEntries() {
	for _, st := range n.streams {
		i := 0
		for _, a := range st.applied {
			at := a.at().Add(-n.Offset)
			for i+1 < len(n.Lifetimes) && !n.Lifetimes[i+1].From.After(at) {
				i++
			}
			if i < len(n.Lifetimes) && !n.Lifetimes[i].From.After(at) {
				n.Lifetimes[i].To = event.Later(n.Lifetimes[i].To, at)
			}
		}
	}
}

// LifetimeAt returns the last process that started at or before t, or nil.
func (n *Node) LifetimeAt(t time.Time) *ProcessLifetime {
	if i := sort.Search(len(n.Lifetimes), func(i int) bool { return n.Lifetimes[i].From.After(t) }); i > 0 {
		return n.Lifetimes[i-1]
	}
	return nil
}

// IsFirstLine reports whether m is the first line of one of the node's processes.
func (n *Node) IsFirstLine(m *event.Match) bool {
	i := sort.Search(len(n.Lifetimes), func(i int) bool { return !n.Lifetimes[i].From.Before(m.At) })
	for ; i < len(n.Lifetimes) && n.Lifetimes[i].From.Equal(m.At); i++ {
		if n.Lifetimes[i].FirstLine == m {
			return true
		}
	}
	return false
}

// RanThroughout reports whether one process of the node is known to have run for the whole period.
func (n *Node) RanThroughout(from, to time.Time) bool {
	return slices.ContainsFunc(n.Lifetimes, func(r *ProcessLifetime) bool {
		return !r.From.After(from) && !r.To.Before(to)
	})
}

// addRestartFacts adds the facts restart, killed and restart-loop.
func (hist *History) addRestartFacts(n *Node) {
	var crashes []*event.Match
	for i := 1; i < len(n.Lifetimes); i++ {
		prev, next := n.Lifetimes[i-1], n.Lifetimes[i]
		at := next.Start
		if at == nil && next.Failed {
			at = next.End
		}
		if at == nil {
			continue
		}
		ended := hist.exitTime(n, i-1)
		away := next.From.Sub(ended)
		caps := fields("how", string(prev.Exit), "away", FormatParsableDuration(away), "id", n.ID)
		f := hist.addFact("restart", n.Name, ended, caps, at, prev.End)
		extendFact(f, next.From)
		exitedSilently := prev.Exit == ExitSilent && prev.Start != nil
		if exitedSilently && !hist.previousProcessSurvived(n, next.Start) && !hist.exitUnconfirmed(n, i) {
			extendFact(hist.addFact("killed", n.Name, ended, caps, n.lastMatchBefore(next.From), at), next.From)
		}
		controlledExit := prev.Exit == ExitClean || prev.Exit == ExitSnapshot || prev.Exit == ExitAborted
		if !controlledExit && prev.Exit != ExitInGap {
			crashes = append(crashes, f)
			if k := len(crashes) - 1; k >= 2 && crashes[k].At.Sub(crashes[k-2].At) <= 10*time.Minute {
				captures := append(fields("times", strconv.Itoa(k+1)), caps...)
				loop := hist.addFact("restart-loop", n.Name, crashes[k-2].At, captures,
					at, crashes[k-1].Because[0], crashes[k-2].Because[0])
				extendFact(loop, next.From)
			}
		}
	}
}

// addKilledAtEndFact adds the fact killed if the node's log ends without a shutdown and peers then get connection
// refused.
func (hist *History) addKilledAtEndFact(n *Node) {
	last := n.LastLifetime()
	endsWithoutExit := last != nil && last.Exit == ExitLogEnd
	if !endsWithoutExit || n.isTruncated() || last.endsAfterSnapshot() {
		return
	}
	if last.Start != nil && !hist.wasReachable(n) {
		return // its address may be wrong, in which case connections are refused while it runs
	}
	var refused []*event.Match
	for _, m := range hist.MentionsOf(n) {
		if showsPeerContact(m) && m.At.After(last.To.Add(time.Second)) && hist.PeerOf(m) == n {
			return // it came back, so its log is incomplete
		}
		if IsConnectionRefused(m) && m.At.After(last.To.Add(-time.Second)) && hist.PeerOf(m) == n {
			refused = append(refused, m)
		}
	}
	if len(refused) > 0 && refused[len(refused)-1].LastAt.Sub(last.To) > 3*time.Second {
		hist.addFact("killed", n.Name, last.To, fields("how", "none", "away", "to the end", "id", n.ID),
			refused[0], n.lastMatch())
	}
}

// wasReachable reports whether any log shows a working connection between n and a peer.
func (hist *History) wasReachable(n *Node) bool {
	return slices.ContainsFunc(n.Matches, showsPeerContact) || slices.ContainsFunc(hist.MentionsOf(n), showsPeerContact)
}

// addRouterRestartFacts adds the fact returned: a router stopped cleanly and restarted. Router logs are not reliable
// enough for the other restart facts.
func (hist *History) addRouterRestartFacts(n *Node) {
	if n.IsController() {
		return
	}
	for i, next := range n.Lifetimes[min(1, len(n.Lifetimes)):] {
		if prev := n.Lifetimes[i]; prev.Exit == ExitClean && next.FirstLine != nil {
			away := fields("away", FormatParsableDuration(next.From.Sub(prev.End.At)))
			extendFact(hist.addFact("returned", n.Name, prev.End.At, away, next.LastStartupLine, prev.End), next.From)
		}
	}
	// The log may end before the new process has logged anything.
	if last := n.LastLifetime(); last != nil && last.Exit == ExitClean {
		if m := n.lastMatch(); m.Effect == effect.ServiceStarted && m.At.After(last.End.At) {
			away := fields("away", FormatParsableDuration(m.At.Sub(last.End.At)))
			extendFact(hist.addFact("returned", n.Name, last.End.At, away, m, last.End), m.At)
		}
	}
}

// exitTime estimates when the node's i-th process, which must not be the last, exited. A killed process may have been
// idle for days, so the estimate is when a peer lost contact. Failing that, it is the next startup, or the last line if
// that is within a minute of the startup.
func (hist *History) exitTime(n *Node, i int) time.Time {
	prev := n.Lifetimes[i]
	next := n.Lifetimes[i+1].From
	if prev.Exit != ExitSilent && prev.Exit != ExitInGap {
		return prev.To
	}
	if lost := hist.firstContactLossTime(n, prev.To, next); !lost.IsZero() {
		return event.Later(prev.To, lost)
	}
	if next.Sub(prev.To) > time.Minute {
		return next
	}
	return prev.To
}

// AssumeStartedAfter is how long a process must run to count as fully started if no line shows it.
const AssumeStartedAfter = time.Minute

// addStartupFacts adds the fact came-up for each process that completed its startup.
func (hist *History) addStartupFacts(n *Node) {
	rest := n.Significant
	for _, r := range n.Lifetimes {
		for len(rest) > 0 && rest[0].At.Before(r.From) {
			rest = rest[1:]
		}
		if r.Start == nil || r.Failed {
			continue
		}
		var started *event.Match
		for ; len(rest) > 0 && !rest[0].At.After(r.To) && started == nil; rest = rest[1:] {
			if showsStartupComplete(rest[0]) {
				started = rest[0]
			}
		}
		if uptime := r.To.Sub(r.From); started != nil || uptime >= AssumeStartedAfter {
			hist.addFact("came-up", n.Name, r.From, fields("id", n.ID, "for", FormatParsableDuration(uptime)), r.Start,
				started)
		}
	}
}

// exitUnconfirmed reports whether it is too early to conclude that the process before the i-th has exited. That is so
// while the log is being followed and no later process has opened the storage, since the new one may be waiting for the
// lock.
func (hist *History) exitUnconfirmed(n *Node, i int) bool {
	if !hist.growing {
		return false
	}
	before := false
	for _, m := range n.Significant {
		if m.At.Before(n.Lifetimes[i].From) {
			before = before || opensStorage(m.Effect)
		} else if opensStorage(m.Effect) {
			return false
		}
	}
	return before
}

// LastLifetime returns the lifetime of n's last process, or nil if none is known.
func (n *Node) LastLifetime() *ProcessLifetime {
	if len(n.Lifetimes) == 0 {
		return nil
	}
	return n.Lifetimes[len(n.Lifetimes)-1]
}

// lastMatchBefore returns the node's last match before t, or nil.
func (n *Node) lastMatchBefore(t time.Time) *event.Match {
	var last *event.Match
	for _, m := range n.Matches {
		if !m.At.Before(t) {
			break
		}
		last = m
	}
	return last
}

func (n *Node) lastMatch() *event.Match {
	if len(n.Matches) == 0 {
		return nil
	}
	return n.Matches[len(n.Matches)-1]
}

// NodesDownAfterLogEnd returns the nodes whose logs end and whose peers get connection refused from then on.
func (hist *History) NodesDownAfterLogEnd() map[string]bool {
	out := map[string]bool{}
	for _, f := range hist.Facts {
		if f.Signature == "fact:killed" && f.Capture("away") == "to the end" {
			out[f.Node] = true
		}
	}
	return out
}

// IsController reports whether the log of n shows a controller starting.
func (n *Node) IsController() bool {
	return slices.ContainsFunc(n.Lifetimes, func(r *ProcessLifetime) bool {
		return r.Start != nil || r.Blank != nil
	})
}
