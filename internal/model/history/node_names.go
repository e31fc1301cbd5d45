package history

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
)

// markNames marks the names that the views may replace, before any match or fact has them.
func (b *builder) markNames(all []*nodes.Node) {
	for _, n := range all {
		origin := n.NameOrigin()
		hasBetterName := origin == nodes.FromIdentityFile && n.StatedName() != ""
		isAccidental := origin < nodes.FromHost && (hasBetterName || !diagnosis.SaysRole(n.Name, n.Kind()))
		mayBeReplaced := isAccidental || diagnosis.IsDefaultName(n.Name, n.ID)
		n.SetMark(mayBeReplaced && n.Name != diagnosis.ThisNode && !b.logged[n.Name])
	}
}

// findLoggedNames notes the marked names that have turned out to be in the lines, and reports whether there are any.
// Such a name ties other lines to its node, and so must equal the word in them.
func (b *builder) findLoggedNames(hist *History) bool {
	known := len(b.logged)
	for _, n := range hist.Nodes {
		name := diagnosis.Unmarked(n.Name)
		isDefault := diagnosis.IsDefaultName(name, n.ID) && n.Address == ""
		if name != n.Name && !isDefault && !hist.hasAccidentalName(n) {
			b.logged[name] = true
		}
	}
	return len(b.logged) > known
}

// hasAccidentalName reports whether the name of n is only that of a file, and no line gives it to a node.
func (hist *History) hasAccidentalName(n *nodes.Node) bool {
	name := diagnosis.Unmarked(n.Name)
	return n.NameOrigin() < nodes.FromHost && name != diagnosis.ThisNode && !hist.mentions(name)
}

// IsPlatformOutput reports whether a name stands for output, such as that of dmesg, whose node is unknown.
func (hist *History) IsPlatformOutput(name string) bool {
	n := hist.Node(name)
	if n == nil || !n.IsPlatformOutput() {
		return false
	}

	name = diagnosis.Unmarked(name)
	isNameless := name == diagnosis.ThisNode || hist.hasAccidentalName(n)
	return isNameless && (n.Streams[0].Workload().IsTask || !diagnosis.SaysRole(name, n.Kind()))
}

// describeName tells the views whether the name of n needs a better one. An accidental name does, unless it says what
// it names.
func (hist *History) describeName(view *diagnosis.Node, n *nodes.Node) {
	if !hist.hasAccidentalName(n) {
		return
	}

	name, origin := diagnosis.Unmarked(n.Name), n.NameOrigin()
	saysRole := diagnosis.SaysRole(name, view.Kind)
	if hist.Dials != nil && hist.Dials.NamesService(name) || hist.Inventory.Find(inventory.Service, name) != nil {
		view.NamedLikeService = !saysRole && origin == nodes.FromLogFile
		return
	}
	if !saysRole || origin == nodes.FromIdentityFile {
		view.DisplayName = n.StatedName()
	}
	view.Unnamed = !saysRole
}

func (hist *History) mentions(name string) bool {
	isInDials := hist.Dials != nil && hist.Dials.Mentions(name)
	return isInDials || hist.Inventory.ControllerName(name) != "" || slices.Contains(hist.ListedIdentities, name)
}
