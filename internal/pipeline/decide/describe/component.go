package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// component identifies the controller, router or other program that logged a line, for naming it in a finding.
type component struct {
	noun string // such as "controller"; "" if unknown
	node string // "" unless the logs identify the node
}

// identifyComponent identifies who logged a line, from the node's kind, the line's program and finally the line's text.
func identifyComponent(set *rules.Set, nodes []diagnosis.Node, node, program, text string) component {
	var who component
	var kind diagnosis.Kind
	if i := slices.IndexFunc(nodes, func(n diagnosis.Node) bool { return n.Name == node }); i >= 0 {
		kind = nodes[i].Kind
		if !nodes[i].Nameless {
			who.node = node
		}
	}

	who.noun = set.ComponentNoun(kind, program, text)
	if diagnosis.Unmarked(who.node) == who.noun {
		who.node = ""
	}
	return who
}

// headlineSubject names the component at the start of a headline: "Router er1", "Router".
func (c component) headlineSubject() string {
	return strings.TrimSpace(diagnosis.WithRole(rules.Capitalize(cmp.Or(c.noun, "process")), c.node))
}

// sentenceSubject names the component at the start of a sentence: "Router er1", "The router".
func (c component) sentenceSubject() string {
	if c.node != "" {
		return c.headlineSubject()
	}
	return "The " + cmp.Or(c.noun, "process")
}

// nodeSubject names a node at the start of a sentence: "er1" or, if it is nameless, "The router".
func nodeSubject(s *finding.Scope, name string) string {
	if !s.Node(name).Nameless {
		return name
	}
	return identifyComponent(s.Rules, s.Nodes, name, "", "").sentenceSubject()
}
