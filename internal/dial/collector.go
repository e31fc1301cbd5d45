// Package dial correlates what the components of a network log about a dial: the client, its router, the controllers,
// the terminating router and the hosting application. It reports the step at which dials fail, the lines that show it,
// and the logs that would narrow it down.
//
// The package contains none of OpenZiti's log messages. A match's effect marks it as being about a dial, and its
// captures say how far the dial got.
package dial

import (
	"cmp"
	"encoding/binary"
	"strings"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/inventory"
)

// The effects of matches that are about dials.
const (
	EffectDial   = "dial"        // how far a dial got, and its outcome
	EffectChange = "dial-change" // something on the path started, stopped or changed
	EffectName   = "dial-name"   // names and IDs, and the services that a tunneler intercepts or hosts
)

// IsDialMatch reports whether m belongs in a Network.
func IsDialMatch(m *event.Match) bool {
	return m.Effect == EffectDial || m.Effect == EffectName || m.Effect == EffectChange
}

// Network holds what a set of logs says about dials. Use New to create one.
type Network struct {
	logs             map[logKey]*processLog
	orderedLogs      []*processLog
	last             *processLog // the log that received the previous match
	names            *inventory.Names
	interned         map[string]string // see intern
	kinds            map[string]*kind  // see kindOf
	counted          map[sighting]bool // see dedupeBeforeFolding
	keyBuf           []byte
	observationCount int // number of observations in all logs
	compactAt        int // number of observations that triggers compact
	correlated       bool
	failed           bool // at least one dial failed

	changes     []*change
	terminators map[string]map[string]bool // IDs of the routers that had a terminator, by service name or ID
	byService   map[string][]*observation  // by service, in time order; set by correlate

	nodeOf    func(source, stream string) string       // see SetNodeNameLookup
	incidents map[*event.Match]*diagnosis.DialIncident // for each dial-fails fact that was last returned
}

type logKey struct{ source, stream string }

// processLog is the output of one process.
type processLog struct {
	source, stream string
	order          int
	observations   []*observation
	latest         time.Time       // time of its last match
	dated          bool            // its timestamps include the day
	clockOffset    time.Duration   // its clock minus the common clock
	nodeOffset     time.Duration   // the same, as far as it is known without comparing dials; see UseClocks
	aligned        bool            // clockOffset is known
	steps          map[string]bool // the steps at which it saw dials
	client         string          // a tunneler's identity
	router         string          // a router's ID, or its name if only that is known
	ingress        string          // the edge router that a tunneler last connected to
	started        bool            // the log includes the startup, at which a tunneler lists all its services
	intercepts     bool
	version        string // the version at the last startup

	// These maps are keyed by service name.
	hasAccess    map[string]bool         // false once the service was removed
	hosts        map[string]string       // the backend address, if logged
	intercepted  map[string]*event.Match // the tunneler began to intercept the service
	bindRejected map[string]*event.Match // a bind was rejected
	removed      map[string]*event.Match // the service was removed from the identity

	authFailure *event.Match // authentication failed and has not succeeded since
	exit        *event.Match // the process exited and has not restarted
	// These are set by the lines that clear authFailure and exit, which may be those of an earlier piece of the log.
	authenticated, ran bool
	continues          *processLog // see Join

	connections   connection.Log
	reportedLinks connection.Log // kept apart, so that a large mesh does not displace a controller's own connections
}

// observation is one line about one dial. After compaction it may stand for many similar dials.
type observation struct {
	*kind
	line      int
	time      time.Time // on the clock of its log
	service   string    // the name, or else the ID; it may come from another line
	circuit   string
	match     *event.Match // nil for a success
	clientKey string       // the client's canonical name across all logs; see Network.identifyClients

	folded  bool          // it summarizes several lines; see compact
	refuted bool          // a host's next line, which may since have been folded, shows that the dial failed
	fate    fate          // what the current compaction does with it
	dials   int           // number of dials that it stands for
	span    time.Duration // from the first of them to the last
}

// A kind is what the observations share whose lines differ only in time and circuit.
type kind struct {
	log      *processLog
	loggedBy string // the step that logged it
	ok       bool
	event    bool   // it is a circuit event, not a log line
	step     string // the step that failed; stepUnsure if this line cannot tell
	reason   string

	loggedService, serviceID string // the name, or else the ID; and the ID, if the line has it
	peer, clientID, client   string // the client's hostname or ID as its router logs it, its identity ID, and its name
	server                   string

	series []*observation // set only during groupIntoSeries
}

