package analysis

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// buildHistory builds the cluster history. It passes the names in terminator and edge router lists to the dial
// collector, and router and identity names from there to the history, so that a node has one name throughout a report.
func (sess *Session) buildHistory() *history.History {
	sess.network = dial.Trace(sess.History.Record)
	sess.addListedNames(sess.network)
	hist := history.BuildWith(sess.History, sess.network, sess.overlaps)
	sess.network.SetNodeNameLookup(hist.NodeOf)
	sess.network.UseClocks(hist.OffsetOf)
	sess.spans = hist.AttachConnections(sess.network.Connections)
	sess.network.UseConnections(sess.spans)
	completeInventory(hist, sess.network)
	return hist
}

// traceCluster returns the dials of one of several clusters, which those of the others must not influence.
func (sess *Session) traceCluster(hist *history.History) *dial.Network {
	network := sess.network.Only(func(source, stream string) bool { return hist.NodeOf(source, stream) != "" })
	sess.addListedNames(network)
	network.SetNodeNameLookup(hist.NodeOf)
	network.UseClocks(hist.OffsetOf)
	network.UseConnections(sess.spans)
	completeInventory(hist, network)
	sess.setPeriod(network, hist)
	return network
}

func (sess *Session) addListedNames(network *dial.Network) {
	for _, t := range sess.evidence.Terminators() {
		network.AddTerminator(t.ServiceID, t.ServiceName, t.RouterID, t.RouterName)
	}
	for _, router := range sess.evidence.Routers() {
		network.AddRouter(router.ID, router.Name)
	}
}

// setPeriod tells a network when its logs end, and when its clients woke.
func (sess *Session) setPeriod(network *dial.Network, hist *history.History) {
	network.Wakings = findWakings(hist, sess.analyzer.Rules)
	_, network.End = hist.Period()
}

func (sess *Session) dialFacts(network *dial.Network, hist *history.History) []*event.Match {
	return network.Facts(dial.NodeResolver{Node: hist.NodeOf, End: sess.observedUntil(hist)}, sess.analyzer.Service)
}

// networkOf returns the dials of the only cluster in which a service was dialed, or else those of all clusters.
func (o *Outcome) networkOf(service string) *dial.Network {
	var found []*dial.Network
	for _, s := range o.scopes {
		if len(o.scopes) > 1 && service != "" && s.History != nil && s.Dials.HasDials(service) {
			found = append(found, s.Dials)
		}
	}
	if len(found) != 1 {
		return o.Network
	}
	return found[0]
}

// unrecoveredDials returns the services of each cluster whose last dials failed. Unless client is nil, only its dials
// count.
func unrecoveredDials(clusters []*finding.Scope, client *diagnosis.Subject) (all []diagnosis.DialTally) {
	for _, s := range clusters {
		if s.History == nil {
			continue
		}
		if client != nil {
			s.Dials.KeepDialsOf(client)
		}
		all = append(all, s.Dials.Unrecovered(s.History.End())...)
	}
	return all
}

// completeInventory adds to the inventory of a history the kinds of its nodes, and the routers, services and clients.
func completeInventory(hist *history.History, network *dial.Network) {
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
	network.FillInventory(inv)
}
