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
	in      *log
	match   *event.Match
	touches string // the steps and reasons that it can cause to fail
	router  string // the ID of the router that it concerns
	service string // set if it concerns only one service
	makes   string // a reason, and the more specific one that this line implies
	says    string // a description, if the line does not speak for itself
}

const (
	maxChanges = 2_000            // the latest are kept
	before     = 15 * time.Minute // how far to look back if no dial succeeded earlier
	noticed    = 2 * time.Minute  // how long a change can take to reach every router
)

func (n *Network) addChange(l *log, m *event.Match) {
	n.addLink(l, m)
	if m.Capture("touches") == "" {
		return
	}
	if len(n.changes) >= 2*maxChanges {
		n.changes = slices.Clone(n.changes[maxChanges:])
	}
	kept := n.keeper.Keep(m)
	c := &change{
		in: l, match: kept, touches: kept.Capture("touches"), router: kept.Capture("router"),
		service: kept.Capture("service"), makes: kept.Capture("makes"),
	}
	if is := kept.Capture("version"); is != "" {
		if was := l.release; was != "" && was != is {
			c.says = "Version changed from " + was + " to " + is
		}
		l.release = is
	}
	if kind := kept.Capture("kind"); kind != "" {
		subject := strings.TrimSpace(kind + " " + cmp.Or(kept.Capture("name"), c.service))
		c.says = subject + " was " + kept.Capture("did")
		if strings.HasSuffix(c.says, " from") {
			c.says += " " + cmp.Or(n.nameOf(l), "a tunneler")
		}
		if by := kept.Capture("by"); by != "" {
			c.says += " by " + by
		}
	}
	n.changes = append(n.changes, c)
}

func (c *change) when(n *Network) time.Time { return n.at(c.in, c.match.Time) }

// canCause reports whether a change can explain the failing step of d.
func (c *change) canCause(n *Network, d *Dial) bool {
	about := strings.Fields(c.touches)
	return (slices.Contains(about, d.Step) || slices.Contains(about, d.Why)) &&
		(c.service == "" || n.names.services.name(c.service) == d.Service)
}

// changed finds the changes between the last success and the first failure that can affect the failing step.
func (n *Network) changed(d *Dial) {
	since := d.Since()
	if since.IsZero() {
		return
	}
	from := since.Add(-before)
	var well time.Time
	for _, k := range d.works {
		if t := k.until(); t.Before(since) && t.After(well) && (k.by == d.failing[0].by || d.failing[0].by == "") {
			well = t
		}
	}
	if !well.IsZero() {
		from = well.Add(-noticed)
	}
	ends := map[string]bool{}
	for _, k := range d.tells {
		for _, key := range []string{"from", "to", "router", "egress"} {
			ends[k.match.Capture(key)] = true
		}
		ends[k.in.router] = true
	}
	delete(ends, "")
	if d.Step == "egress-router" && d.Why != "misconfigured" { // the failures name only the initiating router
		clear(ends)
		if egress := d.known["egress"]; egress != "" {
			ends[cmp.Or(n.names.routers.idOf[egress], egress)] = true
		}
	}
	for _, c := range n.changes {
		t := c.when(n)
		concerns := c.router == "" || len(ends) == 0 || ends[c.router]
		if t.After(from) && !t.After(since) && concerns && c.canCause(n, d) {
			d.changes = append(d.changes, c)
		}
	}
	slices.SortStableFunc(d.changes, func(a, b *change) int { return a.when(n).Compare(b.when(n)) })
	n.refine(d)
}

// refine uses the changes before an incident to make its reason more specific.
func (n *Network) refine(d *Dial) {
	traced := d.known["egress"] != ""
	lost := slices.ContainsFunc(d.changes, func(c *change) bool { return c.match.Capture("link") != "" })
	for _, c := range d.changes {
		if was, is, _ := strings.Cut(c.makes, " "); was != "" && was == d.Why && !lost {
			d.Why, d.proof = is, append(d.proof, c.match)
			d.known["router"] = c.router
		}
		if d.Why == "router-gone" && c.router != "" && !traced {
			d.known["egress"], d.proof = c.router, []*event.Match{c.match}
		}
		if c.match.Capture("kind") != "" {
			d.known["changed"] = "At " + c.when(n).UTC().Format("15:04") + " " +
				strings.ToLower(c.says[:1]) + c.says[1:] + "."
		}
	}
}
