package history

import (
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/rules"
)

// attach gives the dials the names and clocks of the nodes, and the inventory the names that the dials show.
func (hist *History) attach(
	lines *dial.Lines, set *rules.Set, replay func(connectionEvents) map[string]health.Spans,
) {
	hist.Wakings = hist.findWakings(set)
	_, end := hist.Period()
	hist.Dials = dial.New(lines, dial.Nodes{
		EndOf: hist.ObservedUntil(), Replay: replay,
		Wakings: hist.Wakings, End: end,
	})
	hist.completeInventory()
}

// completeInventory adds to the inventory the kinds of its nodes, and the routers, services and clients.
func (hist *History) completeInventory() {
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
	hist.Dials.FillInventory(inv)
}
