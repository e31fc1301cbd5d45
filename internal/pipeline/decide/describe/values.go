package describe

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// loggedValues returns the values that a signature captures or names in one of its lines. The port of a backend server
// is the one that was dialed, even if the line shows another.
func loggedValues(s *finding.Scope, sig *rules.Signature, line *event.Match) fill.ValueFunc {
	actual := map[string]string{}
	if port := s.Dials.ActualPort(line); port != "" {
		server := line.Capture(capture.Server)
		actual["port"] = port
		actual[".port"] = port
		if host, _, ok := strings.CutLast(server, ":"); ok {
			actual["server"] = host + ":" + port
		}
	}

	corrected := func(name string) string { return actual[name] }
	return fill.FirstKnown(corrected, fill.FirstKnown(line.Capture, sig.ValuesIn(finding.Parse(line.Text))))
}

// ownNode returns the node of c. It returns nil unless c has only one, since a step might otherwise be run on another.
func ownNode(c *finding.Linked) *nodes.Node {
	if len(c.Nodes) != 1 {
		return nil
	}
	return c.Scope.History.Node(c.Nodes[0])
}

// ownName returns the name of the node of c, unless that is only the name of its file.
func ownName(c *finding.Linked) string {
	if ownNode(c) == nil || c.Scope.Node(c.Nodes[0]).Nameless {
		return ""
	}
	return c.Nodes[0]
}

func ownDataDir(c *finding.Linked) string {
	if n := ownNode(c); n != nil {
		return c.Scope.History.Property(n.Name, "datadir")
	}
	return ""
}

// boundRouterID returns the router ID of a diagnosis's {node}, if all other affected nodes are controllers.
func boundRouterID(c *finding.Linked) string {
	bound := c.Scope.Value("node", c.Best)
	mayBeOtherRouter := func(name string) bool {
		return name != bound && c.Scope.Node(name).Kind != diagnosis.Controller
	}
	if bound == "" || slices.ContainsFunc(c.Nodes, mayBeOtherRouter) {
		return statedRouterID(ownNode(c))
	}
	return statedRouterID(c.Scope.History.Node(bound))
}

func statedRouterID(n *nodes.Node) string {
	// A repair may re-enroll that router. The lines of a controller that embeds one can be about any router.
	if n != nil && n.StatesRouterID && !n.HasController {
		return n.RouterID
	}
	return ""
}

func ownEndpointsFile(c *finding.Linked) string {
	n := ownNode(c)
	if n == nil {
		return ""
	}
	for _, m := range slices.Backward(c.Scope.Matches) {
		if file := m.Capture(capture.EndpointsFile); m.Node == n.Name && file != "" {
			return file
		}
	}
	return ""
}

func ownConfiguration(c *finding.Linked) string {
	n := ownNode(c)
	if n == nil {
		return ""
	}
	if run := n.LastLifetime(); run != nil && run.StartLine() != nil {
		return c.Scope.Rules.ConfigurationIn(run.StartLine().Text)
	}
	return ""
}

// failingIdentities returns the identities that log the lead of an incident, those that dial first.
func failingIdentities(c *finding.Linked) []string {
	observers := c.Incident.Lead().Observers
	hosts := observers.Without(c.Incident.Dialers)
	names := append(identitiesOf(c, observers.Without(hosts)), identitiesOf(c, hosts)...)
	if len(names) == 0 && len(c.Scope.Nodes) > 1 { // the answer calls them after their files or hosts
		return generic.Filter(observers.OfKind(inventory.Tunneler).Names(),
			func(name string) bool { return c.Scope.History.Node(name) != nil })
	}
	return names
}

// identitiesOf returns the tunnelers in a set whose logs say something about their identities, first those with a
// stated name. The others have only the name of an identity file, so a command asks for theirs.
func identitiesOf(c *finding.Linked, set inventory.Set) (names []string) {
	var unstated []string
	for _, name := range set.OfKind(inventory.Tunneler).Names() {
		switch n := c.Scope.History.Node(name); {
		case n == nil:
		case n.StatedName() != "":
			names = append(names, n.StatedName())
		case n.ZitiName != "":
			unstated = append(unstated, n.Name)
		}
	}
	return append(names, unstated...)
}

// evidenceContext returns what the evidence of a finding shows, for choosing its steps and filling them in.
func evidenceContext(d *diagnosis.Diagnosis, c *finding.Linked, nodes []diagnosis.Node) rules.LineContext {
	var text strings.Builder
	for i := range d.Evidence {
		text.WriteString(d.Evidence[i].Text + "\n")
	}

	at := rules.LineContext{
		Text: text.String(), Inferred: inferredValues(c), Installation: commonInstallation(nodes, c.Nodes...),
		Shows: sharedCauses(c), Nameless: diagnosis.OnlyNameless(nodes), Names: c.KnownAs,
	}
	if len(c.Nodes) == 1 {
		at.Kind = c.Scope.Node(c.Nodes[0]).Kind
	}
	return at
}

// commonInstallation returns the installation type of the named nodes, or "" unless it is the same for all.
func commonInstallation(nodes []diagnosis.Node, names ...string) string {
	var types []string
	for i := range nodes {
		if slices.Contains(names, nodes[i].Name) {
			types = append(types, nodes[i].Installation)
		}
	}

	types = slices.Compact(types)
	if len(types) != 1 {
		return ""
	}
	return types[0]
}
