package diagnosis

import "strings"

// RenameSources replaces every source name in r.
func (r *Result) RenameSources(to func(string) string) {
	rename := func(s *string) { *s = to(*s) }
	r.VisitCitations(func(source *string, _ *int) { rename(source) })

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
