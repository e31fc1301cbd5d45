package plan

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
)

// nameHosts names the hosts of each step as well as the logs allow.
func (d *draft) nameHosts() {
	kinds := d.kindsOfPlaces()
	for i := range d.Remediation {
		st := &d.Remediation[i]
		on := st.RunOn
		if d.meansOwnNodes(on.Place, kinds) {
			on.Place = listNames(d.Nodes)
			on.Hosts = slices.Clone(d.Nodes)
		}
		if transportAddress().MatchString(on.Place) {
			on.Place = "the node at " + on.Place
		}
		st.SetRunOn(d.withoutFileName(on))
	}
}

// kindsOfPlaces returns the kinds of component on which the steps are run, with "" for any other place.
func (d *draft) kindsOfPlaces() map[diagnosis.Kind]bool {
	kinds := map[diagnosis.Kind]bool{}
	for _, st := range d.Remediation {
		if place := st.RunOn.Place; place != "" {
			kinds[d.set.RunOnKind(place)] = true
		}
	}
	return kinds
}

// transportAddress matches the address that stands for a node without a log, such as tls:ctrl3:6262.
var transportAddress = textutil.LazyRegexp(`^[a-z]+:\S+:\d+$`)

// meansOwnNodes reports whether a place, such as "the router's host", stands for the nodes of the finding.
func (d *draft) meansOwnNodes(place string, kinds map[diagnosis.Kind]bool) bool {
	if d.set.MeansAffectedNode(place) {
		return len(d.Nodes) > 0 && !slices.ContainsFunc(d.Nodes, d.isPlatformOutput)
	}
	if len(d.Nodes) != 1 {
		return false
	}
	if inventory.IsLoopback(place) {
		return true
	}

	kind := d.set.RunOnKind(place)
	i := slices.IndexFunc(d.nodes, func(n diagnosis.Node) bool { return n.Name == d.Nodes[0] && n.Kind == kind })
	if kind == "" || i < 0 {
		return false
	}

	if kind == diagnosis.Router && d.relaysError() { // the step may be for another router on the path
		return false
	}
	if d.nodes[i].Nameless { // the reader needs the role to tell the places apart
		return len(kinds) == 1
	}
	return kind != diagnosis.Tunneler || !kinds[""] // the node may be the tunneler at the other end of the dial
}

// isPlatformOutput reports whether a name stands for output, such as that of dmesg, whose host is unknown.
func (d *draft) isPlatformOutput(name string) bool {
	return d.Finding != nil && d.Finding.Scope.History.IsPlatformOutput(name)
}

// relaysError reports whether the finding's node may only have passed its error on. A pasted message has no finding.
func (d *draft) relaysError() bool {
	c := d.Finding
	return c != nil && len(c.Lines) > 0 && d.set.IsRelayed(c.Signature, c.LastLine().Text)
}

// withoutFileName keeps the name of a log file from being presented as that of a host.
func (d *draft) withoutFileName(on diagnosis.RunOn) diagnosis.RunOn {
	i := slices.IndexFunc(d.nodes, func(n diagnosis.Node) bool { return n.Name == on.Place })
	switch {
	case i >= 0 && d.nodes[i].Nameless, len(d.nodes) < 2 && d.set.MeansAffectedNode(on.Place):
		return diagnosis.RunOn{Manner: on.Manner}
	case i >= 0 && d.set.IsGenericName(on.Place) && !d.nodes[i].HasDefaultID(): // the controller "client" is no client
		return diagnosis.RunOn{Place: "the " + diagnosis.Unmarked(on.Place), Manner: on.Manner}
	}
	return on
}

// maxNamed is how many names a step lists before it counts the rest.
const maxNamed = 3

func listNames(names []string) string { return textutil.AndAtMost(names, maxNamed, "others") }
