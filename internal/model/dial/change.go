package dial

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/change"
	"zlog/internal/model/nodes"
)

// A changeLine reports that something on the path of a dial started, stopped or was edited. Its line has no node and no
// common time yet, and most have no description.
type changeLine struct {
	change.Change
	formerVersion string // set if the line has a version capture, as only users' rules do, and its value is new
}

const (
	changeLookback   = 15 * time.Minute // how far to look back if no dial succeeded earlier
	propagationDelay = 2 * time.Minute  // how long a change can take to reach every router
	maxFieldsNamed   = 3                // how many of an edit's changed fields its description names
)

// addChange records the line m as a change, if its signature says which steps it can affect.
func (r *reader) addChange(l *processLog, m *event.Match) {
	if m.Capture(capture.Touches) == "" {
		return
	}

	c := &changeLine{
		Line: m, Affects: strings.Fields(m.Capture(capture.Touches)), Service: m.Capture(capture.Service),
		Router: m.Capture(capture.Router), IsLocal: m.Capture(capture.Local) != "",
	}

	if is := m.Capture(capture.Version); is != "" {
		if was := l.version; was != "" && was != is {
			c.formerVersion = was
			c.Description = "Version changed from " + was + " to " + is
		}
		l.version = is
	}

	if m.Capture(capture.Entity) != "" {
		c.Edit = change.ParseEdit(m.Capture(capture.Name), m.Text)
		if c.Edit.IsBookkeeping {
			return
		}
	}

	r.changeLines = append(r.changeLines, c)
}

// addHostingChange records a change if a tunneler begins to host a service at another address than before, or a service
// that it did not host when it first listed its services. A log that begins midway lacks the former address, but shows
// that the config differs.
func (r *reader) addHostingChange(l *processLog, m *event.Match, service string) {
	c := change.Change{Line: m, Affects: []string{string(dialstep.Server)}, Service: service}
	was, hosted := l.hosts[service]
	reconfigured, hasNewConfig := l.reconfigured[service]
	switch is := m.Capture(capture.Server); {
	case was != "" && is != "" && was != is:
		c.Description = "The backend address of " + service + " changed from " + was + " to " + is
	case was == "" && hasNewConfig && m.LoggedAt.Sub(reconfigured) <= event.Simultaneous:
		c.Description = "The host config of " + service + " changed"
	case !hosted && !l.listedAt.IsZero() && m.LoggedAt.Sub(l.listedAt) > event.Nearby:
		c.IsNewHost = true
	default:
		return
	}
	r.changeLines = append(r.changeLines, &changeLine{Change: c})
}

// listChanges returns the changes that the lines of n report.
func (n *Network) listChanges() change.List {
	all := make([]change.Change, len(n.changeLines))
	for i, c := range n.changeLines {
		all[i] = c.Change
		all[i].Line = n.cite(c.Line)
		switch node := all[i].Line.Node; {
		case c.IsLocal:
			all[i].Description = c.describeLocal(n.logOf(c.Line).node, all[i].Line)
		case c.IsNewHost:
			all[i].Description = node + " began to host " + c.Service
		default:
			all[i].Description = c.describe(n.logOf(c.Line))
		}
	}
	return change.NewList(all)
}

// describe returns a sentence on a change that l reports, such as the edit of a policy.
func (c *changeLine) describe(l *processLog) string {
	text, get := c.Description, c.Line.Capture
	if kind := get(capture.Kind); kind != "" {
		text = strings.TrimSpace(kind+" "+cmp.Or(get(capture.Name), c.Service)) + " was " + get(capture.Did)
		if get(capture.NamesClient) != "" {
			text += " " + cmp.Or(l.clientName(), l.stream, "a tunneler")
		}
		if by := get(capture.By); by != "" {
			text += " by " + by
		}
	}
	if c.Edit != nil && len(c.Edit.Fields) > 0 {
		text += " (" + textutil.AndAtMost(c.Edit.Fields, maxFieldsNamed, "other fields") + ")"
	}
	return text
}

// Changes returns all restarts, reloads and edits of the data model.
func (n *Network) Changes() change.List { return n.changes }

// selectChanges records in d the changes that can affect its failing step, between the last success and the first
// failure.
func (n *Network) selectChanges(d *Dial) {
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
		for _, key := range []string{capture.From, capture.To, capture.Router, capture.Egress} {
			routers[o.match.Capture(key)] = true
		}
		routers[o.log.node.RouterID] = true
	}
	delete(routers, "")
	if d.Step == dialstep.Egress && d.Why != dialreason.Misconfigured { // the failures name only the initiating router
		clear(routers)
		if egress := d.captures[capture.Egress]; egress != "" {
			routers[cmp.Or(n.routers.IDOf[egress], egress)] = true
		}
	}

	involved := sync.OnceValue(func() map[string]bool {
		return n.Involved([]string{d.Service}, textutil.SortedKeys(routers), since, d.lastFailure().lastTime())
	})
	for _, c := range n.changes.Between(from, since) {
		if c.Edit != nil && !c.Edit.Concerns(involved()) {
			continue
		}
		onPath := c.Router == "" || len(routers) == 0 || routers[c.Router]
		onService := c.Service == "" || n.names.Services.Name(c.Service) == d.Service
		if onPath && onService && c.CanBreak(string(d.Step), d.Why) {
			d.changes = append(d.changes, c)
		}
	}

	d.refineReason()
}

// refineReason uses the changes before the failures of d to make its reason more specific.
func (d *Dial) refineReason() {
	traced := d.captures[capture.Egress] != ""
	for _, c := range d.changes {
		if was, is, _ := strings.Cut(c.Line.Capture(capture.Makes), " "); was != "" && was == d.Why {
			d.Why = is
			d.originLines = append(d.originLines, c.Line)
			d.captures[capture.Router] = c.Router
		}

		if d.Why == dialreason.RouterGone && c.Router != "" && !traced {
			d.captures[capture.Egress] = c.Router
			d.originLines = []*event.Match{c.Line}
		}

		isNamedEdit := c.Line.Capture(capture.Kind) != "" && c.Line.Capture(capture.Anonymous) == ""
		if isNamedEdit && !c.IsRoutine {
			what := c.Description
			if !c.IsLocal { // otherwise it begins with the name of a node
				what = strings.ToLower(what[:1]) + what[1:]
			}
			d.captures[capture.Changed] = "At " + timefmt.UTC.Format(c.Line.At, timefmt.Minute) + " " + what + "."
		}
	}
}

// describeLocal returns a sentence on what a node did, such as a restart, given its line on the common clock.
func (c *changeLine) describeLocal(node *nodes.Node, line *event.Match) string {
	text := node.Name + " " + line.Capture(capture.Local)
	if v := node.VersionChangeAt(line.At); v != nil && v.Start.Position() == line.Position() {
		text += " " + v.Phrase()
	} else if c.formerVersion != "" {
		text += " with " + line.Capture(capture.Version) + " instead of " + c.formerVersion
	}
	return text
}
