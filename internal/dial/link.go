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
	known    int // how well the best line so far names the two routers
	outages  []*linkOutage
	ups      map[string][]time.Time // by source, when the link was established
}

// linkOutage is an outage of a link, as one log reports it.
type linkOutage struct {
	at, until       time.Time // until is zero if the log shows no recovery
	match           *event.Match
	droppedCircuits int // circuits that were dropped
}

// Limits on the history of links, and the thresholds for reporting one.
const (
	maxLinks           = 2_000
	maxOutagesPerLink  = 50
	sameOutageWindow   = 90 * time.Second // reports within this time are about the same outage
	minFlappingOutages = 4                // outages within an hour
	maxBriefOutage     = time.Minute      // shorter outages are not reported on their own
)

func (n *Network) addLink(l *processLog, m *event.Match) {
	id := m.Capture("link")
	if id == "" {
		return
	}
	k := n.links[id]
	if k == nil {
		if len(n.links) >= maxLinks {
			return
		}
		k = &link{ups: map[string][]time.Time{}}
		n.links[n.intern(id)] = k
	}
	last := k.lastOutage(m.Source)
	switch {
	case m.Capture("up") != "":
		n.nameEnds(k, m.Capture("router"), m.Capture("to"), l.router)
		ups := append(k.ups[m.Source], m.Time)
		k.ups[n.intern(m.Source)] = ups[max(0, len(ups)-2*maxOutagesPerLink):]
	case m.Capture("cut") != "":
		if last != nil {
			last.droppedCircuits++
		}
	case last != nil && m.Time.Sub(last.at) <= sameOutageWindow:
	default:
		k.outages = append(k.outages, &linkOutage{at: m.Time, match: n.keeper.Clone(m)})
		if len(k.outages) > 2*maxOutagesPerLink {
			k.outages = slices.Clone(k.outages[maxOutagesPerLink:])
		}
	}
}

// nameEnds sets the routers of a link from a line, unless another line names them better. A router's line omits the
// router itself, which is self if its log has said so.
func (n *Network) nameEnds(k *link, from, to, self string) {
	known := 1
	for _, name := range []string{from, to, cmp.Or(from, self), cmp.Or(to, self)} {
		if name != "" {
			known++
		}
	}
	if known <= k.known {
		return
	}
	n.linksByRouters[k.pair()] = slices.DeleteFunc(n.linksByRouters[k.pair()], func(o *link) bool { return o == k })
	k.from, k.to, k.known = n.intern(cmp.Or(from, self)), n.intern(cmp.Or(to, self)), known
	n.linksByRouters[k.pair()] = append(n.linksByRouters[k.pair()], k)
}

// findRecoveries ends each outage of a link when the same log next reports any link between the two routers.
func (n *Network) findRecoveries(k *link) {
	for _, d := range k.outages {
		d.until = time.Time{}
		for _, other := range n.linksByRouters[k.pair()] {
			ups := other.ups[d.match.Source]
			i, _ := slices.BinarySearchFunc(ups, d.at, time.Time.Compare)
			if i < len(ups) && (d.until.IsZero() || ups[i].Before(d.until)) {
				d.until = ups[i]
			}
		}
	}
}

// lastOutage returns the latest outage that a source reports, or nil.
func (l *link) lastOutage(source string) *linkOutage {
	for _, d := range slices.Backward(l.outages) {
		if d.match.Source == source {
			return d
		}
	}
	return nil
}

// pair returns the routers of a link, regardless of which one dialed it.
func (l *link) pair() [2]string { return [2]string{min(l.from, l.to), max(l.from, l.to)} }

// distinctOutages returns each outage once, using the source that reports the most and, among those, the first to.
func (l *link) distinctOutages() []*linkOutage {
	by := map[string][]*linkOutage{}
	for _, d := range l.outages {
		by[d.match.Source] = append(by[d.match.Source], d)
	}
	var best []*linkOutage
	for _, source := range slices.Sorted(maps.Keys(by)) {
		if of := by[source]; len(of) > len(best) || len(of) == len(best) && of[0].at.Before(best[0].at) {
			best = of
		}
	}
	return best
}

// LinkOutageFacts returns the facts about links that are flapping at the end of the logs, and about longer outages.
func (n *Network) LinkOutageFacts(logs NodeResolver) []*event.Match {
	var out []*event.Match
	for _, id := range slices.Sorted(maps.Keys(n.links)) {
		k := n.links[id]
		all := k.distinctOutages()
		n.findRecoveries(k)
		if from := flappingStart(all); from >= 0 {
			if f := n.linkFact("link-unsteady", logs, k, all[from:]); logs.End(f.Node).Sub(f.LastAt) <= maxIncidentAge {
				out = append(out, f)
				continue
			}
		}
		for i, d := range all {
			back := !d.until.IsZero()
			if k.to == "" || back && d.until.Sub(d.at) <= maxBriefOutage || !back && i < len(all)-1 {
				continue
			}
			f := n.linkFact("link-lost", logs, k, all[i:i+1])
			if back || logs.End(f.Node).Sub(f.LastAt) >= minIncidentDuration {
				out = append(out, f)
			}
		}
	}
	return out
}

// flappingStart returns the index of the outage at which a link began to flap, or -1 if it is not flapping.
func flappingStart(outages []*linkOutage) int {
	first := len(outages) - minFlappingOutages
	if first < 0 || outages[len(outages)-1].at.Sub(outages[first].at) > time.Hour {
		return -1
	}
	for first > 0 && outages[first].at.Sub(outages[first-1].at) <= time.Hour/2 {
		first--
	}
	return first
}

// linkFact returns a fact about some outages of a link: its routers, the times and the circuits that were dropped.
func (n *Network) linkFact(name string, logs NodeResolver, k *link, outages []*linkOutage) *event.Match {
	n.correlate()
	first, last := outages[0], outages[len(outages)-1]
	from, to := n.commonTime(n.logOf(first.match), first.at), n.commonTime(n.logOf(last.match), last.at)
	by, cut := map[string]int{}, 0
	f := n.newFact(name, logs, func(yield func(*event.Match)) {
		yield(first.match)
		for _, d := range k.outages {
			t := n.commonTime(n.logOf(d.match), d.at)
			if !t.Before(from.Add(-sameOutageWindow)) && !t.After(to.Add(sameOutageWindow)) {
				yield(d.match)
				by[d.match.Source] += d.droppedCircuits
				cut = max(cut, by[d.match.Source])
			}
		}
	})
	known := map[string]string{
		"from": n.routerName(k.from), "to": n.routerName(k.to),
		"times": strconv.Itoa(len(outages)), "since": from.UTC().Format("15:04"), "now": "yes",
	}
	if !last.until.IsZero() {
		known["now"], known["until"] = "no", n.commonTime(n.logOf(last.match), last.until).UTC().Format("15:04")
		known["for"] = last.until.Sub(last.at).Round(time.Second).String()
	}
	if cut > 0 {
		known["cut"] = textutil.Count(cut, "circuit was", "circuits were") + " dropped."
	}
	f.Captures = sortedFields(known)
	return f
}

func (n *Network) logOf(m *event.Match) *processLog { return n.logs[logKey{m.Source, m.Stream}] }