// maxInterned bounds the table of shared strings.
const maxInterned = 100_000

// New returns an empty Network.
func New() *Network {
	return &Network{
		logs:        map[logKey]*processLog{},
		names:       inventory.NewNames(),
		interned:    map[string]string{},
		kinds:       map[string]*kind{},
		counted:     map[sighting]bool{},
		terminators: map[string]map[string]bool{},
		incidents:   map[*event.Match]*diagnosis.DialIncident{},
		compactAt:   maxObservations,
	}
}

// Add records a match for which IsDialMatch is true, copying what it retains. The matches of one log must arrive in
// order.
func (n *Network) Add(m *event.Match) {
	l := n.ensureLog(m)
	n.correlated = false
	switch m.Effect {
	case EffectDial:
		n.addObservation(l, m)
	case EffectName:
		n.recordNamesAndState(l, m)
	case EffectChange:
		n.addChange(l, m)
	}
	switch {
	case m.Effect == EffectDial:
	case m.Capture("connection-type") == string(connection.ReportedLink):
		l.reportedLinks.Add(m)
	default:
		l.connections.Add(m)
	}
}

// Merge adds the logs of another Network, as if their matches had been passed to n.Add. This lets each source be
// collected and compacted on its own. later must not be used afterwards.
func (n *Network) Merge(later *Network) {
	for _, l := range later.orderedLogs {
		l.order = len(n.orderedLogs)
		n.logs[logKey{l.source, l.stream}], n.orderedLogs = l, append(n.orderedLogs, l)
	}
	n.names.Merge(later.names)
	for service, routers := range later.terminators {
		for router := range routers {
			n.addTerminator(service, router)
		}
	}
	for _, c := range later.changes {
		n.keepChange(c)
	}
	n.failed, n.correlated = n.failed || later.failed, false
	if n.observationCount += later.observationCount; n.observationCount > n.compactAt {
		n.compact()
	}
}

// AddTerminator records a row of a terminator list, which supplies the names that circuit events lack.
func (n *Network) AddTerminator(serviceID, serviceName, routerID, routerName string) {
	if n.names.Services.Name(serviceID) == serviceID && serviceName != serviceID {
		n.names.Services.Add(serviceName, serviceID)
		n.correlated = false
	}
	n.AddRouter(routerID, routerName)
	n.addTerminator(serviceID, routerID)
}

// AddRouter records the name of a router.
func (n *Network) AddRouter(id, name string) {
	if name != id {
		n.names.Routers.Add(name, id)
	}
}

func (n *Network) addTerminator(service, router string) {
	if n.terminators[service] == nil {
		n.terminators[service] = map[string]bool{}
	}
	n.terminators[service][router] = true
}

// datelessTimeCutoff separates timestamps without a date, which count from the epoch, from those that only lack the
// year.
var datelessTimeCutoff = time.Unix(0, 0).AddDate(0, 0, 2)

// ensureLog returns the log that m came from, creating it if necessary.
func (n *Network) ensureLog(m *event.Match) *processLog {
	l := n.last
	if l == nil || l.source != m.Source || l.stream != m.Stream {
		l = n.logOf(m)
	}
	if l == nil {
		key := logKey{strings.Clone(m.Source), strings.Clone(m.Stream)}
		l = &processLog{
			source:       key.source,
			stream:       key.stream,
			order:        len(n.orderedLogs),
			steps:        map[string]bool{},
			hasAccess:    map[string]bool{},
			hosts:        map[string]string{},
			intercepted:  map[string]*event.Match{},
			bindRejected: map[string]*event.Match{},
			removed:      map[string]*event.Match{},
		}
		n.logs[key] = l
		n.orderedLogs = append(n.orderedLogs, l)
	}
	l.dated = l.dated || m.Clock >= event.ClockLocal || !m.Time.Before(datelessTimeCutoff)
	n.last, l.latest = l, m.Time
	return l
}

