// Package coverage finds what the logs do not show: gaps, members without a log, and times that cannot be trusted.
//
// It owns these facts:
//
//   - Whether a process ran on after its last line: ExitInGap and Set.MissesRenewal (gaps.go, with cluster/peer_view.go
//     and nodes/missing_exit.go).
//   - Whether the logs cover an absent clause: Judged.UncoveredAbsence (uncovered.go).
package coverage

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// A Report tells what is missing from the logs of a set of nodes.
type Report struct {
	Interleaved map[string][]string // see intake.Logs; nil for one of several clusters

	set   *nodes.Set
	raft  *cluster.Raft
	parts []*Report // set if the logs are from several clusters

	longestLog time.Duration
}

// FindGaps sets the gaps of the nodes of one cluster, and returns the report on them.
func FindGaps(set *nodes.Set, raft *cluster.Raft) *Report {
	c := &Report{set: set, raft: raft}
	c.findGaps()
	return c
}

// Merge combines the reports on several clusters. set and raft cover all of them.
func Merge(set *nodes.Set, raft *cluster.Raft, parts []*Report) *Report {
	return &Report{set: set, raft: raft, parts: parts}
}

// IDs of the limits of the input. They appear in Result.Limitations along with diagnosis IDs.
const (
	limitNoStartup    = "log-begins-midway"       // no controller's log includes a complete startup
	limitNoRaftLog    = "log-without-raft"        // a controller's log has no Raft messages
	limitEmpty        = "log-is-empty"            // a log has no lines
	limitBackwardJump = "log-goes-back-in-time"   // timestamps go backward without a restart
	limitForwardJump  = "log-jumps-ahead-in-time" // timestamps jump forward relative to other logs
)

// gapLimits holds the ID of the limit for each kind of gap.
var gapLimits = map[nodes.GapKind]string{
	nodes.GapLate:  "log-begins-late",
	nodes.GapHole:  "log-has-a-hole",
	nodes.GapEarly: diagnosis.EndsEarly,
	nodes.GapStart: diagnosis.EndsAtStart,
}

// maxListed limits the nodes or empty sources that a message lists.
const maxListed = 16

// WantedInputs returns the input that would improve the diagnosis: the logs of missing members, the missing parts of
// incomplete logs, and separate Raft log files.
func (c *Report) WantedInputs() []diagnosis.Wanted {
	out := []diagnosis.Wanted{}
	for _, p := range c.parts {
		out = append(out, p.WantedInputs()...)
	}

	for _, a := range c.raft.MissingMembers() {
		out = append(out, diagnosis.Wanted{Node: a.ID, What: describeMemberLog(a, c.set.Begin()), Why: a.Why})
	}
	for _, src := range c.emptySources() {
		out = append(out, diagnosis.Wanted{What: "the contents of " + src, Why: "it is empty"})
	}

	for _, l := range c.missingLines() {
		out = append(out, diagnosis.Wanted{What: l.need, Why: l.why})
	}
	return out
}

// MissingLogLimitations returns what cannot be assessed because lines are missing: one entry for all logs that were not
// provided, and one for each gap.
func (c *Report) MissingLogLimitations() []diagnosis.Limitation {
	var out []diagnosis.Limitation
	for _, p := range c.parts {
		out = append(out, p.MissingLogLimitations()...)
	}

	var names, needs []string
	for _, a := range c.raft.MissingMembers() {
		names = append(names, a.ID)
		needs = append(needs, describeMemberLog(a, c.set.Begin()))
	}

	switch {
	case len(names) == 1:
		out = append(out, diagnosis.Limitation{
			ID:     diagnosis.LogMissing,
			Reason: "the log from " + names[0] + " was not provided, so problems on that controller may be missed",
			Need:   needs[0],
		})
	case len(names) > 1:
		out = append(out, diagnosis.Limitation{
			ID: diagnosis.LogMissing,
			Reason: "the logs from " + textutil.And(names) + " were not provided, " +
				"so problems on those controllers may be missed",
			Need: strings.Join(needs, "; "),
		})
	}

	for _, src := range c.emptySources() {
		out = append(out, diagnosis.Limitation{
			ID: limitEmpty, Reason: src + " is empty", Need: "the contents of " + src,
		})
	}
	if len(c.parts) == 0 {
		out = append(out, c.clockJumpLimitations()...)
	}
	for _, l := range c.missingLines() {
		out = append(out, diagnosis.Limitation{ID: l.id, Reason: l.reason, Need: l.need})
	}
	return out
}

// An omission is a part of a provided log that is missing. why follows the request in need, and reason stands alone.
type omission struct{ id, need, why, reason string }

