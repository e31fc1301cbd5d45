package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
)

// link is the history of a link between two routers, combined from the connections of all logs.
type link struct {
	from, to string
	known    int // how well the best line names the two routers
	outages  []*linkOutage
	ups      map[*processLog][]time.Time // by log, when the link was established
}

// linkOutage is an outage of a link, as one log reports it.
type linkOutage struct {
	at, until       time.Time // until is zero if the log shows no recovery
	log             *processLog
	match           *event.Match
	droppedCircuits int
}

// The thresholds for reporting the outages of a link.
const (
	sameOutageWindow   = 90 * time.Second // reports within this time are about the same outage
	minFlappingOutages = 4                // outages within an hour
	maxBriefOutage     = time.Minute      // shorter outages are not reported on their own
)

// linkEvents returns what a log says about links: its own or, for a controller, those of the routers.
func (l *processLog) linkEvents() []connection.Event {
	return slices.DeleteFunc(slices.Concat(l.connections.Events(), l.reportedLinks.Events()),
		func(e connection.Event) bool {
			return e.Instance == "" || e.Kind != diagnosis.RouterLink && e.Kind != connection.ReportedLink
		})
}

// linkHistories returns the links by ID.
func (n *Network) linkHistories() map[string]*link {
	links := map[string]*link{}
	for _, l := range n.orderedLogs {
		for _, e := range l.linkEvents() {
			if links[e.Instance] == nil {
				links[e.Instance] = &link{ups: map[*processLog][]time.Time{}}
			}
			links[e.Instance].add(e, l)
		}
	}
	byRouters := map[[2]string][]*link{}
	for _, k := range links {
		byRouters[k.pair()] = append(byRouters[k.pair()], k)
	}
	for _, k := range links {
		k.findRecoveries(byRouters[k.pair()])
	}
	return links
}

// add records an event from the log of a controller, or of a router.
func (l *link) add(e connection.Event, by *processLog) {
	switch last := l.lastOutage(by); {
	case e.State == connection.Up:
		l.nameEnds(e.Origin, e.Peer, by.router)
		l.ups[by] = append(l.ups[by], e.Time)
	case e.Match == nil:
	case last != nil && e.Time.Sub(last.at) <= sameOutageWindow:
		last.droppedCircuits += e.Circuits
	default:
		l.outages = append(l.outages, &linkOutage{log: by, at: e.Time, match: e.Match, droppedCircuits: e.Circuits})
	}
}

// nameEnds sets the routers of a link from a line, unless another line names them better. A router's line omits the
// router itself.
func (l *link) nameEnds(from, to, self string) {
	known := 1
	for _, name := range []string{from, to, cmp.Or(from, self), cmp.Or(to, self)} {
		if name != "" {
			known++
		}
	}
	if known > l.known {
		l.from, l.to, l.known = cmp.Or(from, self), cmp.Or(to, self), known
	}
}

// findRecoveries ends each outage when the same log next reports one of the links between the two routers.
func (l *link) findRecoveries(parallel []*link) {
	for _, d := range l.outages {
		for _, other := range parallel {
			ups := other.ups[d.log]
			i, _ := slices.BinarySearchFunc(ups, d.at, time.Time.Compare)
			if i < len(ups) && (d.until.IsZero() || ups[i].Before(d.until)) {
				d.until = ups[i]
			}
		}
	}
}

// lastOutage returns the latest outage that a log reports, or nil.
func (l *link) lastOutage(by *processLog) *linkOutage {
	for _, d := range slices.Backward(l.outages) {
		if d.log == by {
			return d
		}
	}
	return nil
}

// pair returns the routers of a link, regardless of which one dialed it.
func (l *link) pair() [2]string { return [2]string{min(l.from, l.to), max(l.from, l.to)} }

// distinctOutages returns each outage once, using the log that reports the most and, among those, the first to.
func (l *link) distinctOutages() []*linkOutage {
	by := map[*processLog][]*linkOutage{}
	for _, d := range l.outages {
		by[d.log] = append(by[d.log], d)
	}
	var best []*linkOutage
	for _, d := range l.outages {
		if of := by[d.log]; len(of) > len(best) || len(of) == len(best) && of[0].at.Before(best[0].at) {
			best = of
		}
	}
	return best
}

// LinkOutageFacts returns the facts about links that are flapping at the end of the logs, and about longer outages.
func (n *Network) LinkOutageFacts(logs NodeResolver) []*event.Match {
	var out []*event.Match
	n.correlate()
	links := n.linkHistories()
	for _, id := range slices.Sorted(maps.Keys(links)) {
		k := links[id]
		all := k.distinctOutages()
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
	listOverlappingOutages(out)
	return out
}

// listOverlappingOutages adds to the facts about outages that overlapped and ended which links they cover and for what
// period. Such outages are one occurrence of a finding.
func listOverlappingOutages(facts []*event.Match) {
	const maxListed = 3
	over := slices.DeleteFunc(slices.Clone(facts),
		func(f *event.Match) bool { return f.Signature != "fact:link-lost" || f.Capture("now") != "no" })
	slices.SortStableFunc(over, event.ByTime)
	for len(over) > 0 {
		n, last := 0, over[0]
		links := map[string]bool{}
		for ; n < len(over) && !over[n].At.After(last.LastAt); n++ {
			if links[over[n].Capture("from")+" → "+over[n].Capture("to")] = true; over[n].LastAt.After(last.LastAt) {
				last = over[n]
			}
		}
		shared := sortedFields(map[string]string{
			"overlaps": "yes", "first": over[0].Capture("since"), "last": last.Capture("until"),
			"links": textutil.AndAtMost(textutil.SortedKeys(links), maxListed, "others"),
		})
		for i := 0; n > 1 && i < n; i++ {
			over[i].Captures = append(over[i].Captures, shared...)
		}
		over = over[n:]
	}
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
	first, last := outages[0], outages[len(outages)-1]
	from, to := n.commonTime(n.logOf(first.match), first.at), n.commonTime(n.logOf(last.match), last.at)
	by, cut := map[*processLog]int{}, 0
	f := n.newFact(name, logs, func(yield func(*event.Match)) {
		yield(first.match)
		for _, d := range k.outages {
			t := n.commonTime(n.logOf(d.match), d.at)
			if !t.Before(from.Add(-sameOutageWindow)) && !t.After(to.Add(sameOutageWindow)) {
				yield(d.match)
				by[d.log] += d.droppedCircuits
				cut = max(cut, by[d.log])
			}
		}
	})
	known := map[string]string{
		"from": n.routerName(k.from), "to": n.routerName(k.to),
		"times": strconv.Itoa(len(outages)), "since": from.UTC().Format("15:04"), "now": "yes",
	}
	if !last.until.IsZero() {
		until := n.commonTime(n.logOf(last.match), last.until)
		if name == "link-lost" { // no line is logged while the link stays down
			f.Last, f.LastAt = f.Last.Add(until.Sub(f.LastAt)), until
		}
		known["now"], known["until"] = "no", until.UTC().Format("15:04")
		known["for"] = last.until.Sub(last.at).Round(time.Second).String()
	}
	if cut > 0 {
		known["cut"] = textutil.Count(cut, "circuit was", "circuits were") + " dropped."
	}
	f.Captures = sortedFields(known)
	return f
}

func (n *Network) logOf(m *event.Match) *processLog {
	return n.logs[logKey{m.Source, m.Stream}].joined()
}
