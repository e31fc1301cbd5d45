package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
)

var stepPlaceholders = fill.Table[*finding.Linked]{
	Context: "The steps of a diagnosis",
	Rows: []fill.Row[*finding.Linked]{
		{Name: "stopped-voters", Says: "The other voters that are stopped",
			Value: func(c *finding.Linked) string { return eachOf(stoppedVoters(c)) },
			List:  stoppedVoters},
	},
}

// A namedController is a controller that a placeholder of a finding names.
type namedController struct {
	*finding.Linked
	name string
}

var joinPlaceholders = fill.Table[namedController]{
	Context: "A controller that joined with data of its own",
	Prefix:  "node.",
	Rows: []fill.Row[namedController]{
		{Name: "earlier-writes", Says: "How many Raft entries it applied before it joined",
			Value: namedController.earlierWrites},
		{Name: "api-port", Says: "The port on which its management API last listened",
			Value: namedController.apiPort},
		{Name: "other-foreign", Says: "The other controllers to reset, given the rule's `sides`",
			Value: func(c namedController) string { return eachOf(c.others()) },
			List:  namedController.others},
		{Name: "stopped-foreign", Says: "Those of them that are stopped",
			Value: func(c namedController) string { return eachOf(c.stoppedOthers()) },
			List:  namedController.stoppedOthers},
	},
}

// Placeholders returns the placeholders that this stage supplies to the steps of a diagnosis.
func Placeholders() []fill.Reference {
	return []fill.Reference{stepPlaceholders.Reference(), cluster.Properties(), joinPlaceholders.Reference()}
}

// withClusterState adds to value what the cluster's history shows about the controllers that it names, such as
// {joiner.datadir}.
func withClusterState(c *finding.Linked, value fill.ValueFunc) fill.ValueFunc {
	return fill.FirstKnown(value, stepPlaceholders.Values(c, func(name string) string {
		controller, property := splitProperty(name, value)
		if controller == "" {
			return ""
		}

		fromHistory := func(property string) string { return c.Scope.History.Property(controller, property) }
		return joinPlaceholders.Values(namedController{c, controller}, fromHistory)(property)
	}))
}

// listedMembers returns the controllers that a placeholder lists, if the cluster's history supplies it.
func listedMembers(c *finding.Linked, name string, value fill.ValueFunc) []string {
	if controller, property := splitProperty(name, value); controller != "" {
		return joinPlaceholders.Lists(namedController{c, controller}, nil)(property)
	}
	return stepPlaceholders.Lists(c, nil)(name)
}

func stoppedVoters(c *finding.Linked) []string { return c.Scope.History.StoppedVoters(c.Nodes) }

func (c namedController) earlierWrites() string {
	h := c.Scope.History
	return h.WritesBefore(c.name, cmp.Or(h.JoinedAt(c.Nodes), c.From.Time))
}

func (c namedController) others() []string { return otherForeign(c.Linked, c.name) }

// apiPort returns the port of the management API at the last start that logs one, unless that start has several.
func (c namedController) apiPort() string {
	node := c.Scope.History.Node(c.name)
	if node == nil {
		return ""
	}

	var ports []string
	for _, m := range slices.Backward(node.Matches) {
		if m.Effect == effect.Started && len(ports) > 0 {
			break
		}
		if port := m.Capture(capture.APIPort); port != "" {
			textutil.AppendUnique(&ports, port)
		}
	}

	if len(ports) != 1 {
		return ""
	}
	return ports[0]
}

func (c namedController) stoppedOthers() []string {
	isRunning := func(name string) bool { return c.Scope.History.Property(name, "stopped") == "" }
	return slices.DeleteFunc(c.others(), isRunning)
}

// splitProperty divides a placeholder such as joiner.datadir into the value of joiner and "datadir".
func splitProperty(name string, value fill.ValueFunc) (controller, property string) {
	if owner, part, ok := strings.CutLast(name, "."); ok && owner != "" {
		return value(owner), part
	}
	return "", ""
}

// eachOf names the hosts of a step that must be done on all of them.
func eachOf(names []string) string {
	if len(names) > 1 {
		return "each of " + textutil.And(names)
	}
	return strings.Join(names, "")
}

// otherForeign returns the controllers, besides first, that must be reset to keep the data of the side that c keeps. If
// the logs do not decide that, it assumes the first side.
func otherForeign(c *finding.Linked, first string) (names []string) {
	choice := c.Choice()
	if len(choice.Sides) == 0 {
		return nil
	}

	keep := cmp.Or(choice.Keep, choice.Sides[0].Name)
	first = c.Scope.History.Controller(first).Name
	if first == keep { // it is not reset, so there are no others
		return nil
	}

	for _, side := range choice.Sides {
		if side.Name != keep && side.Name != first {
			names = append(names, side.Name)
		}
	}
	return names
}
