package compare

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/status"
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
// earlier data back.
func (c *comparison) hasNewDatabase(name string, since time.Time) bool {
	var routers []string
	for i := range c.earlier.Nodes {
		if n := &c.earlier.Nodes[i]; c.nodeNames[n.Name] == name {
			routers = append(routers, n.Identifiers.Routers...)
		}
	}
	return status.NewDatabase(c.current.History, name, since, routers) != nil
}

func describeNewDatabase(node string) string {
	return diagnosis.CapitalizeThisNode(node) + " started with a new, empty database"
}
