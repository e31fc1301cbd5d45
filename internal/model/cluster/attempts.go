package cluster

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/rules/fill"
)

// A verb is what an operator asked of the cluster. pack/controller/attempts.yaml assigns one to each line.
type verb string

// The verbs that the model tells apart. The others matter only to the rules.
const (
	verbInit     verb = "init"
	verbAdd      verb = "add"     // the command ran on a member
	verbJoin     verb = "join"    // the command ran on the new controller
	verbPromote  verb = "promote" // an add whose subject is a non-voter already
	verbDemote   verb = "demote"  // an add whose subject was the leader, which removed itself
	verbRemove   verb = "remove"
	verbTransfer verb = "transfer"
	verbRestore  verb = "restore"
	verbBackup   verb = "backup"
)

// goal returns the verb that stands for all ways to the same result.
func (a verb) goal() verb {
	if a == verbJoin || a == verbPromote || a == verbDemote {
		return verbAdd
	}
	return a
}

// A party is a controller that a line names. It is zero if the line names none.
type party struct {
	name    string // that of its log, or else its ID, or else its hostname or address
	id      string
	address string      // the one that it advertises, as far as any log shows
	node    *nodes.Node // nil if its log was not provided
}

// isKnown reports whether the logs show that p exists. Otherwise, it is only an address that someone typed.
func (p party) isKnown() bool { return p.node != nil || p.id != "" }

// An attempt is one line about a command that has not succeeded: its failure, or a request that a member received.
type attempt struct {
	line    *event.Match
	verb    verb
	subject party // the controller to add, remove, initialize or hand leadership to
}

func (a attempt) isRequest() bool { return a.line.Effect == effect.OperationRequested }

// answers reports whether a failure came while a request, which may be zero, was pending.
func (a attempt) answers(request attempt) bool {
	return request.line != nil && !a.line.At.IsZero() && a.line.At.Sub(request.line.LastAt) <= requestTimeout
}

// has reports whether the attempt's line has a capture that serves as a flag.
func (a attempt) has(flag string) bool { return a.line.Capture(flag) != "" }

// typedHost returns the host in the command of an add, or "" if the line shows none.
func (a attempt) typedHost() string {
	return hostOf(cmp.Or(a.subject.address, a.line.Capture(capture.Argument)))
}

// isAboutItsPlace reports whether a is pasted output whose subject is the unnamed controller on which it ran.
func (a attempt) isAboutItsPlace() bool {
	if !a.has(capture.TypedAt) || a.subject.name != "" {
		return false
	}
	if a.verb == verbJoin { // a follower that cannot reach its leader prints the same error, with another address
		return !a.has(capture.Via) || !a.has(capture.Argument) || hostOf(a.line.Capture(capture.Via)) == a.typedHost()
	}
	return a.verb == verbInit || a.verb == verbBackup
}

// An operation is the attempts at one goal for one subject, up to a success. Nothing retries a typed command, so
// silence does not end it.
type operation struct {
	attempts []attempt // in order
	end      ending    // zero if no line ends it

	contact        string // the controller that was last asked to add the subject, if a line shows it
	foundNoCluster bool   // the last error says that the contact was uninitialized
}

// latest returns the most recent attempt.
func (op *operation) latest() attempt { return op.attempts[len(op.attempts)-1] }

// decisive returns the last attempt that gives a reason, or else the last request. The operator got past the reasons
// of the earlier ones.
func (op *operation) decisive() attempt {
	for _, a := range slices.Backward(op.attempts) {
		if !a.isRequest() {
			return a
		}
	}
	return op.latest()
}

// lastTry returns when the operation was last attempted.
func (op *operation) lastTry() (at time.Time) {
	for _, a := range op.attempts {
		at = event.Later(at, a.line.LastAt)
	}
	return at
}

