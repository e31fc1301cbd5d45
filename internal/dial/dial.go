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

// Steps are the stations on a dial's way, in order.
var Steps = []string{"intercept", "client-login", "client-session", "ingress-router", "controller", "path", "egress-router", "host", "server"}

const (
	none   = "none"   // nothing is wrong
	unsure = "unsure" // the step of a failure that another log knows
)

// Dial is how the dials of one service went.
type Dial struct {
	Service string
	Dials   int // that are known of
	Failed  int
	Step    string // at which they fail now; none if they work, "" if the logs cannot tell
	Why     string
	Missing []string // whose logs would tell

	all     []*mark           // of the service, by time
	tells   []*mark           // those that say at which step it fails, and why
	changes []*change         // between the last dial that worked and the first that failed
	whom    string            // who is concerned, if not all are
	among   int               // dials since the trouble began, those that worked counted
	proof   []*event.Match    // other lines that show it
	failing []*mark           // of the trouble that there is now
	works   []*mark           // dials that came through
	client  *log              // the one that asks, if its log is there
	known   map[string]string // what texts may name beside what the lines have
}

// Dial says how the dials of a service went, which may be called by its name or its id.
func (n *Network) Dial(service string) *Dial {
	n.join()
	d := &Dial{Service: n.names.services.name(service), known: map[string]string{}}
	d.all = n.about[d.Service]
	d.count()
	d.now()
	n.judge(d)
	return d
}

// sightings are the dials that were seen at each place.
type sightings map[string]map[string]bool

func (s sightings) add(k *mark) {
	if s[k.at] == nil {
		s[k.at] = map[string]bool{}
	}
	s[k.at][k.id()] = true
}

// most counts the dials. Each place may have seen all of them or some, so the one that saw most of them counts. The host sees a dial as
// often as it is tried: it counts only if nobody else saw any.
func (s sightings) most() int {
	n := max(len(s["client"]), len(s["ingress-router"]), len(s["controller"]), len(s["egress-router"]))
	if n == 0 {
		n = max(len(s["host"]), len(s["server"]))
	}
	return n
}

// count counts the dials that failed, and those that came through.
func (d *Dial) count() {
	failed, worked := sightings{}, sightings{}
	bad := map[string]bool{} // circuits
	for _, k := range d.all {
		if !k.ok {
			bad[k.circuit] = true
			failed.add(k)
		}
	}
	for i, k := range d.all {
		if k.ok && (k.circuit == "" || !bad[k.circuit]) && !d.failsAfter(i) {
			d.works = append(d.works, k)
			worked.add(k)
		}
	}
	d.Failed = failed.most()
	d.Dials = d.Failed + worked.most()
}

// id tells a line's dial from others.
func (k *mark) id() string {
	if k.circuit != "" {
		return k.circuit
	}
	return k.in.self() + " " + strconv.Itoa(k.line)
}

// failsAfter says whether a dial that came to the host failed there.
func (d *Dial) failsAfter(i int) bool {
	k := d.all[i]
	if k.at != "host" {
		return false
	}
	for _, x := range d.all[i+1:] {
		if x.in == k.in && !x.ok && x.by == k.by {
			return x.time.Sub(k.time) < patience
		}
		if x.in == k.in && x.ok && x.by == k.by {
			return false
		}
	}
	return false
}

// now finds the trouble that there is at the end of the logs: what failed after the last dial of the same client that worked.
func (d *Dial) now() {
	last := map[string]time.Time{}
	var any time.Time
	for _, k := range d.works {
		if t := k.when(); t.After(last[k.by]) {
			last[k.by] = t
		}
		if t := k.when(); t.After(any) {
			any = t
		}
	}
	for _, k := range d.all {
		if k.ok {
			continue
		}
		well := last[k.by]
		if k.by == "" { // nobody knows whose dial it was
			well = any
		}
		if !k.when().Before(well) || k.when().IsZero() {
			d.failing = append(d.failing, k)
		}
	}
	for i := len(d.failing) - 1; i > 0; i-- { // what is hours apart is no one trouble: of many clients no line tells that a dial works
		if d.failing[i].when().Sub(d.failing[i-1].when()) > apart {
			d.failing = d.failing[i:]
			break
		}
	}
}

// apart is how far from each other the failures of one trouble may be.
const apart = 2 * time.Hour

// judge says at which step the dials fail.
func (n *Network) judge(d *Dial) {
	if len(d.failing) == 0 {
		n.judgeQuiet(d)
		return
	}
	votes := map[string]int{}
	best := ""
	for _, k := range d.failing {
		way := k.step + " " + k.why
		votes[way]++
		if k.step != unsure && (best == "" || votes[way] > votes[best] || votes[way] == votes[best] && rank(k.step) > rank(best)) {
			best = way
		}
	}
	if best == "" {
		n.judgeUnsure(d)
		return
	}
	d.Step, d.Why, _ = strings.Cut(best, " ")
	for _, k := range d.failing {
		if k.step == d.Step && k.why == d.Why {
			d.tells = append(d.tells, k)
		}
	}
	if d.Why == "nobody-hosts" {
		n.judgeHost(d)
	}
	n.changed(d)
	n.concerned(d)
}

