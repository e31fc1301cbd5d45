package preflight

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/views"
)

// A logChecker runs the checks that the logs can answer.
type logChecker struct{ *views.Views }

// check checks, from the logs alone, whether a controller can join the cluster of the others. If candidate is "",
// it picks a controller that is uninitialized and waiting. It never guesses at a member, because the advice could
// cost that member its data: if there is no such controller, it returns "" and no checks.
func (logs logChecker) check(candidate string) (joiner string, checks []diagnosis.Check) {
	j := logs.joiningNode(candidate)
	if j == nil {
		return "", nil
	}

	members := slices.DeleteFunc(slices.Clone(logs.Nodes),
		func(n *nodes.Node) bool { return n == j || n.Kind() != diagnosis.Controller })
	return j.Name, []diagnosis.Check{
		logs.checkUninitialized(j, members), checkIDs(j, members), logs.checkClusterIDs(j, members),
		checkVersions(j, members),
		logs.checkAddress(j, members), logs.checkCertificates(j), logs.checkHealth(members),
		logs.checkLogsComplete(j, members),
	}
}

// controllers returns the names of the controllers whose logs show a start.
func (logs logChecker) controllers() []string {
	var names []string
	for _, n := range logs.Nodes {
		if n.IsController() {
			names = append(names, n.Name)
		}
	}
	return names
}

// joiningNode returns the named node, or for "" the first uninitialized controller that is waiting to be added.
func (logs logChecker) joiningNode(name string) *nodes.Node {
	if name != "" {
		return logs.Node(name)
	}

	for _, n := range logs.Nodes {
		if cluster.IsWaitingToJoin(n) && dataOriginOf(n).own == nil {
			return n
		}
	}
	return nil
}

// dataOrigin records where a node's data came from since it was last uninitialized. A field is nil if no line shows it.
type dataOrigin struct {
	blank  *event.Match // the node started without data
	own    *event.Match // the node bootstrapped or led a cluster, or started with a member list
	joined *event.Match // the node received its data from a leader
}

func dataOriginOf(n *nodes.Node) dataOrigin {
	var origin dataOrigin
	for _, m := range n.Matches {
		switch m.Effect {
		case effect.Founded, effect.BecameLeader, effect.ClusterID:
			if origin.joined == nil {
				origin.own = m
			}
		case effect.Blank:
			origin = dataOrigin{blank: m}
		case effect.Configured:
			if len(raftlog.ParseServers(m.Capture(capture.Servers))) > 0 && origin.joined == nil && origin.own == nil {
				origin.own = m
			}
		case effect.LogShort, effect.BecameFollower:
			isUninitialized := origin.blank != nil && origin.own == nil
			if isUninitialized && (m.Effect == effect.LogShort || m.Capture(capture.Leader) != "") {
				origin.joined = m
			}
		}
	}
	return origin
}

// leaderHasDataOf reports whether another controller leads the node's cluster and has every entry that the node
// applied.
func (logs logChecker) leaderHasDataOf(n *nodes.Node, members []*nodes.Node) bool {
	own := dataOriginOf(n).own
	had, known := n.LastIndex(n.Last)
	hasOwnData := own != nil && own.Effect != effect.Configured
	if !known || n.LastPeriod().Role.Name == process.Leader || hasOwnData {
		return false
	}

	for _, o := range members {
		has, known := o.LastIndex(o.Last)
		isUpToDateLeader := o.LastPeriod().Role.Name == process.Leader && known && has >= had
		if isUpToDateLeader && logs.HaveInteracted(o, n) && !logs.InDifferentClusters(o, n) {
			return true
		}
	}
	return false
}

// recipeForExistingData returns the ID of the recipe for j, a joining controller that already has data: reset j if the
// leader has all of that data, and otherwise keep the data.
func (logs logChecker) recipeForExistingData(j *nodes.Node, members []*nodes.Node) string {
	if logs.leaderHasDataOf(j, members) {
		return "preflight-reset-member"
	}
	return "preflight-keep-data"
}

// cite returns c with the position of m, which may be nil.
func cite(c diagnosis.Check, m *event.Match) diagnosis.Check {
	if m != nil {
		c.Source, c.Line = m.Source, m.Line
	}
	return c
}