// findOperations groups the attempts in the logs, and gives each group the success that ended it.
func (raft *Raft) findOperations(successes *successIndex) []*operation {
	type key struct {
		goal    verb
		subject string
		place   string
	}

	var all []*operation
	open := map[key]*operation{}
	for _, a := range raft.findAttempts() {
		k := key{a.verb.goal(), a.subject.name, valueIf(a.isAboutItsPlace(), a.line.Capture(capture.TypedAt))}
		if k.subject == "" && a.verb == verbAdd {
			k.subject = a.typedHost()
		}

		op := open[k]
		if op == nil || successes.precedes(op, a) {
			op = &operation{}
			open[k] = op
			all = append(all, op)
		}
		raft.addAttempt(op, a)
	}

	for _, op := range all {
		op.end = successes.endOf(op)
	}
	return all
}

func (raft *Raft) addAttempt(op *operation, a attempt) {
	op.attempts = append(op.attempts, a)
	if a.isRequest() {
		op.contact = a.line.Node
		return
	}

	op.foundNoCluster = a.has(capture.NoCluster)
	if a.has(capture.Via) {
		op.contact = raft.partyOf("", a.line.Capture(capture.Via)).name
	}
}

// findAttempts returns the attempts in order. Pasted output counts only for a verb that no log shows, because it
// has no times by which to match the two.
func (raft *Raft) findAttempts() []attempt {
	var all []attempt
	var request attempt // the latest
	logged := map[verb]bool{}
	for _, m := range raft.set.Significant {
		if m.Effect != effect.OperationFailed && m.Effect != effect.OperationRequested {
			continue
		}

		a := raft.readAttempt(m)
		if a.verb == "" {
			continue
		}

		// The error of a forwarded add may name no controller, but the leader has logged the request.
		if a.isRequest() {
			request = a
		} else if a.verb == verbAdd && a.subject.name == "" && a.answers(request) {
			a.subject = request.subject
		}

		all = append(all, a)
		if !a.isRequest() && !a.has(capture.Pasted) {
			logged[a.verb.goal()] = true
		}
	}
	return slices.DeleteFunc(all, func(a attempt) bool { return a.has(capture.Pasted) && logged[a.verb.goal()] })
}

// readAttempt works out the verb and the subject of a line. OpenZiti does not log a command's arguments.
func (raft *Raft) readAttempt(m *event.Match) attempt {
	a := attempt{line: m, verb: verb(m.Capture(capture.Action))}
	a.subject = raft.partyOf(m.Capture(capture.Member), m.Capture(capture.Address))

	actsOnWriter := a.verb == verbJoin || a.verb == verbInit || a.verb == verbBackup
	switch {
	case a.has(capture.Pasted) && a.verb.goal() == verbAdd && IsWaitingToJoin(raft.set.Controller(m.Node)):
		// The Helm chart's cluster-join container runs the add on the new controller.
		a.verb = verbJoin
		a.subject = raft.partyNamed(m.Node)
	case a.has(capture.Pasted) && a.verb == verbJoin:
		a.subject = party{}
	case a.has(capture.Pasted):
	case actsOnWriter:
		a.subject = raft.partyNamed(m.Node)
	case a.verb == verbDemote:
		a.subject = raft.partyNamed(cmp.Or(raft.At(m.At.Add(-event.Simultaneous)).Leader, m.Node))
	case a.verb == verbRestore:
		a.subject = party{}
	case a.verb == verbAdd:
		a.subject = cmp.Or(raft.failedNewcomerAt(a.subject, m.At), a.subject)
	}

	if seat := raft.seatAt(a.subject, m.At); a.verb == verbAdd && seat != nil && !seat.mayVote() {
		a.verb = verbPromote
	}
	return a
}

// partyOf returns the controller with an ID or an address, either of which may be empty. The address may be mistyped,
// so its host is enough.
func (raft *Raft) partyOf(id, address string) party {
	host, _ := fill.SplitEndpoint(address)
	n := cmp.Or(raft.set.FindNode(id, address), raft.controllerOn(host))
	if n != nil {
		return party{n.Name, n.ID, cmp.Or(n.Address, address), n}
	}
	if mb := raft.roster.find(id, address); mb != nil {
		return party{mb.name, mb.id, cmp.Or(mb.address, address), nil}
	}

	name := host
	if isIPAddress(host) { // alone, it would not read as a controller
		name = address
	}
	return party{cmp.Or(id, name), id, address, nil}
}

