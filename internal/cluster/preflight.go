package cluster

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// Preflight answers whether the nodes of these logs may be joined into one cluster: what must hold before
// "cluster add", each item ok, problem or unknown. candidate names the node that is to join; "" picks one that waits for
// that and holds no data. If none does, the reader has to say who is meant: to take a guess at a member is to advise that
// its data be given up.
func (s *Story) Preflight(candidate string) (joiner string, checks []diagnosis.Check) {
	var members []*Node
	j := s.joiner(candidate)
	for _, n := range s.Nodes {
		if n != j && isController(n) {
			members = append(members, n)
		}
	}
	if j == nil {
		return "", []diagnosis.Check{noJoiner(members)}
	}
	checks = append(checks, s.checkBlank(j, members), checkIDs(j, members), checkNames(j, members), s.checkClusterIDs(j, members), checkVersions(j, members),
		s.checkAddress(j, members), s.checkCertificates(j, members), s.checkHealth(members), s.checkLogs(j, members))
	return j.Name, checks
}

func noJoiner(controllers []*Node) diagnosis.Check {
	var names []string
	for _, n := range controllers {
		names = append(names, n.Name)
	}
	if len(names) == 0 {
		return check("joiner", "unknown", "no log of a controller that could join is here", "give the log of the node that is to join, and of one member", nil)
	}
	return check("joiner", "unknown", "no controller of these logs waits to join a cluster",
		"add its log, or say with --joiner which is meant: "+listed(names), nil)
}

func isController(n *Node) bool {
	for _, r := range n.Runs {
		if r.Start != nil || r.Blank != nil {
			return true
		}
	}
	return false
}

// joiner gives the node of a name; for "" the first that waits to be joined.
func (s *Story) joiner(name string) *Node {
	if name != "" {
		return s.node(name)
	}
	for _, n := range s.Nodes {
		if n.waited() && n.holding().own == nil {
			return n
		}
	}
	return nil
}

// waited says whether a node's last process waited to be joined until it ended or its log does.
func (n *Node) waited() bool {
	waits, member := false, false
	for _, m := range n.telling {
		switch {
		case m.Effect == effect.Started:
			waits, member = false, false
		case m.Effect == effect.Waiting:
			waits = !member
		case m.Effect == effect.BecameLeader, m.Effect == effect.BecameCandidate, m.Effect == effect.LogShort, m.Effect == effect.Replicating,
			m.Effect == effect.BecameFollower && m.Capture("leader") != "", m.Effect == effect.SeesLeader, m.Effect == effect.Leads:
			waits, member = false, true
		}
	}
	if last := lastRun(n); waits && last != nil {
		for _, st := range n.streams {
			if l := len(st.applied); l > 0 && st.applied[l-1].index > ownIndex && !st.applied[l-1].at().Add(-n.Offset).Before(last.From) {
				return false
			}
		}
	}
	return waits
}

// holding is where a node's data come from, since it was last blank: nil for what no line shows.
type holding struct {
	blank  *event.Match // it started without any
	own    *event.Match // it founded a cluster, led one, or started with one's members
	joined *event.Match // another controller gave it what it has
}

