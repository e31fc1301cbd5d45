package cmd

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// renameSources gives the sources of a result other names, wherever they stand.
func renameSources(r *diagnosis.Result, to func(string) string) {
	rename := func(s *string) { *s = to(*s) }
	r.Cites(func(source *string, _ *int) { rename(source) })
	for i := range r.Sources {
		s := &r.Sources[i]
		s.Error = strings.ReplaceAll(s.Error, s.Name, to(s.Name))
		rename(&s.Name)
	}
	for i := range r.Nodes {
		for j := range r.Nodes[i].Sources {
			rename(&r.Nodes[i].Sources[j])
		}
	}
}

// descriptor is how a shell calls what it reads from a command: zlog <(ssh ctrl1 …) <(ssh ctrl2 …).
var descriptor = regexp.MustCompile(`^/(?:dev|proc/self)/fd/\d+$`)

// nameDescriptors calls such sources by the nodes that wrote them.
func nameDescriptors(r *diagnosis.Result) {
	names := map[string]string{}
	var taken []string
	for _, s := range r.Sources {
		if descriptor.MatchString(s.Name) && s.Node != "" && !strings.HasSuffix(s.Name, "/"+s.Node) && !slices.Contains(taken, s.Node) {
			names[s.Name] = s.Node
			taken = append(taken, s.Node)
		}
	}
	if len(names) > 0 {
		renameSources(r, func(name string) string { return cmp.Or(names[name], name) })
	}
}
