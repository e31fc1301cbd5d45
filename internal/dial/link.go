package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"zlog/internal/event"
	"zlog/internal/textutil"
)

// link is the history of a link between two routers.
type link struct {
	from, to string
	downs    []*down
}

// down is an outage of a link, as one log reports it.
type down struct {
	at, until time.Time // until is zero if the log shows no recovery
	match     *event.Match
	cut       int // circuits that were dropped
}

// Limits on the history of links, and the thresholds for reporting one.
const (
	maxLinks = 2_000
	maxDowns = 50
	oneDown  = 90 * time.Second // reports within this time are about the same outage
	unsteady = 4                // outages within an hour
	brief    = time.Minute      // shorter outages are not reported on their own
)

func (n *Network) addLink(l *log, m *event.Match) {
	id := m.Capture("link")
	if id == "" {
		return
	}
	k := n.links[id]
	if k == nil {
		if len(n.links) >= maxLinks {
			return
		}
		k = &link{}
		n.links[n.intern(id)] = k
	}
	last := k.last(m.Source)
	switch {
	case m.Capture("up") != "":
		if k.to == "" {
			k.from, k.to = cmp.Or(n.intern(m.Capture("router")), l.router), cmp.Or(n.intern(m.Capture("to")), l.router)
			n.pairs[k.pair()] = append(n.pairs[k.pair()], k)
		}
		for _, other := range n.pairs[k.pair()] { // any link between the two routers ends the outage
			if d := other.last(m.Source); d != nil && d.until.IsZero() {
				d.until = m.Time
			}
		}
	case m.Capture("cut") != "":
		if last != nil {
			last.cut++
		}
	case last != nil && m.Time.Sub(last.at) <= oneDown:
	default:
		k.downs = append(k.downs, &down{at: m.Time, match: n.keeper.Keep(m)})
		if len(k.downs) > 2*maxDowns {
			k.downs = slices.Clone(k.downs[maxDowns:])
		}
	}
}

// last returns the latest outage that a source reports, or nil.
func (k *link) last(source string) *down {
	for _, d := range slices.Backward(k.downs) {
		if d.match.Source == source {
			return d
		}
	}
	return nil
}

// pair returns the routers of a link, regardless of which one dialed it.
func (k *link) pair() [2]string { return [2]string{min(k.from, k.to), max(k.from, k.to)} }

// losses returns each outage once, using the source that reports the most.
func (k *link) losses() []*down {
	by := map[string][]*down{}
	var best []*down
	for _, d := range k.downs {
		of := append(by[d.match.Source], d)
		if by[d.match.Source] = of; len(of) > len(best) {
			best = of
		}
	}
	return best
}

// LostLinks returns the facts about links that are flapping at the end of the logs, and about longer outages.
func (n *Network) LostLinks(logs Logs) []*event.Match {
	var out []*event.Match
	for _, id := range slices.Sorted(maps.Keys(n.links)) {
		k := n.links[id]
		all := k.losses()
		if from := often(all); from >= 0 {
			if f := n.lost("link-unsteady", logs, k, all[from:]); logs.End(f.Node).Sub(f.LastAt) <= longAgo {
				out = append(out, f)
				continue
			}
		}
		for i, d := range all {
			back := !d.until.IsZero()
			if k.to == "" || back && d.until.Sub(d.at) <= brief || !back && i < len(all)-1 {
				continue
			}
			if f := n.lost("link-lost", logs, k, all[i:i+1]); back || logs.End(f.Node).Sub(f.LastAt) >= aWhile {
				out = append(out, f)
			}
		}
	}
	return out
}

// often returns the index of the outage at which a link began to flap, or -1 if it is not flapping.
func often(all []*down) int {
	first := len(all) - unsteady
	if first < 0 || all[len(all)-1].at.Sub(all[first].at) > time.Hour {
		return -1
	}
	for first > 0 && all[first].at.Sub(all[first-1].at) <= time.Hour/2 {
		first--
	}
	return first
}

// lost returns a fact about some outages of a link: its routers, the times and the circuits that were dropped.
func (n *Network) lost(name string, logs Logs, k *link, all []*down) *event.Match {
	n.join()
	first, last := all[0], all[len(all)-1]
	from, to := n.at(n.logOf(first.match), first.at), n.at(n.logOf(last.match), last.at)
	by, cut := map[string]int{}, 0
	f := n.rest(name, logs, func(yield func(*event.Match)) {
		yield(first.match)
		for _, d := range k.downs {
			if t := n.at(n.logOf(d.match), d.at); !t.Before(from.Add(-oneDown)) && !t.After(to.Add(oneDown)) {
				yield(d.match)
				by[d.match.Source] += d.cut
				cut = max(cut, by[d.match.Source])
			}
		}
	})
	known := map[string]string{
		"from": n.routerName(k.from), "to": n.routerName(k.to),
		"times": strconv.Itoa(len(all)), "since": from.UTC().Format("15:04"), "now": "yes",
	}
	if !last.until.IsZero() {
		known["now"], known["until"] = "no", n.at(n.logOf(last.match), last.until).UTC().Format("15:04")
		known["for"] = last.until.Sub(last.at).Round(time.Second).String()
	}
	if cut > 0 {
		known["cut"] = textutil.Count(cut, "circuit was", "circuits were") + " dropped."
	}
	f.Captures = fields(known)
	return f
}

func (n *Network) logOf(m *event.Match) *log { return n.logs[logKey{m.Source, m.Stream}] }