func (logs logChecker) checkUninitialized(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckUninitialized
	switch origin := dataOriginOf(j); {
	case origin.own != nil:
		return cite(c.Problem(logs.recipeForExistingData(j, members),
			"%s is already initialized: it bootstrapped a cluster or was a member of one.", j.Name), origin.own)
	case origin.joined != nil:
		return cite(c.OK("%s started uninitialized and has already joined the cluster.", j.Name), origin.joined)
	case origin.blank != nil:
		return cite(c.OK("%s is uninitialized and has not bootstrapped a cluster.", j.Name), origin.blank)
	}
	return c.Unknown("preflight-list-joiner", "The log from %s does not show whether it is uninitialized.", j.Name)
}

func checkIDs(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckUniqueID
	if j.ID == "" {
		return c.Unknown("preflight-provide-files", "The log from %s does not show its ID.", j.Name)
	}

	for _, m := range members {
		if m.ID == j.ID {
			return cite(c.Problem("preflight-new-id", "%s and %s both have the ID %s.", j.Name, m.Name, j.ID),
				j.FirstStartup())
		}
	}
	return cite(c.OK("No other controller in the logs has the ID %s.", j.ID), j.FirstStartup())
}

func (logs logChecker) checkClusterIDs(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckClusterID
	for _, m := range logs.Matches {
		if m.Effect == effect.RefusedCluster {
			return cite(c.Problem(logs.recipeForExistingData(j, members),
				"%s (cluster %s) rejected a peer from cluster %s.",
				m.Node, m.Capture(capture.Ours), m.Capture(capture.Theirs)), m)
		}
	}

	if j.ClusterID == "" {
		return c.OK("%s has not logged a cluster ID of its own.", j.Name)
	}
	for _, m := range members {
		if m.ClusterID != "" && m.ClusterID != j.ClusterID {
			return cite(c.Problem(logs.recipeForExistingData(j, members), "%s has the cluster ID %s, but %s has %s.",
				j.Name, j.ClusterID, m.Name, m.ClusterID), j.FirstStartup())
		}
	}

	if slices.ContainsFunc(members, func(m *nodes.Node) bool { return m.ClusterID == j.ClusterID }) {
		return cite(c.OK("%s has the same cluster ID as the members.", j.Name), j.FirstStartup())
	}
	return cite(c.Unknown("", "%s has the cluster ID %s, and the members' logs do not show theirs.",
		j.Name, j.ClusterID), j.FirstStartup())
}

func checkVersions(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckVersion
	known := slices.DeleteFunc(slices.Clone(members), func(m *nodes.Node) bool { return m.Version == "" })
	if j.Version == "" || len(known) == 0 {
		return c.Unknown("preflight-compare-versions", "The logs do not show the versions of both %s and a member.",
			j.Name)
	}

	for _, m := range known {
		if m.Version != j.Version {
			return cite(c.Problem("preflight-same-version",
				"%s runs %s, but %s runs %s. The cluster would become read-only.",
				j.Name, j.Version, m.Name, m.Version), j.FirstStartup())
		}
	}

	if j.Version == "v0.0.0" {
		return cite(c.Unknown("preflight-compare-versions", "All controllers are local builds that report v0.0.0."),
			j.FirstStartup())
	}
	return cite(c.OK("All controllers run %s.", j.Version), j.FirstStartup())
}

// checkAddress checks that a member can dial j, as the leader must before it adds j. A connection that j opened proves
// nothing about that, because a firewall can pass one direction and drop the other.
func (logs logChecker) checkAddress(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckReachable
	for _, m := range logs.Matches {
		dialed := j.Address != "" && m.Node != j.Name && m.Capture(capture.Address) == j.Address
		if m.Effect == effect.Unreachable && dialed && !logs.reachedAfter(m, j) {
			return cite(c.Problem("preflight-test-port", "%s cannot reach %s at %s (%s).",
				m.Node, j.Name, j.Address, m.Capture(capture.Why)), m)
		}
	}

	for _, m := range members {
		if j.Address != "" && slices.Contains(m.Addresses, j.Address) {
			return cite(c.Problem("preflight-new-address", "%s and %s both advertise %s.", j.Name, m.Name, j.Address),
				j.FirstStartup())
		}
	}

	for _, m := range j.Matches {
		if peer := m.Capture(capture.Peer); m.Effect == effect.PeerAccepted && peer != j.ID {
			return cite(c.OK("%s has connected to %s.", peer, j.Name), m)
		}
	}
	for _, m := range logs.Matches {
		if m.Effect == effect.PeerAccepted && m.Node != j.Name && isAbout(m, j) {
			return cite(c.Unknown("preflight-test-port",
				"%s has connected to %s, but the logs show no connection back, which the join also needs.",
				j.Name, m.Node), m)
		}
	}
	return c.Unknown("preflight-test-port", "The logs do not show that a member has connected to %s.", j.Name)
}

