package evidence

import (
	"cmp"
	"math/bits"
	"net/netip"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

// A route is a row of an IPv4 route table.
type route struct {
	line    int
	to      netip.Prefix
	gateway string // "" if the destination is on the link
	adapter string // its name or, on Windows, its address
	metric  int
}

// Windows translates the labels of its commands, so these patterns rely on the values.
var (
	//        100.70.0.1  255.255.255.255         On-link        100.88.4.9      5
	windowsRoute = textutil.LazyRegexp(`^\s*([\d.]{7,}) +([\d.]{7,}) +(?:([\d.]{7,})|\D+?) +([\d.]{7,}) +(\d+)$`)
	// 100.64.0.0/10 dev ziti0 scope link metric 50
	linuxRoute = textutil.LazyRegexp(`^(default|[\d.]{7,})(/\d+)?(?: via (\S+))? dev (\S+)(?:.* metric (\d+))?`)
	// Unknown adapter ziti-tun0:
	adapterHeader  = textutil.LazyRegexp(`^(?:\S.*?[aA]dapter )?(\S.*?) ?:$`)
	adapterAddress = textutil.LazyRegexp(`IPv4.*: ([\d.]{7,})`)
	// The first setting of ipconfig and of hostnamectl.
	firstSetting = textutil.LazyRegexp(`(?m)^ +(?:\S.*\. |Static hostname): ([\w.-]+)`)
)

// parseNetwork parses the output of `route print`, `ipconfig /all`, `hostnamectl` and `ip route`.
func (f *clientFile) parseNetwork(text string) {
	f.hostname = firstGroup(firstSetting(), text)
	f.adapters = map[string]string{}

	adapter := ""
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimRight(line, " \r")
		adapter = cmp.Or(firstGroup(adapterHeader(), line), adapter)
		if address := firstGroup(adapterAddress(), line); address != "" {
			f.adapters[address] = adapter
		}

		m := windowsRoute().FindStringSubmatch(line)
		if m != nil {
			m[2] = "/" + strconv.Itoa(maskBits(m[2]))
		} else {
			m = linuxRoute().FindStringSubmatch(line)
		}
		if m == nil {
			continue
		}

		if m[1] == "default" {
			m[1] = "0.0.0.0"
			m[2] = "/0"
		}
		metric, _ := strconv.Atoi(m[5])
		if to, err := netip.ParsePrefix(m[1] + cmp.Or(m[2], "/32")); err == nil {
			f.routes = append(f.routes, route{i + 1, to.Masked(), m[3], m[4], metric})
		}
	}
}

// maskBits returns the prefix length of a netmask such as 255.192.0.0.
func maskBits(mask string) (n int) {
	address, _ := netip.ParseAddr(mask)
	for _, octet := range address.AsSlice() {
		n += bits.OnesCount8(octet)
	}
	return n
}

// defaultTunAddress identifies the tunneler's adapter on Windows if nothing names the adapters.
const defaultTunAddress = "100.64.0.1"

// A routeTable finds the routes of other adapters that take traffic from the tunneler.
type routeTable struct {
	own   []route
	best  map[netip.Prefix]route // the one with the lowest metric; the tunneler's, if they are equal
	names map[string]string      // of the adapters, by address
}

func newRouteTable(routes []route, names map[string]string) *routeTable {
	t := &routeTable{best: map[netip.Prefix]route{}, names: names}
	for _, r := range routes {
		// Every adapter has routes for multicast and broadcast.
		if t.isOwn(r) && r.to.Addr().IsGlobalUnicast() {
			t.own = append(t.own, r)
		}

		rival, known := t.best[r.to]
		winsTie := known && r.metric == rival.metric && t.isOwn(r)
		if !known || r.metric < rival.metric || winsTie {
			t.best[r.to] = r
		}
	}
	return t
}

func (t *routeTable) nameOf(r route) string { return cmp.Or(t.names[r.adapter], r.adapter) }

func (t *routeTable) isOwn(r route) bool {
	return strings.Contains(strings.ToLower(t.nameOf(r)), "ziti") || t.nameOf(r) == defaultTunAddress
}

// rivalOf returns the route that wins over one of the tunneler's, and whether there is one. VPNs share 100.64.0.0/10
// without harm, so a narrower route counts only if it has the first addresses of the range: those of the tunneler's DNS
// server and of the first hostname. The uplink does not count, since the tunneler itself routes its controllers there.
func (t *routeTable) rivalOf(own route) (route, bool) {
	uplink := t.best[netip.PrefixFrom(netip.IPv4Unspecified(), 0)]
	dns := own.to.Addr().Next().Next()
	for _, probe := range []netip.Addr{dns, dns.Next()} {
		winner := t.best[own.to]
		for bits := own.to.Bits() + 1; bits <= probe.BitLen() && own.to.Contains(probe); bits++ {
			winner = cmp.Or(t.best[netip.PrefixFrom(probe, bits).Masked()], winner)
		}
		isBypass := winner.to.IsSingleIP() && winner.gateway != "" && winner.gateway == uplink.gateway
		if !t.isOwn(winner) && !isBypass {
			return winner, true
		}
	}
	return route{}, false
}