// judgeHost finds out why nobody hosts a service, if the log of who should is there.
func (n *Network) judgeHost(d *Dial) {
	if host := n.hostOf(d.Service); host != nil && host.ended != nil {
		d.Why, d.proof = "host-stopped", append(d.proof, host.ended)
		d.known["host"], d.known["stopped"] = host.name(), n.at(host, host.ended.Time).UTC().Format("15:04")
		return
	}
	for _, l := range n.order {
		if m := l.barred[d.Service]; m != nil {
			d.Why, d.proof, d.known["host"] = "host-barred", append(d.proof, m), l.name()
			return
		}
		if l.refused != nil && !l.places["client"] {
			d.Why, d.proof, d.known["host"] = "host-not-logged-in", append(d.proof, l.refused), l.name()
			return
		}
	}
	for _, l := range n.order {
		if _, itself := l.hosts[d.Service]; itself || len(l.hosts) == 0 && !l.places["host"] || l.offered[d.Service] == nil {
			continue
		}
		d.Why, d.proof = "host-may-not", append(d.proof, l.offered[d.Service])
		d.known["host"] = l.name()
		return
	}
}

// name gives what a program is called: its identity, or its machine.
func (l *log) name() string { return cmp.Or(l.client, l.stream) }

// concerned says who cannot dial, if others can: that points to where the trouble is.
func (n *Network) concerned(d *Dial) {
	since := d.Since()
	others, through, worked := map[string]bool{}, map[*log]bool{}, sightings{}
	for _, k := range d.works {
		if t := k.when(); t.Before(since) {
			continue
		}
		worked.add(k)
		if k.by != "" {
			others[k.by] = true
		}
		if k.at == "ingress-router" {
			through[k.in] = true
		}
	}
	d.among = d.troubles() + worked.most()
	clients, routers := map[string]bool{}, map[*log]bool{}
	for _, k := range d.failing {
		if k.by != "" {
			clients[k.by] = true
			delete(others, k.by)
		}
		if k.at == "ingress-router" {
			routers[k.in] = true
		}
	}
	if server := d.oneAddress(since); server != "" {
		d.whom = "Only its address " + server + " fails; others of the service work."
		return
	}
	if len(others) == 0 || len(clients) == 0 {
		return
	}
	reach := plural(len(others), "other gets through", "others get through")
	if len(routers) == 1 && len(clients) > 1 {
		for l := range routers {
			if !through[l] {
				d.whom = "Only clients of " + n.names.routers.name(cmp.Or(l.router, l.ingressOf(d), l.source)) + " are concerned: " + reach + "."
				return
			}
		}
	}
	all := len(clients) + len(others)
	if len(clients) == 1 {
		d.whom = "Only " + cmp.Or(d.caller(), "one client") + ", of " + strconv.Itoa(all) + " clients, is concerned: " + reach + "."
		return
	}
	d.whom = strconv.Itoa(len(clients)) + " of " + strconv.Itoa(all) + " clients are concerned: " + reach + "."
}

// oneAddress gives the server's address if all that fail are dials of it, and those of others have worked since.
func (d *Dial) oneAddress(since time.Time) string {
	server := ""
	for _, k := range d.failing {
		if k.server != "" && server != "" && k.server != server {
			return ""
		}
		server = cmp.Or(k.server, server)
	}
	if server != "" && slices.ContainsFunc(d.works, func(k *mark) bool { return k.server != "" && k.server != server && !k.when().Before(since) }) {
		return server
	}
	return ""
}

// caller names the client whose dials fail, "" if no line has its name.
func (d *Dial) caller() string {
	for _, k := range d.failing {
		name := cmp.Or(k.client, k.peer)
		if k.at == "client" {
			name = k.in.client
		}
		if name != "" {
			return name
		}
	}
	return ""
}

func plural(n int, one, many string) string {
	if n != 1 {
		one = many
	}
	return strconv.Itoa(n) + " " + one
}

// ingressOf gives what the clients of a router call it.
func (l *log) ingressOf(d *Dial) string {
	for _, k := range d.failing {
		if k.in.ingress != "" {
			return k.in.ingress
		}
	}
	return ""
}

// rank says how far on its way a dial is at a step, which may have a reason behind it.
func rank(step string) int {
	step, _, _ = strings.Cut(step, " ")
	return slices.Index(Steps, step)
}

