package cluster

import (
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// Preflight checks, from the logs alone, whether a controller can join the cluster of the others. If candidate is "",
// it picks a controller that is uninitialized and waiting. It never guesses at a member, because the advice could
// cost that member its data: if there is no such controller, it returns "" and no checks.
func (hist *History) Preflight(candidate string) (joiner string, checks []diagnosis.Check) {
	j := hist.joiningNode(candidate)
	if j == nil {
		return "", nil
	}
	members := slices.DeleteFunc(slices.Clone(hist.Nodes), func(n *Node) bool { return n == j || !isController(n) })
	return j.Name, []diagnosis.Check{
		hist.checkUninitialized(j, members), checkIDs(j, members), hist.checkClusterIDs(j, members),
		checkVersions(j, members),
		hist.checkAddress(j, members), hist.checkCertificates(j), hist.checkHealth(members),
		hist.checkLogsComplete(j, members),
	}
}

// Controllers returns the names of the controllers whose logs show a start.
func (hist *History) Controllers() []string {
	var names []string
	for _, n := range hist.Nodes {
		if isController(n) {
			names = append(names, n.Name)
		}
	}
	return names
}

// Bootstraps returns, for each controller whose current data comes from a cluster that it bootstrapped, the line that
// shows it.
func (hist *History) Bootstraps() []*event.Match {
	var lines []*event.Match
	for _, n := range hist.Nodes {
		var shown *event.Match
		for _, m := range n.matches {
			switch m.Effect {
			case effect.Blank:
				shown = nil
			case effect.Founded:
				shown = m
			case effect.Configured:
				// After a restart, the member list of a controller that has stayed alone is the only trace.
				if members := parseServers(m.Capture("servers")); shown == nil && len(members) == 1 &&
					members[0].id == n.ID {
					shown = m
				}
			}
		}
		if shown != nil {
			lines = append(lines, shown)
		}
	}
	return lines
}

func isController(n *Node) bool {
	for _, r := range n.Lifetimes {
		if r.Start != nil || r.Blank != nil {
			return true
		}
	}
	return false
}

// joiningNode returns the named node, or for "" the first uninitialized controller that is waiting to be added.
func (hist *History) joiningNode(name string) *Node {
	if name != "" {
		return hist.node(name)
	}
	for _, n := range hist.Nodes {
		if n.isWaitingToJoin() && n.dataOrigin().own == nil {
			return n
		}
	}
	return nil
}

// isWaitingToJoin reports whether the node's last process was still waiting to be added when it exited or its log
// ended.
func (n *Node) isWaitingToJoin() bool {
	waits, member := false, false
	for _, m := range n.significant {
		switch {
		case m.Effect == effect.Started:
			waits, member = false, false
		case m.Effect == effect.Waiting:
			waits = !member
		case m.Effect == effect.BecameLeader, m.Effect == effect.BecameCandidate, m.Effect == effect.LogShort,
			m.Effect == effect.Replicating,
			m.Effect == effect.BecameFollower &&
				m.Capture("leader") != "", m.Effect == effect.SeesLeader, m.Effect == effect.Leads:
			waits, member = false, true
		}
	}
	if last := lastLifetime(n); waits && last != nil {
		for _, st := range n.streams {
			if l := len(st.applied); l > 0 && st.applied[l-1].index > maxBootstrapIndex &&
				!st.applied[l-1].at().Add(-n.Offset).Before(last.From) {
				return false
			}
		}
	}
	return waits
}

// dataOrigin records where a node's data came from since it was last uninitialized. A field is nil if no line shows it.
type dataOrigin struct {
	blank  *event.Match // it started without data
	own    *event.Match // it bootstrapped or led a cluster, or started with a member list
	joined *event.Match // it received its data from a leader
}

func (n *Node) dataOrigin() dataOrigin {
	var h dataOrigin
	for _, m := range n.matches {
		switch m.Effect {
		case effect.Founded, effect.BecameLeader, effect.ClusterID:
			if h.joined == nil {
				h.own = m
			}
		case effect.Blank:
			h = dataOrigin{blank: m}
		case effect.Configured:
			if len(parseServers(m.Capture("servers"))) > 0 && h.joined == nil && h.own == nil {
				h.own = m
			}
		case effect.LogShort, effect.BecameFollower:
			if h.blank != nil && h.own == nil && (m.Effect == effect.LogShort || m.Capture("leader") != "") {
				h.joined = m
			}
		}
	}
	return h
}

// leaderHasDataOf reports whether another controller leads the node's cluster and has every entry that the node
// applied.
func (hist *History) leaderHasDataOf(n *Node, members []*Node) bool {
	own := n.dataOrigin().own
	had, known := n.lastIndex(n.Last)
	if !known || n.State == "leader" || own != nil && own.Effect != effect.Configured {
		return false
	}
	for _, o := range members {
		if has, known := o.lastIndex(o.Last); o.State == "leader" && known && has >= had && hist.haveInteracted(o, n) &&
			!hist.inDifferentClusters(o, n) {
			return true
		}
	}
	return false
}

// recipeForExistingData returns the ID of the recipe for j, a joining controller that already has data: reset j if the
// leader has all of that data, and otherwise keep the data.
func (hist *History) recipeForExistingData(j *Node, members []*Node) string {
	if hist.leaderHasDataOf(j, members) {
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

func (hist *History) checkUninitialized(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckUninitialized
	switch h := j.dataOrigin(); {
	case h.own != nil:
		return cite(c.Problem(hist.recipeForExistingData(j, members),
			"%s is already initialized: it bootstrapped a cluster or was a member of one.", j.Name), h.own)
	case h.joined != nil:
		return cite(c.OK("%s started uninitialized and has already joined the cluster.", j.Name), h.joined)
	case h.blank != nil:
		return cite(c.OK("%s is uninitialized and has not bootstrapped a cluster.", j.Name), h.blank)
	}
	return c.Unknown("preflight-list-joiner", "The log from %s does not show whether it is uninitialized.", j.Name)
}

func checkIDs(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckUniqueID
	if j.ID == "" {
		return c.Unknown("preflight-provide-files", "The log from %s does not show its ID.", j.Name)
	}
	for _, m := range members {
		if m.ID == j.ID {
			return cite(c.Problem("preflight-new-id", "%s and %s both have the ID %s.", j.Name, m.Name, j.ID),
				firstStartup(j))
		}
	}
	return cite(c.OK("No other controller in the logs has the ID %s.", j.ID), firstStartup(j))
}

func (hist *History) checkClusterIDs(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckClusterID
	for _, m := range hist.Matches {
		if m.Effect == effect.RefusedCluster {
			return cite(c.Problem(hist.recipeForExistingData(j, members),
				"%s (cluster %s) rejected a peer from cluster %s.",
				m.Node, m.Capture("ours"), m.Capture("theirs")), m)
		}
	}
	if j.ClusterID == "" {
		return c.OK("%s has not logged a cluster ID of its own.", j.Name)
	}
	for _, m := range members {
		if m.ClusterID != "" && m.ClusterID != j.ClusterID {
			return cite(c.Problem(hist.recipeForExistingData(j, members), "%s has the cluster ID %s, but %s has %s.",
				j.Name, j.ClusterID, m.Name, m.ClusterID), firstStartup(j))
		}
	}
	if slices.ContainsFunc(members, func(m *Node) bool { return m.ClusterID == j.ClusterID }) {
		return cite(c.OK("%s has the same cluster ID as the members.", j.Name), firstStartup(j))
	}
	return cite(c.Unknown("", "%s has the cluster ID %s, and the members' logs do not show theirs.",
		j.Name, j.ClusterID), firstStartup(j))
}

func checkVersions(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckVersion
	known := slices.DeleteFunc(slices.Clone(members), func(m *Node) bool { return m.Version == "" })
	if j.Version == "" || len(known) == 0 {
		return c.Unknown("preflight-compare-versions", "The logs do not show the versions of both %s and a member.",
			j.Name)
	}
	for _, m := range known {
		if m.Version != j.Version {
			return cite(c.Problem("preflight-same-version",
				"%s runs %s, but %s runs %s. The cluster would become read-only.",
				j.Name, j.Version, m.Name, m.Version), firstStartup(j))
		}
	}
	if j.Version == "v0.0.0" {
		return cite(c.Unknown("preflight-compare-versions", "All controllers are local builds that report v0.0.0."),
			firstStartup(j))
	}
	return cite(c.OK("All controllers run %s.", j.Version), firstStartup(j))
}

func (hist *History) checkAddress(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckReachable
	for _, m := range hist.Matches {
		dialed := j.Address != "" && m.Node != j.Name && m.Capture("address") == j.Address
		if m.Effect == effect.Unreachable && dialed && hist.laterConnection(m, j) == nil {
			return cite(c.Problem("preflight-test-port", "%s cannot reach %s at %s (%s).",
				m.Node, j.Name, j.Address, m.Capture("why")), m)
		}
	}
	for _, m := range members {
		if j.Address != "" && slices.Contains(m.Addresses, j.Address) {
			return cite(c.Problem("preflight-new-address", "%s and %s both advertise %s.", j.Name, m.Name, j.Address),
				firstStartup(j))
		}
	}
	for _, m := range hist.Matches {
		if m.Effect == effect.PeerConnected && m.Capture("peer") == j.ID && j.ID != "" {
			return cite(c.OK("%s has connected to %s.", m.Node, j.Name), m)
		}
	}
	return c.Unknown("preflight-test-port", "No member has connected to %s yet.", j.Name)
}

// laterConnection returns a later connection to j from the node whose dial failed.
func (hist *History) laterConnection(failed *event.Match, j *Node) *event.Match {
	for _, m := range hist.Matches {
		if m.Effect == effect.PeerConnected && m.Node == failed.Node && m.At.After(failed.At) &&
			m.Capture("peer") == j.ID {
			return m
		}
	}
	return nil
}

func (hist *History) checkCertificates(j *Node) diagnosis.Check {
	c := diagnosis.CheckCertificates
	for _, m := range hist.Matches {
		if m.Effect == effect.Unreachable && m.Capture("why") == "certificate" {
			return cite(c.Problem("preflight-diagnose", "%s rejected the certificate at %s.", m.Node,
				m.Capture("address")), m)
		}
	}
	for _, m := range hist.Matches {
		if m.Effect == effect.PeerConnected && (m.Capture("peer") == j.ID || m.Node == j.Name) {
			return cite(c.OK("A TLS handshake between %s and a peer has succeeded.", j.Name), m)
		}
	}
	return c.Unknown("preflight-provide-files", "The logs do not show whether %s and the members trust each other.",
		j.Name)
}

func (hist *History) checkHealth(members []*Node) diagnosis.Check {
	c := diagnosis.CheckClusterHealth
	var leader string
	var problems []string
	for _, state := range hist.StatesAt(hist.End().Add(-time.Millisecond)) {
		if !slices.ContainsFunc(members, func(m *Node) bool { return m.Name == state.Node }) {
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
	for _, u := range hist.UnreachableMembers() {
		problems = append(problems, u.Reason)
	}
	switch {
	case len(members) == 0:
		return c.Unknown("preflight-list-members", "No member's log was provided, so the cluster's health is unknown.")
	case len(problems) > 0:
		return c.Problem("preflight-diagnose", "The cluster is not healthy: %s.", textutil.And(problems))
	case leader != "":
		return c.OK("The cluster has a leader, %s.", leader)
	case !slices.ContainsFunc(members, func(m *Node) bool { return !m.isWaitingToJoin() }):
		return c.Problem("preflight-initialize-one", "There is no cluster to join: every controller is uninitialized.")
	case !slices.ContainsFunc(members, func(m *Node) bool { return m.isWaitingToJoin() || m.State != "stopped" }):
		return c.Unknown("preflight-list-members", "Every member's log ends with its shutdown.")
	}
	return c.Unknown("preflight-list-members", "The logs do not show a leader at their end.")
}

func (hist *History) checkLogsComplete(j *Node, members []*Node) diagnosis.Check {
	c := diagnosis.CheckLogs
	if len(members) == 0 {
		return c.Unknown("", "Only the log from %s was provided.", j.Name)
	}
	var missing []string
	for _, a := range hist.missingMembers() {
		missing = append(missing, a.describeNeededLog(hist.Begin()))
	}
	for _, n := range append([]*Node{j}, members...) {
		for _, g := range hist.reportableGaps(n) {
			missing = append(missing, g.describeNeededLog())
		}
	}
	if len(missing) > 0 {
		return c.Unknown("", "Missing: %s.", textutil.And(missing))
	}
	return cite(c.OK("The logs from all controllers were provided."), firstStartup(j))
}
