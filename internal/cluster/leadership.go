package cluster

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// membership is a Raft configuration that a node logged at some time.
type membership struct {
	at      time.Time
	node    string
	servers []server
	match   *event.Match
}

// collectMemberships collects every configuration that Raft logged. If there is none, it uses the member lists that
// controllers log in 2.0 and later.
func (hist *History) collectMemberships() {
	for _, capture := range []string{"servers", "list"} {
		for _, m := range hist.significant {
			if sv := parseServers(m.Capture(capture)); len(sv) > 0 {
				hist.addMemberships(membership{m.At, m.Node, sv, m})
			}
		}
		if len(hist.memberships) > 0 {
			hist.usesMemberLists = capture == "list"
			return
		}
	}
}

// addMemberships appends memberships, and indexes their servers.
func (hist *History) addMemberships(all ...membership) {
	hist.memberships = append(hist.memberships, all...)
	for _, m := range all {
		for _, sv := range m.servers {
			hist.Inventory.AddMember(sv.id, sv.address)
		}
	}
}

// listedMembers returns the members listed in m.
func (hist *History) listedMembers(m *event.Match) []server {
	if hist.usesMemberLists {
		return parseServers(m.Capture("list"))
	}
	return parseServers(m.Capture("servers"))
}

// votersAt returns the voters at a time, from the node's own latest configuration unless another node's is larger. If
// none had been logged by then, it uses the first later one.
func (hist *History) votersAt(node string, at time.Time) []server {
	var own, others, later []server
	for _, m := range hist.memberships {
		switch {
		case m.at.After(at.Add(time.Second)):
			if later == nil {
				later = m.servers
			}
		case m.node == node:
			own = m.servers
		default:
			others = m.servers
		}
	}
	out := own
	if len(others) > len(out) {
		out = others
	}
	if out == nil {
		out = later
	}
	var v []server
	for _, sv := range out {
		if sv.voter {
			v = append(v, sv)
		}
	}
	return v
}

// leaderTenure is a period in which a node was leader.
type leaderTenure struct {
	node        string
	term        string
	from, to    time.Time
	start       *event.Match
	end         *event.Match // nil if it lasted until the end of the log
	endReason   string       // a key of tenureEndDescriptions
	transferred bool         // it began with a leadership transfer
}

// findTenures determines which node was leader when.
func (hist *History) findTenures() {
	open := map[string]*leaderTenure{}
	terms := map[string]string{}
	follows := map[string]*event.Match{} // each node's latest change to follower
	lostLeader := map[string]bool{}      // nodes that lost their leader and have not found another
	leaderless := map[string]time.Time{} // when each node first reported having no leader
	raftless := map[string]bool{}        // nodes whose logs have no Raft messages
	for _, n := range hist.Nodes {
		raftless[n.Name] = n.lacksRaftLog()
	}
	closeAt := func(r *leaderTenure, m *event.Match, reason string) {
		if r != nil {
			r.to, r.end, r.endReason = m.At, m, reason
			delete(open, r.node)
		}
	}
	for _, m := range hist.significant {
		r := open[m.Node]
		switch m.Effect {
		case effect.ElectionWon, effect.BecameCandidate:
			if t := m.Capture("term"); t != "" {
				terms[m.Node] = t
			}
			if m.Effect == effect.BecameCandidate {
				closeAt(r, m, "stepped-down")
			}
		case effect.LostLeader:
			lostLeader[m.Node] = true
			hist.addInferredTenure(m, follows)
		case effect.BecameLeader:
			closeAt(r, m, "gone")
			n := &leaderTenure{node: m.Node, term: terms[m.Node], from: m.At, start: m}
			// A node that wins an election without having lost its leader was asked to by that leader: hashicorp/raft
			// sends TimeoutNow to transfer leadership (leadershipTransfer in raft.go, v1.7).
			hadLeader := !lostLeader[m.Node] &&
				(leaderless[m.Node].IsZero() || m.At.Sub(leaderless[m.Node]) < time.Second)
			n.transferred = len(hist.tenures) > 0 && hadLeader
			lostLeader[m.Node] = false
			delete(leaderless, m.Node)
			open[m.Node] = n
			hist.tenures = append(hist.tenures, n)
		case effect.Leaderless:
			if leaderless[m.Node].IsZero() {
				leaderless[m.Node] = m.At
			}
		case effect.SeesLeader:
			delete(leaderless, m.Node)
		case effect.Leads:
			if !raftless[m.Node] {
				continue
			}
			for _, name := range textutil.SortedKeys(open) { // their loss of leadership is not logged
				if name != m.Node && raftless[name] && !hist.inDifferentClusters(hist.node(name), hist.node(m.Node)) {
					closeAt(open[name], m, "newer")
				}
			}
			if r == nil {
				open[m.Node] = &leaderTenure{node: m.Node, from: m.At, start: m}
				hist.tenures = append(hist.tenures, open[m.Node])
			}
		case effect.BecameFollower, effect.SteppedDown:
			if m.Capture("leader") != "" {
				lostLeader[m.Node] = false
			}
			if m.Effect == effect.BecameFollower {
				follows[m.Node] = m
			}
			closeAt(r, m, "stepped-down")
		case effect.Stopping, effect.Stopped:
			closeAt(r, m, "stopped")
		case effect.Started, effect.Panicked, effect.Aborted:
			if r != nil {
				closeAt(r, m, "gone")
				if run := hist.node(m.Node).lifetimeAt(r.from); run != nil && run.To.Before(r.to) {
					r.to = run.To // a killed leader's tenure ends at its last line, not at its restart
				}
			}
		}
	}
	hist.endTenuresAtLogEnd(open)
}

