package summary

import (
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// maxFileNotes is how many nodes fileNameNote names.
const maxFileNotes = 3

// fileNameNote says which file belongs to each node of d whose name is not part of its file's path.
func fileNameNote(r *diagnosis.Result, d *diagnosis.Diagnosis) []string {
	if len(r.Sources) < 2 || len(r.Nodes) < 2 {
		return nil
	}
	var pairs []string
	dir := CommonDir(r)
	for i := range r.Nodes {
		n := &r.Nodes[i]
		if !slices.Contains(d.Nodes, n.Name) && !strings.Contains(Title(d), n.Name) ||
			n.Name == diagnosis.ThisNode || len(n.Sources) == 0 || n.Sources[0] == "-" {
			continue
		}
		file := strings.TrimPrefix(n.Sources[0], dir)
		if !strings.Contains(file, n.Name) && !strings.Contains(n.Name, "("+file+")") {
			pairs = append(pairs, n.Name+" is in "+file)
		}
	}
	if len(pairs) == 0 || len(pairs) > maxFileNotes {
		return nil
	}
	return []string{"Logs: " + textutil.And(pairs) + "."}
}

// capitalizeUnlessName capitalizes s, unless it starts with the name of a node or file.
func capitalizeUnlessName(r *diagnosis.Result, s string) string {
	startsWith := func(name string) bool {
		rest, ok := strings.CutPrefix(s, name)
		return ok && name != "" && strings.IndexAny(rest, " :,'") == 0
	}
	for i := range r.Nodes {
		if startsWith(r.Nodes[i].Name) {
			return s
		}
	}
	for i := range r.Sources {
		if name := r.Sources[i].Name; startsWith(name) || startsWith(filepath.Base(name)) {
			return s
		}
	}
	return capitalize(s)
}
