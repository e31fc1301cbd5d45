package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// IDs of the limits of the input. They appear in Result.NotAssessable along with diagnosis IDs.
const (
	limitLogMissing    = diagnosis.LogMissing        // a member's log was not provided
	limitStartsLate    = "log-begins-late"           // a log starts after the others, with the process already running
	limitNoStartup     = "log-begins-midway"         // no log includes a complete startup
	limitHole          = "log-has-a-hole"            // lines are missing from the middle of a log
	limitEndsEarly     = "log-ends-early"            // a log ends before the others, without a shutdown
	limitEndsInStartup = "log-ends-at-start"         // a log ends during startup
	limitNoRaftLog     = "log-without-raft"          // a controller's log has no Raft messages
	limitEmpty         = "log-is-empty"              // a log has no lines
	limitBackwardJump  = "log-goes-back-in-time"     // timestamps go backward without a restart
	limitForwardJump   = "log-jumps-ahead-in-time"   // timestamps jump forward relative to other logs
	limitUnreachable   = diagnosis.MemberUnreachable // a member stays unreachable, and its own log does not show why
)

// maxListed limits the missing members, nodes or empty sources that a message lists.
const maxListed = 16

// WantedInputs returns the input that would improve the diagnosis: the logs of missing members, the missing parts of
// incomplete logs, and separate Raft log files.
func (hist *History) WantedInputs() []diagnosis.Wanted {
	out := []diagnosis.Wanted{}
	for _, p := range hist.parts {
		out = append(out, p.WantedInputs()...)
	}
	for _, a := range hist.missingMembers() {
		out = append(out, diagnosis.Wanted{Node: a.id, What: a.describeNeededLog(hist.Begin()), Why: a.why})
	}
	for _, src := range hist.emptySources() {
		out = append(out, diagnosis.Wanted{What: "the contents of " + src, Why: "it is empty"})
	}
	if len(hist.parts) > 0 {
		return out
	}
	for _, n := range hist.Nodes {
		for _, g := range hist.reportableGaps(n) {
			out = append(out, diagnosis.Wanted{What: g.describeNeededLog(), Why: g.describe("the log")})
		}
	}
	if names := hist.controllersWithoutRaftLog(); len(names) > 0 {
		out = append(out, diagnosis.Wanted{
			What: raftLogRequest(names),
			Why: "Raft messages are missing. They go to a separate file if one is configured; " +
				"otherwise 2.1.0-pre2 discards them",
		})
	}
	if names := hist.controllersWithoutStartup(); len(names) > 0 {
		out = append(out, diagnosis.Wanted{What: startupLogRequest(names), Why: "no log includes a complete startup"})
	}
	return out
}

// MissingLogLimitations returns what cannot be assessed because lines are missing: one entry for all logs that were not
// provided, and one for each gap.
func (hist *History) MissingLogLimitations() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, p := range hist.parts {
		out = append(out, p.MissingLogLimitations()...)
	}
	var names, needs []string
	for _, a := range hist.missingMembers() {
		names = append(names, a.id)
		needs = append(needs, a.describeNeededLog(hist.Begin()))
	}
	switch {
	case len(names) == 1:
		out = append(out, diagnosis.Unassessed{
			ID:     limitLogMissing,
			Reason: "the log from " + names[0] + " was not provided, so problems on that controller may be missed",
			Need:   needs[0],
		})
	case len(names) > 1:
		out = append(out, diagnosis.Unassessed{
			ID: limitLogMissing,
			Reason: "the logs from " + textutil.And(names) + " were not provided, " +
				"so problems on those controllers may be missed",
			Need: strings.Join(needs, "; "),
		})
	}
	for _, src := range hist.emptySources() {
		out = append(out, diagnosis.Unassessed{
			ID: limitEmpty, Reason: src + " is empty", Need: "the contents of " + src,
		})
	}
	if len(hist.parts) > 0 {
		return out
	}
	out = append(append(out, hist.backwardClockJumpCaveats()...), hist.forwardClockJumpCaveats()...)
	ids := map[GapKind]string{
		GapLate:  limitStartsLate,
		GapHole:  limitHole,
		GapEarly: limitEndsEarly,
		GapStart: limitEndsInStartup,
	}
	for _, n := range hist.Nodes {
		for _, g := range hist.reportableGaps(n) {
			out = append(out, diagnosis.Unassessed{
				ID: ids[g.Kind], Reason: g.describe("the log from " + n.Name), Need: g.describeNeededLog(),
			})
		}
	}
	if names := hist.controllersWithoutRaftLog(); len(names) > 0 {
		out = append(out, diagnosis.Unassessed{
			ID: limitNoRaftLog,
			Reason: "there are no Raft messages from " + listNames(names) +
				", so elections and membership changes may be missed",
			Need: raftLogRequest(names),
		})
	}
	if names := hist.controllersWithoutStartup(); len(names) > 0 {
		out = append(out, diagnosis.Unassessed{
			ID:     limitNoStartup,
			Reason: "no log includes a complete startup, so earlier problems may be missed",
			Need:   startupLogRequest(names),
		})
	}
	return out
}

