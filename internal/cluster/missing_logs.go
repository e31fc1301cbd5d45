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

// The limits of a story. They stand beside the ids of diagnoses in Result.NotAssessable.
const (
	limitAbsent = diagnosis.LogNotGiven       // a member is spoken of, and none of its log is here
	limitLate   = "log-begins-late"           // a log begins after the others', in the midst of a process's life
	limitMid    = "log-begins-midway"         // all logs begin there
	limitHole   = "log-has-a-hole"            // lines in a log's midst are missing
	limitEarly  = "log-ends-early"            // a log stops without an end while the others' go on
	limitStart  = "log-ends-at-start"         // a log stops before it shows what came of a start
	limitRaft   = "log-without-raft"          // a controller's log has no line of raft
	limitEmpty  = "log-is-empty"              // a log that was given has no line
	limitBack   = "log-goes-back-in-time"     // a log's times go back without a start
	limitAhead  = "log-jumps-ahead-in-time"   // a log's times jump ahead, and by the other logs no such time passed
	limitLost   = diagnosis.MemberUnreachable // a member cannot be reached until the logs end, and its own log does not tell why
)

// mostAbsent is how many members without a log are named.
const mostAbsent = 16

// Wanted names what would let zlog say more: the logs of members that are spoken of but not here, the rest of logs that
// stop while the others go on, what is missing in their midst, and raft's own lines where they went to another file.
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

// Limits names what the story cannot judge, because lines are missing: one entry for all logs that were not given, and
// one for each log that has a gap.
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

// withoutRaft names the controllers in whose logs no line of raft is.
func (s *Story) withoutRaft() []string {
	var names []string
	for _, n := range s.Nodes {
		if isController(n) && n.raftless() {
			names = append(names, n.Name)
		}
	}
	return names
}

// raftFiles says what is wanted of them.
func raftFiles(names []string) string {
	return "the file with the Raft messages from " + listed(names) + " (raft.logFile or cluster.logFile in the configuration)"
}

// listed gives the first of some names, for a sentence.
func listed(names []string) string { return textutil.And(names[:min(len(names), mostAbsent)]) }

// sinceStart says what is wanted of logs that begin in the midst of a process's life.
func sinceStart(names []string) string {
	if len(names) == 1 {
		return "the log from " + names[0] + " since its last startup"
	}
	return "the logs from " + listed(names) + " since their last startup"
}

// works says whether a node's log shows a controller that came through its start.
func (n *Node) works() bool {
	return slices.ContainsFunc(n.streams, func(st *stream) bool { return len(st.applied) > 0 }) ||
		slices.ContainsFunc(n.telling, func(m *event.Match) bool {
			return works[m.Effect] || seeking[m.Effect] || m.Effect == effect.BecameFollower
		})
}

// midway names the controllers at work if no log shows a start: nobody tells how things came to be as they are. Of other logs, such
// as a router's, it is not known how a start looks.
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

// Unreached names the members that another could not reach from some time on until the logs end, if their own logs do
// not tell why: a log may be missing, or end before that.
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

// heardOf says whether a member that one node cannot reach was taken out, or is in touch with some node afterwards.
func (s *Story) heardOf(o *outage) bool {
	heard, known := s.heard[o]
	if !known { // each diagnosis asks anew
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

// absentee is a member that is spoken of and none of whose log is here.
type absentee struct{ id, address, why string }

func (a absentee) need(begin time.Time) string {
	at := ""
	if a.address != "" {
		at = " (" + a.address + ")"
	}
	return "the log from " + a.id + at + " since " + clock(begin)
}

// absent gives the members, and the controllers that a node was connected with or followed, whose logs are not here. Of several
// clusters each knows its own.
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

// empty names the sources without a line, at most mostAbsent.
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

// gapsOf gives a node's gaps, several holes as one that has them all.
func (s *Story) gapsOf(n *Node) []gap {
	var out []gap
	for _, g := range n.gaps {
		if g.kind == gapStart && s.stuckNode(n) { // what came of that start is known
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

// says returns a sentence about the gap. subject names the log, such as "the log from ctrl1".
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

// need names what would close a gap.
func (g gap) need() string {
	switch g.kind {
	case gapLate:
		return "the log from " + g.node.Name + " before " + clock(g.to)
	case gapHole:
		return "the log from " + g.node.Name + " between " + clock(g.from) + " and " + clock(g.to)
	}
	return "the log from " + g.node.Name + " after " + clock(g.from)
}

// clock writes a time. Some logs only count seconds and know no date.
func clock(t time.Time) string {
	if t.Unix() < int64(365*24*time.Hour/time.Second) {
		return fmt.Sprintf("second %d (relative time)", t.Unix())
	}
	return t.UTC().Format("2006-01-02 15:04:05")
}
