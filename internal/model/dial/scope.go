package dial

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event/dialstep"
)

// recordAffectedScope sets d.scope to a sentence on who is affected, if some dials still succeed. That narrows down the
// cause.
func (n *Network) recordAffectedScope(d *Dial) {
	since := d.Since()
	successes := slices.DeleteFunc(slices.Clone(d.successes), func(o *observation) bool {
		return o.firstTime().Before(since)
	})
	if server := onlyFailingServer(d.failing, successes); server != "" {
		d.scope = "Dials to " + server + " fail, while another address of the service works."
		return
	}
	if host := workingHost(d.failing, successes); host != nil {
		d.scope = "Dials succeed through " + host.node.Label() + ", which also hosts the service."
		return
	}

	// d.failing has only the failures that no success has followed.
	failures := generic.Filter(d.all, func(o *observation) bool {
		return !o.ok && !o.superseded && !o.lastTime().Before(since)
	})
	unaffected, affected := clientsOf(successes), clientsOf(failures)
	for client := range affected {
		delete(unaffected, client)
	}
	if len(unaffected) == 0 || len(affected) == 0 {
		return
	}

	working := slices.DeleteFunc(successes, func(o *observation) bool { return !unaffected[o.clientKey] })
	others := textutil.Count(countClients(working), "other client", "other clients")
	if d.Step == dialstep.Controller || d.Step == dialstep.Path { // these affect all clients of a router
		d.scope = others + " can still dial the service."
		return
	}
	if countClients(failures) == 1 {
		d.oneClient = true
		client := cmp.Or(n.failingClient(d), "one client")
		d.scope = fmt.Sprintf("Dials from %s fail, while %s can dial the service.", client, others)
		return
	}
	d.scope = fmt.Sprintf("At least %d clients are affected; %s can dial the service.", countClients(failures), others)
}

// countClients returns the number of clients behind some dials. Routers and hosts may know a client by different names,
// so it counts at each step separately and returns the highest count.
func countClients(observations []*observation) int {
	type clientAtStep struct {
		step   dialstep.Step
		client string
	}
	seen := map[clientAtStep]bool{}
	counts := map[dialstep.Step]int{}
	most := 0
	for _, o := range observations {
		if key := (clientAtStep{o.loggedBy, o.clientKey}); o.clientKey != "" && !seen[key] {
			seen[key] = true
			counts[o.loggedBy]++
			most = max(most, counts[o.loggedBy])
		}
	}
	return most
}

// clientsOf returns the keys of the known clients that made some dials.
func clientsOf(observations []*observation) map[string]bool {
	clients := map[string]bool{}
	for _, o := range observations {
		if o.clientKey != "" {
			clients[o.clientKey] = true
		}
	}
	return clients
}

// onlyFailingServer returns the backend address that all failures share, provided that dials to another address
// succeed. Otherwise it returns "".
func onlyFailingServer(failures, successes []*observation) string {
	server := ""
	for _, o := range failures {
		if o.server != "" && server != "" && o.server != server {
			return ""
		}
		server = cmp.Or(o.server, server)
	}

	if slices.ContainsFunc(successes, func(o *observation) bool { return o.server != "" && o.server != server }) {
		return server
	}
	return ""
}

// failingClient returns the name of a client whose dials fail, or "" if no line has one.
func (n *Network) failingClient(d *Dial) string {
	name := ""
	for _, o := range d.failing {
		if o.loggedBy == dialstep.Client && o.log.client != "" {
			return o.log.clientName()
		}
		name = cmp.Or(name, o.client, o.peer)
	}
	return name
}

// CommonFactor returns a sentence that names the router, the controller or the client behind nine in ten failed dials
// of some services, in a period in which other dials succeeded. It returns "" if there is no such node.
func (n *Network) CommonFactor(services []string, from, to time.Time) string {
	const minDials = 5
	var failures []*observation
	succeeded := 0
	for _, service := range services {
		tally := n.Tally(service, from, to)
		succeeded += max(0, tally.Dials-tally.Failed)
		failures = append(failures, failedDials(n.outcomes(service), from, to)...)
	}
	total := countDials(failures)
	if succeeded < minDials || total < minDials {
		return ""
	}

	for _, factor := range []struct {
		step dialstep.Step
		verb string
	}{
		{dialstep.Ingress, "entered through"}, {dialstep.Controller, "were routed by"}, {dialstep.Client, "came from"},
	} {
		byLog := map[*processLog][]*observation{}
		for _, o := range failures {
			if o.loggedBy == factor.step {
				byLog[o.log] = append(byLog[o.log], o)
			}
		}

		// With only one such log, all failures would seem to be its own.
		logs := slices.DeleteFunc(slices.Clone(n.orderedLogs), func(l *processLog) bool {
			return !l.steps[factor.step] && (factor.step != dialstep.Ingress || l.node.RouterID == "")
		})
		for _, l := range logs {
			if own := countDials(byLog[l]); len(logs) > 1 && 10*own >= 9*total && l.node.Label() != "" {
				share := fmt.Sprintf("%d of the", own)
				if own == total {
					share = "All"
				}
				return fmt.Sprintf("%s %d failed dials %s %s, while %d other dials succeeded.",
					share, total, factor.verb, l.node.Label(), succeeded)
			}
		}
	}
	return ""
}
