package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
)

// Facts are the names of the facts that a Network hands to the rules.
var Facts = []string{"dial-fails", "link-unsteady", "link-lost", "service-not-offered"}

// People and programs dial again, and mostly it works then. So nobody is told who did not ask until dials have failed for a while, nor long
// after the last one: of many clients no line tells that a dial works.
const (
	fewDials = 2
	aWhile   = 5 * time.Minute
	longAgo  = time.Hour
)

// Logs says of the story's logs what a Network does not know.
type Logs struct {
	Node func(source, stream string) string // the node that wrote it
	End  func(node string) time.Time        // when its log ends
}

// goesOn says whether dials have failed for a while, and were not given up long before the end of the logs.
func (d *Dial) goesOn(logs Logs) bool {
	if len(d.failing) == 0 || d.troubles() < fewDials {
		return false
	}
	last := d.failing[len(d.failing)-1]
	lasted := last.when().Sub(d.Since())
	end := logs.End(logs.Node(last.in.source, last.in.stream))
	return lasted >= aWhile && end.Sub(last.when()) <= max(longAgo, lasted)
}

// Facts gives, for each service whose dials fail, a match that says so, as rules look at it: with the step, the reason, what the line that
// tells most has, and who is concerned. Services that fail in one way at one place are one fact.
func (n *Network) Facts(logs Logs) []*event.Match {
	var out []*event.Match
	same := map[string]*event.Match{}
	var all []*Dial
	if n.failed { // a router's log may have a hundred thousand dials that worked, and they take time to join
		all = n.Services()
	}
	for _, d := range all {
		if !d.goesOn(logs) {
			continue
		}
		f := n.Fact(d, logs)
		if f == nil {
			continue
		}
		key := strings.Join([]string{d.Why, f.Capture("server"), f.Capture("from"), f.Capture("to"), f.Capture("host"), f.Capture("check")}, "\x00")
		if first := same[key]; first != nil {
			merge(first, f)
			continue
		}
		same[key] = f
		out = append(out, f)
	}
	return append(append(out, n.notOffered(logs)...), n.LostLinks(logs)...)
}

// notOffered gives a match for the services that others use and one client does not get. No line tells that somebody there wants one, so
// it is told only of a client that is the only one whose log is given, and as something that may well be meant so.
func (n *Network) notOffered(logs Logs) []*event.Match {
	var client *log
	for _, l := range n.order {
		if l.intercepts && len(l.hosts) == 0 {
			if client != nil {
				return nil
			}
			client = l
		}
	}
	if client == nil || !client.started {
		return nil
	}
	n.join()
	var lacks []string
	for _, service := range slices.Sorted(maps.Keys(n.about)) {
		if d := n.Dial(service); d.Why == "not-offered" && len(d.works) > 0 {
			lacks = append(lacks, service)
		}
	}
	if len(lacks) == 0 || len(lacks) > mostLacking {
		return nil
	}
	f := n.rest("service-not-offered", logs, func(yield func(*event.Match)) {
		for _, service := range slices.Sorted(maps.Keys(client.offered)) {
			yield(client.offered[service])
		}
	})
	f.Captures = fields(map[string]string{"client": client.name(), "service": strings.Join(lacks, ", "), "one": lacks[0], "gets": strings.Join(slices.Sorted(maps.Keys(client.offered)), ", ")})
	return []*event.Match{f}
}

// mostLacking: who gets few of the services is meant to.
const mostLacking = 3

// merge adds another service to a fact.
func merge(f, more *event.Match) {
	for i := range f.Captures {
		c := &f.Captures[i]
		switch c.Key {
		case "service":
			c.Value = strings.ReplaceAll(c.Value, " and ", ", ") + " and " + more.Capture("service")
		case "failed", "dials":
			a, _ := strconv.Atoi(c.Value)
			b, _ := strconv.Atoi(more.Capture(c.Key))
			c.Value = strconv.Itoa(a + b)
		}
	}
	f.Because = append(f.Because, more.Because...)
	if more.At.Before(f.At) {
		f.Time, f.At = more.Time, more.At
	}
	if more.LastAt.After(f.LastAt) {
		f.Last, f.LastAt = more.Last, more.LastAt
	}
}

