package dial

import (
	"cmp"
	"fmt"
	"slices"

	"zlog/internal/textutil"
)

// describeScope records who is affected if some dials still succeed, because that narrows down the cause.
func (n *Network) describeScope(d *Dial) {
	since := d.Since()
	successes := slices.DeleteFunc(slices.Clone(d.works), func(k *mark) bool { return k.when().Before(since) })
	d.among = countDials(d.failing) + countDials(successes)
	if server := onlyFailingServer(d.failing, successes); server != "" {
		d.whom = "Only " + server + " is affected; the service's other addresses work."
		return
	}

	unaffected, workingRouters := clientsAndRouters(successes)
	affected, failingRouters := clientsAndRouters(d.failing)
	for client := range affected {
		delete(unaffected, client)
	}
	if len(unaffected) == 0 || len(affected) == 0 {
		return
	}
	working := slices.DeleteFunc(successes, func(k *mark) bool { return !unaffected[k.by] })
	others := textutil.Count(countClients(working), "other client", "other clients")
	if len(failingRouters) == 1 && len(affected) > 1 {
		for l := range failingRouters {
			if !workingRouters[l] {
				router := cmp.Or(n.nameOf(l), "one router")
				d.whom = fmt.Sprintf("Only clients of %s are affected; %s can dial the service.", router, others)
				return
			}
		}
	}
	if d.Step == "controller" || d.Step == "path" { // these affect a whole router, whose other clients may not be known
		d.whom = others + " can still dial the service."
		return
	}
	if countClients(d.failing) == 1 {
		client := cmp.Or(n.failingClient(d), "one client")
		d.whom = fmt.Sprintf("Only %s is affected; %s can dial the service.", client, others)
		return
	}
	d.whom = fmt.Sprintf("%d clients are affected; %s can dial the service.", countClients(d.failing), others)
}

// countClients returns the number of clients behind some dials. Routers and hosts may know a client by different names,
// so it counts at each step separately and returns the highest count.
func countClients(marks []*mark) int {
	seen, counts, most := map[[2]string]bool{}, map[string]int{}, 0
	for _, k := range marks {
		if key := [2]string{k.at, k.by}; k.by != "" && !seen[key] {
			seen[key] = true
			counts[k.at]++
			most = max(most, counts[k.at])
		}
	}
	return most
}

// clientsAndRouters returns the clients and the initiating routers of some dials.
func clientsAndRouters(marks []*mark) (clients map[string]bool, routers map[*log]bool) {
	clients, routers = map[string]bool{}, map[*log]bool{}
	for _, k := range marks {
		if k.by != "" {
			clients[k.by] = true
		}
		if k.at == "ingress-router" {
			routers[k.in] = true
		}
	}
	return clients, routers
}

// onlyFailingServer returns the backend address that all failures share, provided that another one works.
func onlyFailingServer(failures, successes []*mark) string {
	server := ""
	for _, k := range failures {
		if k.server != "" && server != "" && k.server != server {
			return ""
		}
		server = cmp.Or(k.server, server)
	}
	if slices.ContainsFunc(successes, func(k *mark) bool { return k.server != "" && k.server != server }) {
		return server
	}
	return ""
}

// failingClient returns the name of a client whose dials fail, or "" if no line has one.
func (n *Network) failingClient(d *Dial) string {
	name := ""
	for _, k := range d.failing {
		if k.at == "client" && k.in.client != "" {
			return k.in.client
		}
		name = cmp.Or(name, k.client, k.peer)
	}
	return name
}
