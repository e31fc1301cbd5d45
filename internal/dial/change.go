package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// change is a line that reports that something on the path started, stopped or changed.
type change struct {
	log         *processLog
	match       *event.Match
	affects     string // space-separated steps and reasons that the change can cause to fail
	router      string // the ID of the router that it concerns
	service     string // set if it concerns only one service
	refinement  string // "REASON SPECIFIC": a failure reason, and the more specific one that this line implies
	description string // a description, if the line does not speak for itself
}

const (
	changeLookback   = 15 * time.Minute // how far to look back if no dial succeeded earlier
	propagationDelay = 2 * time.Minute  // how long a change can take to reach every router
)

func (n *Network) addChange(l *processLog, m *event.Match) {
	if m.Capture("touches") == "" {
		return
	}
	c := &change{
		log: l, match: m, affects: m.Capture("touches"), router: m.Capture("router"),
		service: m.Capture("service"), refinement: m.Capture("makes"),
	}
	if is := m.Capture("version"); is != "" {
		if was := l.version; was != "" && was != is {
			c.description = "Version changed from " + was + " to " + is
		}
		l.version = is
	}
	if kind := m.Capture("kind"); kind != "" {
		subject := strings.TrimSpace(kind + " " + cmp.Or(m.Capture("name"), c.service))
		c.description = subject + " was " + m.Capture("did")
		if strings.HasSuffix(c.description, " from") {
			c.description += " " + cmp.Or(n.nameOf(l), "a tunneler")
		}
		if by := m.Capture("by"); by != "" {
			c.description += " by " + by
		}
	}
	n.changes = append(n.changes, c)
}

func (c *change) when(n *Network) time.Time { return n.commonTime(c.log, c.match.Time) }

// canCause reports whether a change can explain the failing step of d.
func (c *change) canCause(n *Network, d *Dial) bool {
	about := strings.Fields(c.affects)
	return (slices.Contains(about, d.Step) || slices.Contains(about, d.Why)) &&
		(c.service == "" || n.names.Services.Name(c.service) == d.Service)
}

// findChanges records in d the changes between the last success and the first failure that can affect the failing step.
func (n *Network) findChanges(d *Dial) {
	since := d.Since()
	if since.IsZero() {
		return
	}
	from := since.Add(-changeLookback)
	var lastSuccess time.Time
	for _, k := range d.successes {
		if t := k.lastTime(); t.Before(since) && t.After(lastSuccess) &&
			(k.clientKey == d.failing[0].clientKey || d.failing[0].clientKey == "") {
			lastSuccess = t
		}
	}
	if !lastSuccess.IsZero() {
		from = lastSuccess.Add(-propagationDelay)
	}
	routers := map[string]bool{}
	for _, k := range d.decisive {
		for _, key := range []string{"from", "to", "router", "egress"} {
			routers[k.match.Capture(key)] = true
		}
		routers[k.log.router] = true
	}
	delete(routers, "")
	if d.Step == "egress-router" && d.Why != "misconfigured" { // the failures name only the initiating router
		clear(routers)
		if egress := d.captures["egress"]; egress != "" {
			routers[cmp.Or(n.names.Routers.IDOf[egress], egress)] = true
		}
	}
	for _, c := range n.changes {
		t := c.when(n)
		concerns := c.router == "" || len(routers) == 0 || routers[c.router]
		if t.After(from) && !t.After(since) && concerns && c.canCause(n, d) {
			d.changes = append(d.changes, c)
		}
	}
	slices.SortStableFunc(d.changes, func(a, b *change) int { return a.when(n).Compare(b.when(n)) })
	n.refineReason(d)
}

// refineReason uses the changes before an incident to make its reason more specific.
func (n *Network) refineReason(d *Dial) {
	traced := d.captures["egress"] != ""
	lost := slices.ContainsFunc(d.changes, func(c *change) bool { return c.match.Capture("link") != "" })
	for _, c := range d.changes {
		if was, is, _ := strings.Cut(c.refinement, " "); was != "" && was == d.Why && !lost {
			d.Why, d.originLines = is, append(d.originLines, c.match)
			d.captures["router"] = c.router
		}
		if d.Why == "router-gone" && c.router != "" && !traced {
			d.captures["egress"], d.originLines = c.router, []*event.Match{c.match}
		}
		if c.match.Capture("kind") != "" {
			d.captures["changed"] = "At " + c.when(n).UTC().Format("15:04") + " " +
				strings.ToLower(c.description[:1]) + c.description[1:] + "."
		}
	}
}
