package analysis

import (
	"strings"

	"zlog/internal/data/diagnosis"
)

// assumeVersion gives ZitiVersion to the nodes that log no version, or the v0.0.0 of a local build, and returns nodes.
// With ForceVersion, every node gets it. Tunnelers and SDKs are numbered differently, so they are left alone.
func (a *Analyzer) assumeVersion(nodes []diagnosis.Node) []diagnosis.Node {
	if a.ZitiVersion == "" {
		return nodes
	}

	for i := range nodes {
		n := &nodes[i]
		isZiti := n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router || n.Kind == diagnosis.UnknownKind
		lacksVersion := n.Version == "" || n.Version == "v0.0.0"
		if isZiti && (lacksVersion || a.ForceVersion) {
			n.Version = "v" + strings.TrimPrefix(a.ZitiVersion, "v")
		}
	}
	return nodes
}
