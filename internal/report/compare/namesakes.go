package compare

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// fateAmongNamesakes returns the fate of an open finding whose controller may have given way to another network's in
// the current logs, or nil. The names of those logs' nodes then prove nothing.
func (c *comparison) fateAmongNamesakes(d *diagnosis.Diagnosis) *fate {
	for i := range c.earlier.Nodes {
		n := &c.earlier.Nodes[i]
		if !isOpen(d) || n.Cluster != d.Cluster || c.nodeNames[n.Name] != "" {
			continue
		}

		f := &fate{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes, Status: diagnosis.TooEarly}
		isOfOtherNetwork := func(o diagnosis.Node) bool { return n.Identifiers.NetworksDiffer(o.Identifiers) }
		switch {
		case slices.ContainsFunc(c.current.Result.Nodes, isOfOtherNetwork):
			f.Wait = "These logs seem to be from another network: their controller shares no router or trust domain " +
				"with the earlier one. Export the logs from the same host. If you started over, run zlog without --after."
			return f
		case c.lostIdentifiers(n) && slices.Contains(d.Nodes, n.Name):
			f.Wait = "The controller has a new ID at every start, so a redacted report cannot identify it. " +
				"Pass the earlier logs to --after."
			return f
		}
	}
	return nil
}

// lostIdentifiers reports whether redaction replaced the ID of an earlier controller, and the current logs have a
// controller that only its identifiers could show to be the same.
func (c *comparison) lostIdentifiers(n *diagnosis.Node) bool {
	hasAlias := c.earlier.Redaction != nil && n.ID != "" && n.ID != n.Name && !diagnosis.IsRunID(n.ID)
	hasRunID := func(o diagnosis.Node) bool { return diagnosis.IsRunID(o.ID) }
	return hasAlias && slices.ContainsFunc(c.current.Result.Nodes, hasRunID)
}
