package compare

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/status"
	"zlog/internal/report/summary"
)

const newDatabaseAdvice = "Check that its routers and identities are back. " +
	"If you meant to start over, or this is its first start, run zlog without --after."

// isOnNewDatabase applies if a standalone controller of the incident's network has created a database since. The later
// log alone looks like a first boot, and whatever works in it says nothing about the earlier network.
func (in *incident) isOnNewDatabase() *fate {
	nodes := in.current.Result.Nodes
	isInNetwork := func(controller diagnosis.Node) bool {
		return len(in.nodes) == 0 || slices.ContainsFunc(nodes, func(n diagnosis.Node) bool {
			return n.Cluster == controller.Cluster && slices.Contains(in.nodes, n.Name)
		})
	}

	for _, n := range nodes {
		if in.hasNewDatabase(n.Name, in.since) && isInNetwork(n) {
			return &fate{Status: diagnosis.TooEarly, Wait: describeNewDatabase(n.Name) + ". " + newDatabaseAdvice}
		}
	}
	return nil
}

// emptiedController returns a controller of the earlier report that has created a database since, or "".
func (c *comparison) emptiedController() string {
	for i := range c.earlier.Nodes {
		if name := c.nodeNames[c.earlier.Nodes[i].Name]; name != "" && c.hasNewDatabase(name, c.earlierEnd.Add(1)) {
			return name
		}
	}
	return ""
}

// hasNewDatabase reports whether a current node created a standalone database since a time, and has not got its
// earlier data back. A first boot does not count.
func (c *comparison) hasNewDatabase(name string, since time.Time) bool {
	var routers []string
	for i := range c.earlier.Nodes {
		if n := &c.earlier.Nodes[i]; c.nodeNames[n.Name] == name {
			routers = append(routers, n.Identifiers.Routers...)
		}
	}
	created := status.NewDatabase(c.current.History, name, since, routers)
	return created != nil && !(c.neverStartedEarlier(name) && c.isFirstDatabase(name, created))
}

// neverStartedEarlier reports whether the earlier report has only a current controller's failed starts, which began
// with its log and did not reach its storage. Any other node may have been a member of its network.
func (c *comparison) neverStartedEarlier(name string) bool {
	nodes := c.earlier.Nodes
	if len(nodes) != 1 || c.nodeNames[nodes[0].Name] != name || len(nodes[0].Identifiers.Routers) > 0 {
		return false
	}
	for i := range c.earlier.Signatures {
		if sig := c.rules.Signature(c.earlier.Signatures[i].ID); sig != nil && showsDatabase(sig.Effect) {
			return false
		}
	}

	findings := summary.Findings(c.earlier)
	return len(findings) > 0 && generic.Every(findings, c.failedToStartThroughout)
}

// failedToStartThroughout reports whether an earlier finding is a failure to start, for a reason other than the host or
// the data, that lasted from the start of the logs to their end.
func (c *comparison) failedToStartThroughout(d *diagnosis.Diagnosis) bool {
	cannotStart := func(claim diagnosis.Claim) bool { return claim.Kind == diagnosis.CannotStart }
	if d.Layer != diagnosis.ProcessLayer || len(d.Claims) == 0 || !generic.Every(d.Claims, cannotStart) {
		return false
	}

	beginsEarlier := func(s diagnosis.Source) bool {
		return !s.First.IsZero() && d.From.Sub(s.First.Time) > event.Nearby
	}
	return d.Status != diagnosis.Resolved && !slices.ContainsFunc(c.earlier.Sources, beginsEarlier)
}

// isFirstDatabase reports whether the current logs show no other database of a controller than the one that it created
// in a line, and no router of another.
func (c *comparison) isFirstDatabase(name string, created *event.Match) bool {
	hist := c.current.History
	before := hist.Controller(name).MatchesBetween(time.Time{}, created.At.Add(-event.Simultaneous))
	return !slices.ContainsFunc(before, func(m *event.Match) bool { return showsDatabase(m.Effect) }) &&
		hist.StandaloneDataLoss(name, created.At.Add(event.Nearby)) == nil &&
		!hist.RejectsEarlierRouter(name, created.At, created.At)
}

func showsDatabase(what effect.Effect) bool {
	return what == effect.ModelOpened || what == effect.ModelMigrated || what == effect.ModelLoaded
}

func describeNewDatabase(node string) string {
	return diagnosis.CapitalizeThisNode(node) + " started with a new, empty database"
}
