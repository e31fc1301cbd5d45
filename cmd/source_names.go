package cmd

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// processSubstitutionPath matches the paths that a shell's process substitution creates, as in zlog <(ssh ctrl1 …)
// <(ssh ctrl2 …).
var processSubstitutionPath = regexp.MustCompile(`^/(?:dev|proc/self)/fd/\d+$`)

// renameDescriptorSources renames sources such as /dev/fd/63 after the nodes that wrote them.
func renameDescriptorSources(r *diagnosis.Result) {
	names := map[string]string{}
	var taken []string
	for _, s := range r.Sources {
		s.Node = diagnosis.Unmarked(s.Node)
		identified := s.Node != "" && !strings.HasSuffix(s.Name, "/"+s.Node)
		if processSubstitutionPath.MatchString(s.Name) && identified && !slices.Contains(taken, s.Node) {
			names[s.Name] = s.Node
			taken = append(taken, s.Node)
		}
	}

	if len(names) > 0 {
		r.RenameSources(func(name string) string { return cmp.Or(names[name], name) })
	}
}
