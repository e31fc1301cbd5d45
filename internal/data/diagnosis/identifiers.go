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
	Host string `json:"host,omitempty" text:"log"` // as the journal or syslog names it

	// These are set only if the log has the ID of a run. Such a controller is the only one of its network, and its
	// routers all reconnect after a start.
	TrustDomains []string `json:"trust_domains,omitempty" text:"log"` // those generated from its root CA
	Routers      []string `json:"routers,omitempty" text:"log"`       // the IDs of the first that connected
}

// ShowStandalone reports whether a belongs to a controller that is the only one of its network.
func (a Identifiers) ShowStandalone() bool { return len(a.TrustDomains)+len(a.Routers) > 0 }

// Match reports whether a and b show one controller. A common trust domain does not, since networks can share a CA.
func (a Identifiers) Match(b Identifiers) bool {
	return textutil.Intersect(a.Routers, b.Routers) && !a.hostsDiffer(b)
}

// NetworksDiffer reports whether a and b can be compared, and have neither a trust domain nor a router in common. One
// of the two may change, because a repair can replace the root CA or re-create the routers.
func (a Identifiers) NetworksDiffer(b Identifiers) bool {
	if textutil.Intersect(a.TrustDomains, b.TrustDomains) || textutil.Intersect(a.Routers, b.Routers) {
		return false
	}

	haveDomains := len(a.TrustDomains) > 0 && len(b.TrustDomains) > 0
	haveRouters := len(a.Routers) > 0 && len(b.Routers) > 0
	return haveDomains || haveRouters
}

// hostsDiffer allows for a domain after either name, which syslog may add.
func (a Identifiers) hostsDiffer(b Identifiers) bool {
	x, y := strings.ToLower(a.Host)+".", strings.ToLower(b.Host)+"."
	return a.Host != "" && b.Host != "" && !strings.HasPrefix(x, y) && !strings.HasPrefix(y, x)
}

// LaterRunIn returns the name that n has among the nodes of later logs, if n is a controller with a new ID for each
// run. That is the only node with its ID or its routers or, failing that, the only such controller, if it is named
// after the same host or file. Otherwise it returns "".
func (n *Node) LaterRunIn(later []Node) string {
	if !IsRunID(n.ID) {
		return ""
	}

	runs := generic.Filter(later, func(o Node) bool { return IsRunID(o.ID) })
	same := generic.Filter(runs, func(o Node) bool { return o.ID == n.ID || n.Identifiers.Match(o.Identifiers) })
	if len(same) == 1 {
		return same[0].Name
	}
	if len(runs) != 1 || n.CannotBe(runs[0].Name, runs) {
		return ""
	}

	earlierName, _, _ := strings.Cut(n.Name, " (")
	if laterName, _, _ := strings.Cut(Unmarked(runs[0].Name), " ("); laterName != earlierName {
		return ""
	}
	return runs[0].Name
}

// CannotBe reports whether the named node of later logs is on another host or in another network than n.
func (n *Node) CannotBe(name string, later []Node) bool {
	i := slices.IndexFunc(later, func(o Node) bool { return o.Name == name })
	if i < 0 || n.ID != "" && n.ID == later[i].ID {
		return false
	}
	return n.Identifiers.hostsDiffer(later[i].Identifiers) || n.Identifiers.NetworksDiffer(later[i].Identifiers)
}
