package evidence

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
)

// JoinCheck is a preflight check. If Failure is set, its text and steps come from that outcome's diagnosis.
type JoinCheck struct {
	diagnosis.Check
	Failure *Outcome
}

// Controllers returns the controllers whose configuration was provided.
func (r *Report) Controllers() []*Node {
	return slices.DeleteFunc(slices.Clone(r.Nodes), func(n *Node) bool { return n.Kind != diagnosis.Controller })
}

// JoiningController returns the controller that is about to join the cluster: the only one that the member lists omit,
// show as a non-voter or show as uninitialized. It returns nil unless there is exactly one.
func (r *Report) JoiningController() *Node {
	controllers := r.Controllers()
	listed := func(n *Node) bool {
		return slices.ContainsFunc(r.set.memberLists,
			func(l *MemberList) bool { return l.find(n.matchesMember) != nil })
	}
	if !slices.ContainsFunc(r.set.memberLists, func(l *MemberList) bool { return len(l.voters()) > 0 }) {
		return uniqueMatch(controllers, func(n *Node) bool { return r.uninitializedList(n) != nil })
	}
	return cmp.Or(
		uniqueMatch(controllers, func(n *Node) bool { return !listed(n) }),
		uniqueMatch(controllers, func(n *Node) bool { return !r.isVoter(n) }))
}

// ClusterLeaderCitations returns the row of the leader of each separate cluster in the member lists.
func (r *Report) ClusterLeaderCitations() []Citation {
	var clusters []*MemberList
	var leaders []Citation
	for _, list := range r.set.memberLists {
		known := slices.ContainsFunc(clusters, func(other *MemberList) bool {
			return slices.ContainsFunc(other.Members, func(a Member) bool {
				return a.Voter && list.find(func(b Member) bool { return b.Voter && b.Address == a.Address }) != nil
			})
		})
		if leader := list.leader(); leader != nil && !known {
			clusters = append(clusters, list)
			leaders = append(leaders, r.citeMember(list, *leader))
		}
	}
	return leaders
}

// NodeFromLog returns a node for a controller of which only the log was provided.
func NodeFromLog(logged diagnosis.Node) *Node {
	c := &Config{Kind: diagnosis.Controller, Advertise: Setting{Value: logged.Address}, Identities: []*Identity{{}}}
	return &Node{Config: c, Name: logged.Name, ID: logged.ID, Version: logged.Version}
}

// CheckJoin checks whether a controller can join the cluster that the other files describe.
func (r *Report) CheckJoin(n *Node) []JoinCheck {
	j := &joinChecker{Report: r, node: n}
	for _, list := range r.set.memberLists {
		if slices.ContainsFunc(list.Members, func(m Member) bool { return m.Voter && !n.matchesMember(m) }) {
			j.lists = append(j.lists, list)
		}
	}

	j.checkUninitialized()
	j.checkConfig()
	j.checkID()
	j.checkVersion()
	j.checkAddress()
	j.checkCertificates()
	j.checkCluster()
	return j.checks
}

// joinChecker is the state of one CheckJoin call.
type joinChecker struct {
	*Report
	node   *Node
	lists  []*MemberList // of the cluster to be joined
	checks []JoinCheck
}

func (j *joinChecker) record(c diagnosis.Check, at Position) {
	c.Source, c.Line = at.Source, at.Line
	j.checks = append(j.checks, JoinCheck{Check: c})
}

func (j *joinChecker) recordFailure(name diagnosis.CheckName, o Outcome) {
	j.record(name.Problem("", "%s", o.Check), o.Cited[0].Position)
	j.checks[len(j.checks)-1].Failure = &o
}

// recordFailures records the failures of some checks that concern the given nodes, and reports whether there were any.
func (j *joinChecker) recordFailures(name diagnosis.CheckName, nodes []*Node, checks ...Check) bool {
	before := len(j.checks)
	for _, o := range j.Outcomes {
		concerned := nodes == nil ||
			slices.ContainsFunc(nodes, func(n *Node) bool { return slices.Contains(o.Nodes, n.Name) })
		if o.Failed && concerned && slices.Contains(checks, o.Check) {
			j.recordFailure(name, o)
		}
	}
	return len(j.checks) > before
}

// findPassedCheck returns the position of the first line cited by a passing outcome of check for n, and reports whether
// there is such an outcome.
func (j *joinChecker) findPassedCheck(check Check, n *Node) (Position, bool) {
	for _, o := range j.Outcomes {
		if o.Check == check && !o.Failed && o.Nodes[0] == n.Name {
			return o.Cited[0].Position, true
		}
	}
	return Position{}, false
}

