package dial

import (
	"cmp"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/record"
)

// An observation is one line about one dial. Once folded, it stands for a run of similar dials.
type observation struct {
	*kind
	line      int
	seq       int          // the position among the observations of its process
	time      time.Time    // of the first dial, on the clock of the log
	service   string       // the name, or else the ID; it may come from another line
	circuit   uint64       // see record.CircuitKey
	socket    uint64       // the key of the client's source address, in a line that has no circuit
	arrival   *observation // of the dial that an abort ended, or nil; see joinAborts
	match     *event.Match // nil for a success
	clientKey string       // the client's canonical name across all logs; see identifyClients

	folded       bool            // the observation stands for several lines; see folder
	superseded   bool            // the dial ended differently, or may have; see markSuperseded
	isAborted    bool            // the client gave up on this arrival
	isFinalAbort bool            // no response can follow this abort; see markFinalAborts
	hasTimedOut  bool            // the host logged a timeout for this arrival
	hasFailed    bool            // a node logged the failure of this arrival, timeToFail after it
	timeToFail   time.Duration   // see failsAfter
	pendingFor   time.Duration   // how long this arrival can take to fail, if the logs end sooner; see supersedePending
	canFold      bool            // the line is neither recent nor quotable
	repeats      []time.Duration // from the first dial to each later one
	dials        int             // how many dials the observation stands for
	span         time.Duration   // from the first dial to the last

	refinement  event.Refinement   // of the line that it was read from
	refinements []event.Refinement // of the last dials of a run of arrivals
}

// A kind holds what the observations share whose lines differ only in their time and their circuit.
type kind struct {
	log      *processLog
	source   string        // the file that has the lines
	loggedBy dialstep.Step // the step whose node logged the lines
	ok       bool
	isEvent  bool          // the lines are circuit events, not log messages
	isAbort  bool          // a client closed an intercepted connection, and names neither the service nor the dial
	step     dialstep.Step // the step that failed; dialstep.Unsure if this line cannot tell
	reason   string

	loggedService string // the name, or else the ID
	serviceID     string // if the line has it
	peer          string // the client's hostname or ID, as its router logs it
	clientID      string // the ID of the client's identity
	client        string // the name of the client's identity
	server        string
	target        string // of a failure; see Error

	run        *observation     // the latest run of this kind; see folder.fold
	withServer map[string]*kind // its copies for other backend addresses; see takePort
}

// observe fills in an observation from the ith match of a line. Only a failure keeps the text of its line.
func (r *reader) observe(o *observation, line *record.Line, i int) {
	l := o.log
	l.latest = line.Time
	l.observed++

	o.line = line.Number
	o.seq = l.observed
	o.time = line.Time
	o.refinement = line.Refinement
	if o.loggedBy == dialstep.Host || o.isAbort {
		o.socket = line.Circuit
	} else {
		o.circuit = line.Circuit
	}
	o.dials = line.Count
	o.span = line.Span
	o.folded = line.Count > 1
	o.service = o.loggedService

	if !o.ok {
		o.match = line.Match(i)
		r.failed = true
	}
}

// kindsOf returns the kind of each match of a line, or nil for one that is about no dial.
func (r *reader) kindsOf(line *record.Line) []*kind {
	for len(r.kinds) <= line.Series {
		r.kinds = append(r.kinds, nil)
	}
	if r.kinds[line.Series] == nil {
		for _, model := range line.Model {
			r.kinds[line.Series] = append(r.kinds[line.Series], r.newKind(model))
		}
	}
	return r.kinds[line.Series]
}

// newKind returns the kind of the lines that resemble model, or nil if they are about no dial.
func (r *reader) newKind(model *event.Match) *kind {
	if model.Effect != effect.Dial {
		return nil
	}

	l := r.ensureLog(model)
	get := model.Capture
	k := &kind{
		log:           l,
		source:        model.Source,
		loggedBy:      dialstep.Step(get(capture.At)),
		ok:            get(capture.Went) == "ok",
		isEvent:       get(capture.Event) != "",
		loggedService: cmp.Or(get(capture.Service), get(capture.ServiceID)),
		serviceID:     get(capture.ServiceID),
		peer:          get(capture.Peer),
		clientID:      get(capture.ClientID),
		client:        get(capture.Client),
		server:        get(capture.Server),
	}

	step, reason, _ := strings.Cut(get(capture.Why), " ")
	k.step, k.reason = dialstep.Step(step), reason
	k.isAbort = k.loggedBy == dialstep.Client && k.reason == dialreason.Unanswered && k.loggedService == "" &&
		get(capture.Conn) == ""
	k.target = cmp.Or(k.server, get(capture.To), get(capture.InstanceID))
	l.steps[k.loggedBy] = true
	return k
}

// firstTime returns the time of the first dial of o on the common clock, or the zero time if its line has none.
func (o *observation) firstTime() time.Time {
	if o.time.IsZero() {
		return o.time
	}
	return o.log.commonTime(o.time)
}

// refinementOf returns the refinement of the ith time of the arrival o, which may be only the later part of its run.
func (o *observation) refinementOf(i int) event.Refinement {
	if later := len(o.repeats) - i; later < len(o.refinements) {
		return o.refinements[len(o.refinements)-1-later]
	}
	return o.refinement
}

// isComparableWith reports whether o has a time that can be compared with those in l.
func (o *observation) isComparableWith(l *processLog) bool {
	return !o.time.IsZero() && o.log.ownClock() == l.ownClock()
}

// controllerUnreachable reports whether the dial failed because its router could not reach a controller.
func (o *observation) controllerUnreachable() bool {
	return o.step == dialstep.Controller && (o.reason == dialreason.NoAnswer || o.reason == dialreason.NoController)
}

// capture returns the named value captured from the observation's log line. Only failures keep their line, so it
// returns "" for a success.
func (o *observation) capture(name string) string {
	if o.match == nil {
		return ""
	}
	return o.match.Capture(name)
}
