package describe

import (
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
)

var rulePlaceholders = fill.Table[*finding.Linked]{
	Context: "A diagnosis",
	Rows: []fill.Row[*finding.Linked]{
		{Name: "nodes", Says: "The affected nodes",
			Value: func(c *finding.Linked) string { return textutil.And(c.Nodes) },
			List:  func(c *finding.Linked) []string { return c.Nodes }},
		{Name: "failing-nodes", Says: "Each `node` that has not recovered",
			Value: func(c *finding.Linked) string { return textutil.And(failingNodes(c)) },
			List:  failingNodes},
		{Name: "count", Says: "The number of matches of all steps on all nodes",
			Value: func(c *finding.Linked) string { return strconv.Itoa(c.Count) }},
		{Name: "nodes-exited", Says: "\"ctrl1 exited\" or, in a slow crash loop, \"ctrl1 keeps exiting\"",
			Value: nodesExited},
		{Name: "incident-start", Says: "A minute before the finding began, for `journalctl`",
			Value: journalStart},
		{Name: "incident-end", Says: "A minute after the finding ended, for `journalctl`",
			Value: func(c *finding.Linked) string { return event.JournalTime(c.Until.Add(time.Minute)) }},
		{Name: "duration", Says: "How long the finding lasted",
			Value: findingDuration},
		{Name: "versions", Says: "Which version runs on which controllers",
			Value: unlessBound("versions", listVersions)},
		{Name: "newest-version", Says: "The newest version of the controllers, if their versions differ",
			Value: unlessBound("newest-version", newestVersion)},
		{Name: "behind", Says: "The controllers that are not known to run the newest version",
			Value: unlessBound("behind", controllersBehind)},
		{Name: "node.routerId", Says: "The ID of the only affected router",
			Value: boundRouterID},
		{Name: "bound-router", Says: "The name of the router whose ID is bound to `router`",
			Value: unlessBound("bound-router", boundRouterName)},
		{Name: "node.unit", Says: "The systemd unit of the only affected node",
			Value: ownUnit},
		{Name: "dial.services", Says: "All services whose dials fail for the same reason",
			Value: dialedServices},
		{Name: "dial.client", Says: "The client whose dials fail",
			Value: unlessBound("dial.client", onlyDialer)},
		{Name: "working-host", Says: "A host whose connections the failing backend server accepts",
			Value: hostThatSucceeds},
		{Name: "backend-server", Says: "The failing backend server, if several outages are concurrent",
			Value: backendServer},
		{Name: "missing-members", Says: "For a cluster: \"ctrl3 is stopped and ctrl4 is unreachable\"",
			Value: missingMembers},
		{Name: "member-losses", Says: "For a cluster: \"ctrl3 shut down at 11:34.\"",
			Value: memberLosses},
		{Name: "voter-count", Says: "For a cluster: \"2 of 4 voters are missing, and quorum requires 3.\"",
			Value: voterCount},
		{Name: "reason", Says: "For a failed operation: its error in a few words",
			Value: unlessBound("reason", summarizeAttemptError)},
		{Name: "kept", Says: "Of the rule's `sides`, the controller whose data to keep, if the logs decide that",
			Value: unlessBound("kept", func(c *finding.Linked) string { return c.Choice().Keep })},
		{Name: "kept-first", Says: "That controller, if it is the first of the `sides`",
			Value: keptSide(true)},
		{Name: "kept-other", Says: "That controller, if it is not",
			Value: keptSide(false)},
		{Name: "discarded", Says: "The first controller to reset in order to keep that data",
			Value: unlessBound("discarded", firstDiscarded)},
	},
}

var labelPlaceholders = fill.Table[*diagnosis.Evidence]{
	Context: "The labels of a diagnosis",
	Rows: []fill.Row[*diagnosis.Evidence]{
		{Name: "by", Says: "The node that logged the labeled line",
			Value: func(e *diagnosis.Evidence) string { return e.Node }},
	},
}

// placeholderValues returns the values that the text of a rule may refer to.
func placeholderValues(c *finding.Linked) fill.ValueFunc {
	return rulePlaceholders.Values(c, func(name string) string {
		value := c.Scope.Value(name, c.Best)
		if step, isCount := strings.CutSuffix(name, ".count"); isCount && value == "" {
			return countLines(c, step)
		}
		return value
	})
}

// placeholderLists returns the lists that go with placeholderValues.
func placeholderLists(c *finding.Linked) fill.ListFunc {
	return rulePlaceholders.Lists(c, c.Best.List)
}

// unlessBound prefers the value that the rule itself binds to name.
func unlessBound(name string, value func(*finding.Linked) string) func(*finding.Linked) string {
	return func(c *finding.Linked) string {
		if bound := c.Scope.Value(name, c.Best); bound != "" {
			return bound
		}
		return value(c)
	}
}

func nodesExited(c *finding.Linked) string {
	if c.RestartsSlowly() {
		return nodeSubject(c.Scope, c.Process.Line.Node) + " keeps exiting"
	}
	return nodeSubject(c.Scope, textutil.And(c.Nodes)) + " exited"
}

func boundRouterName(c *finding.Linked) string {
	if router := c.Scope.History.Inventory.Find(inventory.Router, c.Scope.Value("router", c.Best)); router != nil {
		return router.Name
	}
	return ""
}

// journalStart returns a minute before c began, or before the line that shows its fault, if that is earlier. The first
// failure can follow a shutdown by minutes.
func journalStart(c *finding.Linked) string {
	start := c.From.Time
	if inc := c.Incident; inc != nil && inc.Fault != nil && inc.Fault.Trigger != nil {
		start = event.Earlier(start, inc.Fault.Trigger.At)
	}
	return event.JournalTime(start.Add(-time.Minute))
}

func findingDuration(c *finding.Linked) string {
	length := c.Scope.Value("duration", c.Best)
	if c.Until.After(c.From.Time) {
		length = textutil.Duration(c.Until.Sub(c.From.Time))
	}
	if length != "" && c.PredatesLogs() {
		return "at least " + length
	}
	return length
}

func dialedServices(c *finding.Linked) string {
	if all := affectedServices(c); c.Origin != nil && len(all) > 1 { // they fail for one reason
		return listNames(all)
	}
	return c.Scope.Value("dial.services", c.Best)
}

func onlyDialer(c *finding.Linked) string {
	if c.Incident == nil || len(c.Incident.Dialers) != 1 {
		return ""
	}
	return strings.Join(identitiesOf(c, c.Incident.Dialers), "")
}

func ownUnit(c *finding.Linked) string {
	if len(c.Nodes) != 1 {
		return ""
	}
	return c.Scope.UnitOf(c.Nodes[0], c.Scope.Node(c.Nodes[0]).Kind, "")
}
