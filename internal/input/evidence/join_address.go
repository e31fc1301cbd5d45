package evidence

import (
	"net/netip"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
)

// An advertisement is the address at which a controller tells its peers to dial it.
type advertisement struct {
	Position // zero if a log showed it
	node     string
	address  string
}

// checkAddress checks that the members can dial the joining controller at its advertised address, and the reverse.
func (j *joinChecker) checkAddress() {
	c := diagnosis.CheckReachable
	n := j.node
	for _, p := range j.Controllers() {
		isOther := p != n && p.Name != n.Name
		if isOther && n.Advertise.host() != "" && p.Advertise.Value == n.Advertise.Value {
			j.record(c.Problem("preflight-new-address", "%s and %s both advertise %s.", n.Name, p.Name,
				n.Advertise.Value),
				Position{p.Source, p.Advertise.Line})
			return
		}
	}

	if j.recordLocalAddress() {
		return
	}

	for _, list := range j.lists {
		row := list.find(n.matchesMember)
		if row == nil || !row.Connected {
			continue
		}
		// A list shows a peer that dialed in, but was never added, as a connected non-voter.
		if row.Voter || j.listsAVoter(n) {
			j.record(c.OK("A member is connected to %s.", n.Name), Position{list.Source, row.Line})
			return
		}
	}
	j.record(c.Unknown("preflight-test-port", "The input does not show that a member has connected to %s.", n.Name),
		Position{})
}

// listsAVoter reports whether n's own member list has a voter, which shows that n is in a cluster.
func (j *joinChecker) listsAVoter(n *Node) bool {
	return slices.ContainsFunc(j.set.memberLists, func(l *MemberList) bool {
		return n.HasNameOrAddress(l.Owner) && len(l.voters()) > 0
	})
}

// recordLocalAddress records a problem if only one side of the join advertises an address that is local to its host,
// and reports whether it did. If both sides do, the controllers probably share a host.
func (j *joinChecker) recordLocalAddress() bool {
	c := diagnosis.CheckReachable
	n := j.node
	own := advertisement{Position{n.Source, n.Advertise.Line}, n.Name, n.Advertise.Value}
	for _, other := range j.otherAdvertisements() {
		switch {
		case own.isLocal() && other.isRemote():
			j.record(c.Problem("preflight-routable-address",
				"%s advertises %s, which only its own host can reach, but %s is at %s.",
				own.node, own.address, other.node, other.address), own.Position)
			return true
		case own.isRemote() && other.isLocal():
			j.record(c.Problem("preflight-member-address",
				"%s advertises %s, which only its own host can reach, but %s is at %s.",
				other.node, other.address, own.node, own.address), other.Position)
			return true
		}
	}
	return false
}

// otherAdvertisements returns the addresses of the other controllers in the member lists, configurations and logs.
func (j *joinChecker) otherAdvertisements() []advertisement {
	var all []advertisement
	j.forEachOtherMember(func(m Member, at Position) {
		all = append(all, advertisement{at, j.memberName(m), m.Address})
	})
	for _, p := range j.Controllers() {
		if p.Clustered() {
			all = append(all, advertisement{Position{p.Source, p.Advertise.Line}, p.Name, p.Advertise.Value})
		}
	}
	for _, logged := range j.logs.Nodes {
		if logged.Kind == diagnosis.Controller {
			all = append(all, advertisement{node: logged.Name, address: logged.Address})
		}
	}
	return slices.DeleteFunc(all, func(a advertisement) bool { return a.node == j.node.Name })
}

// isLocal reports whether a dial to the address stays on the dialer's host.
func (a advertisement) isLocal() bool {
	host := hostOf(a.address)
	ip, err := netip.ParseAddr(host)
	return inventory.IsLoopback(host) || err == nil && ip.IsUnspecified()
}

// isRemote reports whether the address is known, and is not local.
func (a advertisement) isRemote() bool {
	return Setting{Value: a.address}.host() != "" && !a.isLocal()
}