// controllersWithoutRaftLog returns the names of the controllers whose logs have no Raft messages.
func (hist *History) controllersWithoutRaftLog() []string {
	var names []string
	for _, n := range hist.Nodes {
		if n.IsController() && n.lacksRaftLog() {
			names = append(names, n.Name)
		}
	}
	return names
}

// raftLogRequest describes the separate Raft log files of the named controllers.
func raftLogRequest(names []string) string {
	return "the file with the Raft messages from " + listNames(names) +
		" (raft.logFile or cluster.logFile in the configuration)"
}

// listNames joins up to maxListed names for use in a sentence.
func listNames(names []string) string { return textutil.And(names[:min(len(names), maxListed)]) }

// startupLogRequest describes the logs of the named controllers since their last startup.
func startupLogRequest(names []string) string {
	if len(names) == 1 {
		return "the log from " + names[0] + " since its last startup"
	}
	return "the logs from " + listNames(names) + " since their last startup"
}

// IsActiveController reports whether the node's log shows a controller that completed its startup.
func (n *Node) IsActiveController() bool {
	return slices.ContainsFunc(n.streams, func(st *stream) bool { return len(st.applied) > 0 }) ||
		slices.ContainsFunc(n.Significant, func(m *event.Match) bool {
			return postStartupEffects[m.Effect] || noLeaderEffects[m.Effect] || m.Effect == effect.BecameFollower
		})
}

// controllersWithoutStartup returns the names of the active controllers if no log includes a complete startup, and nil
// otherwise. Other nodes, such as routers, are not listed because their startup may not be recognized.
func (hist *History) controllersWithoutStartup() []string {
	var names []string
	for _, n := range hist.Nodes {
		if n.IsController() || len(n.Lifetimes) > 0 && !n.startsMidProcess() {
			return nil
		}
		if n.IsActiveController() {
			names = append(names, n.Name)
		}
	}
	return names
}

// UnreachableMembers reports the members that stay unreachable until the end of the logs, and whose own logs are
// missing or end too early to show why.
func (hist *History) UnreachableMembers() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	if len(hist.parts) > 0 {
		for _, p := range hist.parts {
			out = append(out, p.UnreachableMembers()...)
		}
		return out
	}
	reported := map[string]bool{}
	for _, n := range hist.Nodes {
		for _, o := range hist.Outages(n) {
			persists := o.recovery == nil && o.To.Sub(o.From) >= logEndTolerance
			isUnreportedMember := o.id != "" && !reported[o.id]
			if !persists || !isUnreportedMember || hist.outageResolved(o) {
				continue
			}
			if o.peer != nil {
				if last := o.peer.LastLifetime(); last == nil || last.Exit != ExitLogEnd || o.peer.Last.After(o.To) {
					continue
				}
			}
			reported[o.id] = true
			cause := o.DescribeCause()
			at := ""
			if o.addr != "" {
				at = " (" + o.addr + ")"
			}
			out = append(out, diagnosis.Unassessed{
				ID: limitUnreachable,
				Reason: fmt.Sprintf("%s could not reach %s%s from %s until the end of the logs",
					n.Name, o.id, cause, formatTime(o.From)),
				Need: "the log from " + o.id + at + ", starting shortly before " + formatTime(o.From),
			})
		}
	}
	return out
}