// reachedAfter reports whether the node whose dial failed later dialed j, or replicated to j.
func (logs logChecker) reachedAfter(failed *event.Match, j *nodes.Node) bool {
	dialer := logs.Node(failed.Node)
	return slices.ContainsFunc(logs.Matches, func(m *event.Match) bool {
		accepted := m.Effect == effect.PeerAccepted && m.Node == j.Name && isAbout(m, dialer)
		replicated := m.Effect == effect.Replicating && m.Node == failed.Node && isAbout(m, j)
		return (accepted || replicated) && m.At.After(failed.At)
	})
}

// isAbout reports whether n is the peer that m names.
func isAbout(m *event.Match, n *nodes.Node) bool {
	return n != nil && n.ID != "" && m.Capture(capture.Peer) == n.ID
}

func (logs logChecker) checkCertificates(j *nodes.Node) diagnosis.Check {
	c := diagnosis.CheckCertificates
	for _, m := range logs.Matches {
		if m.Effect == effect.Unreachable && m.Capture(capture.Why) == "certificate" {
			return cite(c.Problem("preflight-diagnose", "%s rejected the certificate at %s.", m.Node,
				m.Capture(capture.Address)), m)
		}
	}

	for _, m := range logs.Matches {
		if m.Effect == effect.PeerConnected && (m.Capture(capture.Peer) == j.ID || m.Node == j.Name) {
			return cite(c.OK("A TLS handshake between %s and a peer has succeeded.", j.Name), m)
		}
	}
	return c.Unknown("preflight-provide-files", "The logs do not show whether %s and the members trust each other.",
		j.Name)
}

func (logs logChecker) checkHealth(members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckClusterHealth
	var leader string
	var problems []string
	for _, state := range logs.StatesAt(logs.End().Add(-time.Millisecond)) {
		if !slices.ContainsFunc(members, func(m *nodes.Node) bool { return m.Name == state.Node }) {
			continue
		}
		switch state.Role {
		case "leader":
			leader = state.Node
		case "candidate":
			problems = append(problems, state.Node+" has no leader")
		case "gone":
			problems = append(problems, state.Node+" is down")
		}
	}
	for _, u := range logs.Coverage.UnreachableMembers() {
		problems = append(problems, u.Reason)
	}

	switch {
	case len(members) == 0:
		return c.Unknown("preflight-list-members", "No member's log was provided, so the cluster's health is unknown.")
	case len(problems) > 0:
		return c.Problem("preflight-diagnose", "The cluster is not healthy: %s.", textutil.And(problems))
	case leader != "":
		return c.OK("The cluster has a leader, %s.", leader)
	case !slices.ContainsFunc(members, func(m *nodes.Node) bool { return !cluster.IsWaitingToJoin(m) }):
		return c.Problem("preflight-initialize-one", "There is no cluster to join: every controller is uninitialized.")
	case !slices.ContainsFunc(members,
		func(m *nodes.Node) bool { return cluster.IsWaitingToJoin(m) || !m.LastPeriod().State.IsDown() }):
		return c.Unknown("preflight-list-members", "Every member's log ends with its shutdown.")
	}
	return c.Unknown("preflight-list-members", "The logs do not show a leader at their end.")
}

func (logs logChecker) checkLogsComplete(j *nodes.Node, members []*nodes.Node) diagnosis.Check {
	c := diagnosis.CheckLogs
	if len(members) == 0 {
		return c.Unknown("", "Only the log from %s was provided.", j.Name)
	}
	if missing := logs.Coverage.NeededLogs(append([]*nodes.Node{j}, members...)); len(missing) > 0 {
		return c.Unknown("", "Missing: %s.", textutil.And(missing))
	}
	return cite(c.OK("The logs from all controllers were provided."), j.FirstStartup())
}