// missingLines returns what the provided logs lack. With several clusters, each part has its own list.
func (c *Report) missingLines() []omission {
	if len(c.parts) > 0 {
		return nil
	}

	var out []omission
	for _, n := range c.set.Nodes {
		for _, g := range c.reportableGaps(n) {
			out = append(out, omission{
				id: gapLimits[g.Kind], need: describeLogForGap(g),
				why: describeGap(g, "the log"), reason: describeGap(g, "the log from "+n.Name),
			})
		}
	}

	if names := c.raft.UnmatchedLogs(); len(names) > 0 && len(c.set.Nodes) > 1 {
		subject := textutil.Plural(len(names), "the log from ", "the logs from ") + listNames(names)
		out = append(out, omission{
			id:   diagnosis.LogUnmatched,
			need: subject + ", renamed to the writer's Raft ID, as in ctrl1.log",
			why:  "no startup line shows which member wrote each",
			reason: subject + " could not be matched to a cluster member. " +
				"Name each file after its controller's Raft ID, as in ctrl1.log",
		})
	}

	if names := c.controllersWithoutRaftLog(); len(names) > 0 {
		out = append(out, omission{
			id: limitNoRaftLog,
			need: "the file with the Raft messages from " + listNames(names) +
				" (raft.logFile or cluster.logFile in the configuration)",
			why: "Raft messages are missing. They go to a separate file if one is configured; " +
				"otherwise 2.1.0-pre2 discards them",
			reason: "there are no Raft messages from " + listNames(names) +
				", so elections and membership changes may be missed",
		})
	}

	if names := c.controllersWithoutStartup(); len(names) > 0 {
		why := "no controller's log includes a complete startup"
		out = append(out, omission{
			id: limitNoStartup, need: startupLogRequest(names), why: why,
			reason: why + ", so earlier problems may be missed",
		})
	}
	return out
}

