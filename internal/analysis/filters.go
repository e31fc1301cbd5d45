package analysis

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/rules"
)

// applyFilters applies --only, --skip, --node, --ongoing and the accepted findings to r. aliases maps alternative node
// names to the names used in r.
func (a *Analyzer) applyFilters(r *diagnosis.Result, aliases map[string]string) {
	node := cmp.Or(aliases[a.Node], a.Node)
	kept := []diagnosis.Diagnosis{}
	for _, d := range r.Diagnoses {
		if isSelected(d.ID, a.Only, a.Skip) && matchesNodeFilter(d.Nodes, node) &&
			!(a.Ongoing && !d.Current(r.Diagnoses)) {
			kept = append(kept, d)
		}
	}
	r.Filters = diagnosis.Filters{
		Node: a.Node, Only: slices.Clone(a.Only), Skip: slices.Clone(a.Skip), Ongoing: a.Ongoing,
		LeftOut: len(r.Diagnoses) - len(kept),
	}
	r.Diagnoses = kept
	r.Hidden.Files = []string{}
	if a.Accepted != nil {
		a.Accepted.WithAliases(aliases).Hide(r)
	}
	r.Signatures = a.Rules.WithAliases(r.Signatures)
}

// dropEarlierFindings applies --since: it removes the findings that had ended by then, unless a consequence had not.
func dropEarlierFindings(all []diagnosis.Diagnosis, since time.Time) []diagnosis.Diagnosis {
	type key struct{ cluster, id string }
	keep := map[key]bool{}
	for i := range all {
		if d := &all[i]; d.Reaches(since) {
			keep[key{d.Cluster, d.ID}] = true
			keep[key{d.Cluster, d.ExplainedBy}] = true
		}
	}
	all = slices.DeleteFunc(all, func(d diagnosis.Diagnosis) bool { return !keep[key{d.Cluster, d.ID}] })
	for i := range all {
		d := &all[i]
		d.Explains = slices.DeleteFunc(d.Explains, func(id string) bool { return !keep[key{d.Cluster, id}] })
	}
	return all
}

// MatchesDiagnosis reports whether an ID or pattern given to --only or --skip matches any diagnosis.
func (a *Analyzer) MatchesDiagnosis(pattern string) bool {
	for _, d := range a.Rules.Diagnoses {
		if isSelected(d.ID, []string{pattern}, nil) {
			return true
		}
	}
	return a.Rules.Diagnosis(pattern) != nil ||
		strings.HasPrefix(pattern, strings.TrimSuffix(rules.UnmatchedPrefix, "-"))
}

// isSelected reports whether id passes the patterns of --only and --skip.
func isSelected(id string, only, skip []string) bool {
	match := func(list []string) bool {
		for _, p := range list {
			if ok, _ := path.Match(p, id); ok {
				return true
			}
		}
		return false
	}
	return (len(only) == 0 || match(only)) && !match(skip)
}

// matchesNodeFilter reports whether nodes includes node, the value of --node, or that value is empty.
func matchesNodeFilter(nodes []string, node string) bool {
	return node == "" || slices.Contains(nodes, node)
}
