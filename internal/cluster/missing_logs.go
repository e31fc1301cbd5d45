package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// IDs of the limits of the input. They appear in Result.NotAssessable along with diagnosis IDs.
const (
	limitAbsent = diagnosis.LogNotGiven       // a member's log was not provided
	limitLate   = "log-begins-late"           // a log starts after the others, with the process already running
	limitMid    = "log-begins-midway"         // no log includes a startup
	limitHole   = "log-has-a-hole"            // lines are missing from the middle of a log
	limitEarly  = "log-ends-early"            // a log ends before the others, without a shutdown
	limitStart  = "log-ends-at-start"         // a log ends during startup
	limitRaft   = "log-without-raft"          // a controller's log has no Raft messages
	limitEmpty  = "log-is-empty"              // a log has no lines
	limitBack   = "log-goes-back-in-time"     // timestamps go backward without a restart
	limitAhead  = "log-jumps-ahead-in-time"   // timestamps jump forward relative to other logs
	limitLost   = diagnosis.MemberUnreachable // a member stays unreachable, and its own log does not show why
)

// maxListed limits the missing members, nodes or empty sources that a message lists.
const mostAbsent = 16

// Wanted returns the input that would improve the diagnosis: the logs of missing members, the missing parts of
// incomplete logs, and separate Raft log files.
func (s *Story) Wanted() []diagnosis.Wanted {
	out := []diagnosis.Wanted{}
	for _, p := range s.parts {
		out = append(out, p.Wanted()...)
	}
	for _, a := range s.absent() {
		out = append(out, diagnosis.Wanted{Node: a.id, What: a.need(s.Begin()), Why: a.why})
	}
	for _, src := range s.empty() {
		out = append(out, diagnosis.Wanted{What: "the contents of " + src, Why: "it is empty"})
	}
	if len(s.parts) > 0 {
		return out
	}
	for _, n := range s.Nodes {
		for _, g := range s.gapsOf(n) {
			out = append(out, diagnosis.Wanted{What: g.need(), Why: g.says("the log")})
		}
	}
	if names := s.withoutRaft(); len(names) > 0 {
		out = append(out, diagnosis.Wanted{What: raftFiles(names), Why: "Raft messages are missing. They go to a separate file if one is configured; otherwise 2.1.0-pre2 discards them"})
	}
	if names := s.midway(); len(names) > 0 {
		out = append(out, diagnosis.Wanted{What: sinceStart(names), Why: "no log includes a startup"})
	}
	return out
}

// Limits returns what cannot be assessed because lines are missing: one entry for all logs that were not provided, and
// one for each gap.
func (s *Story) Limits() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, p := range s.parts {
		out = append(out, p.Limits()...)
	}
	var names, needs []string
	for _, a := range s.absent() {
		names, needs = append(names, a.id), append(needs, a.need(s.Begin()))
	}
	switch {
	case len(names) == 1:
		out = append(out, diagnosis.Unassessed{ID: limitAbsent, Reason: "the log from " + names[0] + " was not provided, so problems on that controller may be missed", Need: needs[0]})
	case len(names) > 1:
		out = append(out, diagnosis.Unassessed{ID: limitAbsent, Reason: "the logs from " + textutil.And(names) + " were not provided, so problems on those controllers may be missed",
			Need: strings.Join(needs, "; ")})
	}
	for _, src := range s.empty() {
		out = append(out, diagnosis.Unassessed{ID: limitEmpty, Reason: src + " is empty", Need: "the contents of " + src})
	}
	if len(s.parts) > 0 {
		return out
	}
	out = append(append(out, s.setBack()...), s.setAhead()...)
	ids := map[gapKind]string{gapLate: limitLate, gapHole: limitHole, gapEarly: limitEarly, gapStart: limitStart}
	for _, n := range s.Nodes {
		for _, g := range s.gapsOf(n) {
			out = append(out, diagnosis.Unassessed{ID: ids[g.kind], Reason: g.says("the log from " + n.Name), Need: g.need()})
		}
	}
	if names := s.withoutRaft(); len(names) > 0 {
		out = append(out, diagnosis.Unassessed{ID: limitRaft, Reason: "there are no Raft messages from " + listed(names) +
			", so elections and membership changes may be missed", Need: raftFiles(names)})
	}
	if names := s.midway(); len(names) > 0 {
		out = append(out, diagnosis.Unassessed{ID: limitMid, Reason: "no log includes a startup, so earlier problems may be missed", Need: sinceStart(names)})
	}
	return out
}