// controllersWithoutRaftLog returns the names of the controllers whose logs have no Raft messages.
func (c *Report) controllersWithoutRaftLog() []string {
	var names []string
	for _, n := range c.set.Nodes {
		if n.IsController() && n.LacksRaftLog() {
			names = append(names, n.Name)
		}
	}
	return names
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

// minSpanWithoutStartup is how long a log must be to show how a controller works, even if it started earlier.
const minSpanWithoutStartup = 6 * time.Hour

// controllersWithoutStartup returns the names of the active controllers if no log includes a complete startup, and nil
// otherwise. Other nodes, such as routers, are not listed because their startup may not be recognized.
func (c *Report) controllersWithoutStartup() []string {
	var names []string
	for _, n := range c.set.Nodes {
		if n.IsController() || len(n.Matches) > 0 && !startsMidProcess(n) {
			return nil
		}
		if n.IsActiveController() && n.Last.Sub(n.First) < minSpanWithoutStartup {
			names = append(names, n.Name)
		}
	}
	return names
}

// UnreachableMembers reports the members that stay unreachable until the end of the logs, and whose own logs are
// missing or end too early to show why.
func (c *Report) UnreachableMembers() []diagnosis.Limitation {
	var out []diagnosis.Limitation
	if len(c.parts) > 0 {
		for _, p := range c.parts {
			out = append(out, p.UnreachableMembers()...)
		}
		return out
	}

	for _, o := range c.raft.UnexplainedOutages() {
		out = append(out, diagnosis.Limitation{
			ID: diagnosis.MemberUnreachable,
			Reason: fmt.Sprintf("%s could not reach %s%s from %s until the end of the logs",
				o.Node.Name, o.ID, o.DescribeCause(), formatTime(o.From)),
			Need: describeLogOf(o.ID, o.Address) + ", starting shortly before " + formatTime(o.From),
		})
	}
	return out
}

func describeMemberLog(m cluster.MissingMember, begin time.Time) string {
	return describeLogOf(m.ID, m.Address) + " since " + formatTime(begin)
}

// describeLogOf names the log of a controller. address may be empty.
func describeLogOf(id, address string) string {
	if address == "" {
		return "the log from " + id
	}
	return "the log from " + id + " (" + address + ")"
}

// emptySources returns the names of up to maxListed sources that have no lines.
func (c *Report) emptySources() []string {
	var out []string
	for _, src := range c.set.Sources {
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
func (c *Report) reportableGaps(n *nodes.Node) []nodes.Gap {
	if !n.HasRecords() && n.Kind() == diagnosis.UnknownKind { // a supervisor is silent while all is well
		return nil
	}

	var out []nodes.Gap
	for _, g := range n.Gaps {
		if g.Kind == nodes.GapStart && c.hasStuckStart(n) { // the outcome of that startup is known
			continue
		}
		if c.isQuietEnd(g) {
			continue
		}

		if k := len(out) - 1; k >= 0 && g.Kind == nodes.GapHole && out[k].Kind == nodes.GapHole {
			out[k].To = g.To
			out[k].MissingEntries += g.MissingEntries
			out[k].ExtraHoles++
			continue
		}
		out = append(out, g)
	}
	return out
}

// isQuietEnd reports whether a gap at one end of a log needs no explanation. Logs that were exported one after the
// other, or are often silent for as long, do not start and end at the same moment.
func (c *Report) isQuietEnd(g nodes.Gap) bool {
	length := g.To.Sub(g.From)
	n := g.Node
	atEitherEnd := g.Kind == nodes.GapLate || g.Kind == nodes.GapEarly
	if !atEitherEnd || length > event.Related && detectionClause(g) != "" {
		return false
	}

	if n.Quiet && !canRecognizeStartup(n) && length < c.longestLog { // or else it is from another period
		return true
	}

	usualPause := max(event.Settled, length/2)
	if n.Kind() == diagnosis.Tunneler && length < 24*time.Hour { // one that is ever idle may be so for a night
		usualPause = event.Settled
	}
	return 100*length < n.Last.Sub(n.First) ||
		slices.ContainsFunc(n.Matches, func(m *event.Match) bool { return m.Silence > usualPause })
}

func (c *Report) hasStuckStart(n *nodes.Node) bool {
	return slices.ContainsFunc(c.set.Facts, func(f *event.Match) bool {
		return f.Signature == fact.StartStuck.ID && f.Node == n.Name
	})
}

// describeGap returns a sentence about the gap. subject names the log, such as "the log from ctrl1".
func describeGap(g nodes.Gap, subject string) string {
	length := textutil.ParsableDuration(g.To.Sub(g.From))
	from := formatTime(g.From)
	to := formatTime(g.To)

	switch {
	case g.Kind == nodes.GapLate:
		return fmt.Sprintf("%s starts %s after the earliest log, when the process was already running",
			subject, length)
	case g.Kind == nodes.GapStart && g.Node.ConnectedSinceLastStart():
		return fmt.Sprintf("%s ends shortly after a start, at %s", subject, from)
	case g.Kind == nodes.GapStart:
		return fmt.Sprintf("%s ends during startup, at %s", subject, from)
	case g.Kind == nodes.GapEarly:
		return fmt.Sprintf("%s ends %s before the latest log, without a shutdown%s", subject, length,
			detectionClause(g))
	case g.ExtraHoles > 0:
		return fmt.Sprintf("%s has %d gaps between %s and %s%s", subject, g.ExtraHoles+1, from, to, detectionClause(g))
	}
	return fmt.Sprintf("%s has a gap of %s starting at %s%s", subject, length, from, detectionClause(g))
}

// detectionClause returns a colon and a clause that explains how the gap was detected, or "".
func detectionClause(g nodes.Gap) string {
	switch {
	case g.MissingEntries >= raftlog.MinMissingEntries:
		return fmt.Sprintf(": %d Raft entries that other nodes applied are missing", g.MissingEntries)
	case g.Kind != nodes.GapHole || g.ExtraHoles > 0:
		return ""
	case g.PeerEvidence != nil && g.PeerEvidence.Effect == effect.PeerConnected:
		return ": " + g.PeerEvidence.Node + " connected to the node during that time"
	case g.PeerEvidence != nil:
		return ": " + g.PeerEvidence.Node + " got connection refused during that time"
	case g.OwnEvidence != "":
		return ": " + g.OwnEvidence
	}
	return ": the other nodes never lost contact, so the process was still running"
}

// describeLogForGap describes the part of the log that would fill the gap.
func describeLogForGap(g nodes.Gap) string {
	switch g.Kind {
	case nodes.GapLate:
		return "the log from " + g.Node.Name + " before " + formatTime(g.To)
	case nodes.GapHole:
		if formatTime(g.From) == formatTime(g.To) {
			return "the log from " + g.Node.Name + " around " + formatTime(g.From)
		}
		return "the log from " + g.Node.Name + " between " + formatTime(g.From) + " and " + formatTime(g.To)
	}
	return "the log from " + g.Node.Name + " after " + formatTime(g.From)
}

// formatTime formats t in UTC, or as a number of seconds if it comes from a log without dates.
func formatTime(t time.Time) string {
	if t.Unix() < int64(365*24*time.Hour/time.Second) {
		return fmt.Sprintf("second %d (relative time)", t.Unix())
	}
	return timefmt.UTC.Format(t, timefmt.DateSecond)
}

// NeededLogs describes the logs of members that were not provided, and the gaps in those of some nodes.
func (c *Report) NeededLogs(nodes []*nodes.Node) []string {
	var missing []string
	for _, a := range c.raft.MissingMembers() {
		missing = append(missing, describeMemberLog(a, c.set.Begin()))
	}
	for _, n := range nodes {
		for _, g := range c.reportableGaps(n) {
			missing = append(missing, describeLogForGap(g))
		}
	}
	return missing
}