// outageResolved reports whether the unreachable peer was removed from the cluster or was later in contact with any
// node.
func (hist *History) outageResolved(o *Outage) bool {
	resolved, known := hist.resolvedOutages[o]
	if !known { // cached, because every diagnosis needs it
		if hist.resolvedOutages == nil {
			hist.resolvedOutages = map[*Outage]bool{}
		}
		resolved = hist.peerRemovedOrSeenLater(o)
		hist.resolvedOutages[o] = resolved
	}
	return resolved
}

func (hist *History) peerRemovedOrSeenLater(o *Outage) bool {
	namesPeer := func(m *event.Match) bool {
		return m.Capture("peer") == o.id || o.addr != "" && m.Capture("address") == o.addr
	}
	for _, m := range hist.Significant {
		switch {
		case isRemoval(m) && m.Capture("member") == o.id:
			return true
		case m.At.Before(o.To):
		case showsPeerContact(m) && namesPeer(m):
			return true
		case m.Effect == effect.BecameFollower && m.Capture("leader") == o.id:
			return true
		}
	}
	return false
}

// missingMember is a controller that other logs mention but whose own log was not provided.
type missingMember struct{ id, address, why string }

func (m missingMember) describeNeededLog(begin time.Time) string {
	at := ""
	if m.address != "" {
		at = " (" + m.address + ")"
	}
	return "the log from " + m.id + at + " since " + formatTime(begin)
}

// missingMembers returns the members, peers and leaders whose logs were not provided. It returns nil for a history that
// combines several clusters, because each cluster's Part has its own list.
func (hist *History) missingMembers() []missingMember {
	var out []missingMember
	if len(hist.parts) > 0 {
		return nil
	}
	seen := map[string]bool{}
	add := func(id, address, why string) {
		if id != "" && !seen[id] && len(seen) < 1000 {
			seen[id] = true
			if hist.FindNode(id, address) == nil && len(out) < maxListed {
				out = append(out, missingMember{id, address, why})
			}
		}
	}
	for _, m := range hist.Memberships {
		for _, sv := range m.Servers {
			add(sv.ID, sv.Address, "this controller is a cluster member")
		}
	}
	for _, m := range hist.Significant {
		switch m.Effect {
		case effect.PeerConnected:
			add(m.Capture("peer"), m.Capture("address"), m.Node+" was connected to this controller")
		case effect.BecameFollower:
			add(m.Capture("leader"), "", m.Node+" followed this controller as leader")
		}
	}
	return out
}

// emptySources returns the names of up to maxListed sources that have no lines.
func (hist *History) emptySources() []string {
	var out []string
	for _, src := range hist.Sources {
		empty := src.Lines == 0 && src.Stored == 0 && src.Error == ""
		if empty && len(out) < maxListed {
			name := src.Name
			if name == "-" {
				name = "standard input"
			}
			out = append(out, name)
		}
	}
	return out
}

// reportableGaps returns the gaps in a node's log. Consecutive holes (gaps in the middle of the log) are merged into
// one.
func (hist *History) reportableGaps(n *Node) []Gap {
	var out []Gap
	for _, g := range n.Gaps {
		if g.Kind == GapStart && hist.hasStuckStart(n) { // the outcome of that startup is known
			continue
		}
		if g.isQuietEnd() {
			continue
		}
		if k := len(out) - 1; k >= 0 && g.Kind == GapHole && out[k].Kind == GapHole {
			out[k].To = g.To
			out[k].missingEntries += g.missingEntries
			out[k].extraHoles++
			continue
		}
		out = append(out, g)
	}
	return out
}

