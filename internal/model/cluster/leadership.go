package cluster

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Membership is a Raft configuration that a node logged at some time.
type Membership struct {
	At      time.Time
	Node    string
	Servers []Server
	Match   *event.Match
}

// collectMemberships collects every configuration that Raft logged. If there is none, it uses the member lists that
// controllers log in 2.0 and later.
func (hist *History) collectMemberships() {
	for _, capture := range []string{"servers", "list"} {
		for _, m := range hist.Significant {
			if sv := ParseServers(m.Capture(capture)); len(sv) > 0 {
				hist.addMemberships(Membership{m.At, m.Node, sv, m})
			}
		}
		if len(hist.Memberships) > 0 {
			hist.usesMemberLists = capture == "list"
			return
		}
	}
}

// addMemberships appends memberships, and indexes their servers.
func (hist *History) addMemberships(all ...Membership) {
	hist.Memberships = append(hist.Memberships, all...)
	for _, m := range all {
		for _, sv := range m.Servers {
			hist.Inventory.AddMember(sv.ID, sv.Address)
		}
	}
}

// listedMembers returns the members listed in m.
func (hist *History) listedMembers(m *event.Match) []Server {
	if hist.usesMemberLists {
		return ParseServers(m.Capture("list"))
	}
	return ParseServers(m.Capture("servers"))
}

// votersAt returns the voters at a time, from the node's own latest configuration unless another node's is larger. If
// none had been logged by then, it uses the first later one.
func (hist *History) votersAt(node string, at time.Time) []Server {
	var own, others, later []Server
	for _, m := range hist.Memberships {
		switch {
		case m.At.After(at.Add(time.Second)):
			if later == nil {
				later = m.Servers
			}
		case m.Node == node:
			own = m.Servers
		default:
			others = m.Servers
		}
	}
	out := own
	if len(others) > len(out) {
		out = others
	}
	if out == nil {
		out = later
	}
	return votersAmong(out)
}

func votersAmong(servers []Server) []Server {
	return slices.DeleteFunc(slices.Clone(servers), func(sv Server) bool { return !sv.Voter })
}

// Tenure is a period in which a node was leader.
type Tenure struct {
	Node        string
	Term        string
	From, To    time.Time
	Start       *event.Match
	end         *event.Match // nil if it lasted until the end of the log
	EndReason   string       // a key of tenureEndDescriptions
	Transferred bool         // it began with a leadership transfer
}

// findTenures determines which node was leader when.
func (hist *History) findTenures() {
	open := map[string]*Tenure{}
	terms := map[string]string{}
	follows := map[string]*event.Match{} // each node's latest change to follower
	lostLeader := map[string]bool{}      // nodes that lost their leader and have not found another
	leaderless := map[string]time.Time{} // when each node first reported having no leader
	raftless := map[string]bool{}        // nodes whose logs have no Raft messages
	for _, n := range hist.Nodes {
		raftless[n.Name] = n.lacksRaftLog()
	}
	closeAt := func(r *Tenure, m *event.Match, reason string) {
		if r != nil {
			r.To = m.At
			r.end = m
			r.EndReason = reason
			delete(open, r.Node)
		}
	}
	for _, m := range hist.Significant {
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
			n := &Tenure{Node: m.Node, Term: terms[m.Node], From: m.At, Start: m}
			// A node that wins an election without having lost its leader was asked to by that leader: hashicorp/raft
			// sends TimeoutNow to transfer leadership (leadershipTransfer in raft.go, v1.7).
			hadLeader := !lostLeader[m.Node] &&
				(leaderless[m.Node].IsZero() || m.At.Sub(leaderless[m.Node]) < time.Second)
			n.Transferred = len(hist.Tenures) > 0 && hadLeader
			lostLeader[m.Node] = false
			delete(leaderless, m.Node)
			open[m.Node] = n
			hist.Tenures = append(hist.Tenures, n)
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
				if name != m.Node && raftless[name] && !hist.InDifferentClusters(hist.Node(name), hist.Node(m.Node)) {
					closeAt(open[name], m, "newer")
				}
			}
			if r == nil {
				open[m.Node] = &Tenure{Node: m.Node, From: m.At, Start: m}
				hist.Tenures = append(hist.Tenures, open[m.Node])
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
				if run := hist.Node(m.Node).LifetimeAt(r.From); run != nil && run.To.Before(r.To) {
					r.To = run.To // a killed leader's tenure ends at its last line, not at its restart
				}
			}
		}
	}
	hist.endTenuresAtLogEnd(open)
}

// endTenuresAtLogEnd ends the tenures that are still open at the end of each leader's log.
func (hist *History) endTenuresAtLogEnd(open map[string]*Tenure) {
	for _, r := range open {
		r.EndReason = "log-end"
		if n := hist.Node(r.Node); n != nil {
			r.To = n.Last
		}
	}
}

// addInferredTenure adds a tenure for a leader whose log was not provided. It lasts from when a follower began to
// follow that leader until the follower lost it.
func (hist *History) addInferredTenure(lost *event.Match, follows map[string]*event.Match) {
	id := lost.Capture("leader")
	since := follows[lost.Node]
	if id == "" || since == nil || hist.FindNode(id, "") != nil {
		return
	}
	for _, r := range hist.Tenures { // merge the reports of several followers
		if r.Node != id {
			continue
		}
		open := r.EndReason == "" // still open, so it comes from the leader's own log
		overlaps := !r.From.After(lost.At) && (open || !since.At.After(r.To))
		if !overlaps {
			continue
		}
		if r.EndReason != "unseen" {
			return
		}
		if since.At.Before(r.From) {
			r.From = since.At
			r.Start = since
		}
		if lost.At.After(r.To) {
			r.To = lost.At
			r.end = lost
		}
		return
	}
	hist.Tenures = append(hist.Tenures, &Tenure{
		Node: id, From: since.At, To: lost.At, Start: since, end: lost, EndReason: "unseen",
	})
}

