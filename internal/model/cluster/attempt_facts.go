package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/rules/fill"
)

const (
	// requestTimeout is how long a join request can be pending. The leader dials for 15 seconds; see
	// HandleAddPeerAsLeader in controller/raft/member.go, v1.6.8.
	requestTimeout = 20 * time.Second
	// abandonedAfter is how long a failed command counts as unfinished work, if nothing else waits for it.
	abandonedAfter = 4 * time.Hour
)

// unnamedWriter stands for the controller whose output was pasted.
const unnamedWriter = "the controller that ran the command"

// An outcome is what became of an operation.
type outcome string

const (
	outcomeOpen       outcome = "open"
	outcomeSucceeded  outcome = "succeeded"
	outcomeSuperseded outcome = "superseded" // by a success that may have been for the intended controller
	outcomeAbandoned  outcome = "abandoned"
	outcomeNeedless   outcome = "needless"
	outcomeUnknown    outcome = "unknown" // the CLI stopped waiting for it
)

// addOperationFacts adds the fact operation-failed for each operation, and operation-succeeded for each success, by
// which later logs can show that an earlier failure is over.
func (raft *Raft) addOperationFacts() {
	successes := raft.indexSuccesses()
	for _, s := range successes.all {
		if !s.isContact {
			raft.addSuccessFact(s)
		}
	}

	for _, op := range raft.findOperations(successes) {
		if raft.hasFailed(op) && !successes.wasApplied(op.decisive()) {
			raft.addOperationFact(op)
		}
	}
}

// hasFailed reports whether any attempt of op failed. A member logs no outcome of a request, so that has failed only
// once no change has followed for long enough.
func (raft *Raft) hasFailed(op *operation) bool {
	last := op.decisive()
	if !last.isRequest() {
		return true
	}

	first := op.attempts[0].line
	waited := raft.set.EndOf(first.Node).Sub(first.At)
	return op.end.line == nil && !first.At.IsZero() && waited > requestTimeout
}

func (raft *Raft) addOperationFact(op *operation) {
	decisive := op.decisive()
	lines := []*event.Match{decisive.line}
	for _, a := range op.attempts {
		if a.line != decisive.line {
			lines = append(lines, a.line)
		}
	}

	captures := slices.Concat(raft.describeOperation(op), raft.describeRoles(op))
	f := raft.set.AddFact(fact.OperationFailed, decisive.line.Node, op.attempts[0].line.At, captures, lines...)
	f.LoggedAt = f.At.Add(raft.set.Controller(f.Node).Offset)
	f.LastLoggedAt = f.LoggedAt
	nodes.ExtendFact(f, op.lastTry())

	if op.end.line != nil { // its subject may be a typo, which no other success names
		raft.addSuccessFact(success{line: op.end.line, goal: decisive.verb.goal(), subject: decisive.subject})
	}
}

func (raft *Raft) addSuccessFact(s success) {
	captures := nodes.Fields(capture.Action, string(s.goal), capture.Subject, s.subject.name)
	raft.set.AddFact(fact.OperationSucceeded, s.line.Node, s.line.At, captures, s.line)
}

// describeOperation returns the captures that say what was attempted, and what became of it.
func (raft *Raft) describeOperation(op *operation) []event.Field {
	a := op.decisive()
	return nodes.Fields(
		capture.Action, string(a.verb),
		capture.Outcome, string(raft.outcomeOf(op)),
		capture.Error, a.line.Capture(capture.Error),
		capture.Subject, a.subject.name,
		capture.ID, a.subject.id,
		capture.Address, a.subject.address,
		capture.Argument, a.line.Capture(capture.Argument),
		"corrected", correctedAddress(a),
		"path", a.line.Capture("path"),
		"attempts", strconv.Itoa(op.count()),
		capture.Pasted, a.line.Capture(capture.Pasted),
		capture.Standalone, a.line.Capture(capture.Standalone),
		capture.NeedsLeader, a.line.Capture(capture.NeedsLeader),
		capture.Uncommitted, a.line.Capture(capture.Uncommitted),
		"voter", valueIf(raft.isStillVoter(a), "yes"),
		"unanswered", valueIf(a.isRequest(), "yes"),
		"adding", valueIf(a.verb.goal() == verbAdd, "yes"),
		"promotion", valueIf(a.verb == verbPromote, "yes"),
		capture.Newcomer, valueIf(a.verb.goal() == verbAdd && raft.seatAt(a.subject, a.line.At) == nil, "yes"),
		capture.NoCluster, valueIf(raft.hasNoCluster(a), "yes"),
	)
}

// hasNoCluster reports whether an attempt reached an uninitialized controller, and the logs of the others show no
// cluster either.
func (raft *Raft) hasNoCluster(a attempt) bool {
	isOtherWaiting := func(mb *member) bool {
		return mb.node != nil && mb.name != a.subject.name && IsWaitingToJoin(mb.node)
	}
	clusterExists := raft.Property(a.subject.name, "other-cluster") != ""
	if clusterExists || !slices.ContainsFunc(raft.roster.members, isOtherWaiting) {
		return false
	}
	return a.has(capture.NoCluster) || a.isRequest()
}