// Fact says of one service how its dials fail, nil if they do not or if the logs cannot tell.
func (n *Network) Fact(d *Dial, logs Logs) *event.Match {
	if d.Step == none || d.Step == "" {
		return nil
	}
	f := n.rest("dial-fails", logs, func(yield func(*event.Match)) {
		for _, m := range d.proof {
			yield(m)
		}
		for _, k := range slices.Concat(d.tells, d.failing) {
			yield(k.match)
		}
	})
	f.Captures = n.captures(d)
	return f
}

// rest gives a fact that rests on some lines, the telling one first.
func (n *Network) rest(name string, logs Logs, on func(yield func(*event.Match))) *event.Match {
	f := &event.Match{Signature: "fact:" + name, Count: 1}
	seen := map[*event.Match]bool{}
	on(func(m *event.Match) {
		if seen[m] {
			return
		}
		seen[m] = true
		m.Node, m.At = logs.Node(m.Source, m.Stream), n.at(n.logOf(m), m.Time)
		m.LastAt = m.At.Add(m.Last.Sub(m.Time))
		f.Because = append(f.Because, m)
		if len(f.Because) == 1 {
			f.Node, f.Source, f.Line, f.Time, f.At, f.Last, f.LastAt = m.Node, m.Source, m.Line, m.Time, m.At, m.Last, m.LastAt
		}
		if m.At.Before(f.At) {
			f.Time, f.At = m.Time, m.At
		}
		if m.LastAt.After(f.LastAt) {
			f.Last, f.LastAt = m.Last, m.LastAt
		}
	})
	return f
}

// captures gives what texts about the trouble may name.
func (n *Network) captures(d *Dial) []event.Field {
	all := map[string]string{}
	for _, k := range slices.Backward(d.tells) {
		for _, c := range k.match.Captures {
			if all[c.Key] == "" && !slices.Contains([]string{"at", "went", "circuit", "conn", "service-id", "client-id", "peer"}, c.Key) {
				all[c.Key] = c.Value
			}
		}
	}
	maps.Copy(all, d.known)
	for _, key := range []string{"router", "egress", "from", "to"} {
		all[key] = n.names.routers.name(all[key])
	}
	all["whom"] = cmp.Or(strings.TrimSpace(d.whom+" "+all["changed"]), " ") // so that texts can end with it
	for _, k := range d.failing {
		if k.at == "client" {
			all["client"], all["ingress"] = cmp.Or(all["client"], k.in.client), cmp.Or(all["ingress"], k.in.ingress)
		}
	}
	all["host"] = cmp.Or(all["host"], n.hosting(d, all["egress"]))
	all["service"], all["step"], all["why"] = d.Service, d.Step, d.Why
	all["failed"], all["dials"] = strconv.Itoa(d.troubles()), strconv.Itoa(d.Dials)
	if since := d.Since(); !since.IsZero() {
		all["since"] = since.UTC().Format("15:04")
	}
	return fields(all)
}

// hosting names who connects to the server: the program that says that it failed, else the one that hosts the service, else the host's
// router, which may do it itself.
func (n *Network) hosting(d *Dial, egress string) string {
	for _, k := range d.tells {
		if k.at == "host" {
			return k.in.name()
		}
	}
	if host := n.hostOf(d.Service); host != nil {
		return host.name()
	}
	if d.Step == "server" {
		return egress
	}
	return ""
}

// fields gives what is known as captures, in order.
func fields(known map[string]string) []event.Field {
	var out []event.Field
	for _, key := range slices.Sorted(maps.Keys(known)) {
		if known[key] != "" {
			out = append(out, event.Field{Key: key, Value: known[key]})
		}
	}
	return out
}

// troubles counts the dials of the trouble that there is now.
func (d *Dial) troubles() int {
	seen := sightings{}
	for _, k := range d.failing {
		seen.add(k)
	}
	return seen.most()
}

// Since gives when the trouble began, the zero Time if that is not known.
func (d *Dial) Since() time.Time {
	for _, k := range d.failing {
		if t := k.when(); !t.IsZero() {
			return t
		}
	}
	return time.Time{}
}