// tenureAt returns the node's tenure as leader at a time, or nil.
func (hist *History) tenureAt(node string, at time.Time) *Tenure {
	for _, r := range hist.Tenures {
		if r.Node == node && !r.From.After(at) && r.To.After(at) {
			return r
		}
	}
	return nil
}

// appearsToHaveExited reports whether a member's process seems to have exited at about the given time: it refused
// connections, or its connections closed before any follower timed out.
func (hist *History) appearsToHaveExited(id string, at time.Time) bool {
	lost := at
	for _, m := range hist.significantMatchesBetween(at.Add(-MaxDetectionTime), at.Add(MaxDetectionTime)) {
		switch {
		case m.Effect == effect.LostLeader && m.Capture("leader") == id && m.At.Before(lost):
			lost = m.At
		case IsConnectionRefused(m) && (m.Capture("peer") == id || hist.memberIDAt(m.Capture("address")) == id):
			return true
		}
	}
	for _, m := range hist.significantMatchesBetween(lost.Add(-MaxDetectionTime), lost.Add(-time.Second)) {
		disconnected := m.Effect == effect.PeerDisconnected && m.Capture("peer") == id
		if disconnected && m.At.Before(lost.Add(-time.Second)) && lost.Sub(m.At) < MaxDetectionTime {
			return true
		}
	}
	return false
}

// memberIDAt returns the ID of the member with one of the addresses in any configuration, or "".
func (hist *History) memberIDAt(addresses ...string) string {
	for _, m := range hist.Memberships {
		for _, sv := range m.Servers {
			if sv.Address != "" && slices.Contains(addresses, sv.Address) {
				return sv.ID
			}
		}
	}
	return ""
}

// addLeadershipFacts adds the facts leader, leader-changed, leader-moved, leader-handed-over, failover and flapping.
func (hist *History) addLeadershipFacts() {
	slices.SortStableFunc(hist.Tenures, func(a, b *Tenure) int { return a.From.Compare(b.From) })
	var unplanned []*event.Match
	for i, r := range hist.Tenures {
		before := hist.previousTenure(i)
		caps := fields("term", r.Term, "leader", r.Node)
		hist.addFact("leader", r.Node, r.From, caps, r.Start)
		if before == nil {
			continue
		}
		caps = append(caps, fields("from", before.Node, "how", before.EndReason)...)
		f := hist.addFact("leader-changed", r.Node, r.From, caps, r.Start, before.end)
		var run *ProcessLifetime
		if n := hist.Node(before.Node); n != nil {
			run = n.LifetimeAt(before.To)
		}
		restarted := run != nil && run.Exit == ExitClean && run.To.Before(r.From.Add(time.Second))
		switch {
		case r.Transferred:
			hist.addFact("leader-moved", r.Node, r.From, caps, r.Start, before.end)
		case restarted || before.EndReason == "stopped":
			hist.addFact("leader-handed-over", r.Node, r.From, caps, r.Start, before.end)
		case r.Node == before.Node && len(hist.votersAt(r.Node, r.From)) < 2:
			// the only voter re-elected itself
		default:
			if r.Node != before.Node {
				hist.addFact("failover", r.Node, r.From, caps, r.Start, before.end)
			}
			if hist.Node(before.Node) == nil && hist.appearsToHaveExited(before.Node, r.From) {
				continue // only its own log could show whether the exit was planned
			}
			unplanned = append(unplanned, f)
			if k := len(unplanned) - 1; k >= 2 && unplanned[k].At.Sub(unplanned[k-2].At) <= 10*time.Minute {
				gap := unplanned[k].At.Sub(unplanned[k-2].At) / 2
				ev := []*event.Match{r.Start, before.end}
				for _, u := range unplanned[max(0, k-6):k] {
					ev = append(ev, u.Because...)
				}
				captures := fields("times", strconv.Itoa(k+1), "every", FormatParsableDuration(gap))
				extendFact(hist.addFact("flapping", r.Node, unplanned[k-2].At, captures, ev...), r.From)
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
			FormatParsableDuration(every.Round(time.Minute)))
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
		changes = changes[1:]
		gaps = gaps[1:]
	}
	for gaps[len(gaps)-1] > limit {
		changes = changes[:len(changes)-1]
		gaps = gaps[:len(gaps)-1]
	}
	return changes
}

// previousTenure returns the tenure before the i-th in the same cluster, or nil.
func (hist *History) previousTenure(i int) *Tenure {
	n := hist.Node(hist.Tenures[i].Node)
	for i--; i >= 0; i-- {
		o := hist.Node(hist.Tenures[i].Node)
		distinctNodes := n != nil && o != nil && o != n
		if !distinctNodes || !hist.InDifferentClusters(o, n) {
			return hist.Tenures[i]
		}
	}
	return nil
}

// FormatParsableDuration rounds d to tenths of a second below 10s and to seconds above. Unlike textutil.Duration, its
// result can be read back by time.ParseDuration, up to 48 hours.
func FormatParsableDuration(d time.Duration) string {
	d = max(d, 0)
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
