package cluster

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// genericFileNames are too generic to serve as node names.
var genericFileNames = []string{"log", "logs", "output", "stdout", "journal", "console", "paste"}

// assignNames gives each node a short, unique name, based on its ID, its stream name or its file name, in that order.
func assignNames(ns []*Node) {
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
		case len(ns) == 1 && slices.Contains(genericFileNames, strings.ToLower(fileName(n))):
			return diagnosis.ThisNode
		}
		return fileName(n)
	}
	same := map[string][]*Node{}
	for _, n := range ns {
		n.Name = base(n)
		same[n.Name] = append(same[n.Name], n)
	}
	for _, namesakes := range same {
		if len(namesakes) == 1 {
			continue
		}
		for _, n := range namesakes {
			switch key := n.streams[0].key; {
			case key.name != "" && key.name != n.Name:
				n.Name += " (" + key.name + ")" // the container or host name
			case n.ID == "" && key.name == "" && key.source != "-":
				n.Name = trimFileSuffixes(uniquePathSuffix(n, namesakes))
			default:
				n.Name += " (" + uniquePathSuffix(n, namesakes) + ")"
			}
		}
	}
}

// A StreamNamer returns the router or identity name of the process that wrote a stream, or "" if it is unknown.
type StreamNamer func(source, stream string) string

// rename gives nodes their router or identity names, which are the names that OpenZiti's messages and commands use.
// A controller keeps its ID, and a name that would not be unique is not used.
func (s StreamNamer) rename(ns []*Node) []*Node {
	if s == nil {
		return ns
	}
	names, uses := map[*Node]string{}, map[string]int{}
	for _, n := range ns {
		for _, st := range n.streams {
			names[n] = cmp.Or(names[n], s(st.key.source, st.key.name))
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

// fileName returns the base name of a node's first source, without its rotation suffix and extension.
func fileName(n *Node) string {
	file := path.Base(strings.ReplaceAll(n.streams[0].stem(), `\`, "/"))
	return strings.TrimSuffix(file, path.Ext(file))
}

// trimFileSuffixes removes the rotation suffix and the extension from a file name.
func trimFileSuffixes(file string) string {
	file = rotationStem(file)
	return strings.TrimSuffix(file, path.Ext(file))
}

// uniquePathSuffix returns the fewest trailing path elements that distinguish n's source from the others, such as
// "host2/ziti.log".
func uniquePathSuffix(n *Node, others []*Node) string {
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

// adoptNamesAsIDs uses a node's name as its ID if its log states none, other logs mention a controller with that ID,
// and no other node has it.
func (hist *History) adoptNamesAsIDs() {
	if !slices.ContainsFunc(hist.Nodes, func(n *Node) bool { return n.ID == "" && n.Name != "" }) {
		return
	}
	mentioned := map[string]bool{"": true}
	for _, m := range hist.Matches {
		for _, c := range m.Captures {
			switch c.Key {
			case "peer", "leader", "member":
				mentioned[c.Value] = true
			case "servers":
				for _, sv := range parseServers(c.Value) {
					mentioned[sv.id] = true
				}
			}
		}
	}
	for _, n := range hist.Nodes {
		if n.baseName == "" {
			n.baseName = n.Name
		}
		if n.ID == "" && n.baseName != "" && mentioned[n.baseName] && hist.findNode(n.baseName, "") == nil {
			n.ID = n.baseName
			hist.index.addID(n)
		}
	}
}

// rotationSuffix matches what log rotation appends to a name: ctrl.log.1, ctrl.log.2.gz, ctrl.log.old,
// ctrl.log-20261122.zst, ctrl-2026-11-22.log.
var rotationSuffix = regexp.MustCompile(`(?:\.(?:gz|zst|bz2|xz|old|bak)|\.\d{1,4}|` +
	`[-._]\d{4}-?\d{2}-?\d{2}(?:[-_T]?\d{2}[\d.:-]*)?)$`)

// dateOnlyName matches the name of a daily log in a per-node directory, as in ctrl/2026-11-22.log.
var dateOnlyName = regexp.MustCompile(`^\d{4}-?\d{2}-?\d{2}$`)

// rotationStem returns a source name without its rotation suffixes.
func rotationStem(source string) string {
	at := strings.LastIndexAny(source, `/\`) + 1
	dir, file := source[:at], source[at:]
	// named after its directory
	if ext := path.Ext(file); len(dir) > 1 && dateOnlyName.MatchString(strings.TrimSuffix(file, ext)) {
		return dir[:len(dir)-1] + ext
	}
	// split(1) writes ctrl.log.aa, ctrl.log.ab, …
	if whole, part, ok := strings.Cut(file, ".log."); ok && len(part) == 2 {
		file = whole + ".log"
	}
	for {
		if !strings.ContainsAny(file, "0123456789") &&
			!slices.Contains([]string{".gz", ".zst", ".xz", ".bz2", ".old", ".bak"}, path.Ext(file)) {
			return dir + file // fast path
		}
		cut := rotationSuffix.ReplaceAllString(file, "")
		ext := path.Ext(cut)
		if s := rotationSuffix.ReplaceAllString(strings.TrimSuffix(cut, ext), ""); ext == ".log" && s != "" {
			cut = strings.TrimSuffix(s, ext) + ext
		}
		if cut == file || cut == "" {
			return dir + file
		}
		file = cut
	}
}

// stem returns the cached rotationStem of the stream's source.
func (s *stream) stem() string {
	if s.cachedSource != s.key.source {
		s.cachedSource, s.cachedStem = s.key.source, rotationStem(s.key.source)
	}
	return s.cachedStem
}

// Aliases maps the file or host name of each node that was renamed to its router or identity name.
func (hist *History) Aliases() map[string]string {
	aliases := map[string]string{}
	for _, n := range hist.Nodes {
		if n.Alias != "" {
			aliases[n.Alias] = n.Name
		}
	}
	for _, n := range hist.Nodes {
		delete(aliases, n.Name)
	}
	return aliases
}