// uninitializedList returns the node's own member list if it has no voters.
func (r *Report) uninitializedList(n *Node) *MemberList {
	return uniqueMatch(r.set.memberLists, func(l *MemberList) bool {
		return len(l.voters()) == 0 && n.HasNameOrAddress(l.Owner)
	})
}

func (j *joinChecker) checkUninitialized() {
	c := diagnosis.CheckUninitialized
	name := j.node.Name
	var member *Position
	for _, list := range j.set.memberLists {
		row := list.find(j.node.matchesMember)
		if row == nil || !row.Voter {
			continue
		}
		member = &Position{list.Source, row.Line}
		if len(list.voters()) == 1 || len(j.ClusterLeaderCitations()) > 1 {
			j.record(c.Problem("preflight-keep-data", "%s is already initialized and has its own cluster.", name),
				*member)
			return
		}
	}

	switch own := j.uninitializedList(j.node); {
	case own != nil:
		j.record(c.OK("%s is uninitialized: its member list has no voters.", name), own.Position)
	case member != nil:
		j.record(c.OK("%s is already a member of the cluster.", name), *member)
	default:
		j.record(c.Unknown("preflight-list-joiner", "The input does not show whether %s is still uninitialized.", name),
			Position{})
	}
}

func (j *joinChecker) checkConfig() {
	n := j.node
	if n.Source == "" {
		j.record(diagnosis.CheckNoBootstrap.Unknown("preflight-provide-files",
			"Without its configuration, it is unknown whether %s would bootstrap its own cluster.", n.Name), Position{})
		return
	}

	// A controller must run the cluster's version, so assume that one if its own is unknown.
	assumed := *n
	j.forEachOtherMember(func(m Member, _ Position) { assumed.Version = cmp.Or(assumed.Version, m.Version) })
	if !assumed.clustered() {
		assumed.Version = n.Version
	}

	switch o, known := assumed.selfBootstrapOutcome(); {
	case o.Failed:
		j.recordFailure(diagnosis.CheckNoBootstrap, o)
	case known:
		j.record(diagnosis.CheckNoBootstrap.OK("%s is not configured to bootstrap its own cluster.", n.Name),
			o.Cited[0].Position)
	case n.clustered():
		j.record(diagnosis.CheckNoBootstrap.Unknown("preflight-min-cluster-size",
			"If %s runs 1.1, it bootstraps its own cluster unless raft.minClusterSize is 2 or more.", n.Name),
			o.Cited[0].Position)
	}

	at, valid := j.findPassedCheck(SettingMissing, n)
	switch {
	case j.recordFailures(diagnosis.CheckConfig, []*Node{n}, SectionIgnored, SettingMissing, APIAddress):
	case valid:
		j.record(diagnosis.CheckConfig.OK("%s has the settings that clustering requires.", n.Name), at)
	default:
		j.record(diagnosis.CheckConfig.Problem("preflight-enable-clustering",
			"%s is configured to run standalone and cannot join a cluster.", n.Name),
			Position{n.Source, max(n.DB.Line, 1)})
	}
}

// forEachOtherMember calls visit for the rows of the other controllers in the cluster's lists.
func (j *joinChecker) forEachOtherMember(visit func(Member, Position)) {
	for _, list := range j.lists {
		for _, m := range list.Members {
			if !j.node.matchesMember(m) {
				visit(m, Position{list.Source, m.Line})
			}
		}
	}
}

func (j *joinChecker) checkID() {
	c := diagnosis.CheckUniqueID
	n := j.node
	peers := slices.DeleteFunc(j.peers(n), func(p *Node) bool { return p.ID == "" })

	var holder Member
	var at Position
	j.forEachOtherMember(func(m Member, position Position) {
		if m.ID == n.meshID() {
			holder = m
			at = position
		}
	})

	switch {
	case holder.ID != "":
		j.record(c.Problem("preflight-new-id", "%s has the ID %s of the member at %s, which adding it would remove.",
			n.Name, holder.ID, holder.Address), at)
	case j.recordFailures(c, []*Node{n}, DuplicateID):
	case n.ID == "" || len(j.lists) == 0 && len(peers) == 0:
		j.record(c.Unknown("preflight-provide-files", "The input does not show whether the ID of %s is unique.",
			n.Name), Position{})
	case len(j.lists) > 0:
		j.record(c.OK("No other member has the ID %s.", n.meshID()), j.lists[0].Position)
	default:
		j.record(c.OK("No other provided certificate has the ID %s.", n.meshID()), n.citeID().Position)
	}

	c = diagnosis.CheckUniqueName
	leaf := n.Identities[0].Client.leaf()
	switch same := slices.IndexFunc(peers, func(p *Node) bool { return p.ID == n.ID }); {
	case leaf == nil || len(peers) == 0:
		j.record(c.Unknown("preflight-provide-files",
			"Comparing common names requires the certificates of %s and a member.", n.Name), Position{})
	case same >= 0:
		j.record(c.Problem("preflight-new-id", "%s and %s both have the common name %s.", n.Name, peers[same].Name,
			n.ID), leaf.Position)
	default:
		j.record(c.OK("No other provided certificate has the common name %s.", n.ID), leaf.Position)
	}
}

