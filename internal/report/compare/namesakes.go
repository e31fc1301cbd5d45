package compare

import (
	"cmp"
	"maps"
	"slices"

	"zlog/internal/data/diagnosis"
)

// replacedController returns the controller of an earlier finding's network if the current logs have another network's
// controller in its place, or else nil. Their other nodes are then only namesakes too.
func (c *comparison) replacedController(d *diagnosis.Diagnosis) *diagnosis.Node {
	known := slices.Collect(maps.Values(c.nodeNames))
	for i := range c.earlier.Nodes {
		n := &c.earlier.Nodes[i]
		isMissing := n.Cluster == d.Cluster && c.nodeNames[n.Name] == ""
		takesItsPlace := func(o diagnosis.Node) bool {
			return n.Identifiers.NetworksDiffer(o.Identifiers) && !slices.Contains(known, o.Name)
		}
		if isMissing && slices.ContainsFunc(c.current.Result.Nodes, takesItsPlace) {
			return n
		}
	}
	return nil
}

// isOfOtherNetwork applies if the current logs are another installation's. A controller that lost its CA along with its
// database looks the same.
func (in *incident) isOfOtherNetwork() *fate {
	if in.replaced == nil {
		return nil
	}

	host := cmp.Or(in.replaced.Identifiers.Host, "the same host")
	advice := "The controller in these logs shares no router or trust domain with the earlier one. " +
		"Check that the logs are from " + host + ". If they are, run zlog without --after."
	if in.hasNewDatabase(in.replaced.Name, in.since) {
		advice += " " + describeNewDatabase(in.replaced.Name) + ". " +
			"Unless you meant to start over, check that its routers and identities are back."
	}
	return &fate{Status: diagnosis.TooEarly, Wait: advice}
}

// isUnidentifiable applies if the earlier report is redacted, and only a name links its controller to the current one.
func (in *incident) isUnidentifiable() *fate {
	const advice = "The controller has a new ID at every start, so a redacted report cannot identify it. " +
		"Pass the earlier logs to --after, or export logs that include the failure."
	for i := range in.earlier.Nodes {
		n := &in.earlier.Nodes[i]
		if slices.Contains(in.was.Nodes, n.Name) && in.lostIdentifiers(n) && in.writerOfQuotedLine(n.Name) == "" {
			return &fate{Status: diagnosis.TooEarly, Wait: advice}
		}
	}
	return nil
}

// lostIdentifiers reports whether redaction replaced the ID of an earlier controller's run, and the current logs have a
// controller that only its identifiers could show to be the same. A lasting ID is also the name of its node.
func (c *comparison) lostIdentifiers(n *diagnosis.Node) bool {
	hasAlias := c.earlier.Redaction != nil && n.ID != "" && n.ID != n.Name && !diagnosis.IsRunID(n.ID)
	hasRunID := func(o diagnosis.Node) bool { return diagnosis.IsRunID(o.ID) }
	return n.Kind == diagnosis.Controller && hasAlias && slices.ContainsFunc(c.current.Result.Nodes, hasRunID)
}
