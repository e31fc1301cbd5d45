package dial

import (
	"net/netip"
	"slices"
	"strings"

	"zlog/internal/data/event/capture"
)

// Intercepts reports whether a node has logged an intercept config that covers a hostname or an IP address.
func (n *Network) Intercepts(node, host string) bool {
	covers := func(address string) bool { return addressCovers(strings.ToLower(address), strings.ToLower(host)) }
	for _, l := range n.orderedLogs {
		if l.node.Name != node {
			continue
		}
		for _, m := range l.interceptsAt {
			if slices.ContainsFunc(strings.FieldsFunc(m.Capture(capture.Addresses), isListPunctuation), covers) {
				return true
			}
		}
	}
	return false
}

// addressCovers reports whether an intercepted hostname, wildcard domain, IP address or CIDR block includes a host.
func addressCovers(address, host string) bool {
	if domain, isWildcard := strings.CutPrefix(address, "*."); isWildcard {
		return strings.HasSuffix("."+host, "."+domain)
	}
	if block, err := netip.ParsePrefix(strings.ReplaceAll(address, `\/`, "/")); err == nil { // json-c escapes slashes
		ip, _ := netip.ParseAddr(host)
		return block.Contains(ip)
	}
	return address == host
}