func (j *joinChecker) checkVersion() {
	c := diagnosis.CheckVersion
	n := j.node

	var other Member
	var at Position
	compare := func(m Member, position Position) {
		if m.Version != "" && (other.Version == "" || other.Version == n.Version) {
			other = m
			at = position
		}
	}
	j.forEachOtherMember(compare)
	for _, p := range j.peers(n) {
		compare(Member{ID: p.Name, Version: p.Version}, Position{})
	}

	version := majorMinorNumber(other.Version)
	switch {
	case n.Version != "" && other.Version != "" && n.Version != other.Version:
		j.record(c.Problem("preflight-same-version", "%s runs %s, but %s runs %s. The cluster would become read-only.",
			n.Name, n.Version, other.ID, other.Version), at)
	case majorMinorNumber(n.Version) > 0 && version > 0:
		j.record(c.OK("All controllers run %s.", n.Version), at)
	case n.Clustered() && !(&Node{Config: n.Config, Version: other.Version}).clustered():
		section := cmp.Or(n.Cluster, n.Raft)
		j.record(c.Problem("preflight-same-version", "The cluster runs %s, which ignores the %s section that %s has.",
			other.Version, section.Name, n.Name), Position{n.Source, section.Line})
	case version > 0:
		j.record(c.Unknown("preflight-compare-versions", "The cluster runs %s, and the version of %s is unknown.",
			other.Version, n.Name), at)
	default:
		j.record(c.Unknown("preflight-compare-versions",
			"The input does not show the versions of both %s and a member.", n.Name), at)
	}
}

func (j *joinChecker) checkCertificates() {
	c := diagnosis.CheckCertificates
	n := j.node
	all := append(j.peers(n), n)
	at, _ := j.findPassedCheck(Untrusted, n)
	_, identified := j.findPassedCheck(SPIFFEID, n)
	trusted := identified && len(all) > 1 && !slices.ContainsFunc(all, func(n *Node) bool {
		_, ok := j.findPassedCheck(Untrusted, n)
		return !ok
	})

	failed := j.recordFailures(c, all, Expired, NotYetValid, SPIFFEID, Untrusted)
	switch id := n.Identities[0]; {
	case id.hasOneKey && id.Client.leaf().hasOtherKeyThan(id.Server.leaf()):
		j.record(c.Problem("preflight-match-keys",
			"The client and server certificates of %s have different public keys, but share one private key setting.",
			n.Name), Position{n.Source, id.Server.Line})
	case failed:
	case trusted:
		j.record(c.OK("The certificates are valid, and %s and the members trust each other's CA.", n.Name), at)
	default:
		j.record(c.Unknown("preflight-provide-files",
			"Checking trust requires the configurations, certificates and CA bundles of %s and a member.", n.Name),
			Position{})
	}

	c = diagnosis.CheckSANs
	switch at, covered := j.findPassedCheck(HostNotInSANs, n); {
	case n.Source == "" || j.recordFailures(c, all, HostNotInSANs):
	case covered:
		j.record(c.OK("The server certificate of %s covers its advertised address.", n.Name), at)
	default:
		j.record(c.Unknown("preflight-provide-files",
			"The input does not show whether the server certificate of %s covers its advertised address.", n.Name),
			Position{})
	}
}

func (j *joinChecker) checkCluster() {
	c := diagnosis.CheckClusterHealth
	if j.recordFailures(c, nil, NoLeader, VoterDisconnected) {
		return
	}

	// The joining controller appears in a list once it is connected. Its version has its own check.
	versions := map[string]bool{"": true}
	j.forEachOtherMember(func(m Member, _ Position) { versions[m.Version] = true })
	if len(versions) > 2 && j.recordFailures(c, nil, MixedVersions) {
		return
	}

	for _, list := range j.lists {
		if leader := list.leader(); leader != nil &&
			list.find(func(m Member) bool { return m.Voter && !m.Connected }) == nil {
			j.record(c.OK("The cluster has a leader, %s, and all voters are connected.", j.memberName(*leader)),
				Position{list.Source, leader.Line})
			return
		}
	}
	j.record(c.Unknown("preflight-list-members", "Checking the cluster's health requires the leader's member list."),
		Position{})
}
