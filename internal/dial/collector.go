// Package dial joins what the programs of a network say about one dial: the client, its router, the controllers, the host's router
// and the host.
//
//	matches ─► Network.Add ─► Network.Dial ─► at which step it fails, which lines show it, whose log would tell more
//
// It knows no text of OpenZiti's: a match says by its effect that it is about a dial, and by its captures how far the dial came.
package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// The effects of matches that are about dials. The cluster's story has no use for them.
const (
	EffectDial   = "dial"        // how far a dial came, and how it went
	EffectChange = "dial-change" // something on the way went, came or changed
	EffectName   = "dial-name"   // who is who, and which services a program sees and hosts
)

// Speaks says whether a match is for a Network.
func Speaks(m *event.Match) bool {
	return m.Effect == EffectDial || m.Effect == EffectName || m.Effect == EffectChange
}

// Network is what the logs of a network say about dials. The zero value is not usable; see New.
type Network struct {
	logs   map[logKey]*log
	order  []*log
	last   *log // that a match was added to
	names  *names
	texts  map[string]string // see keep
	keeper event.Keeper
	marks  int
	most   int // marks that a log keeps, see thin
	joined bool
	failed bool // a dial failed

	changes []*change
	links   map[string]*link
	pairs   map[[2]string][]*link
	year    time.Time          // a time of a log that has years
	about   map[string][]*mark // by service and time, once they are joined
}

type logKey struct{ source, stream string }

// log is what one program wrote.
type log struct {
	source, stream string
	order          int
	marks          []*mark
	room           []mark        // for the next ones
	dated          bool          // its times have a day
	ahead          time.Duration // its clock less the common one
	compared       bool          // ahead is known
	places         map[string]bool
	client         string // the identity whose log it is
	router         string // the id of the router whose log it is
	ingress        string // the router that the client goes through
	started        bool   // the log holds the start of its program, which lists all services
	intercepts     bool
	sees           map[string]bool // by service, as the line has it; false once it was withdrawn
	hosts          map[string]string
	offered        map[string]*event.Match // the line by which a client listens for a service
	barred         map[string]*event.Match // the line by which it may not host a service
	withdrawn      map[string]*event.Match // the line by which the network took a service from it
	release        string                  // that its last start told
	refused        *event.Match            // the line that says that it is not logged in, if it is not since
	ended          *event.Match            // the line with which the program ended, if it has not started again
}

// mark is one line about one dial.
type mark struct {
	in   *log
	line int
	time time.Time // by the clock of its log
	at   string    // the step that the dial had come to
	ok   bool
	step string // at which it failed, unsure if this line does not know
	why  string

	service, circuit       string
	peer, clientID, client string // who dials: its machine or id as its router has it, its id, its name
	server                 string
	match                  *event.Match // of a failure
	by                     string       // the client that dialled; see Network.meet
}

// What is kept: of a log the last lines, as long as there are not too many in all.
const (
	mostOfLog = 50_000
	mostInAll = 200_000
)

// New gives an empty Network.
func New() *Network {
	return &Network{logs: map[logKey]*log{}, names: &names{newPairs(), newPairs(), sets{}}, texts: map[string]string{}, links: map[string]*link{}, pairs: map[[2]string][]*link{}, most: mostOfLog}
}

// Add takes a match of one of the effects; what it keeps of it, it copies. Matches of a log come in the order written.
func (n *Network) Add(m *event.Match) {
	l := n.log(m)
	n.joined = false
	switch m.Effect {
	case EffectDial:
		n.addMark(l, m)
	case EffectName:
		n.addName(l, m)
	case EffectChange:
		n.addChange(l, m)
	}
}

// secondDay: times of logs whose lines tell no day begin on the first of 1970, others without a year are of that year.
var secondDay = time.Unix(0, 0).AddDate(0, 0, 2)

