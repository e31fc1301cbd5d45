package cluster

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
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
		case st.deployment() != "" && n.streams[len(n.streams)-1].log() != st.log():
			return st.deployment()
		case st.log().Host != "":
			return st.log().Host
		case st.pieces[0].Device.Name != "":
			return st.pieces[0].Device.Name
		case st.log().Part > 0:
			return fileName(n) + "-part" + strconv.Itoa(st.log().Part)
		case st.log().File == "-" && len(ns) == 1:
			return diagnosis.ThisNode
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
			switch log := n.streams[0].log(); {
			case log.Host != "" && log.Host != n.Name:
				n.Name += " (" + log.Host + ")"
			case log.Process != "" && !slices.ContainsFunc(namesakes, func(o *Node) bool {
				return o != n && o.streams[0].log().Process == log.Process
			}):
				if n.ID == "" {
					n.Name += " (" + log.Process + ")"
				}
			case log.Part > 0 && n.ID != "":
				n.Name += " (part " + strconv.Itoa(log.Part) + ")"
			case n.ID == "" && log == streams.Log{Device: log.Device, File: log.File} && log.File != "-":
				n.Name = trimFileSuffixes(uniquePathSuffix(n, namesakes))
			default:
				n.Name += " (" + uniquePathSuffix(n, namesakes) + ")"
			}
		}
	}
	uses := map[string]int{}
	for _, n := range ns {
		uses[n.Name]++
		if uses[n.Name] > 1 { // they share even their file
			n.Name += " " + strconv.Itoa(uses[n.Name])
		}
	}
}

// rename gives nodes their router or identity names, which are the names that OpenZiti's messages and commands use.
// A controller keeps its ID, and a name that would not be unique is not used.
func rename(ns []*Node, network Network) {
	// No other log refers to a single node, but the dumps of a device do.
	if network == nil || len(ns) == 1 && ns[0].streams[0].log().Device == "" {
		return
	}
	names := map[*Node]string{}
	uses := map[string]int{}
	for _, n := range ns {
		for _, p := range n.pieces() {
			names[n] = cmp.Or(names[n], network.LogName(p.Source, p.ID))
		}
		uses[n.Name]++
		if names[n] != n.Name {
			uses[names[n]]++
		}
	}
	for _, n := range ns {
		name := names[n]
		isNewAndUnique := name != "" && name != n.Name && uses[name] == 1
		if isNewAndUnique && n.ID == "" {
			n.Alias = n.Name
			n.Name = name
		}
	}
}

// fileName returns the base name of a node's first source, without its rotation suffix and extension.
func fileName(n *Node) string {
	if n.streams[0].log().File == "-" {
		return "stdin"
	}
	file := path.Base(n.streams[0].path())
	return strings.TrimSuffix(file, path.Ext(file))
}

// trimFileSuffixes removes the rotation suffix and the extension from a file name.
func trimFileSuffixes(file string) string {
	file = streams.RotationStem(file)
	return strings.TrimSuffix(file, path.Ext(file))
}

// uniquePathSuffix returns the fewest trailing path elements that distinguish n's source from the others, such as
// "host2/ziti.log".
func uniquePathSuffix(n *Node, others []*Node) string {
	own := strings.Split(n.streams[0].path(), "/")
	need := 1
	for _, o := range others {
		theirs := strings.Split(o.streams[0].path(), "/")
		same := 0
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
				for _, sv := range ParseServers(c.Value) {
					mentioned[sv.ID] = true
				}
			}
		}
	}
	for _, n := range hist.Nodes {
		nameIsID := n.baseName != "" && mentioned[n.baseName]
		if n.ID == "" && nameIsID && hist.FindNode(n.baseName, "") == nil {
			n.ID = n.baseName
			hist.Inventory.AddRaftID(n.Name, n.ID)
		}
	}
}
