// Package views presents a history together with its incidents: as a list of events, as one lane for each node, and as
// the state at a time. It decides nothing about an incident, so all three agree with the answer.
package views

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
)

// Views holds what the views are built from.
type Views struct {
	*history.History
	incidents []Incident
	parts     []*Views // set if the logs are from several clusters
}

// New returns the views of a history. Of two incidents that fit a lost connection, the first counts.
func New(hist *history.History, incidents []Incident) *Views {
	v := &Views{History: hist, incidents: incidents}
	for _, p := range hist.Parts() {
		isElsewhere := func(in Incident) bool {
			return !slices.ContainsFunc(p.Nodes, func(n *nodes.Node) bool { return in.Parts[n.Name] != "" })
		}
		if p.History != hist {
			v.parts = append(v.parts, New(p.History, slices.DeleteFunc(slices.Clone(incidents), isElsewhere)))
		}
	}
	return v
}

// IsRunning reports whether a node was running at a time, or had been seen running shortly before.
func (v *Views) IsRunning(node string, at time.Time) bool {
	p := v.PeriodsOf(node).At(at)
	return p.IsProven() || p.State == diagnosis.MemberRunning && at.Sub(p.LastSeen) <= event.Settled
}

// clusters returns the views of each cluster.
func (v *Views) clusters() []*Views {
	if len(v.parts) == 0 {
		return []*Views{v}
	}
	return v.parts
}
