package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// join correlates the logs. It determines the service and client of each mark, and the offsets between clocks.
func (n *Network) join() {
	if n.joined {
		return
	}
	n.joined = true
	for _, l := range n.order {
		for _, k := range l.marks {
			k.service = n.names.services.name(k.service)
		}
	}
	fillServices(n.order...)
	n.align()
	for range 2 { // from the client to its router, and from there to the controller
		n.lend()
	}
	n.meet()
	n.identifyRouters()
	n.about = map[string][]*mark{}
	for _, l := range n.order {
		for _, k := range l.marks {
			if k.service != "" {
				n.about[k.service] = append(n.about[k.service], k)
			}
		}
	}
	for _, ks := range n.about {
		inOrder(ks)
	}
}

// fillServices sets the service of marks that lack it, from other marks with the same circuit.
func fillServices(logs ...*log) {
	services := map[string]string{}
	for _, l := range logs {
		for _, k := range l.marks {
			if k.service != "" && k.circuit != "" {
				services[k.circuit] = k.service
			}
		}
	}
	for _, l := range logs {
		for _, k := range l.marks {
			k.service = cmp.Or(k.service, services[k.circuit])
		}
	}
}

// lend sets the service of failures that lack it, from a matching failure in another log at the same time.
func (n *Network) lend() {
	var known, open []*mark
	for _, l := range n.order {
		for _, k := range l.marks {
			switch {
			case k.ok || k.folded || k.when().IsZero():
			case k.service != "":
				known = append(known, k)
			default:
				open = append(open, k)
			}
		}
	}
	byTime := func(a, b *mark) int { return a.when().Compare(b.when()) }
	slices.SortStableFunc(known, byTime)
	for _, k := range open {
		from, _ := slices.BinarySearchFunc(known, k.when().Add(-patience), func(x *mark, t time.Time) int {
			return x.when().Compare(t)
		})
		var best *mark
		for _, x := range known[from:] {
			if x.when().After(k.when().Add(sameTime)) {
				break
			}
			if x.in != k.in && x.same(k) && (best == nil || x.near(k) < best.near(k)) {
				best = x
			}
		}
		if best != nil {
			if k.service = best.service; k.who() == "" {
				k.by = best.who()
			} else {
				n.names.clients.join(best.who(), k.who())
			}
		}
	}
}

// same reports whether two failures may belong to one dial.
func (k *mark) same(other *mark) bool {
	conn, its := k.capture("conn"), other.capture("conn")
	if conn != "" && its != "" && conn != its {
		return false
	}
	if k.why == "unanswered" { // the client timed out first
		return conn == its && other.at == "ingress-router"
	}
	return k.near(other) <= sameTime && k.why == other.why
}

func (k *mark) near(other *mark) time.Duration { return k.when().Sub(other.when()).Abs() }

// who returns one of the names of the client that dialed, or "" if it is unknown; see names.clients.
func (k *mark) who() string {
	switch {
	case k.at == "client":
		return k.in.self()
	case k.client != "":
		return "name " + k.client
	case k.clientID != "":
		return "id " + k.clientID
	case k.peer != "":
		return "machine " + strings.ToLower(k.peer)
	}
	return k.by
}

// self returns the name of a client that is known only by its log.
func (l *log) self() string { return "log " + l.source + " " + l.stream }

// meet merges the names that refer to the same client, and sets the client of each mark.
func (n *Network) meet() {
	circuits := map[string]string{}
	for _, l := range n.order {
		if l.client != "" {
			n.names.clients.join(l.self(), "name "+l.client)
			n.names.clients.join(l.self(), "machine "+strings.ToLower(l.client)) // often its hostname too
		}
		for _, k := range l.marks {
			if k.peer != "" && k.clientID != "" {
				n.names.clients.join("machine "+strings.ToLower(k.peer), "id "+k.clientID)
			}
			if who := k.who(); who != "" && k.circuit != "" {
				if other := circuits[k.circuit]; other != "" {
					n.names.clients.join(who, other)
				}
				circuits[k.circuit] = who
			}
		}
	}
	for _, l := range n.order {
		for _, k := range l.marks {
			if k.by = n.names.clients.find(k.who()); k.by == "" && k.circuit != "" {
				k.by = n.names.clients.find(circuits[k.circuit])
			}
		}
	}
}

// inOrder sorts marks by the common clock. Those without a time come last, by log and line.
func inOrder(ks []*mark) {
	slices.SortStableFunc(ks, func(a, b *mark) int {
		x, y := a.when(), b.when()
		switch {
		case x.IsZero() && !y.IsZero():
			return 1
		case y.IsZero() && !x.IsZero():
			return -1
		}
		return cmp.Or(x.Compare(y), cmp.Compare(a.in.order, b.in.order), cmp.Compare(a.line, b.line))
	})
}
