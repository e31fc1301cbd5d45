package analysis

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
	"zlog/internal/model/history"
)

// addNamesOfTiedRouters lets a router that other logs identify still go by the name of its file, host or pod, which it
// had in earlier versions.
func addNamesOfTiedRouters(hist *history.History, all []diagnosis.Source) {
	for _, n := range hist.TiedRouters() {
		if n.Alias == "" || hist.Node(n.Name) != n {
			continue
		}

		keepFormerName(hist, diagnosis.ShortName(n.Alias), n.Name, nil, all)
		keepFormerName(hist, n.Alias, n.Name, n.Sources, all)
	}
}

// addNamesOfCopies lets two copies of a log with different times still go by the names that they had as two nodes.
func addNamesOfCopies(hist *history.History, all []diagnosis.Source) {
	for _, pair := range hist.Plan.RestampedCopies() {
		node := cmp.Or(hist.NodeOf(pair[1].Source, pair[1].ID), hist.NodeOf(pair[0].Source, pair[0].ID))
		for i, p := range pair {
			if node != "" {
				keepFormerName(hist, nameBeside(p, pair[1-i]), node, []string{p.Source}, all)
			}
		}
	}
}

// nameBeside returns the name that the node of p has if that of other is a different one.
func nameBeside(p, other *streams.Piece) string {
	switch {
	case p.Host == "":
		file := streams.RotationStem(p.Source)
		return strings.TrimSuffix(path.Base(file), path.Ext(file))
	case p.Host != other.Host:
		return p.Host
	}

	theirs := pathEnds(other.Source)
	ends := pathEnds(p.Source)
	i := slices.IndexFunc(ends, func(end string) bool { return !slices.Contains(theirs, end) })
	return p.Host + " (" + ends[max(i, 0)] + ")"
}

// keepFormerName lets a name select a node, and keep the series of some of its sources in the metrics.
func keepFormerName(hist *history.History, name, node string, sources []string, all []diagnosis.Source) {
	if owner := hist.Inventory.NodeName(name); name == node || owner != "" && owner != node {
		return
	}

	hist.Inventory.AddFormerName(name, node)
	if n := hist.Node(node); !slices.Contains(n.FormerNames, name) {
		n.FormerNames = append(n.FormerNames, name)
	}
	for i := range all {
		if slices.Contains(sources, all[i].Name) {
			all[i].FormerNode = name
		}
	}
}