// endTenuresAtLogEnd ends the tenures that are still open at the end of each leader's log.
func (hist *History) endTenuresAtLogEnd(open map[string]*leaderTenure) {
	for _, r := range open {
		r.endReason = "log-end"
		if n := hist.node(r.node); n != nil {
			r.to = n.Last
		}
	}
}

// addInferredTenure adds a tenure for a leader whose log was not provided. It lasts from when a follower began to
// follow that leader until the follower lost it.
func (hist *History) addInferredTenure(lost *event.Match, follows map[string]*event.Match) {
	id, since := lost.Capture("leader"), follows[lost.Node]
	if id == "" || since == nil || hist.findNode(id, "") != nil {
		return
	}
	for _, r := range hist.tenures { // merge the reports of several followers
		open := r.endReason == "" // still open, so it comes from the leader's own log
		if r.node != id || r.from.After(lost.At) || !open && since.At.After(r.to) {
			continue
		}
		if r.endReason != "unseen" {
			return
		}
		if since.At.Before(r.from) {
			r.from, r.start = since.At, since
		}
		if lost.At.After(r.to) {
			r.to, r.end = lost.At, lost
		}
		return
	}
	hist.tenures = append(hist.tenures, &leaderTenure{
		node: id, from: since.At, to: lost.At, start: since, end: lost, endReason: "unseen",
	})
}

// tenureAt returns the node's tenure as leader at a time, or nil.
func (hist *History) tenureAt(node string, at time.Time) *leaderTenure {
	for _, r := range hist.tenures {
		if r.node == node && !r.from.After(at) && r.to.After(at) {
			return r
		}
	}
	return nil
}

// appearsToHaveExited reports whether a member's process seems to have exited at about the given time: it refused
// connections, or its connections closed before any follower timed out.
func (hist *History) appearsToHaveExited(id string, at time.Time) bool {
	lost := at
	for _, m := range hist.significantMatchesBetween(at.Add(-maxDetectionTime), at.Add(maxDetectionTime)) {
		switch {
		case m.Effect == effect.LostLeader && m.Capture("leader") == id && m.At.Before(lost):
			lost = m.At
		case m.Effect == effect.Unreachable && m.Capture("why") == "refused" &&
			(m.Capture("peer") == id || hist.memberIDAt(m.Capture("address")) == id):
			return true
		}
	}
	for _, m := range hist.significantMatchesBetween(lost.Add(-maxDetectionTime), lost.Add(-time.Second)) {
		if m.Effect == effect.PeerDisconnected && m.Capture("peer") == id && m.At.Before(lost.Add(-time.Second)) &&
			lost.Sub(m.At) < maxDetectionTime {
			return true
		}
	}
	return false
}

// memberIDAt returns the ID of the member with the given address in any configuration, or "".
func (hist *History) memberIDAt(address string) string {
	for _, m := range hist.memberships {
		for _, sv := range m.servers {
			if address != "" && sv.address == address {
				return sv.id
			}
		}
	}
	return ""
}

