package analysis

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
	"zlog/internal/model/history"
)

// addOtherNames lets a node answer to what an answer calls it, and to the name of each of its files, hosts and pods. A
// name that several nodes share, or that already selects a node, is left out.
func addOtherNames(hist *history.History, res *diagnosis.Result) {
	owners := map[string][]string{} // the nodes, by name
	add := func(node string, names ...string) {
		for _, name := range names {
			if node != "" && name != "" && !slices.Contains(owners[name], node) {
				owners[name] = append(owners[name], node)
			}
		}
	}
	for _, p := range hist.Plan.Pieces {
		names := []string{
			p.Host, path.Base(p.Source), fileStem(streams.RotationStem(p.Source)), fileStem(p.PreviousRunFile()),
		}
		add(hist.NodeOf(p.Source, p.ID), slices.Concat(names, generic.Map(names, diagnosis.ShortName))...)
	}
	for node, name := range res.DisplayNames() {
		owners[name] = []string{cmp.Or(hist.Inventory.NodeName(node), node)}
	}

	for name, nodes := range owners {
		if len(nodes) == 1 && hist.Inventory.NodeName(name) == "" {
			hist.Inventory.AddOtherName(name, nodes[0])
		}
	}

	others := hist.Inventory.OtherNames()
	for i := range res.Nodes {
		res.Nodes[i].OtherNames = others[res.Nodes[i].Name]
	}
}

// fileStem returns the name of a file without its directory and extension.
func fileStem(file string) string {
	name := file[strings.LastIndexAny(file, `/\`)+1:]
	return strings.TrimSuffix(name, path.Ext(name))
}