// controllersWithoutRaftLog returns the names of the controllers whose logs have no Raft messages.
func (s *Story) withoutRaft() []string {
	var names []string
	for _, n := range s.Nodes {
		if isController(n) && n.raftless() {
			names = append(names, n.Name)
		}
	}
	return names
}

// raftLogRequest describes the separate Raft log files of the named controllers.
func raftFiles(names []string) string {
	return "the file with the Raft messages from " + listed(names) + " (raft.logFile or cluster.logFile in the configuration)"
}

// listNames joins up to maxListed names for use in a sentence.
func listed(names []string) string { return textutil.And(names[:min(len(names), mostAbsent)]) }

// startupLogRequest describes the logs of the named controllers since their last startup.
func sinceStart(names []string) string {
	if len(names) == 1 {
		return "the log from " + names[0] + " since its last startup"
	}
	return "the logs from " + listed(names) + " since their last startup"
}

// isActiveController reports whether the node's log shows a controller that completed its startup.
func (n *Node) works() bool {
	return slices.ContainsFunc(n.streams, func(st *stream) bool { return len(st.applied) > 0 }) ||
		slices.ContainsFunc(n.telling, func(m *event.Match) bool {
			return works[m.Effect] || seeking[m.Effect] || m.Effect == effect.BecameFollower
		})
}

// controllersWithoutStartup returns the names of the active controllers if no log includes a startup, and nil
// otherwise. Other nodes, such as routers, are not listed because their startup may not be recognized.
func (s *Story) midway() []string {
	var names []string
	for _, n := range s.Nodes {
		if isController(n) || len(n.Runs) > 0 && !n.beginsLate() {
			return nil
		}
		if n.works() {
			names = append(names, n.Name)
		}
	}
	return names
}

// UnreachableMembers reports the members that stay unreachable until the end of the logs, and whose own logs are
// missing or end too early to show why.
func (s *Story) Unreached() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	if len(s.parts) > 0 {
		for _, p := range s.parts {
			out = append(out, p.Unreached()...)
		}
		return out
	}
	told := map[string]bool{}
	for _, n := range s.Nodes {
		for _, o := range s.outages(n) {
			if o.shut != nil || o.id == "" || told[o.id] || o.to.Sub(o.from) < endTogether || s.heardOf(o) {
				continue
			}
			if o.peer != nil {
				if last := lastRun(o.peer); last == nil || last.How != LogEnd || o.peer.Last.After(o.to) {
					continue
				}
			}
			told[o.id] = true
			cause := map[string]string{"refused": " (connection refused)", "timeout": " (timeout)"}[o.cause()]
			at := ""
			if o.addr != "" {
				at = " (" + o.addr + ")"
			}
			out = append(out, diagnosis.Unassessed{
				ID: limitLost,
				Reason: fmt.Sprintf("%s could not reach %s%s from %s until the end of the logs",
					n.Name, o.id, cause, clock(o.from)),
				Need: "the log from " + o.id + at + ", starting shortly before " + clock(o.from),
			})
		}
	}
	return out
}

// outageResolved reports whether the unreachable peer was removed from the cluster or was later in contact with any
// node.
func (s *Story) heardOf(o *outage) bool {
	heard, known := s.heard[o]
	if !known { // cached, because every diagnosis needs it
		if s.heard == nil {
			s.heard = map[*outage]bool{}
		}
		heard = s.heardLater(o)
		s.heard[o] = heard
	}
	return heard
}

func (s *Story) heardLater(o *outage) bool {
	for _, m := range s.telling {
		switch {
		case removes(m) && m.Capture("member") == o.id:
			return true
		case m.At.Before(o.to):
		case (m.Effect == effect.PeerConnected || m.Effect == effect.Replicating) && (m.Capture("peer") == o.id || o.addr != "" && m.Capture("address") == o.addr):
			return true
		case m.Effect == effect.BecameFollower && m.Capture("leader") == o.id:
			return true
		}
	}
	return false
}

// missingMember is a controller that other logs mention but whose own log was not provided.
type absentee struct{ id, address, why string }

