package dial

import (
	"cmp"
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// mostShown is how many lines show that a step failed.
const mostShown = 3

// Answer says how the dials of a service went, step by step.
func (n *Network) Answer(d *Dial, nodeOf func(source, stream string) string) *diagnosis.Dial {
	out := &diagnosis.Dial{Schema: diagnosis.DialSchema, Service: d.Service, ServiceID: n.names.services.idOf[d.Service], Dials: d.Dials, Failed: d.Failed,
		Step: d.Step, Why: d.Why, Steps: []diagnosis.DialStep{}, Missing: append([]string{}, d.Missing...), Changed: []diagnosis.Evidence{}}
	span := d.all
	out.Whom = d.whom
	if len(d.failing) > 0 {
		span = d.failing
		out.Trouble, out.Among = d.troubles(), max(d.among, d.troubles())
	}
	for _, c := range d.changes[max(0, len(d.changes)-mostShown):] {
		e := n.evidence(c.match, nodeOf)
		e.Says = c.says
		out.Changed = append(out.Changed, e)
	}
	for _, k := range span {
		if t := k.when(); !t.IsZero() {
			out.First.Time = cmp.Or(out.First.Time, t)
			out.Last.Time = t
		}
	}
	reached := d.reached()
	stations := n.stations(d, nodeOf)
	for i, step := range Steps {
		s := diagnosis.DialStep{Step: step, State: diagnosis.StepNotSeen, Node: stations[step], Evidence: []diagnosis.Evidence{}}
		switch {
		case step == d.Step:
			s.State = diagnosis.StepFailed
			for _, m := range d.shown() {
				s.Evidence = append(s.Evidence, n.evidence(m, nodeOf))
			}
		case i <= reached:
			s.State = diagnosis.StepOK
		}
		out.Steps = append(out.Steps, s)
	}
	return out
}

func (n *Network) evidence(m *event.Match, nodeOf func(source, stream string) string) diagnosis.Evidence {
	return diagnosis.Evidence{Source: m.Source, Line: m.Line, Time: diagnosis.Time{Time: n.inYear(n.logOf(m), m.Time)}, Node: nodeOf(m.Source, m.Stream),
		Signature: m.Signature, Text: m.Text, Count: m.Count, Last: diagnosis.Time{Time: m.Last}}
}

// shown gives the lines that show at which step a dial fails: from each log one, those that tell most first.
func (d *Dial) shown() []*event.Match {
	var out []*event.Match
	seen := map[string]bool{}
	for _, m := range d.proof {
		seen[m.Source] = true
		out = append(out, m)
	}
	last := slices.Clone(d.tells)
	slices.SortStableFunc(last, func(a, b *mark) int { return cmp.Compare(rank(b.at), rank(a.at)) })
	for _, k := range last {
		if !seen[k.match.Source] && len(out) < mostShown {
			seen[k.match.Source] = true
			out = append(out, k.match)
		}
	}
	return out
}

// reached gives the number of the last step that dials are known to have passed.
func (d *Dial) reached() int {
	if d.Step == none {
		return len(Steps) - 1
	}
	if d.Step != "" {
		return rank(d.Step) - 1
	}
	last := -1
	for _, k := range d.failing {
		switch k.why {
		case "host-refused", "host-silent":
			last = max(last, rank("egress-router"))
		case "unanswered":
			last = max(last, rank("client-session"))
		}
	}
	return last
}

// stations names who stands at each step, as far as that is known.
func (n *Network) stations(d *Dial, nodeOf func(source, stream string) string) map[string]string {
	out := map[string]string{}
	set := func(step, name string) {
		if out[step] == "" {
			out[step] = name
		}
	}
	marks := d.failing
	if len(marks) == 0 {
		marks = d.all
	}
	if d.client != nil {
		set("intercept", cmp.Or(d.client.name(), nodeOf(d.client.source, d.client.stream)))
	}
	for _, k := range slices.Backward(marks) {
		name := nodeOf(k.in.source, k.in.stream)
		switch k.at {
		case "client":
			set("intercept", cmp.Or(k.in.client, name))
			set("ingress-router", k.in.ingress)
		case "host":
			set("host", cmp.Or(k.in.client, name))
			set("server", k.server)
			set("intercept", k.client)
		case "server":
			set("host", cmp.Or(k.in.client, name))
			set("intercept", k.client)
		default:
			set(k.at, name)
		}
		set("ingress-router", n.names.routers.name(k.capture("router")))
		set("egress-router", n.names.routers.name(k.capture("egress")))
	}
	for step, of := range map[string]string{"host": "host", "server": "server"} {
		if d.known[of] != "" {
			out[step] = d.known[of]
		}
	}
	out["client-login"], out["client-session"] = out["intercept"], out["intercept"]
	return out
}

// List gives the services that were dialled.
func (n *Network) List() []diagnosis.Dialled {
	out := []diagnosis.Dialled{}
	for _, d := range n.Services() {
		out = append(out, diagnosis.Dialled{Service: d.Service, Dials: d.Dials, Failed: d.Failed, Step: d.Step})
	}
	return out
}
