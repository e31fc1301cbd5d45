package connection

import (
	"cmp"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
)

// An Outage is the latest period in which a connection was down.
type Outage struct {
	Peer     string       // empty if it was not logged
	Lost     *event.Match // the first line of the outage; nil if there was none
	Retry    *event.Match // the first failed attempt to reconnect
	Restored time.Time    // zero while the outage lasts
}

// Ongoing reports whether the connection is down at the end of the log.
func (o *Outage) Ongoing() bool { return o.Lost != nil && o.Restored.IsZero() }

// Outages returns the latest outage of each connection of a kind since the process last started, by peer. An edge
// router without a name is listed by its channel number. A router's control channels count as one, under "", because
// few of their lines name the controller.
func (l *Log) Outages(kind diagnosis.LinkKind) map[string]*Outage {
	all := map[string]*Outage{}
	for _, name := range l.channels {
		if kind == diagnosis.EdgeRouter && name != "" {
			all[name] = &Outage{Peer: name}
		}
	}
	for _, e := range l.events[l.run:] {
		if e.Kind != kind {
			continue
		}
		key := cmp.Or(e.Peer, e.Channel)
		if kind == diagnosis.ControlChannel {
			key = ""
		}
		if all[key] == nil {
			all[key] = &Outage{Peer: e.Peer}
		}
		switch o := all[key]; {
		case e.State == Removed:
			delete(all, key)
		case e.State == Up && o.Ongoing():
			o.Restored = cmp.Or(e.Time, time.Unix(0, 0))
		case e.State != Up && !o.Ongoing():
			*o = Outage{Peer: e.Peer, Lost: e.Match}
		case e.State == Failed && o.Retry == nil:
			o.Retry = e.Match
		}
	}
	return all
}

// HasOneEdgeRouter reports whether a tunneler is known to use at most one edge router.
func (l *Log) HasOneEdgeRouter() bool {
	named := 0
	for _, o := range l.Outages(diagnosis.EdgeRouter) {
		if o.Peer != "" {
			named++
		}
	}
	return named <= 1 && len(l.channels) <= 1
}

// Connected returns the peers of a kind that were connected throughout a period, and those that were at any time in it.
// ok is false if the current run of the process logged no such connection before the period, or one without a name.
func (l *Log) Connected(kind diagnosis.LinkKind, from, to time.Time) (always, ever []string, ok bool) {
	up, atTimes := map[string]bool{}, map[string]bool{}
	for _, e := range l.events[l.run:] {
		switch peer := e.Peer; {
		case e.Kind != kind || e.Time.After(to):
		case peer == "":
			return nil, nil, false
		case e.Time.Before(from):
			up[peer], atTimes[peer], ok = e.State == Up, e.State == Up, true
		case e.State == Up:
			atTimes[peer] = true
		default:
			up[peer] = false
		}
	}
	for _, peer := range textutil.SortedKeys(atTimes) {
		if atTimes[peer] {
			ever = append(ever, peer)
		}
		if up[peer] {
			always = append(always, peer)
		}
	}
	return always, ever, ok
}