func (n *Node) holding() holding {
	var h holding
	for _, m := range n.matches {
		switch m.Effect {
		case effect.Founded, effect.BecameLeader, effect.ClusterID:
			if h.joined == nil {
				h.own = m
			}
		case effect.Blank:
			h = holding{blank: m}
		case effect.Configured:
			if len(servers(m.Capture("servers"))) > 0 && h.joined == nil && h.own == nil { // who founded it stays its founder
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

// copied says whether a node's data came from a cluster that another controller leads, which has all that the node applied.
func (s *Story) copied(n *Node, members []*Node) bool {
	own := n.holding().own
	had, known := n.lastIndex(n.Last)
	if !known || n.State == "leader" || own != nil && own.Effect != effect.Configured {
		return false
	}
	for _, o := range members {
		if has, known := o.lastIndex(o.Last); o.State == "leader" && known && has >= had && s.hadToDo(o, n) && !s.strangers(o, n) {
			return true
		}
	}
	return false
}

// keepData says what is to be done about the data of a node that is to join with an empty directory.
func (s *Story) keepData(j *Node, members []*Node) string {
	if s.copied(j, members) {
		return "the leader has what it applied: keep a copy, take it out of the cluster, and let it join with fresh data"
	}
	return "do not empty it: nothing here shows that another node has its data. Let a new controller join instead, or save this one's data and decide first which cluster is to stay"
}

func check(name, state, says, remedy string, m *event.Match) diagnosis.Check {
	c := diagnosis.Check{Name: name, State: state, Says: says, Remedy: remedy}
	if m != nil {
		c.Source, c.Line = m.Source, m.Line
	}
	return c
}

// checkBlank is the check that the founding case lacked.
func (s *Story) checkBlank(j *Node, members []*Node) diagnosis.Check {
	switch h := j.holding(); {
	case h.own != nil:
		return check("joiner is blank", "problem", j.Name+" has data of its own: it founded a cluster or was in one", s.keepData(j, members), h.own)
	case h.joined != nil:
		return check("joiner is blank", "ok", j.Name+" started blank and was joined already; it is a member", "", h.joined)
	case h.blank != nil:
		return check("joiner is blank", "ok", j.Name+" started without data and did not found a cluster", "", h.blank)
	}
	return check("joiner is blank", "unknown", "the log of "+j.Name+" does not show its start", "give its log from its start on", nil)
}

func checkIDs(j *Node, members []*Node) diagnosis.Check {
	if j.ID == "" {
		return check("ids differ", "unknown", "the id of "+j.Name+" is not in its log", "give its log from its start on", nil)
	}
	for _, m := range members {
		if m.ID == j.ID {
			return check("ids differ", "problem", j.Name+" and "+m.Name+" both have the id "+j.ID,
				"issue a certificate with a SPIFFE id of its own for the joiner", startOf(j))
		}
	}
	return check("ids differ", "ok", "no member has the id "+j.ID+" (by its configuration; the one in the certificate decides)", "", startOf(j))
}

func checkNames(_ *Node, _ []*Node) diagnosis.Check {
	return check("names differ", "unknown", "controller names come from the certificates' common names, which logs do not show",
		`compare, on each controller: openssl x509 -noout -subject -in "${CERT:?the file of identity.cert}"`, nil)
}

func (s *Story) checkClusterIDs(j *Node, members []*Node) diagnosis.Check {
	for _, m := range s.Matches {
		if m.Effect == effect.RefusedCluster {
			return check("cluster ids agree", "problem", m.Node+" refused a peer of another cluster ("+m.Capture("theirs")+", its own is "+m.Capture("ours")+")",
				s.keepData(j, members), m)
		}
	}
	if j.ClusterID == "" {
		return check("cluster ids agree", "ok", j.Name+" shows no cluster id of its own", "", nil)
	}
	for _, m := range members {
		if m.ClusterID != "" && m.ClusterID != j.ClusterID {
			return check("cluster ids agree", "problem", j.Name+" has cluster id "+j.ClusterID+", "+m.Name+" has "+m.ClusterID,
				s.keepData(j, members), startOf(j))
		}
	}
	return check("cluster ids agree", "unknown", j.Name+" founded cluster "+j.ClusterID+"; the members' id is not in their logs", "", startOf(j))
}

func checkVersions(j *Node, members []*Node) diagnosis.Check {
	if j.Version == "" || len(members) == 0 {
		return check("versions agree", "unknown", "a version is missing from the logs", "give the logs from their start on", nil)
	}
	for _, m := range members {
		if m.Version != "" && m.Version != j.Version {
			return check("versions agree", "problem", fmt.Sprintf("%s runs %s, %s runs %s: the cluster would be read-only, or unable to talk", j.Name, j.Version, m.Name, m.Version),
				"install the same release everywhere first", startOf(j))
		}
	}
	says := "all run " + j.Version
	if j.Version == "v0.0.0" {
		return check("versions agree", "unknown", "all are local builds that print v0.0.0", "compare: ziti --version", startOf(j))
	}
	return check("versions agree", "ok", says, "", startOf(j))
}

func (s *Story) checkAddress(j *Node, members []*Node) diagnosis.Check {
	for _, m := range s.Matches {
		if m.Effect == effect.Unreachable && m.Node != j.Name && m.Capture("address") == j.Address && j.Address != "" && s.meets(m, j) == nil {
			return check("joiner can be reached", "problem", m.Node+" cannot reach "+j.Address+" ("+m.Capture("why")+")",
				"correct ctrl.options.advertiseAddress, open the port", m)
		}
	}
	for _, m := range members {
		for _, a := range m.Addresses {
			if a == j.Address && a != "" {
				return check("joiner can be reached", "problem", j.Name+" and "+m.Name+" advertise the same address "+a, "give the joiner an address of its own", startOf(j))
			}
		}
	}
	for _, m := range s.Matches {
		if m.Effect == effect.PeerConnected && m.Capture("peer") == j.ID && j.ID != "" {
			return check("joiner can be reached", "ok", m.Node+" was connected to "+j.Name, "", m)
		}
	}
	if j.Address == "" {
		return check("joiner can be reached", "unknown", "the advertised address of "+j.Name+" is not in the logs", "try from each member whether its port answers", nil)
	}
	return check("joiner can be reached", "unknown", "no member has dialed "+j.Address+" yet", "try from each member whether it answers"+probe(j.Address), nil)
}

// hostPort is the end of an address that can stand in a command as it is.
var hostPort = regexp.MustCompile(`^(?:[a-z]+:)?([A-Za-z0-9][A-Za-z0-9.-]*):(\d{1,5})$`)

// probe gives the command that tries a port.
func probe(address string) string {
	if p := hostPort.FindStringSubmatch(address); p != nil {
		return ": nc -z " + p[1] + " " + p[2]
	}
	return ""
}

// meets gives a later connection between the node of a failed dial and j.
func (s *Story) meets(failed *event.Match, j *Node) *event.Match {
	for _, m := range s.Matches {
		if m.Effect == effect.PeerConnected && m.Node == failed.Node && m.At.After(failed.At) && m.Capture("peer") == j.ID {
			return m
		}
	}
	return nil
}

func (s *Story) checkCertificates(j *Node, _ []*Node) diagnosis.Check {
	for _, m := range s.Matches {
		if m.Effect == effect.Unreachable && m.Capture("why") == "certificate" {
			return check("certificates are accepted", "problem", m.Node+" refuses the certificate at "+m.Capture("address"), "see zlog diagnose for the reason", m)
		}
	}
	for _, m := range s.Matches {
		if m.Effect == effect.PeerConnected && (m.Capture("peer") == j.ID || m.Node == j.Name) {
			return check("certificates are accepted", "ok", "a mesh connection with "+j.Name+" was made", "", m)
		}
	}
	return check("certificates are accepted", "unknown", "no connection with "+j.Name+" was tried yet",
		"check: openssl verify, and openssl x509 -noout -dates -ext subjectAltName", nil)
}

func (s *Story) checkHealth(members []*Node) diagnosis.Check {
	end := s.End()
	var leader *Node
	var bad []string
	for _, st := range s.At(end.Add(-time.Millisecond)) {
		for _, m := range members {
			if st.Node != m.Name {
				continue
			}
			switch st.Role {
			case "leader":
				leader = m
			case "candidate", "gone":
				bad = append(bad, m.Name+" is "+st.Role)
			}
		}
	}
	for _, u := range s.Unreached() {
		bad = append(bad, u.Reason)
	}
	stopped, waiting := 0, 0
	for _, m := range members {
		switch {
		case m.waited():
			waiting++
		case m.State == "stopped":
			stopped++
		}
	}
	switch {
	case len(members) == 0:
		return check("cluster is healthy", "unknown", "no member's log is here", "give the members' logs", nil)
	case len(bad) > 0:
		return check("cluster is healthy", "problem", strings.Join(bad, ", "), "see zlog diagnose; mend the cluster before a join", nil)
	case leader != nil:
		return check("cluster is healthy", "ok", leader.Name+" leads", "", nil)
	case waiting == len(members):
		return check("cluster is healthy", "problem", "there is no cluster yet: every other controller of these logs waits for one, too",
			"initialise exactly one controller, and add the others to it", nil)
	case stopped == len(members):
		return check("cluster is healthy", "unknown", "every member's log ends with its shutdown", "start the members first", nil)
	}
	return check("cluster is healthy", "unknown", "no leader is named at the end of the logs", "run: ziti agent cluster list", nil)
}

func (s *Story) checkLogs(j *Node, members []*Node) diagnosis.Check {
	if len(members) == 0 {
		return check("all logs are here", "unknown", "only the log of "+j.Name+" is here", "give the members' logs, too", nil)
	}
	var missing []string
	for _, a := range s.absent() {
		missing = append(missing, a.need(s.Begin()))
	}
	for _, n := range append([]*Node{j}, members...) {
		for _, g := range s.gapsOf(n) {
			missing = append(missing, g.need())
		}
	}
	if len(missing) > 0 {
		return check("all logs are here", "unknown", "missing: "+listed(missing), "give them too; the answer rests on what is here", nil)
	}
	return check("all logs are here", "ok", fmt.Sprintf("%d controllers, none is only spoken of", len(members)+1), "", startOf(j))
}