func (n *Network) log(m *event.Match) *log {
	l := n.last
	if l == nil || l.source != m.Source || l.stream != m.Stream {
		l = n.logs[logKey{m.Source, m.Stream}]
	}
	if l == nil {
		key := logKey{strings.Clone(m.Source), strings.Clone(m.Stream)}
		l = &log{source: key.source, stream: key.stream, order: len(n.order), places: map[string]bool{}, sees: map[string]bool{}, hosts: map[string]string{}, offered: map[string]*event.Match{}, barred: map[string]*event.Match{}, withdrawn: map[string]*event.Match{}}
		n.logs[key] = l
		n.order = append(n.order, l)
	}
	l.dated = l.dated || m.Clock >= event.ClockLocal || !m.Time.Before(secondDay)
	n.last = l
	return l
}

// addMark notes a line. A router's log may have a hundred thousand dials that worked, so of these little is kept.
func (n *Network) addMark(l *log, m *event.Match) {
	if len(l.room) == 0 {
		l.room = make([]mark, 64)
	}
	k := &l.room[0]
	l.room = l.room[1:]
	k.in, k.line, k.time, k.ok = l, m.Line, m.Time, m.Capture("went") == "ok"
	for _, c := range m.Captures {
		switch c.Key {
		case "at":
			k.at = n.keep(c.Value)
		case "why":
			k.step, k.why, _ = strings.Cut(n.keep(c.Value), " ")
		case "service":
			k.service = n.keep(c.Value)
		case "service-id":
			if k.service == "" {
				k.service = n.keep(c.Value)
			}
		case "circuit": // hardly two lines have the same
			k.circuit = strings.Clone(c.Value)
		case "peer":
			k.peer = n.keep(c.Value)
		case "client-id":
			k.clientID = n.keep(c.Value)
		case "client":
			k.client = n.keep(c.Value)
		case "server":
			k.server = n.keep(c.Value)
		}
	}
	if !k.ok {
		k.match, n.failed = n.keeper.Keep(m), true
	}
	if l.ended = nil; !l.places[k.at] {
		l.places[k.at] = true
	}
	l.marks = append(l.marks, k)
	if n.marks++; len(l.marks) > n.most || n.marks > mostInAll {
		n.thin()
	}
}

// capture gives what a failure's line has beside what all marks keep.
func (k *mark) capture(name string) string {
	if k.match == nil {
		return ""
	}
	return k.match.Capture(name)
}

// thin forgets the oldest lines of logs that have too many.
func (n *Network) thin() {
	if n.marks > mostInAll {
		n.most = max(n.most/2, 16)
	}
	n.marks = 0
	for _, l := range n.order {
		if more := len(l.marks) - n.most/2; len(l.marks) > n.most {
			l.marks = slices.Clone(l.marks[more:])
		}
		n.marks += len(l.marks)
	}
	clear(n.texts)
}

// keep gives a text's copy, one for all that are alike.
func (n *Network) keep(s string) string {
	same, known := n.texts[s]
	if !known {
		if len(n.texts) > mostInAll {
			clear(n.texts)
		}
		same = strings.Clone(s)
		n.texts[same] = same
	}
	return same
}

func (n *Network) addName(l *log, m *event.Match) {
	get := func(name string) string { return n.keep(m.Capture(name)) }
	service := get("service")
	n.names.services.join(service, get("service-id"))
	if name := get("router"); name != "" {
		n.names.routers.join(name, get("router-id"))
	}
	switch get("self") {
	case "router":
		l.router = get("router-id")
	case "client":
		l.refused = nil
		if l.client == "" {
			l.client = get("client")
		}
		if r := get("ingress"); r != "" {
			l.ingress = r
		}
	}
	switch {
	case get("ends") != "":
		l.ended = n.keeper.Keep(m)
		return
	case l.ended != nil && m.Capture("starts")+service != "":
		l.ended = nil
	}
	if get("login") != "" {
		l.refused = n.keeper.Keep(m)
		l.client = cmp.Or(l.client, get("client"))
		return
	}
	if get("barred") != "" {
		l.barred[service] = n.keeper.Keep(m)
		return
	}
	l.started = l.started || get("starts") != ""
	if get("role") == "client" {
		l.intercepts, l.offered[service] = true, n.keeper.Keep(m)
	}
	if sees := get("sees"); sees != "" {
		if l.sees[service] = sees == "yes"; !l.sees[service] {
			l.withdrawn[service] = n.keeper.Keep(m)
		}
	}
	if get("hosts") != "" && get("egress") == "" { // else a controller says who does
		l.hosts[service] = get("server")
	}
}
