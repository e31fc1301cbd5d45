package cluster

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// noNames are names of files that name nobody: "the log of log" helps no one.
var noNames = []string{"log", "logs", "output", "stdout", "journal", "console", "paste"}

// name gives every node a short name of its own: its id, else its stream's name, else its file's.
func name(ns []*Node) {
	base := func(n *Node) string {
		st := n.streams[0]
		switch {
		case n.ID != "":
			return n.ID
		case n.streams[len(n.streams)-1].key != st.key && st.deployment() != "":
			return st.deployment()
		case st.key.name != "":
			return st.key.name
		case st.key.source == "-" && len(ns) == 1:
			return diagnosis.ThisNode
		case st.key.source == "-":
			return "stdin"
		case len(ns) == 1 && slices.Contains(noNames, strings.ToLower(fileName(n))):
			return diagnosis.ThisNode
		}
		return fileName(n)
	}
	same := map[string][]*Node{}
	for _, n := range ns {
		n.Name = base(n)
		same[n.Name] = append(same[n.Name], n)
	}
	for _, alike := range same {
		if len(alike) == 1 {
			continue
		}
		for _, n := range alike {
			switch key := n.streams[0].key; {
			case key.name != "" && key.name != n.Name:
				n.Name += " (" + key.name + ")" // as the wrapper calls it
			case n.ID == "" && key.name == "" && key.source != "-":
				n.Name = withoutEnding(apartFrom(n, alike))
			default:
				n.Name += " (" + apartFrom(n, alike) + ")"
			}
		}
	}
}

// A StreamNamer returns the router or identity name of the process that wrote a stream, or "" if it is unknown.
type StreamNamer func(source, stream string) string

// rename gives nodes their router or identity names, which are the names that OpenZiti's messages and commands use.
// A controller keeps its ID, and a name that would not be unique is not used.
func (nameOf StreamNamer) rename(ns []*Node) []*Node {
	if nameOf == nil {
		return ns
	}
	names, uses := map[*Node]string{}, map[string]int{}
	for _, n := range ns {
		for _, st := range n.streams {
			names[n] = cmp.Or(names[n], nameOf(st.key.source, st.key.name))
		}
		if uses[n.Name]++; names[n] != n.Name {
			uses[names[n]]++
		}
	}
	for _, n := range ns {
		if name := names[n]; name != "" && name != n.Name && n.ID == "" && uses[name] == 1 {
			n.Name, n.Alias = name, n.Name
		}
	}
	return ns
}

// fileName gives the name of a node's first source without folders, what rotation adds, and extension.
func fileName(n *Node) string {
	file := path.Base(strings.ReplaceAll(n.streams[0].stem(), `\`, "/"))
	return strings.TrimSuffix(file, path.Ext(file))
}

// withoutEnding gives a file's name without what rotation adds and without its extension.
func withoutEnding(file string) string {
	file = rotationStem(file)
	return strings.TrimSuffix(file, path.Ext(file))
}

// apartFrom gives as much of the end of a node's source as none of the others' sources ends with, in whole parts: "host2/ziti.log".
func apartFrom(n *Node, others []*Node) string {
	parts := func(o *Node) []string {
		return strings.Split(strings.ReplaceAll(o.streams[0].stem(), `\`, "/"), "/")
	}
	own, need := parts(n), 1
	for _, o := range others {
		theirs, same := parts(o), 0
		for same < min(len(own), len(theirs)) && own[len(own)-1-same] == theirs[len(theirs)-1-same] {
			same++
		}
		if same < len(own) {
			need = max(need, same+1)
		}
	}
	return strings.Join(own[len(own)-need:], "/")
}

// believeNames gives a node whose log does not say who wrote it, for it begins in the midst of a life, the id that it is named by, if
// the others speak of a controller of that id and no other log is that one's.
func (s *Story) believeNames() {
	if !slices.ContainsFunc(s.Nodes, func(n *Node) bool { return n.ID == "" && n.Name != "" }) {
		return
	}
	spoken := map[string]bool{"": true}
	for _, m := range s.Matches {
		for _, c := range m.Captures {
			switch c.Key {
			case "peer", "leader", "member":
				if !spoken[c.Value] {
					spoken[c.Value] = true
				}
			case "servers":
				for _, sv := range servers(c.Value) {
					spoken[sv.id] = true
				}
			}
		}
	}
	for _, n := range s.Nodes {
		if n.called == "" {
			n.called = n.Name
		}
		if n.ID == "" && n.called != "" && spoken[n.called] && s.whose(n.called, "") == nil {
			n.ID = n.called
			s.by.called(n)
		}
	}
}

// rotation is what log rotation puts behind a name: ctrl.log.1, ctrl.log.2.gz, ctrl.log.old, ctrl.log-20261122.zst, ctrl-2026-11-22.log,
// ctrl/2026-11-22.log.
var rotation = regexp.MustCompile(`(?:\.(?:gz|zst|bz2|xz|old|bak)|\.\d{1,4}|[-._]\d{4}-?\d{2}-?\d{2}(?:[-_T]?\d{2}[\d.:-]*)?)$`)

// onlyDate is the name of a day's log in a folder of its own.
var onlyDate = regexp.MustCompile(`^\d{4}-?\d{2}-?\d{2}$`)

// rotationStem gives a source's name without what rotation adds.
func rotationStem(source string) string {
	at := strings.LastIndexAny(source, `/\`) + 1
	dir, file := source[:at], source[at:]
	if ext := path.Ext(file); len(dir) > 1 && onlyDate.MatchString(strings.TrimSuffix(file, ext)) { // its folder has the name
		return dir[:len(dir)-1] + ext
	}
	if whole, part, ok := strings.Cut(file, ".log."); ok && len(part) == 2 { // split cuts a log into ctrl.log.aa, ctrl.log.ab, …
		file = whole + ".log"
	}
	for {
		if !strings.ContainsAny(file, "0123456789") && !slices.Contains([]string{".gz", ".zst", ".xz", ".bz2", ".old", ".bak"}, path.Ext(file)) {
			return dir + file // as most are
		}
		cut := rotation.ReplaceAllString(file, "")
		ext := path.Ext(cut)
		if s := rotation.ReplaceAllString(strings.TrimSuffix(cut, ext), ""); ext == ".log" && s != "" {
			cut = strings.TrimSuffix(s, ext) + ext
		}
		if cut == file || cut == "" {
			return dir + file
		}
		file = cut
	}
}

// stem gives the name of a stream's source without what rotation adds. It is asked for again and again.
func (s *stream) stem() string {
	if s.called != s.key.source {
		s.called, s.root = s.key.source, rotationStem(s.key.source)
	}
	return s.root
}

// Aliases maps the file or host name of each node that was renamed to its router or identity name.
func (s *Story) Aliases() map[string]string {
	aliases := map[string]string{}
	for _, n := range s.Nodes {
		if n.Alias != "" {
			aliases[n.Alias] = n.Name
		}
	}
	for _, n := range s.Nodes {
		delete(aliases, n.Name)
	}
	return aliases
}
