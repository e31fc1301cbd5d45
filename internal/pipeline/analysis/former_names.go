package analysis

import (
	"cmp"
	"path"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
)

// addFormerNames lets each log of a device in a support archive still go by the name of its file, which was that of a
// node of its own in earlier versions. The name selects the device, and keeps its series in the metrics.
func addFormerNames(hist *history.History, all []diagnosis.Source) {
	addNamesOfPreviousRuns(hist)
	addNamesOfTiedRouters(hist, all)
	addNamesOfCopies(hist, all)

	nodeOf := map[string]string{} // by device
	logs := map[string][]*diagnosis.Source{}
	for i := range all {
		if s := &all[i]; len(s.Streams) > 0 && s.Streams[0].Device.Key != "" {
			device := s.Streams[0].Device.Key
			nodeOf[device] = cmp.Or(nodeOf[device], hist.NodeOf(s.Name, s.Streams[0].ID))
			file := strings.ReplaceAll(intake.TrimFileSuffixes(s.Name), `\`, "/")
			logs[file] = append(logs[file], s)
		}
	}

	uses := map[string]int{} // by the end of a path
	for file := range logs {
		for _, end := range pathEnds(file) {
			uses[end]++
		}
	}

	for _, file := range textutil.SortedKeys(logs) {
		first := &logs[file][0].Streams[0]
		name := file
		node := nodeOf[first.Device.Key]
		for _, end := range pathEnds(file) {
			if uses[end] == 1 {
				name = end
				break
			}
		}
		name = cmp.Or(first.Host, name)
		if node == "" || name == node {
			continue
		}

		hist.Inventory.AddFormerName(name, node)
		for _, s := range logs[file] {
			s.FormerNode = name
		}
	}
}

// addNamesOfPreviousRuns lets the file of a container's previous run select its node. In earlier
// versions, that file was a node of its own.
func addNamesOfPreviousRuns(hist *history.History) {
	for _, p := range hist.Plan.Pieces {
		file := strings.ReplaceAll(p.PreviousRunFile(), `\`, "/")
		name := strings.TrimSuffix(path.Base(file), path.Ext(file))
		if node := hist.NodeOf(p.Source, p.ID); file != "" && node != "" && node != name {
			hist.Inventory.AddFormerName(name, node)
		}
	}
}

// addDisplayNames lets what an answer calls a node select that node.
func addDisplayNames(hist *history.History, res *diagnosis.Result) {
	others := res.OtherNames()
	for _, name := range textutil.SortedKeys(others) {
		for _, other := range others[name] {
			if hist.Inventory.NodeName(other) == "" {
				hist.Inventory.AddFormerName(other, name)
			}
		}
	}
}

// pathEnds returns the last element of a path, the last two, and so on.
func pathEnds(file string) []string {
	elements := strings.Split(file, "/")
	ends := make([]string, len(elements))
	for i := range ends {
		ends[i] = path.Join(elements[len(elements)-1-i:]...)
	}
	return ends
}
