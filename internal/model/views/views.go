// Package views presents a history together with its incidents: as a list of events, as one lane for each node, and as
// the state at a time. It decides nothing about an incident, so all three agree with the answer.
package views

import (
	"slices"

	"zlog/internal/model/cluster"
)

// Views holds what the views are built from.
type Views struct {
	*cluster.History
	incidents []Incident
	parts     []*Views // set if the logs are from several clusters
}

// New returns the views of a history. Of two incidents that fit a lost connection, the first counts.
func New(history *cluster.History, incidents []Incident) *Views {
	v := &Views{History: history, incidents: incidents}
	for _, p := range history.Parts() {
		isElsewhere := func(in Incident) bool {
			return !slices.ContainsFunc(p.Nodes, func(n *cluster.Node) bool { return in.Parts[n.Name] != "" })
		}
		if p.History != history {
			v.parts = append(v.parts, New(p.History, slices.DeleteFunc(slices.Clone(incidents), isElsewhere)))
		}
	}
	return v
}

// clusters returns the views of each cluster.
func (v *Views) clusters() []*Views {
	if len(v.parts) == 0 {
		return []*Views{v}
	}
	return v.parts
}