// addObservation records a line about a dial. Only failures keep their text.
func (n *Network) addObservation(l *processLog, m *event.Match) {
	k := &observation{kind: n.kindOf(l, m), line: m.Line, time: m.Time, dials: 1}
	k.service, k.circuit = k.loggedService, strings.Clone(m.Capture("circuit"))
	if !k.ok {
		k.match, n.failed = m.Clone(), true
	}
	if k.ok || l.router == "" { // a router that is shutting down still logs failures
		l.exit, l.ran = nil, true
	}
	l.observations = append(l.observations, k)
	if n.observationCount++; n.observationCount > n.compactAt {
		n.compact()
	}
}

// kindOf returns the kind of m. A log repeats the same few kinds, so each is built only once.
func (n *Network) kindOf(l *processLog, m *event.Match) *kind {
	key := append(binary.AppendUvarint(n.keyBuf[:0], uint64(l.order)), m.Signature...)
	for _, c := range m.Captures {
		switch c.Key {
		case "went", "at", "why", "service", "service-id", "peer", "client-id", "client", "server", "event", "egress":
			key = append(append(append(append(key, 0), c.Key...), 0), c.Value...)
		}
	}
	n.keyBuf = key
	if k := n.kinds[string(key)]; k != nil {
		return k
	}
	if len(n.kinds) > maxInterned {
		clear(n.kinds)
	}
	get := func(name string) string { return n.intern(m.Capture(name)) }
	k := &kind{
		log: l, loggedBy: get("at"), ok: get("went") == "ok", event: get("event") != "",
		loggedService: cmp.Or(get("service"), get("service-id")), serviceID: get("service-id"),
		peer: get("peer"), clientID: get("client-id"), client: get("client"), server: get("server"),
	}
	k.step, k.reason, _ = strings.Cut(get("why"), " ")
	n.kinds[string(key)], l.steps[k.loggedBy] = k, true
	return k
}

// capture returns the named value captured from the observation's log line. Only failures keep their line, so it
// returns "" for a success.
func (o *observation) capture(name string) string {
	if o.match == nil {
		return ""
	}
	return o.match.Capture(name)
}

// intern returns a copy of s that equal strings share.
func (n *Network) intern(s string) string {
	same, known := n.interned[s]
	if !known {
		if len(n.interned) > maxInterned {
			clear(n.interned)
		}
		same = strings.Clone(s)
		n.interned[same] = same
	}
	return same
}

// recordNamesAndState records what a line says about names and about the state of its process.
func (n *Network) recordNamesAndState(l *processLog, m *event.Match) {
	get := func(name string) string { return n.intern(m.Capture(name)) }
	service := get("service")
	n.names.Services.Add(service, get("service-id"))
	n.names.Routers.Add(get("router"), get("router-id"))
	if host := get("router-host"); host != "" && len(n.names.RouterHosts) < maxInterned {
		n.names.RouterHosts[get("router")] = host
	}
	switch get("self") {
	case "router":
		l.router = cmp.Or(get("router-id"), l.router)
		l.exit, l.ran = nil, true
	case "client":
		l.authFailure, l.authenticated = nil, true
		l.client = cmp.Or(l.client, get("client"))
		l.ingress = cmp.Or(get("ingress"), l.ingress)
	}
	switch {
	case get("ends") != "":
		l.exit = m.Clone()
		return
	case get("starts") != "":
		l.started = true
		l.exit, l.ran = nil, true
		l.connections.Restart()
	case get("sees")+get("hosts") != "":
		l.exit, l.ran = nil, true
	}
	switch {
	case get("login") != "":
		if l.authFailure == nil {
			l.authFailure = m.Clone()
		}
		l.client = cmp.Or(l.client, get("client"))
	case get("barred") != "":
		if l.bindRejected[service] == nil {
			l.bindRejected[service] = m.Clone()
		}
	case get("role") == "client":
		l.intercepts, l.intercepted[service] = true, m.Clone()
	case get("hosts") != "" && get("egress") != "": // a controller names the terminating router
		n.addTerminator(service, get("egress"))
	case get("hosts") != "":
		l.hosts[service] = get("server")
		delete(l.bindRejected, service)
	}
	if sees := get("sees"); sees != "" {
		if l.hasAccess[service] = sees == "yes"; !l.hasAccess[service] {
			l.removed[service] = m.Clone()
		}
	}
}
