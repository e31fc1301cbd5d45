package diagnosis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// A sourceIndex looks up the sources of a result, of which there may be thousands.
type sourceIndex struct {
	byName  map[string][]*Source
	writers map[string][]string // the nodes in each source, without marks
	byEnd   map[string][]string // the first two sources of nodes whose paths end with some elements
}

func (r *Result) indexSources() *sourceIndex {
	x := &sourceIndex{byName: map[string][]*Source{}, writers: map[string][]string{}, byEnd: map[string][]string{}}
	for i := range r.Sources {
		s := &r.Sources[i]
		x.byName[s.Name] = append(x.byName[s.Name], s)
	}

	for i := range r.Nodes {
		for _, source := range r.Nodes[i].Sources {
			x.writers[source] = append(x.writers[source], Unmarked(r.Nodes[i].Name))
			for _, end := range pathEnds(source) {
				if known := x.byEnd[end]; len(known) < 2 && !slices.Contains(known, source) {
					x.byEnd[end] = append(known, source)
				}
			}
		}
	}
	return x
}

// pathEnds returns the last element of a path, then the last two, and so on up to all.
func pathEnds(source string) (ends []string) {
	elements := strings.FieldsFunc(source, func(c rune) bool { return c == '/' || c == '\\' })
	for i := range slices.Backward(elements) {
		ends = append(ends, strings.Join(elements[i:], "/"))
	}
	return ends
}

// shortestPath returns the fewest trailing elements of the path of a source that tell it from those of other nodes.
func (x *sourceIndex) shortestPath(source string) (end string) {
	for _, end = range pathEnds(source) {
		if !slices.ContainsFunc(x.byEnd[end], func(other string) bool { return other != source }) {
			break
		}
	}
	return end
}

// onlyHost returns the deployment, Compose service or host that the sources of n name, or "" unless there is one.
func (x *sourceIndex) onlyHost(n *Node) string {
	var hosts []string
	for _, name := range n.Sources {
		for _, s := range x.byName[name] {
			for i := range s.Streams {
				if st := &s.Streams[i]; st.Host != "" && st.Kind == n.Kind {
					textutil.AppendUnique(&hosts, ShortName(st.Host))
				}
			}
			for _, pod := range s.Pods {
				textutil.AppendUnique(&hosts, ShortName(pod.Pod))
			}
		}
	}

	if len(hosts) != 1 {
		return ""
	}
	return hosts[0]
}

func (x *sourceIndex) sharesFirstSource(n *Node) bool {
	isOther := func(name string) bool { return name != n.Name }
	return len(n.Sources) > 0 && slices.ContainsFunc(x.writers[n.Sources[0]], isOther)
}
