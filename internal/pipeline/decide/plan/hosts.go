package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
)

// nameHosts names the hosts of each step as well as the logs allow.
func (d *draft) nameHosts() {
	places := map[string]bool{}
	for _, st := range d.Remediation {
		if place := st.RunOn.Place; place != "" {
			places[cmp.Or(string(d.set.RunOnKind(place)), place)] = true
		}
	}
	for i := range d.Remediation {
		st := &d.Remediation[i]
		on := st.RunOn
		if d.meansOwnNodes(on.Place, len(places) > 1) {
			on.Place, on.Hosts = listNames(d.Nodes), slices.Clone(d.Nodes)
		}
		st.SetRunOn(d.withoutFileName(on))
	}
}

// meansOwnNodes reports whether a place, such as "the router's host", stands for the nodes of the finding.
func (d *draft) meansOwnNodes(place string, hasOtherPlaces bool) bool {
	if d.set.MeansAffectedNode(place) {
		return len(d.Nodes) > 0
	}
	if len(d.Nodes) != 1 {
		return false
	}
	if inventory.IsLoopback(place) {
		return true
	}
	kind := d.set.RunOnKind(place)
	if kind == "" || hasOtherPlaces { // the reader needs the roles to tell the places apart
		return false
	}
	return slices.ContainsFunc(d.nodes, func(n diagnosis.Node) bool { return n.Name == d.Nodes[0] && n.Kind == kind })
}

// withoutFileName keeps the name of a log file from being presented as that of a host.
func (d *draft) withoutFileName(on diagnosis.RunOn) diagnosis.RunOn {
	i := slices.IndexFunc(d.nodes, func(n diagnosis.Node) bool { return n.Name == on.Place })
	hasNoID := i >= 0 && d.nodes[i].ID == ""
	isUnnamed := hasNoID || d.set.MeansAffectedNode(on.Place)
	switch {
	case isUnnamed && len(d.nodes) < 2:
		return diagnosis.RunOn{Manner: on.Manner}
	case i >= 0 && d.set.IsGenericName(on.Place):
		return diagnosis.RunOn{Place: "the " + on.Place, Manner: on.Manner}
	}
	return on
}

// onlyNodeNamedAfterFile returns the only node if nothing but its source gives it a name, or else nil.
func (d *draft) onlyNodeNamedAfterFile() *diagnosis.Node {
	if len(d.nodes) != 1 || d.nodes[0].ID != "" {
		return nil
	}
	n := &d.nodes[0]
	if known := d.Finding.Scope.History.Node(n.Name); known != nil && known.ZitiName != "" {
		return nil
	}
	namesIt := func(source string) bool { return strings.Contains(source, n.Name) }
	if n.Name != diagnosis.ThisNode && !slices.ContainsFunc(n.Sources, namesIt) {
		return nil
	}
	return n
}

// maxNamed is how many names a step lists before it counts the rest.
const maxNamed = 3

func listNames(names []string) string { return textutil.AndAtMost(names, maxNamed, "others") }