// judgeUnsure is for failures of which only logs that are not there know the step.
func (n *Network) judgeUnsure(d *Dial) {
	last := d.failing[len(d.failing)-1]
	for _, k := range d.failing {
		if k.why != "unanswered" && k.why != "unknown" {
			last = k
		}
	}
	host := n.hostOf(d.Service)
	d.Why = last.why
	defer func() {
		for _, k := range d.failing {
			if d.Step != "" && k.why == last.why {
				d.tells = append(d.tells, k)
			}
		}
	}()
	switch {
	case last.why == "host-refused" && host != nil:
		d.Step = "host"
	case last.why == "host-silent" && host != nil:
		d.Step = "host"
		for _, k := range d.all {
			if k.in == host && k.ok && !k.when().Before(d.failing[0].when().Add(-patience)) {
				d.Step, d.Why, d.known["server"] = "server", "no-answer", k.server
			}
		}
	case last.why == "host-refused", last.why == "host-silent":
		d.Missing = append(d.Missing, "the log of the program that hosts "+d.Service)
	default:
		d.Missing = append(d.Missing, n.routerOf(last)+", at the time of the dial")
		if !n.has("controller") {
			d.Missing = append(d.Missing, "the log of each controller")
		}
	}
}

// routerOf names the log of the router that a client goes through.
func (n *Network) routerOf(k *mark) string {
	if k.in.ingress != "" {
		return "the log of " + k.in.ingress + ", the client's router"
	}
	return "the log of the client's router"
}

func (n *Network) has(place string) bool {
	return slices.ContainsFunc(n.order, func(l *log) bool { return l.places[place] })
}

// hostOf gives the log of a program that hosts a service, nil if there is none.
func (n *Network) hostOf(service string) *log {
	for _, l := range n.order {
		if _, hosts := l.hosts[service]; hosts {
			return l
		}
	}
	for _, k := range n.about[service] {
		if k.at == "host" {
			return k.in
		}
	}
	return nil
}

// judgeQuiet is for a service of which no dial fails now, as far as the logs show.
func (n *Network) judgeQuiet(d *Dial) {
	if !n.Knows(d.Service) {
		d.whom = "No line tells of a service " + d.Service + ": is it spelt right?"
		if others := slices.Sorted(maps.Keys(n.names.services.idOf)); len(others) > 0 {
			d.whom += " There are " + strings.Join(others[:min(len(others), 10)], ", ") + "."
		}
	}
	for _, l := range n.order {
		if _, hosts := l.hosts[d.Service]; l.refused != nil && !hosts {
			d.Step, d.Why, d.client, d.proof = "client-login", "not-logged-in", l, append(d.proof, l.refused)
			d.known["client"] = l.name()
			return
		}
	}
	for _, l := range n.order {
		if sees, known := l.sees[d.Service]; l.intercepts && (l.started && !known || known && !sees) {
			d.Step, d.Why, d.client = "intercept", "not-offered", l
			d.known["client"] = l.name()
			if m := l.withdrawn[d.Service]; m != nil && known {
				d.proof, d.known["withdrawn"] = append(d.proof, m), n.at(l, m.Time).UTC().Format("15:04")
			}
			return
		}
	}
	came, told := map[string]bool{}, false // whose dials came through, and whether logs say whose they were
	for _, k := range d.works {
		came[k.by] = true
		told = told || k.by != ""
	}
	for _, l := range n.order {
		if (l.intercepts || l.places["client"]) && (d.client == nil || !came[n.names.clients.find(l.self())]) {
			d.client = l
		}
	}
	switch {
	case d.client == nil:
		d.Missing = append(d.Missing, "the log of the client that cannot dial "+d.Service)
	case len(d.works) == 0:
		d.Missing = append(d.Missing, "logs of the time at which "+d.Service+" was dialled")
	case came[n.names.clients.find(d.client.self())]:
		d.Step = none
	case told && d.client.offered[d.Service] != nil:
		d.Step, d.Why, d.proof = "intercept", "not-caught", append(d.proof, d.client.offered[d.Service])
		d.known["client"] = d.client.name()
	default:
		d.Missing = append(d.Missing, "logs that say whose dials came through: that of the program that hosts "+d.Service+", or of the client's router")
	}
}

// Services lists the services that were dialled, by name.
func (n *Network) Services() []*Dial {
	n.join()
	var out []*Dial
	for _, service := range slices.Sorted(maps.Keys(n.about)) {
		out = append(out, n.Dial(service))
	}
	return out
}

// Knows says whether any line speaks of a service.
func (n *Network) Knows(service string) bool {
	n.join()
	service = n.names.services.name(service)
	return n.names.services.idOf[service] != "" || n.about[service] != nil || n.hostOf(service) != nil
}
