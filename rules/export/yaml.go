package export

import (
	"go.yaml.in/yaml/v4"

	"zlog/internal/base/generic"
)

// yamlString returns a string node, in block style if s has several lines.
func yamlString(s string) *yaml.Node {
	n := &yaml.Node{}
	n.SetString(s)
	return n
}

// yamlMap returns a mapping node from alternating keys and value nodes, preserving their order.
func yamlMap(pairs ...any) *yaml.Node {
	n := &yaml.Node{Kind: yaml.MappingNode}
	for i := 0; i+1 < len(pairs); i += 2 {
		addPair(n, pairs[i].(string), pairs[i+1].(*yaml.Node))
	}
	return n
}

// yamlStrings returns a sequence node of strings.
func yamlStrings(texts []string) *yaml.Node { return yamlList(generic.Map(texts, yamlString)...) }

func yamlList(of ...*yaml.Node) *yaml.Node { return &yaml.Node{Kind: yaml.SequenceNode, Content: of} }

// addPair appends a key and its value to the mapping node m.
func addPair(m *yaml.Node, key string, v *yaml.Node) {
	m.Content = append(m.Content, yamlString(key), v)
}
