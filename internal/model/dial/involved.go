package dial

import (
	"strings"
	"time"

	"zlog/internal/data/event/capture"
)

// Involved returns the names, IDs and addresses by which an edit can refer to a failure. They are those of some
// services and nodes, of the hosts and backends of the services, and of the clients whose dials failed in a period.
func (n *Network) Involved(services, nodes []string, from, to time.Time) map[string]bool {
	all := map[string]bool{}
	add := func(words ...string) {
		for _, word := range words {
			all[word] = true
			if host, ok := cutPort(word); ok {
				all[host] = true
			}
		}
	}

	for _, node := range nodes {
		add(node, n.routers.IDOf[node])
	}

	for _, service := range services {
		add(service, n.names.Services.IDOf[service])
		add(n.Providers(service)...)
		for _, o := range failedDials(n.byService[service], from, to) {
			add(o.client, o.clientID, o.log.client, o.server, o.capture(capture.Check))
		}
		for _, l := range n.orderedLogs {
			add(l.hosts[service])
			if m := l.interceptsAt[service]; m != nil {
				add(strings.FieldsFunc(m.Capture(capture.Addresses), isListPunctuation)...)
			}
		}
	}

	for _, l := range n.orderedLogs {
		if all[l.node.Name] {
			add(l.client, l.node.RouterID)
		}
	}
	return all
}

func isListPunctuation(r rune) bool { return strings.ContainsRune(`", `, r) }

// cutPort returns the host of "host:port" or "[host]:port", and whether address has one of those forms.
func cutPort(address string) (host string, ok bool) {
	if bracketed, isIPv6 := strings.CutPrefix(address, "["); isIPv6 {
		host, _, ok = strings.Cut(bracketed, "]:")
		return host, ok
	}
	host, _, _ = strings.Cut(address, ":")
	return host, strings.Count(address, ":") == 1
}
