package divide

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
)

// byEndedError takes from a client's failing dials an error that has given way to another, so that it neither leads nor
// dates the current one.
func (d *division) byEndedError() (all []Subject) {
	for _, inc := range d.whole {
		lead := inc.Lead()
		if inc.Status == diagnosis.Resolved || lead.Layer != diagnosis.DialLayer || len(lead.Observers) != 1 {
			continue
		}

		client := lead.Observers.Sorted()[0].Name
		at, isProven := d.Dials.Breakthrough(client, inc.From.Time)
		if at.IsZero() || at.Sub(inc.Last.Time) > event.Related {
			continue
		}

		s := earlierPhase(client, at)
		if isProven {
			s.Phase.Ended = at
		}
		s.Lines = d.dialLines(inc, client, dial.ReachedNothing)
		for _, f := range inc.Members {
			s.Lines = append(s.Lines, generic.Filter(f.Lines, func(m *event.Match) bool {
				return m.Node == client && m.LastAt.Before(at) && d.Dials.ReachOf(m) == dial.UnknownReach
			})...)
		}
		all = append(all, s)
	}
	return all
}

// byReconnect takes from a client's failing API requests the earlier failures that had ended with its reconnect to an
// edge router. A router accepts only a client that is authenticated.
func (d *division) byReconnect() (all []Subject) {
	for _, inc := range d.whole {
		lead := inc.Lead()
		if lead.Layer != diagnosis.APILayer || len(lead.Observers) != 1 ||
			lead.Start.Sub(inc.From.Time) < event.Nearby {
			continue
		}

		client := lead.Observers.Sorted()[0].Name
		back := d.lastReconnect(client, lead.Start)
		outlastsIt := func(f *finding.Failure) bool { return f.Start.Before(back) && f.Last.After(lead.Start) }
		if !back.After(inc.From.Time) || slices.ContainsFunc(inc.Members, outlastsIt) {
			continue
		}

		s := earlierPhase(client, lead.Start)
		s.Phase.Ended = back
		s.Lines = generic.Filter(failureLines(d.Scope), func(m *event.Match) bool {
			return m.Node == client && !m.At.Before(inc.From.Time) && !m.LastAt.After(back)
		})
		all = append(all, s)
	}
	return all
}

// lastReconnect returns when a client last restored a lost edge connection before a time, or the zero time.
func (d *division) lastReconnect(client string, before time.Time) (at time.Time) {
	node := d.History.Node(client)
	if node == nil {
		return at
	}
	for _, s := range node.Connections.OfKind(diagnosis.EdgeRouter) {
		if s.State == connection.Down && s.Recovery != nil && s.Until.Before(before) {
			at = event.Later(at, s.Until)
		}
	}
	return at
}

// earlierPhase returns the subject, as yet without lines, for what failed on a node until another fault began.
func earlierPhase(node string, closes time.Time) Subject {
	return Subject{Name: node + " until " + closes.UTC().Format(time.RFC3339), Phase: finding.Phase{Closes: closes}}
}

// byAnsweredDials takes from the failure of a client's own connections the dials that the network answered. A client
// that is offline cannot be why a service that it does not host lacks terminators or rejects dials.
func (d *division) byAnsweredDials() (all []Subject) {
	for _, inc := range d.whole {
		if inc.Fault == nil || len(inc.Fault.Place) != 1 || !inc.Lead().Layer.IsConnection() {
			continue
		}

		client := inc.Fault.Place.Sorted()[0].Name
		hostsIt := func(service string) bool { return slices.Contains(d.Dials.Providers(service), client) }
		if !inc.Fault.Place.HasOnly(inventory.Tunneler) || slices.ContainsFunc(inc.Services.Names(), hostsIt) {
			continue
		}
		if lines := d.dialLines(inc, client, dial.ReachedController, dial.ReachedHost); len(lines) > 0 {
			all = append(all, Subject{Name: "dials of " + client, Lines: lines})
		}
	}
	return all
}

// dialLines returns the lines and the facts of a client, during an incident, about failed dials of some reaches.
func (d *division) dialLines(inc *finding.Incident, client string, reaches ...dial.Reach) []*event.Match {
	return generic.Filter(slices.Concat(failureLines(d.Scope), d.Facts), func(m *event.Match) bool {
		if m.Node != client || m.LastAt.Before(inc.From.Time) || m.At.After(inc.Last.Time) {
			return false
		}
		if d.Dials.Incident(m) != nil {
			m = m.Because[0]
		}
		return slices.Contains(reaches, d.Dials.ReachOf(m))
	})
}
