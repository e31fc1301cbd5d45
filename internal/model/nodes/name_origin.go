package nodes

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// An Origin is where a name came from. A later one is better evidence.
type Origin uint8

// The origins. OpenZiti knows only a name that is Stated.
const (
	FromLogFile      Origin = iota
	FromIdentityFile        // a tunneler logs that file in place of its identity until it has authenticated
	FromHost                // a host, a device, a container or a pod
	Stated                  // lines give it to an identity, a router or a member, and show that this is the node
)

// A Name is something that a node is called, with its origin.
type Name struct {
	Text   string
	Origin Origin
}

// maxIdentityNames is how many names of a tunneler's identities are kept.
const maxIdentityNames = 64

// AddIdentity records what a line of n calls one of its own identities.
func (n *Node) AddIdentity(name Name) {
	n.identities = slices.DeleteFunc(n.identities, func(known Name) bool { return known == name })
	if len(n.identities) < maxIdentityNames {
		n.identities = append(n.identities, name)
	}
}

// Identities returns the stated names of a tunneler's identities, with the one that it logged last at the end.
func (n *Node) Identities() (names []string) {
	for _, name := range n.identities {
		if name.Origin == Stated {
			names = append(names, name.Text)
		}
	}
	return names
}

// zitiName returns ZitiName with its origin.
func (n *Node) zitiName() Name {
	has := func(origin Origin) bool { return slices.Contains(n.identities, Name{n.ZitiName, origin}) }
	if has(FromIdentityFile) && !has(Stated) {
		return Name{n.ZitiName, FromIdentityFile}
	}
	return Name{n.ZitiName, Stated}
}

// StatedName returns the name by which a controller knows a router or a tunneler's identity, or "" if no line states
// it. A tunneler with several identities has one only if it goes by that.
func (n *Node) StatedName() string {
	if name := n.zitiName(); name.Text != "" && name.Origin == Stated {
		return name.Text
	}

	all := n.Identities()
	if len(all) == 1 {
		return all[0]
	}
	if slices.Contains(all, n.given.Text) {
		return n.given.Text
	}
	return ""
}

// NameOrigin returns the best origin of the name of n.
func (n *Node) NameOrigin() Origin {
	if diagnosis.Unmarked(n.Name) == n.ID || n.given.Text == n.StatedName() {
		return Stated
	}
	if slices.ContainsFunc(n.Addresses, func(address string) bool { return isHostOf(n.given.Text, address) }) {
		return max(n.given.Origin, FromHost)
	}
	return n.given.Origin
}

// HasMadeUpName reports whether zlog made up the name of n, as "ziti-host-1 (vm-nas.log)" to tell it from a namesake.
func (n *Node) HasMadeUpName() bool {
	name := diagnosis.Unmarked(n.Name)
	isQualified := n.given.Text != "" && name != n.given.Text
	isRenamed := n.isMisnamed && name != n.ID
	return isQualified || isRenamed || n.Name == diagnosis.ThisNode
}
