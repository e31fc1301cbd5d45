package analysis

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
)

// Subjects returns the nodes, clients and services that the logs mention, with all their identifiers. Those are
// for searching the logs, and so have no marks.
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

	all = diagnosis.ForPrograms(all)
	o.addAddresses(all)
	return all
}

// addAddresses gives each subject the addresses that the logs show for it and for no other.
func (o *Outcome) addAddresses(all []diagnosis.Subject) {
	owners := map[string]*diagnosis.Subject{} // by any identifier; nil if several have it
	claim := func(word string, s *diagnosis.Subject) {
		if earlier, known := owners[word]; known && earlier != s {
			s = nil
		}
		owners[word] = s
	}

	for i := range all {
		for _, word := range all[i].Words() {
			if all[i].Kind != diagnosis.ServiceKind {
				claim(word, &all[i])
			}
		}
	}

	for _, l := range o.record.Logs() {
		writer := diagnosis.Unmarked(o.History.NodeOf(l.Source, l.Stream))
		for text := range l.Texts {
			for _, ref := range o.Rules.Identifiers(text) {
				address := cmp.Or(ref.IP, ref.Host)
				owner := owners[cmp.Or(ref.Name, ref.ID, writer)]
				// An unknown client still shows that an address is shared.
				counts := owner != nil || ref.Kind == string(inventory.Tunneler)
				if counts && address != "" && !inventory.IsLoopback(address) {
					claim(address, owner)
				}
			}
		}
	}

	for word, s := range owners {
		if s != nil {
			s.Aliases = append(s.Aliases, word)
		}
	}
	for i := range all {
		all[i].Compact()
	}
}

// Changes returns the restarts, reloads and edits within a period, and the turns in the record of each service.
func (o *Outcome) Changes(from, to time.Time) []diagnosis.Moment {
	restarts := o.Views.RestartsBetween(from, to)
	all := slices.Concat(restarts, o.Network.Turns(from, to))
	for _, c := range o.Network.Changes().Between(from, to) {
		isRestart := func(m diagnosis.Moment) bool { return m.Node == c.Line.Node && m.StandsFor(c.Line.At) }
		if !c.IsNews() || c.IsLocal && slices.ContainsFunc(restarts, isRestart) {
			continue
		}

		m := c.Line
		all = append(all, diagnosis.Moment{
			Time: diagnosis.Time{Time: m.LoggedAt.Add(-o.History.OffsetOf(m.Source, m.Stream))},
			Node: o.History.NodeOf(m.Source, m.Stream), What: c.Description, Source: m.Source, Line: m.Line,
		})
	}
	return all
}