// addLeadershipFacts adds the facts leader, leader-changed, leader-moved, leader-handed-over, failover and flapping.
func (hist *History) addLeadershipFacts() {
	slices.SortStableFunc(hist.tenures, func(a, b *leaderTenure) int { return a.from.Compare(b.from) })
	var unplanned []*event.Match
	for i, r := range hist.tenures {
		before := hist.previousTenure(i)
		caps := fields("term", r.term, "leader", r.node)
		hist.addFact("leader", r.node, r.from, caps, r.start)
		if before == nil {
			continue
		}
		caps = append(caps, fields("from", before.node, "how", before.endReason)...)
		f := hist.addFact("leader-changed", r.node, r.from, caps, r.start, before.end)
		var run *ProcessLifetime
		if n := hist.node(before.node); n != nil {
			run = n.lifetimeAt(before.to)
		}
		restarted := run != nil && run.Exit == ExitClean && run.To.Before(r.from.Add(time.Second))
		switch {
		case r.transferred:
			hist.addFact("leader-moved", r.node, r.from, caps, r.start, before.end)
		case restarted || before.endReason == "stopped":
			hist.addFact("leader-handed-over", r.node, r.from, caps, r.start, before.end)
		case r.node == before.node && len(hist.votersAt(r.node, r.from)) < 2:
			// the only voter re-elected itself
		default:
			if r.node != before.node {
				hist.addFact("failover", r.node, r.from, caps, r.start, before.end)
			}
			if hist.node(before.node) == nil && hist.appearsToHaveExited(before.node, r.from) {
				continue // only its own log could show whether the exit was planned
			}
			unplanned = append(unplanned, f)
			if k := len(unplanned) - 1; k >= 2 && unplanned[k].At.Sub(unplanned[k-2].At) <= 10*time.Minute {
				gap := unplanned[k].At.Sub(unplanned[k-2].At) / 2
				ev := []*event.Match{r.start, before.end}
				for _, u := range unplanned[max(0, k-6):k] {
					ev = append(ev, u.Because...)
				}
				captures := fields("times", strconv.Itoa(k+1), "every", formatParsableDuration(gap))
				extendFact(hist.addFact("flapping", r.node, unplanned[k-2].At, captures, ev...), r.from)
			}
		}
	}
	hist.addSlowFlappingFacts(unplanned)
}

// Leadership flaps slowly if it changes unplanned at least slowFlaps times within slowFlapWindow. A nightly backup
// that stalls the leader causes one or two elections a day.
const (
	slowFlaps      = 6
	slowFlapWindow = 24 * time.Hour
)

// addSlowFlappingFacts adds one flapping fact for each period in which leadership changed too often over hours or days.
// changes are the unplanned leader changes, in order.
func (hist *History) addSlowFlappingFacts(changes []*event.Match) {
	// A burst of elections is one event here. Bursts are reported as flapping on their own.
	var events []*event.Match
	for i, c := range changes {
		if i == 0 || c.At.Sub(changes[i-1].At) > 5*time.Minute {
			events = append(events, c)
		}
	}
	tooMany := func(i int) bool {
		return i+slowFlaps <= len(events) && events[i+slowFlaps-1].At.Sub(events[i].At) <= slowFlapWindow
	}
	for i := 0; i < len(events); i++ {
		if !tooMany(i) {
			continue
		}
		first := i
		for tooMany(i + 1) {
			i++
		}
		i += slowFlaps - 1
		period := trimOutlyingChanges(events[first : i+1])
		var because []*event.Match
		for _, c := range slices.Backward(period) {
			because = append(because, c.Because...)
		}
		begin, end := period[0], period[len(period)-1]
		every := end.At.Sub(begin.At) / time.Duration(len(period)-1)
		captures := fields("times", strconv.Itoa(len(period)), "every",
			formatParsableDuration(every.Round(time.Minute)))
		var leaders []string
		for _, c := range period {
			appendUnique(&leaders, c.Node)
		}
		for _, node := range leaders {
			extendFact(hist.addFact("flapping", node, begin.At, captures, because...), end.At)
		}
	}
}

// trimOutlyingChanges removes the changes at either end that are much further from the rest than is typical.
func trimOutlyingChanges(changes []*event.Match) []*event.Match {
	var gaps []time.Duration
	for i := 1; i < len(changes); i++ {
		gaps = append(gaps, changes[i].At.Sub(changes[i-1].At))
	}
	limit := 4 * slices.Sorted(slices.Values(gaps))[len(gaps)/2]
	for gaps[0] > limit {
		changes, gaps = changes[1:], gaps[1:]
	}
	for gaps[len(gaps)-1] > limit {
		changes, gaps = changes[:len(changes)-1], gaps[:len(gaps)-1]
	}
	return changes
}

// previousTenure returns the tenure before the i-th in the same cluster, or nil.
func (hist *History) previousTenure(i int) *leaderTenure {
	n := hist.node(hist.tenures[i].node)
	for i--; i >= 0; i-- {
		if o := hist.node(hist.tenures[i].node); n == nil || o == nil || o == n || !hist.inDifferentClusters(o, n) {
			return hist.tenures[i]
		}
	}
	return nil
}

// formatParsableDuration rounds d to tenths of a second below 10s and to seconds above. Unlike textutil.Duration, its
// result can be read back by time.ParseDuration, up to 48 hours.
func formatParsableDuration(d time.Duration) string {
	if d < 0 {
		d = 0
	}
	if d < 10*time.Second {
		return d.Round(100 * time.Millisecond).String()
	}
	if d >= 48*time.Hour {
		return textutil.Duration(d)
	}
	out := d.Round(time.Second).String()
	if strings.HasSuffix(out, "m0s") {
		out = strings.TrimSuffix(out, "0s")
	}
	if strings.HasSuffix(out, "h0m") {
		out = strings.TrimSuffix(out, "0m")
	}
	return out
}
