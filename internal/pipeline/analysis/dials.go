package analysis

import (
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/rules"
)

// buildHistory builds the cluster history. It passes the names in terminator and edge router lists to the dial
// collector, and router and identity names from there to the history, so that a node has one name throughout a report.
func (sess *Session) buildHistory() *history.History {
	sess.network = dial.Trace(sess.History.Record)
	for _, t := range sess.evidence.Terminators() {
		sess.network.AddTerminator(t.ServiceID, t.ServiceName, t.RouterID, t.RouterName)
	}
	for _, router := range sess.evidence.Routers() {
		sess.network.AddRouter(router.ID, router.Name)
	}
	hist := history.BuildWith(sess.History, sess.network, sess.overlaps)
	sess.network.SetNodeNameLookup(hist.NodeOf)
	sess.network.UseClocks(hist.OffsetOf)
	sess.network.UseConnections(hist.AttachConnections(sess.network.Connections))
	sess.completeInventory(hist)
	if parts := hist.Parts(); len(parts) > 1 {
		for _, p := range parts {
			sess.completeInventory(p.History)
		}
	}
	return hist
}

// completeInventory adds to the inventory of a history the kinds of its nodes, and the routers, services and clients.
func (sess *Session) completeInventory(hist *history.History) {
	inv := hist.Inventory
	for _, node := range hist.View().Nodes {
		inv.AddNode(inventory.KindOf(node.Kind), node.Name, node.ID)
		address := rules.ValueFunc(func(name string) string { return map[string]string{"at": node.Address}[name] })
		if host := address.First("at.host"); host != "" && node.ID != "" {
			inv.Add(rules.Reference{
				Kind: string(inventory.Controller), ID: node.ID, Host: host, Port: address.First("at.port"),
			}, "")
		}
	}
	sess.network.FillInventory(inv)
}
