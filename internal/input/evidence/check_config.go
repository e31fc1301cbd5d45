package evidence

import (
	"cmp"
	"slices"
	"strconv"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Versions, in the form that release returns.
const (
	noMinClusterSizeSince = 102
	clusterSectionSince   = 104 // earlier versions read "raft" instead
)

// clusterSections returns the cluster section that the node's version reads and the one that it ignores. Either may be
// nil.
func (n *Node) clusterSections() (used, ignored *ClusterSection) {
	switch version := majorMinorNumber(n.Version); {
	case version == 0:
		return cmp.Or(n.Cluster, n.Raft), nil
	case version >= clusterSectionSince:
		return n.Cluster, n.Raft
	}
	return n.Raft, n.Cluster
}

// clustered reports whether the node runs as a member of a cluster.
func (n *Node) clustered() bool {
	used, _ := n.clusterSections()
	return used != nil
}

func (n *Node) citeSection(section *ClusterSection) Citation {
	return Citation{Position{n.Source, section.Line}, KindConfig, n.Name, section.Name + ":"}
}

func (r *Report) checkConfig(n *Node) {
	if n.Kind != diagnosis.Controller {
		return
	}
	used, ignored := n.clusterSections()
	switch {
	case used != nil:
		if majorMinorNumber(n.Version) > 0 {
			r.add(n.newOutcome(SectionIgnored, n.citeSection(used)))
		}
		r.checkClusterSettings(n, used)
	case ignored != nil:
		o := n.newOutcome(SectionIgnored, n.citeSection(ignored))
		if n.DB.Value != "" {
			o.Cited = append(o.Cited, n.cite(n.DB))
		}
		expected := map[string]string{"raft": "cluster", "cluster": "raft"}[ignored.Name]
		o.fail("section", ignored.Name, "expected", expected, "version", n.Version, "db", n.DB.Value)
		r.add(o)
	}
	r.checkAPIAddress(n)
}

func (r *Report) checkClusterSettings(n *Node, section *ClusterSection) {
	o := n.newOutcome(SettingMissing, n.citeSection(section))
	var missing []string
	if section.DataDir.Value == "" {
		missing = append(missing, section.Name+".dataDir")
	}
	if n.Advertise.Value == "" {
		missing = append(missing, "ctrl.options.advertiseAddress")
		if n.CtrlLine > 0 {
			o.Cited = append(o.Cited, Citation{Position{n.Source, n.CtrlLine}, KindConfig, n.Name, "ctrl:"})
		}
	}
	if len(missing) > 0 {
		o.fail("section", section.Name, "missing", textutil.Or(missing), "settings", textutil.And(missing))
	}
	r.add(o)
}

func (r *Report) checkAPIAddress(n *Node) {
	if n.APIAddress.Value == "" || n.APIAddress.usesEnvVar() ||
		slices.ContainsFunc(n.ClientAddresses, Setting.usesEnvVar) {
		return
	}
	o := n.newOutcome(APIAddress, n.cite(n.APIAddress))
	var bound []string
	for _, address := range n.ClientAddresses {
		bound = append(bound, address.Value)
		o.Cited = append(o.Cited, n.cite(address))
	}
	if !slices.Contains(bound, n.APIAddress.Value) {
		o.fail("address", n.APIAddress.Value, "bound", textutil.And(bound))
	}
	r.add(o)
}

// selfBootstrapOutcome returns an outcome that is failed if the db or minClusterSize setting would make n bootstrap its
// own cluster when it starts without data. The second result is false if that is unknown; the outcome is then failed
// only if db makes a join unsafe. Such a setting is harmless on the first controller and on an established member.
func (n *Node) selfBootstrapOutcome() (Outcome, bool) {
	section, _ := n.clusterSections()
	if section == nil {
		return Outcome{}, false
	}
	o := n.newOutcome(SelfBootstrap, n.citeSection(section))
	o.addValues("section", section.Name, "address", n.Advertise.Value)
	size, err := strconv.Atoi(section.MinClusterSize.Value)
	version := majorMinorNumber(n.Version)
	// 1.1 bootstraps only once minClusterSize is met, with or without db (v1.1.15, controller/raft/raft.go).
	readsSize := section.Name == "raft" && version < noMinClusterSizeSince
	switch {
	case n.DB.Value != "" && (version == 0 || !readsSize):
		o.Cited = append([]Citation{n.cite(n.DB)}, o.Cited...)
		o.fail("setting", "db")
		mayAwaitPeers := section.MinClusterSize.Line > 0 && (err != nil || size >= 2)
		if readsSize && mayAwaitPeers {
			return o, false // 1.2 and 1.3 would bootstrap, but 1.1 may not
		}
	case !readsSize || err == nil && size >= 2:
	case err == nil:
		o.Cited = []Citation{n.cite(section.MinClusterSize)}
		o.fail("setting", "minClusterSize", "size", section.MinClusterSize.Value)
	case version > 0 && section.MinClusterSize.Line == 0:
		o.fail("setting", "minClusterSize")
	default:
		return o, false
	}
	return o, true
}

// checkSelfBootstrap reports the setting that made a joining controller bootstrap a separate cluster.
func (r *Report) checkSelfBootstrap() {
	others := map[memberKey][]*MemberList{} // by the leader of the other cluster
	for _, pair := range r.splitClusterPairs() {
		for i, list := range pair {
			for _, key := range list.leader().keys() {
				others[key] = append(others[key], pair[1-i])
			}
		}
	}
	for _, n := range r.Nodes {
		o, known := n.selfBootstrapOutcome()
		if !known || r.isEstablishedVoter(n) {
			continue
		}
		joining := slices.ContainsFunc(r.logs.Joining, n.HasNameOrAddress)
		if key, ok := n.memberKey(); ok && len(r.logs.Joining) == 0 && len(others[key]) > 0 {
			joining = true
			o.addValues("other", r.memberName(*others[key][0].leader()))
		}
		if joining {
			r.add(o)
		}
	}
}
