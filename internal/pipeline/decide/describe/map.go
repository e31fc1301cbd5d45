package describe

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// narrowFault limits the fault on the map of a resource error to the nodes that the headline names, if it names any.
// The other nodes of such a rule only received the error from a peer.
func narrowFault(d *diagnosis.Diagnosis, c *finding.Linked) {
	named := func(e diagnosis.MapElement) bool {
		return e.State == diagnosis.MapFailed && evidence.ContainsWord(d.Headline, e.Name)
	}
	if d.Map == nil {
		return
	}
	isResourceRule := c.Kind == finding.Rule && c.Incident.Lead().Class == rules.Resource
	if !isResourceRule || c.Incident.Fault != nil || !slices.ContainsFunc(d.Map.Elements, named) {
		return
	}
	m := *d.Map
	m.Elements = slices.Clone(m.Elements)
	for i, e := range m.Elements {
		if e.State == diagnosis.MapFailed && !named(e) {
			m.Elements[i].State = diagnosis.MapAffected
			m.Elements[i].Error = ""
		}
	}
	d.Map = &m
}