func (a absentee) need(begin time.Time) string {
	at := ""
	if a.address != "" {
		at = " (" + a.address + ")"
	}
	return "the log from " + a.id + at + " since " + clock(begin)
}

// missingMembers returns the members, peers and leaders whose logs were not provided. With several clusters it returns
// nil, and each part has its own list.
func (s *Story) absent() []absentee {
	var out []absentee
	if len(s.parts) > 0 {
		return nil
	}
	seen := map[string]bool{}
	add := func(id, address, why string) {
		if id != "" && !seen[id] && len(seen) < 1000 {
			seen[id] = true
			if s.whose(id, address) == nil && len(out) < mostAbsent {
				out = append(out, absentee{id, address, why})
			}
		}
	}
	for _, m := range s.members {
		for _, sv := range m.servers {
			add(sv.id, sv.address, "this controller is a cluster member")
		}
	}
	for _, m := range s.telling {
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
func (s *Story) empty() []string {
	var out []string
	for _, src := range s.Sources {
		if src.Lines == 0 && src.Stored == 0 && src.Error == "" && len(out) < mostAbsent {
			name := src.Name
			if name == "-" {
				name = "standard input"
			}
			out = append(out, name)
		}
	}
	return out
}

// reportableGaps returns a node's gaps, with consecutive holes merged into one.
func (s *Story) gapsOf(n *Node) []gap {
	var out []gap
	for _, g := range n.gaps {
		if g.kind == gapStart && s.stuckNode(n) { // the outcome of that startup is known
			continue
		}
		if k := len(out) - 1; k >= 0 && g.kind == gapHole && out[k].kind == gapHole {
			out[k].to, out[k].lost, out[k].more = g.to, out[k].lost+g.lost, out[k].more+1
			continue
		}
		out = append(out, g)
	}
	return out
}

func (s *Story) stuckNode(n *Node) bool {
	for _, f := range s.Facts {
		if f.Signature == "fact:start-stuck" && f.Node == n.Name {
			return true
		}
	}
	return false
}

// describe returns a sentence about the gap. subject names the log, such as "the log from ctrl1".
func (g gap) says(subject string) string {
	length, from, to := spell(g.to.Sub(g.from)), clock(g.from), clock(g.to)
	switch {
	case g.kind == gapLate:
		return fmt.Sprintf("%s starts %s after the other logs, when the process was already running", subject, length)
	case g.kind == gapStart:
		return fmt.Sprintf("%s ends during startup, at %s", subject, from)
	case g.kind == gapEarly:
		return fmt.Sprintf("%s ends %s before the other logs, without a shutdown%s", subject, length, g.evidence())
	case g.more > 0:
		return fmt.Sprintf("%s has %d gaps between %s and %s%s", subject, g.more+1, from, to, g.evidence())
	}
	return fmt.Sprintf("%s has a gap of %s starting at %s%s", subject, length, from, g.evidence())
}

// evidence returns a colon and a clause that explains how the gap was detected, or "".
func (g gap) evidence() string {
	switch {
	case g.lost >= leastLost:
		return fmt.Sprintf(": %d Raft entries that other nodes applied are missing", g.lost)
	case g.kind != gapHole || g.more > 0:
		return ""
	case g.sign != nil && g.sign.Effect == effect.PeerConnected:
		return ": " + g.sign.Node + " connected to the node during that time"
	case g.sign != nil:
		return ": " + g.sign.Node + " got connection refused during that time"
	case g.why != "":
		return ": " + g.why
	}
	return ": the other nodes never lost contact, so the process was still running"
}

// request describes the part of the log that would fill the gap.
func (g gap) need() string {
	switch g.kind {
	case gapLate:
		return "the log from " + g.node.Name + " before " + clock(g.to)
	case gapHole:
		return "the log from " + g.node.Name + " between " + clock(g.from) + " and " + clock(g.to)
	}
	return "the log from " + g.node.Name + " after " + clock(g.from)
}

// formatTime formats t in UTC, or as a number of seconds if it comes from a log without dates.
func clock(t time.Time) string {
	if t.Unix() < int64(365*24*time.Hour/time.Second) {
		return fmt.Sprintf("second %d (relative time)", t.Unix())
	}
	return t.UTC().Format("2006-01-02 15:04:05")
}
