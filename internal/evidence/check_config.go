package evidence

import (
	"cmp"
	"slices"
	"strconv"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// Versions, in the form that release returns.
const (
	noMinClusterSizeSince = 102
	clusterSectionSince   = 104 // earlier versions read "raft" instead
)

// sections returns the cluster section that the node's version reads and the one that it ignores. Either may be nil.
func (n *Node) sections() (used, ignored *ClusterSection) {
	switch version := release(n.Version); {
	case version == 0:
		return cmp.Or(n.Cluster, n.Raft), nil
	case version >= clusterSectionSince:
		return n.Cluster, n.Raft
	}
	return n.Raft, n.Cluster
}

// clustered reports whether the node runs as a member of a cluster.
func (n *Node) clustered() bool {
	used, _ := n.sections()
	return used != nil
}

func (n *Node) citeSection(section *ClusterSection) Citation {
	return Citation{Position{n.Source, section.Line}, KindConfig, n.Name, section.Name + ":"}
}

func (r *Report) checkConfig(n *Node) {
	if n.Kind != diagnosis.Controller {
		return
	}
	used, ignored := n.sections()
	switch {
	case used != nil:
		if release(n.Version) > 0 {
			r.add(n.outcome(SectionIgnored, n.citeSection(used)))
		}
		r.checkClusterSettings(n, used)
	case ignored != nil:
		o := n.outcome(SectionIgnored, n.citeSection(ignored))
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
	o := n.outcome(SettingMissing, n.citeSection(section))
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
	if n.APIAddress.Value == "" || n.APIAddress.variable() || slices.ContainsFunc(n.ClientAddresses, Setting.variable) {
		return
	}
	o := n.outcome(APIAddress, n.cite(n.APIAddress))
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

// selfBootstrap checks whether a node would bootstrap a cluster of its own when it starts without data. It returns
// false if that is unknown. The setting is harmless on the first controller and on an established member.
func (n *Node) selfBootstrap() (Outcome, bool) {
	section, _ := n.sections()
	if section == nil {
		return Outcome{}, false
	}
	o := n.outcome(SelfBootstrap, n.citeSection(section))
	o.set("section", section.Name, "address", n.Advertise.Value)
	size, err := strconv.Atoi(section.MinClusterSize.Value)
	version := release(n.Version)
	switch readsSize := section.Name == "raft" && version < noMinClusterSizeSince; {
	case n.DB.Value != "":
		o.Cited = append([]Citation{n.cite(n.DB)}, o.Cited...)
		o.fail("setting", "db")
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

// checkSelfBootstrap explains why a controller that was to join a cluster has its own.
func (r *Report) checkSelfBootstrap() {
	splits := r.splits()
	for _, n := range r.Nodes {
		o, known := n.selfBootstrap()
		if !known || r.established(n) {
			continue
		}
		joining := slices.ContainsFunc(r.logs.Joining, n.Called)
		for _, pair := range splits {
			for i, list := range pair {
				if len(r.logs.Joining) == 0 && n.is(*list.leader()) {
					joining = true
					o.set("other", r.memberName(*pair[1-i].leader()))
				}
			}
		}
		if joining {
			r.add(o)
		}
	}
}

// established reports whether a list shows the node as one of several voters, and none shows it as the only voter.
func (r *Report) established(n *Node) bool {
	member := false
	for _, list := range r.set.memberLists {
		if row := list.find(n.is); row != nil && row.Voter {
			if len(list.voters()) == 1 {
				return false
			}
			member = true
		}
	}
	return member
}
