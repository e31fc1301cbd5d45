package divide

import (
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A batch is the routers that failed at about the same time, and the tunnelers that lost their controller at that time.
type batch struct {
	onset time.Time
	nodes inventory.Set
}

// byRouter divides the incidents that have several batches. Routers that failed long apart have only their messages in
// common.
func (d *division) byRouter() (all []Subject) {
	for _, inc := range d.whole {
		// A certificate or DNS error is never split, because it fails each router only when that router next connects.
		if lead := inc.Lead(); lead.Layer.Depth() < diagnosis.ControlLayer.Depth() || lead.Class == rules.DNS {
			continue
		}

		batches := batchesOf(d.Scope, inc)
		if !isDivisible(len(batches)) || failAlike(inc) {
			continue
		}

		outages := make([]dial.Outage, len(batches))
		for i, b := range batches {
			outages[i] = b.outageIn(inc)
		}
		for i, subject := range d.subjectsOf(outages) {
			subject.Name = strings.Join(batches[i].nodes.OfKind(inventory.Router).Names(), ", ")
			all = append(all, subject)
		}
	}
	return all
}

// failAlike reports whether the nodes of an incident all get the same error from one target, and no fault is known that
// could tell them apart. Each batch would only repeat the headline of the first.
func failAlike(inc *finding.Incident) bool {
	lead := inc.Lead()
	if inc.Fault != nil || len(lead.Targets) != 1 {
		return false
	}

	errors := generic.Filter(lead.Edges, func(e finding.Edge) bool { return e.Reason != nil })
	return generic.Every(errors, func(e finding.Edge) bool { return e.Reason == errors[0].Reason })
}

// outageIn returns the part of an incident that concerns the nodes of w and the services that depend on them.
func (b batch) outageIn(inc *finding.Incident) dial.Outage {
	o := dial.Outage{From: b.onset, Last: inc.End(), Nodes: b.nodes.Names()}
	for _, service := range inc.Services.Sorted() {
		if inventory.NewSet(service).WithProviders().Intersects(b.nodes) {
			o.Services = append(o.Services, service.Name)
		}
	}
	return o
}

// batchesOf returns, in order, the batches of an incident. A router counts only if it stayed disconnected for ten
// minutes, or until the logs end more than a minute later. Before that, it may only be restarting.
func batchesOf(s *finding.Scope, inc *finding.Incident) (batches []batch) {
	onset := map[*inventory.Entity]time.Time{}
	for _, f := range inc.Members {
		for _, e := range f.Edges {
			node := e.Target
			if node.Kind != inventory.Router {
				node = e.Observer
			}
			if !showsDisconnect(e, node, inc.Fault) {
				continue
			}
			if at := onset[node]; !at.IsZero() && !e.Line.At.Before(at) {
				continue
			}

			back := s.History.NextConnect(e.Observer.Name, e.Target.Name, e.Line.At)
			isStillAway := back.IsZero() && s.End("").Sub(e.Line.At) > event.Nearby
			if isStillAway || back.Sub(e.Line.At) > event.Related {
				onset[node] = e.Line.At
			}
		}
	}

	nodes := inventory.NewSet(slices.Collect(maps.Keys(onset))...)
	routers := nodes.OfKind(inventory.Router).Sorted()
	slices.SortStableFunc(routers, func(a, b *inventory.Entity) int { return onset[a].Compare(onset[b]) })
	for i, router := range routers {
		if i == 0 || onset[router].Sub(onset[routers[i-1]]) > finding.Lag {
			batches = append(batches, batch{onset[router], inventory.Set{}})
		}
		batches[len(batches)-1].nodes.Add(router)
	}

	for tunneler := range nodes.OfKind(inventory.Tunneler) {
		for _, w := range batches {
			if onset[tunneler].Sub(w.onset).Abs() <= event.Related {
				w.nodes.Add(tunneler)
			}
		}
	}
	return batches
}

// showsDisconnect reports whether e shows that node, one of its ends, is disconnected. A failing connection to a
// controller always does. Any other counts only for a router that refused it or is to blame. fault may be nil.
func showsDisconnect(e finding.Edge, node *inventory.Entity, fault *finding.Fault) bool {
	if e.Layer == diagnosis.ControlLayer || e.Layer == diagnosis.APILayer {
		return true
	}
	if node.Kind != inventory.Router {
		return false
	}
	isBlamed := fault != nil && fault.Place[node]
	refused := node == e.Target && e.Class == rules.Refused
	return isBlamed || refused
}
