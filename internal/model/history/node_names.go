package history

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
)

// describeName tells the views whether the name of n needs a better one. That of a file does, unless it says what it
// names, or the lines have it too.
func (hist *History) describeName(view *diagnosis.Node, n *nodes.Node) {
	origin := n.NameOrigin()
	if origin >= nodes.FromHost || n.Name == diagnosis.ThisNode || hist.mentions(n.Name) {
		return
	}

	saysRole := diagnosis.SaysRole(n.Name, view.Kind)
	if hist.Dials != nil && hist.Dials.NamesService(n.Name) || hist.Inventory.Find(inventory.Service, n.Name) != nil {
		view.NamedLikeService = !saysRole && origin == nodes.FromLogFile
		return
	}
	if !saysRole || origin == nodes.FromIdentityFile {
		view.DisplayName = n.StatedName()
	}
	if !saysRole {
		view.MarkUnnamed()
	}
}

func (hist *History) mentions(name string) bool {
	isInDials := hist.Dials != nil && hist.Dials.Mentions(name)
	return isInDials || hist.Inventory.ControllerName(name) != "" || slices.Contains(hist.ListedIdentities, name)
}
