package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/event"
)

// A change is a line that reports that something on the path of a dial started, stopped or was edited.
type change struct {
	match         *event.Match
	affects       string // space-separated steps and reasons that the change can cause to fail
	router        string // the ID of the router that changed, if any
	service       string // the service that changed, if any
	refinement    string // "REASON SPECIFIC": a failure reason, and the more specific one that this line implies
	formerVersion string // the previous version, if a process started with a different version
	description   string // a description, if the line does not speak for itself
}

const (
	changeLookback   = 15 * time.Minute // how far to look back if no dial succeeded earlier
	propagationDelay = 2 * time.Minute  // how long a change can take to reach every router
)

// addChange records the line m as a change, if its signature says which steps it can affect.
func (r *reader) addChange(l *processLog, m *event.Match) {
	if m.Capture("touches") == "" {
		return
	}
	c := &change{
		match: m, affects: m.Capture("touches"), router: m.Capture("router"),
		service: m.Capture("service"), refinement: m.Capture("makes"),
	}
	if is := m.Capture("version"); is != "" {
		if was := l.version; was != "" && was != is {
			c.formerVersion = was
			c.description = "Version changed from " + was + " to " + is
		}
		l.version = is
	}
	if kind := m.Capture("kind"); kind != "" {
		subject := strings.TrimSpace(kind + " " + cmp.Or(m.Capture("name"), c.service))
		c.description = subject + " was " + m.Capture("did")
		if strings.HasSuffix(c.description, " from") {
			c.description += " " + cmp.Or(l.client, l.stream, "a tunneler")
		}
		if by := m.Capture("by"); by != "" {
			c.description += " by " + by
		}
	}
	r.changes = append(r.changes, c)
}

// addBackendChange records a change if a tunneler begins to host a service at another address than before.
func (r *reader) addBackendChange(l *processLog, m *event.Match, service string) {
	if was, is := l.hosts[service], m.Capture("server"); was != "" && is != "" && was != is {
		r.changes = append(r.changes, &change{
			match: m, affects: "server", service: service,
			description: "The backend address of " + service + " changed from " + was + " to " + is,
		})
	}
}

// when returns the time of c on the common clock.
func (c *change) when(n *Network) time.Time { return n.timeOf(c.match) }

// canCause reports whether a change can explain the failing step of d.
func (c *change) canCause(n *Network, d *Dial) bool {
	about := strings.Fields(c.affects)
	affectsStep := slices.Contains(about, d.Step) || slices.Contains(about, d.Why)
	return affectsStep && (c.service == "" || n.names.Services.Name(c.service) == d.Service)
}

// findChanges records in d the changes that can affect its failing step, between the last success and the first
// failure.
func (n *Network) findChanges(d *Dial) {
	since := d.Since()
	if since.IsZero() {
		return
	}
	from := since.Add(-changeLookback)
	successes := n.successesOn(route{d.Service, d.failing[0].clientKey})
	if i, _ := slices.BinarySearchFunc(successes, since, time.Time.Compare); i > 0 {
		from = successes[i-1].Add(-propagationDelay)
	}
	routers := map[string]bool{}
	for _, o := range d.decisive {
		for _, key := range []string{"from", "to", "router", "egress"} {
			routers[o.match.Capture(key)] = true
		}
		routers[o.log.node.RouterID] = true
	}
	delete(routers, "")
	if d.Step == "egress-router" && d.Why != "misconfigured" { // the failures name only the initiating router
		clear(routers)
		if egress := d.captures["egress"]; egress != "" {
			routers[cmp.Or(n.routers.IDOf[egress], egress)] = true
		}
	}
	for _, c := range n.changes {
		t := c.when(n)
		concerns := c.router == "" || len(routers) == 0 || routers[c.router]
		inPeriod := t.After(from) && !t.After(since)
		if inPeriod && concerns && c.canCause(n, d) {
			d.changes = append(d.changes, c)
		}
	}
	slices.SortStableFunc(d.changes, func(a, b *change) int { return a.when(n).Compare(b.when(n)) })
	n.refineReason(d)
}

// refineReason uses the changes before the failures of d to make its reason more specific.
func (n *Network) refineReason(d *Dial) {
	traced := d.captures["egress"] != ""
	for _, c := range d.changes {
		if was, is, _ := strings.Cut(c.refinement, " "); was != "" && was == d.Why {
			d.Why = is
			d.originLines = append(d.originLines, c.match)
			d.captures["router"] = c.router
		}
		if d.Why == "router-gone" && c.router != "" && !traced {
			d.captures["egress"] = c.router
			d.originLines = []*event.Match{c.match}
		}
		if c.match.Capture("kind") != "" && c.match.Capture("anonymous") == "" {
			d.captures["changed"] = "At " + c.when(n).UTC().Format("15:04") + " " +
				strings.ToLower(c.description[:1]) + c.description[1:] + "."
		}
	}
}

// A Change is a restart, a reload or an edit of the data model.
type Change struct {
	Line        *event.Match
	Description string   // a sentence without its period
	Affects     []string // the steps and reasons with which dials can fail after it
	Service     string   // the service that changed, if any
	IsLocal     bool     // the change concerns only the node that logged it
}

// Changes returns the changes within a period, in order. It leaves out changes that were made throughout the preceding
// day, because those are routine. The lines of several controllers about one write count as one change.
func (n *Network) Changes(from, to time.Time) (all []Change) {
	const maxEarlierPerDay = 12
	earlier := map[string]map[time.Time]bool{} // the ten-minute periods in which a change was made
	for _, c := range n.changes {
		at := c.when(n)
		if at.After(to) || from.Sub(at) > 24*time.Hour {
			continue
		}
		m := n.cite(c.match)
		change := Change{m, c.description, strings.Fields(c.affects), c.service, m.Capture("local") != ""}
		if change.IsLocal {
			change.Description = c.describeLocal(m.Node)
		}
		switch {
		case change.Description == "":
		case !at.Before(from):
			all = append(all, change)
		case earlier[change.Description] == nil:
			earlier[change.Description] = map[time.Time]bool{}
		default:
			earlier[change.Description][at.Truncate(event.Related)] = true
		}
	}
	slices.SortStableFunc(all, func(a, b Change) int { return event.ByTime(a.Line, b.Line) })
	last := map[string]time.Time{}
	return slices.DeleteFunc(all, func(c Change) bool {
		repeats := c.Line.At.Sub(last[c.Description]) < event.Nearby
		last[c.Description] = c.Line.At
		return repeats || len(earlier[c.Description]) >= maxEarlierPerDay
	})
}

// describeLocal returns a sentence on what the node that logged c did, such as a restart.
func (c *change) describeLocal(node string) string {
	text := node + " " + c.match.Capture("local")
	if c.formerVersion != "" {
		text += " with " + c.match.Capture("version") + " instead of " + c.formerVersion
	}
	return text
}

// FailureReasons returns the step and the reason of each kind of failure that accounts for a fifth or more of the
// failed dials in a period. The hops of one dial may give different ones.
func (n *Network) FailureReasons(from, to time.Time) map[string]bool {
	var all []*observation
	byWord := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		for _, o := range selectDials(l.observations, false, from, to) {
			all = append(all, o)
			byWord[o.step] = append(byWord[o.step], o)
			byWord[o.reason] = append(byWord[o.reason], o)
		}
	}
	total := countDials(all)
	found := map[string]bool{}
	for word, failures := range byWord {
		found[word] = 5*countDials(failures) >= total
	}
	return found
}