// correctedAddress returns the address with which to repeat an add whose own lacked a protocol, or "" if it is unknown.
func correctedAddress(a attempt) string {
	if a.subject.node != nil {
		return a.subject.address
	}

	given := a.line.Capture(capture.Address)
	host, port := fill.SplitEndpoint(given)
	return valueIf(host != "" && given == host+":"+port, "tls:"+given)
}

// count returns how often the command was run. One run can leave a request and an error, or two errors.
func (op *operation) count() (runs int) {
	bySignature := map[string]int{}
	for _, a := range op.attempts {
		bySignature[a.line.Signature] += a.line.Count
		runs = max(runs, bySignature[a.line.Signature])
	}
	return runs
}

func (raft *Raft) outcomeOf(op *operation) outcome {
	switch {
	case op.end.line != nil:
		return op.end.outcome
	case op.decisive().has(capture.Needless):
		return outcomeNeedless
	case op.decisive().has(capture.Pending):
		return outcomeUnknown
	case raft.isAbandoned(op):
		return outcomeAbandoned
	}
	return outcomeOpen
}

// isAbandoned reports whether op was given up long ago. That is not so if its subject still waits to be initialized or
// added, or if a job repeats it and its next run is not yet overdue.
func (raft *Raft) isAbandoned(op *operation) bool {
	last := op.lastTry()
	if last.IsZero() {
		return false
	}

	subject := op.decisive().subject.node
	if subject != nil && IsWaitingToJoin(subject) && raft.set.End().Sub(subject.Last) <= abandonedAfter {
		return false
	}

	return raft.set.End().Sub(last) > max(abandonedAfter, 2*op.jobInterval())
}

// describeRoles returns the captures that say which controller did what, and where to repeat the command.
func (raft *Raft) describeRoles(op *operation) []event.Field {
	a := op.decisive()
	ranOnSubject := a.verb == verbJoin && a.subject.node != nil
	writer := valueIf(ranOnSubject || !a.has(capture.Pasted), a.line.Node)
	contact := raft.partyOf("", a.line.Capture(capture.Via))
	leaderThen := raft.leaderFor(op, a.line.At)

	// Whichever controller ran the command, the leader dials the new one. The writer dials only to forward the request.
	dialer, target := leaderThen, a.subject
	switch {
	case a.has(capture.Forwarding):
		dialer, target = cmp.Or(writer, unnamedWriter), contact
	case a.has(capture.Direct):
		dialer = cmp.Or(writer, unnamedWriter)
	}

	writerStays := a.verb != verbJoin && a.verb != verbDemote && writer != a.subject.name
	repeatOn := cmp.Or(raft.leaderBesides(a.subject), valueIf(writerStays, writer), contact.name)

	waiting := raft.onlyWaitingController(a.subject.name)
	hasData := a.subject.node != nil && !IsWaitingToJoin(a.subject.node)
	return nodes.Fields(
		"ran-on", valueIf(!a.isRequest(), writer),
		"dialer", dialer,
		"target", target.name,
		"dialed", cmp.Or(a.line.Capture(capture.Via), a.line.Capture(capture.Address), target.address),
		capture.Leader, repeatOn,
		"waiting", waiting.name,
		"waiting-address", waiting.address,
		"live-cluster", valueIf(!hasData, raft.Property(a.subject.name, "other-cluster")),
		"uninitialized", valueIf(IsWaitingToJoin(raft.set.Controller(a.line.Node)), "yes"),
		"separate-from", valueIf(raft.hasOwnCluster(a), writer),
	)
}

// leaderFor returns the leader that handled an operation at a time, or "" if no log shows one.
func (raft *Raft) leaderFor(op *operation, at time.Time) string {
	if at.IsZero() {
		return ""
	}

	writer := op.decisive().line.Node
	if raft.TenureAt(writer, at) != nil { // another cluster's logs may show a leader too
		return writer
	}
	return raft.At(at).Leader
}

// leaderBesides returns the leader at the end of the logs, or "" if there is none or it is the subject.
func (raft *Raft) leaderBesides(subject party) string {
	leader := raft.Now().Leader
	return valueIf(leader != subject.name, leader)
}

// onlyWaitingController returns the uninitialized controller besides a given one, if there is exactly one.
func (raft *Raft) onlyWaitingController(besides string) (waiting party) {
	for _, mb := range raft.roster.members {
		if mb.node == nil || mb.name == besides || !IsWaitingToJoin(mb.node) {
			continue
		}
		if waiting.name != "" {
			return party{}
		}
		waiting = party{mb.name, mb.id, mb.node.Address, mb.node}
	}
	return waiting
}

// hasOwnCluster reports whether the subject of an add has the data of another cluster than the writer's.
func (raft *Raft) hasOwnCluster(a attempt) bool {
	writer := raft.set.Node(a.line.Node)
	subject := a.subject.node
	if a.verb != verbAdd || writer == nil || subject == nil || subject == writer || IsWaitingToJoin(subject) {
		return false
	}
	return raft.haveSeparateHistories(writer, subject)
}
