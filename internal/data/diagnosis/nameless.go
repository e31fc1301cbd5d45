package diagnosis

import (
	"strings"

	"zlog/internal/base/textutil"
)

// ThisNode is the node name used when the only log comes from standard input and does not identify its writer.
const ThisNode = "this node"

// OnlyNameless returns the name of the only node if that is Nameless, or else "".
func OnlyNameless(nodes []Node) string {
	if len(nodes) == 1 && nodes[0].Nameless {
		return nodes[0].Name
	}
	return ""
}

// Mention returns what a sentence calls a node, so that a file such as ticket.txt is not presented as a host.
func Mention(nodes []Node, name string) string {
	if name != "" && name == OnlyNameless(nodes) {
		return ThisNode
	}
	return name
}

// CapitalizeThisNode capitalizes a sentence that opens with ThisNode. A real name keeps its case.
func CapitalizeThisNode(sentence string) string {
	if !strings.HasPrefix(sentence, ThisNode) {
		return sentence
	}
	return textutil.Capitalize(sentence)
}