// isQuietEnd reports whether a gap at one end of a log needs no explanation. Logs that were exported one after the
// other, or are often silent for as long, do not start and end at the same moment.
func (g *Gap) isQuietEnd() bool {
	length := g.To.Sub(g.From)
	n := g.node
	atEitherEnd := g.Kind == GapLate || g.Kind == GapEarly
	if !atEitherEnd || length > event.Related && g.detectionClause() != "" {
		return false
	}
	return 100*length < n.Last.Sub(n.First) || slices.ContainsFunc(n.Matches, func(m *event.Match) bool {
		return m.Silence > max(event.Settled, length/2)
	})
}

func (hist *History) hasStuckStart(n *Node) bool {
	return slices.ContainsFunc(hist.Facts, func(f *event.Match) bool {
		return f.Signature == "fact:start-stuck" && f.Node == n.Name
	})
}

// describe returns a sentence about the gap. subject names the log, such as "the log from ctrl1".
func (g Gap) describe(subject string) string {
	length := FormatParsableDuration(g.To.Sub(g.From))
	from := formatTime(g.From)
	to := formatTime(g.To)
	switch {
	case g.Kind == GapLate:
		return fmt.Sprintf("%s starts %s after the other logs, when the process was already running", subject, length)
	case g.Kind == GapStart && g.node.ConnectedSinceLastStart():
		return fmt.Sprintf("%s ends shortly after a start, at %s", subject, from)
	case g.Kind == GapStart:
		return fmt.Sprintf("%s ends during startup, at %s", subject, from)
	case g.Kind == GapEarly:
		return fmt.Sprintf("%s ends %s before the other logs, without a shutdown%s", subject, length,
			g.detectionClause())
	case g.extraHoles > 0:
		return fmt.Sprintf("%s has %d gaps between %s and %s%s", subject, g.extraHoles+1, from, to, g.detectionClause())
	}
	return fmt.Sprintf("%s has a gap of %s starting at %s%s", subject, length, from, g.detectionClause())
}

// detectionClause returns a colon and a clause that explains how the gap was detected, or "".
func (g Gap) detectionClause() string {
	switch {
	case g.missingEntries >= minMissingEntries:
		return fmt.Sprintf(": %d Raft entries that other nodes applied are missing", g.missingEntries)
	case g.Kind != GapHole || g.extraHoles > 0:
		return ""
	case g.peerEvidence != nil && g.peerEvidence.Effect == effect.PeerConnected:
		return ": " + g.peerEvidence.Node + " connected to the node during that time"
	case g.peerEvidence != nil:
		return ": " + g.peerEvidence.Node + " got connection refused during that time"
	case g.ownEvidence != "":
		return ": " + g.ownEvidence
	}
	return ": the other nodes never lost contact, so the process was still running"
}

// describeNeededLog describes the part of the log that would fill the gap.
func (g Gap) describeNeededLog() string {
	switch g.Kind {
	case GapLate:
		return "the log from " + g.node.Name + " before " + formatTime(g.To)
	case GapHole:
		return "the log from " + g.node.Name + " between " + formatTime(g.From) + " and " + formatTime(g.To)
	}
	return "the log from " + g.node.Name + " after " + formatTime(g.From)
}

// formatTime formats t in UTC, or as a number of seconds if it comes from a log without dates.
func formatTime(t time.Time) string {
	if t.Unix() < int64(365*24*time.Hour/time.Second) {
		return fmt.Sprintf("second %d (relative time)", t.Unix())
	}
	return t.UTC().Format("2006-01-02 15:04:05")
}

// NeededLogs describes the logs of members that were not provided, and the gaps in those of some nodes.
func (hist *History) NeededLogs(nodes []*Node) []string {
	var missing []string
	for _, a := range hist.missingMembers() {
		missing = append(missing, a.describeNeededLog(hist.Begin()))
	}
	for _, n := range nodes {
		for _, g := range hist.reportableGaps(n) {
			missing = append(missing, g.describeNeededLog())
		}
	}
	return missing
}
