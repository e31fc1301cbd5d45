package diagnosis

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// A node that has only the name of a file is shown as that file in a list or a table: "before.txt". A sentence adds its
// role: "the router in before.txt".

// roleWords match the names that say what they name. Any other name of a file is shown as a file, which is never wrong,
// so they need not be complete.
var roleWords = map[Kind]func() *regexp.Regexp{
	Controller: roleWord(`controller|ctrl|quickstart`, `z?ctl|zc`),
	Router:     roleWord(`router|rtr|gateway|quickstart`, `er|edge|gw`),
	Tunneler:   clientWord,
	Client:     clientWord,
}

var (
	clientWord = roleWord(`tunnel|client|laptop|desktop|workstation|gateway`, `host|zet|zdew?|sdk|app|gw|srv|pc|ws|nb`)
	// machineName matches what an installation or a cloud calls a machine, as opposed to a mere "ziti.log".
	machineName = textutil.LazyRegexp(`(?i)^ziti(?:\d|-[a-z]\d?$|-prod)|zrok|^ip(?:-\d+){4}|^node\d+$`)
)

// roleWord returns the pattern for a name that contains one of some parts, or has one of some words.
func roleWord(parts, words string) func() *regexp.Regexp {
	return textutil.LazyRegexp(`(?i)` + parts + `|(?:^|[^a-z])(?:` + words + `)(?:$|[^a-z])`)
}

// SaysRole reports whether a reader would take a name for that of a node of some kind.
func SaysRole(name string, kind Kind) bool {
	if DeploymentOf(name) != "" || machineName().MatchString(name) {
		return true
	}
	for role, pattern := range roleWords {
		if (role == kind || roleWords[kind] == nil) && pattern().MatchString(name) {
			return true
		}
	}
	return false
}

const (
	standardInput = "standard input"
	// filePrefix precedes a file without an extension, which would not be recognized as one.
	filePrefix = "file "
)

// partSuffix matches the end of the name of a node that wrote one part of a file.
var partSuffix = textutil.LazyRegexp(`-part(\d+)$`)

// fileNames returns how n can be called after its first file, best first.
func (x *sourceIndex) fileNames(n *Node) []string {
	if len(n.Sources) == 0 {
		return nil
	}

	file := x.shortestPath(n.Sources[0])
	if file == "-" {
		file = standardInput
	} else if !strings.ContainsAny(file, "./") {
		file = filePrefix + file
	}

	if part := partSuffix().FindStringSubmatch(n.Name); part != nil && !strings.Contains(file, part[0]) {
		return []string{file + " (part " + part[1] + ")"}
	}
	return []string{file, file + " (" + n.role() + ")"}
}

func hasPathEnd(source, end string) bool {
	rest, found := strings.CutSuffix(strings.ReplaceAll(source, `\`, "/"), end)
	return found && (rest == "" || strings.HasSuffix(rest, "/"))
}

func (n *Node) role() string {
	if n.Kind == UnknownKind {
		return "node"
	}
	return cmp.Or(string(n.Kind), "node")
}

// fileQualifier matches what fileNames appends to a file.
var fileQualifier = textutil.LazyRegexp(` \((?:part \d+|[a-z]+)\)$`)

// isOwnFile reports whether a display name is one of the fileNames of n.
func (n *Node) isOwnFile(display string) bool {
	file := fileQualifier().ReplaceAllString(display, "")
	file, hasPrefix := strings.CutPrefix(file, filePrefix)
	if file == standardInput {
		return slices.Contains(n.Sources, "-")
	}
	isFileName := hasPrefix || strings.ContainsAny(file, "./")
	return isFileName && len(n.Sources) > 0 && hasPathEnd(n.Sources[0], file)
}

// writerIn returns what a sentence calls the writer of a file.
func writerIn(role, file string) string {
	return "the " + role + " in " + strings.TrimSuffix(file, " ("+role+")")
}

// InSentence returns what a sentence calls a node of a result that ForPeople has returned.
func InSentence(nodes []Node, name string) string {
	for i := range nodes {
		n := &nodes[i]
		mayBeFile := n.Unnamed || n.DisplayName == name
		if n.Name == name && mayBeFile && n.isOwnFile(name) {
			return writerIn(n.role(), name)
		}
	}
	return name
}

// AllInSentence is InSentence for several nodes.
func AllInSentence(nodes []Node, names []string) []string {
	out := make([]string, len(names))
	for i, name := range names {
		out[i] = InSentence(nodes, name)
	}
	return out
}

// CapitalizeRole capitalizes a sentence that opens with the role of a node. A real name keeps its case.
func CapitalizeRole(sentence string) string {
	if !strings.HasPrefix(sentence, "the ") {
		return sentence
	}
	return textutil.Capitalize(sentence)
}
