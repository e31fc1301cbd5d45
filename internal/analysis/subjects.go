package analysis

import (
	"slices"
	"time"

	"zlog/internal/diagnosis"
)

// Subjects returns the nodes, clients and services that the logs mention, with all their identifiers.
func (o *Outcome) Subjects() []diagnosis.Subject {
	all := o.History.Inventory.Subjects()
	for _, client := range o.Network.Clients() {
		i := slices.IndexFunc(all, func(s diagnosis.Subject) bool {
			return s.Name == client.Name && (s.Logged || s.Kind == client.Kind)
		})
		if i < 0 {
			all = append(all, client)
			continue
		}
		all[i].IDs = append(all[i].IDs, client.IDs...)
		all[i].Aliases = append(all[i].Aliases, client.Aliases...)
		all[i].Compact()
	}
	return all
}

// Changes returns the restarts, reloads and edits of the data model within a period.
func (o *Outcome) Changes(from, to time.Time) (all []diagnosis.Moment) {
	for _, c := range o.Network.Changes(from, to) {
		m := c.Line
		all = append(all, diagnosis.Moment{
			Time: diagnosis.Time{Time: m.Time.Add(-o.History.OffsetOf(m.Source, m.Stream))},
			Node: o.History.NodeOf(m.Source, m.Stream), What: c.Description, Source: m.Source, Line: m.Line,
		})
	}
	return all
}
