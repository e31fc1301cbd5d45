package diagnosis

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// Identifiers tell apart controllers that have no lasting ID. Their names cannot, because every default installation
// has the same files and containers.
type Identifiers struct {
	Host string `json:"host,omitempty"` // as the journal or syslog names it

	// These are set only if the log has the ID of a run. Such a controller is the only one of its network, and its
	// routers all reconnect after a start.
	TrustDomains []string `json:"trust_domains,omitempty"` // those generated from its root CA
	Routers      []string `json:"routers,omitempty"`       // the IDs of the first that connected
}

// Match reports whether a and b show one controller. If they neither match nor conflict, they leave that open.
func (a Identifiers) Match(b Identifiers) bool { return a.shareNetwork(b) && !a.hostsDiffer(b) }

// Conflict reports whether a and b show two controllers.
func (a Identifiers) Conflict(b Identifiers) bool { return a.hostsDiffer(b) || a.NetworksDiffer(b) }

// NetworksDiffer reports whether a and b show the controllers of two networks. A controller that was installed again on
// its host does not count as another.
func (a Identifiers) NetworksDiffer(b Identifiers) bool {
	haveDomains := len(a.TrustDomains) > 0 && len(b.TrustDomains) > 0
	haveRouters := len(a.Routers) > 0 && len(b.Routers) > 0
	return (haveDomains || haveRouters) && !a.shareNetwork(b) && !a.shareHost(b)
}

// shareNetwork needs only one sign, because a repair may replace the root CA or re-create the routers.
func (a Identifiers) shareNetwork(b Identifiers) bool {
	return textutil.Intersect(a.TrustDomains, b.TrustDomains) || textutil.Intersect(a.Routers, b.Routers)
}

// shareHost ignores the names that many hosts have. Docker's journald driver logs that of the container.
func (a Identifiers) shareHost(b Identifiers) bool {
	isDefault := strings.HasPrefix(a.Host, "localhost") || strings.Contains(a.Host, "ziti-controller")
	return a.Host != "" && b.Host != "" && !isDefault && !a.hostsDiffer(b)
}

// hostsDiffer allows for a domain after either name, which syslog may add.
func (a Identifiers) hostsDiffer(b Identifiers) bool {
	x, y := a.Host+".", b.Host+"."
	return a.Host != "" && b.Host != "" && !strings.HasPrefix(x, y) && !strings.HasPrefix(y, x)
}

// LaterRunIn returns the name that n has among the nodes of later logs, if n is a controller with a new ID for each
// run. That is the only node with its identifiers or, failing that, the only such controller, if it is named after the
// same host or file. Otherwise it returns "".
func (n *Node) LaterRunIn(later []Node) string {
	runs := generic.Filter(later, func(o Node) bool { return IsRunID(o.ID) })
	if same := generic.Filter(runs, func(o Node) bool { return n.Identifiers.Match(o.Identifiers) }); len(same) == 1 {
		return same[0].Name
	}
	if !IsRunID(n.ID) || len(runs) != 1 || n.Identifiers.Conflict(runs[0].Identifiers) {
		return ""
	}

	earlierName, _, _ := strings.Cut(n.Name, " (")
	if laterName, _, _ := strings.Cut(runs[0].Name, " ("); laterName != earlierName {
		return ""
	}
	return runs[0].Name
}

// IsOtherThan reports whether the node of later logs that has a name is another controller than n.
func (n *Node) IsOtherThan(name string, later []Node) bool {
	return slices.ContainsFunc(later, func(o Node) bool { return o.Name == name && n.Identifiers.Conflict(o.Identifiers) })
}
