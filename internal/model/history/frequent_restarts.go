package history

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/restarts"
)

// FrequentRestarts returns the nodes that restarted frequently since a time, in order of name. Unless node is "", only
// that node counts.
func (hist *History) FrequentRestarts(node string, since time.Time) (all []diagnosis.Restarts) {
	for _, n := range hist.Nodes {
		if node != "" && hist.Inventory.NodeName(node) != n.Name {
			continue
		}
		if counted, isFrequent := restarts.Frequent(n, since); isFrequent {
			all = append(all, counted)
		}
	}

	slices.SortFunc(all, func(a, b diagnosis.Restarts) int { return cmp.Compare(a.Node, b.Node) })
	return all
}