// failedNewcomerAt returns the controller that an unknown IP address stands for: the only one that had exited by a time
// without logging its address or taking part in the cluster. Otherwise, it returns zero.
func (raft *Raft) failedNewcomerAt(p party, at time.Time) party {
	host, _ := fill.SplitEndpoint(p.address)
	if p.isKnown() || !isIPAddress(host) {
		return party{}
	}

	failed := generic.Filter(raft.controllers(), func(n *nodes.Node) bool {
		last := n.LastPeriod()
		return n.Address == "" && !raft.tookPart(n) && last.State.IsDown() && last.Since.Before(at)
	})
	if len(failed) != 1 {
		return party{}
	}
	return party{failed[0].Name, failed[0].ID, p.address, failed[0]}
}

// hostOf returns the host of an address, in lowercase.
func hostOf(address string) string {
	host, _ := fill.SplitEndpoint(address)
	return strings.ToLower(host)
}

// isIPAddress reports whether host is an IPv4 or IPv6 address.
func isIPAddress(host string) bool {
	_, err := netip.ParseAddr(host)
	return err == nil
}

// controllerOn returns the only controller on a host, or nil. Members can share a host, so an address with another port
// is taken only for that of a controller which waits to join. A log without any address is matched by its name.
func (raft *Raft) controllerOn(host string) (found *nodes.Node) {
	if host == "" {
		return nil
	}

	label, _, _ := strings.Cut(host, ".")
	for _, n := range raft.controllers() {
		own, _ := fill.SplitEndpoint(n.Address)
		isNamedSo := n.Address == "" && strings.EqualFold(diagnosis.Unmarked(n.Name), label)
		waitsThere := strings.EqualFold(own, host) && !raft.tookPart(n)
		if !isNamedSo && !waitsThere {
			continue
		}
		if found != nil {
			return nil
		}
		found = n
	}
	return found
}

func (raft *Raft) tookPart(n *nodes.Node) bool {
	mb := raft.roster.byNode[n]
	return mb != nil && mb.tookPart
}

// partyNamed returns the controller that has a name in the history.
func (raft *Raft) partyNamed(name string) party {
	if n := raft.set.Node(name); n != nil {
		return party{n.Name, n.ID, n.Address, n}
	}
	return raft.partyOf(name, "")
}

// memberOf returns the member that a party is, or nil.
func (raft *Raft) memberOf(p party) *member {
	return cmp.Or(raft.roster.byNode[p.node], raft.roster.find(p.id, p.address))
}

// seatAt returns the seat that a party had at a time, or nil if no log lists it then.
func (raft *Raft) seatAt(p party, at time.Time) *seat {
	configuration := raft.roster.configurationAt(at)
	mb := raft.memberOf(p)
	if mb == nil || at.IsZero() || !configuration.listed {
		return nil
	}
	return configuration.seatOf(mb)
}

// isStillVoter reports whether the subject of an attempt may be a voter at the end of the logs. So may an unknown
// address on the host of a voter other than the writer, because its port may be wrong.
func (raft *Raft) isStillVoter(a attempt) bool {
	last := raft.roster.configurationAt(raft.set.End())
	subject := raft.memberOf(a.subject)
	host := valueIf(!a.subject.isKnown(), hostOf(a.subject.address))

	return slices.ContainsFunc(last.seats, func(s seat) bool {
		isOnHost := host != "" && hostOf(s.address) == host && s.name != a.line.Node
		isVoter := s.mayVote() && (last.listed || s.tookPart)
		return isVoter && (s.member == subject || isOnHost)
	})
}

func (s *seat) mayVote() bool { return s.suffrage != diagnosis.NonVoter }
