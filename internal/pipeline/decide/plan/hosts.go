package plan

import (
	"cmp"
	"slices"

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
		if transportAddress().MatchString(on.Place) {
			on.Place = "the node at " + on.Place
		}
		st.SetRunOn(d.withoutFileName(on))
	}
}

// transportAddress matches the address that stands for a node without a log, such as tls:ctrl3:6262.
var transportAddress = textutil.LazyRegexp(`^[a-z]+:\S+:\d+$`)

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
	switch {
	case i >= 0 && d.nodes[i].Nameless, len(d.nodes) < 2 && d.set.MeansAffectedNode(on.Place):
		return diagnosis.RunOn{Manner: on.Manner}
	case i >= 0 && d.set.IsGenericName(on.Place):
		return diagnosis.RunOn{Place: "the " + on.Place, Manner: on.Manner}
	}
	return on
}

// maxNamed is how many names a step lists before it counts the rest.
const maxNamed = 3

func listNames(names []string) string { return textutil.AndAtMost(names, maxNamed, "others") }
