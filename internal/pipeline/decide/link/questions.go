package link

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A hypothesis is a fault that may explain an incident.
type hypothesis struct {
	*finding.Fault
	n     *network
	g     *group
	edges []finding.Edge // all failing connections of the incident
	class rules.Class    // the prevailing class of error in edges

	located  *finding.Fault // the nodes that edges have in common; nil unless connections fail
	outbound bool           // the failing connections start at those nodes

	routes  []*route // the connections whose attempts keep failing
	replies []*reply // what their targets logged about failed handshakes
	reply   *reply   // the one on which the fault rests, if any

	start *history.FreshStart // that of the place, if it is a restarted controller
}

// A question is what an explanation asks of the logs.
type question func(*hypothesis) answer

// An answer is the reply to a question, with the fact behind it. A missing log, or a log that hides successes, answers
// neither yes nor no.
type answer struct {
	is logic.Truth
	finding.Fact
}

// The answers without a fact.
var (
	yes         = answer{is: logic.Yes}
	no          = answer{is: logic.No}
	notObserved = answer{is: logic.Unknown}
)

// because returns a with a clause for --verbose and the line that shows it, which may be nil.
func (a answer) because(line *event.Match, format string, args ...any) answer {
	return answer{a.is, finding.Fact{Text: fmt.Sprintf(format, args...), Line: line}}
}

// plainly returns yes or no without a fact.
func plainly(holds bool) answer {
	if holds {
		return yes
	}
	return no
}

// names lists up to three entities in a sentence.
func names(s inventory.Set) string { return textutil.AndAtMost(s.Names(), 3, "others") }

// onset returns when the first connection to the place failed, if that was early in the incident, and otherwise the
// start of the incident. The incident may have begun a little earlier, with an unrelated request.
func (h *hypothesis) onset() time.Time {
	limit := h.g.start.Add(together)
	first := limit
	for _, e := range h.edges {
		if h.Place[e.Target] && e.Class != rules.Silence {
			first = event.Earlier(first, e.Line.At)
		}
	}

	if first.Equal(limit) || first.Before(h.g.start) {
		return h.g.start
	}
	return first
}

// middle returns the period of the incident without its first and last minutes, in which the logs disagree about the
// state.
func (h *hypothesis) middle() (from, to time.Time) {
	to = h.g.last
	if to.Sub(h.g.start) < together { // a lost connection may be logged only once
		to = h.g.end()
	}
	return h.onset().Add(together / 2), to.Add(-together)
}

// ofEach asks a question about each node at fault. It returns the first answer that is not yes, or else the last
// answer.
func (h *hypothesis) ofEach(about func(node string) answer) (a answer) {
	for _, e := range h.Place.Sorted() {
		if !e.Logged {
			return notObserved.because(nil, "the log of %s was not provided", e.Name)
		}
		a = about(e.Name)
		if a.is != logic.Yes {
			break
		}
	}
	return a
}

// ofAny returns a question that is answered with yes if q is for any single node at fault. One such node is enough to
// refute what an explanation claims of them all.
func ofAny(q question) question {
	return func(h *hypothesis) answer {
		for _, e := range h.Place.Sorted() {
			one := *h
			one.Fault = &finding.Fault{Place: inventory.NewSet(e)}
			if a := q(&one); a.is == logic.Yes {
				return a
			}
		}
		return q(h)
	}
}

// failsWith returns a question that asks whether the prevailing error has one of some classes.
func failsWith(classes ...rules.Class) question {
	return func(h *hypothesis) answer { return plainly(slices.Contains(classes, h.class)) }
}

// hasReason asks whether all failing connections have one of the errors that the pack lists for the fault.
func hasReason(h *hypothesis) answer {
	reasons := h.n.Rules.FaultText(h.ID).Reasons
	return plainly(generic.Every(h.Edges,
		func(e finding.Edge) bool { return e.Reason != nil && slices.Contains(reasons, e.Reason.ID) }))
}

// rejectsAsUntimely asks whether the node logs one of the errors that the pack lists for a wrong clock.
func rejectsAsUntimely(h *hypothesis) answer {
	reasons := h.n.Rules.FaultText(h.ID).Reasons
	for _, f := range generic.Filter(h.g.Members, func(f *finding.Failure) bool { return f.Displaced }) {
		for _, m := range f.Lines {
			if r := h.n.readings[m]; r != nil && r.reason != nil && slices.Contains(reasons, r.reason.ID) {
				h.Place = f.Observers
				return yes.because(m, "its timestamps are far from those of the other logs, and it reported %q",
					r.reason.Summary)
			}
		}
	}
	return no
}

// lostSeveral asks whether one node lost at least three peers. The peers themselves can take 15 minutes to notice.
func lostSeveral(h *hypothesis) answer { return plainly(len(h.Place) == 1 && len(h.Others) >= 3) }

// rejectsEveryRouter asks whether the controllers restarted, so that all routers had to connect again, and then
// rejected several and accepted none. Once a rejected router has given up, a new one may have taken its place.
func rejectsEveryRouter(h *hypothesis) answer {
	if !h.rejectsEnoughRouters() || h.g.Lead().Class != "" {
		return no.because(nil, "only some routers were rejected")
	}

	return h.ofEach(func(node string) answer {
		start := h.n.History.NextStart(node, h.g.start.Add(-event.Related))
		if start.IsZero() || start.Sub(h.g.start) > event.Nearby {
			return no.because(nil, "%s had not restarted", node)
		}

		until := event.Earlier(h.g.last, event.Later(h.firstGivingUp(), start.Add(event.Related)))
		if slices.ContainsFunc(h.n.History.Node(node).Connections, func(s *health.Span) bool {
			isDuring := s.Time.After(start) && s.Time.Before(until)
			return s.Kind == diagnosis.ControlChannel && s.State == connection.Up && isDuring
		}) {
			return no.because(nil, "%s accepted other routers", node)
		}
		return yes.because(h.g.Lead().Lines[0], "%s accepted no router when it started", node)
	})
}

// firstGivingUp returns when the rejections of the first router ended.
func (h *hypothesis) firstGivingUp() time.Time {
	lastOf := map[string]time.Time{}
	for _, m := range h.g.Lead().Lines {
		if id := m.Capture(capture.UnknownRouter); id != "" {
			lastOf[id] = event.Later(lastOf[id], m.LastAt)
		}
	}

	first := h.g.last
	for _, last := range lastOf {
		first = event.Earlier(first, last)
	}
	return first
}

// rejectsEnoughRouters reports whether too many routers are rejected to have been deleted one by one: three, or both
// of the two that had been connected, if no deletion is logged.
func (h *hypothesis) rejectsEnoughRouters() bool {
	if len(h.Others) != 2 {
		return len(h.Others) > 2
	}

	var earlier []string
	for _, controller := range h.Place.Names() {
		isDeletion := func(m *event.Match) bool { return m.Effect == effect.RouterDeleted }
		if slices.ContainsFunc(h.n.History.Controller(controller).Matches, isDeletion) {
			return false
		}
		for _, s := range h.n.History.Connected(controller, time.Time{}, h.g.start) {
			if s.Kind == diagnosis.ControlChannel {
				textutil.AppendUnique(&earlier, s.Peer)
			}
		}
	}
	slices.Sort(earlier)
	return slices.Equal(earlier, h.Others.Names())
}

// hasSeveralLogs asks whether the log of more than one node was provided.
func hasSeveralLogs(h *hypothesis) answer { return plainly(len(h.n.Nodes) > 1) }

// namesPeers asks whether the logs name the peers of the place.
func namesPeers(h *hypothesis) answer { return plainly(len(h.Others.Names()) > 0) }

// lacksOneRecord asks whether the place fails to resolve only one peer, with an error that is listed for the fault.
func lacksOneRecord(h *hypothesis) answer {
	missesBackend := func(f *finding.Failure) bool { return f.Layer == diagnosis.BackendLayer && f.Class == rules.DNS }
	if h.class != rules.DNS || len(h.Others.Names()) != 1 || slices.ContainsFunc(h.g.Members, missesBackend) {
		return no
	}
	if slices.ContainsFunc(h.n.Dials.Services(), h.beganWithUnknownBackend) {
		return no
	}
	return hasReason(h)
}

// beganWithUnknownBackend reports whether the place, as a host of a service, failed to resolve its backend server when
// the incident began. A restart soon stops those failures, since the new process gets no dials.
func (h *hypothesis) beganWithUnknownBackend(service string) bool {
	isFailedLookup := func(p dial.Period) bool {
		return p.Why == dialreason.NameUnknown && p.From.Sub(h.g.start).Abs() <= together
	}
	return slices.ContainsFunc(h.n.Dials.Periods(service), isFailedLookup) &&
		textutil.Intersect(h.n.Dials.Providers(service), h.Place.Names())
}

// dialsPeers asks whether the place opens the failing connections. By default, routers dial their controllers, so a
// controller that has lost routers does not.
func dialsPeers(h *hypothesis) answer {
	return plainly(len(h.Place.OfKind(inventory.Controller)) == 0 || len(h.Others.OfKind(inventory.Router)) == 0)
}

// beganLate asks whether the connections to the place failed only in the second half of the incident.
func beganLate(h *hypothesis) answer {
	half := h.g.start.Add(max(together, h.g.last.Sub(h.g.start)/2))
	if slices.ContainsFunc(h.edges, func(e finding.Edge) bool { return h.Place[e.Target] && e.Line.At.Before(half) }) {
		return no
	}
	return yes.because(h.Edges[0].Line, "the connections to %s failed only late in the incident", names(h.Place))
}

// endedEarly asks whether the connections to the place were refused only at the start of a long incident.
func endedEarly(h *hypothesis) answer {
	from, to := h.middle()
	goesOn := func(e finding.Edge) bool { return e.Line.LastAt.After(from) }
	if to.Sub(from) < together || slices.ContainsFunc(h.Edges, goesOn) {
		return no
	}
	return yes.because(h.Edges[0].Line, "the connections to %s were refused only at first", names(h.Place))
}

// hasSymptom asks whether the incident is led by one of the rules that the pack lists for the fault. A line about a
// failed dial stands for the other failures of the incident.
func hasSymptom(h *hypothesis) answer {
	failures := h.g.Members[:1]
	if lead := h.g.Lead(); lead.Layer == diagnosis.DialLayer && lead.Of.Kind == finding.Signature {
		failures = h.g.Members
	}

	listed := h.n.Rules.FaultText(h.ID).Symptoms
	isListed := func(f *finding.Failure) bool { return slices.Contains(listed, f.Of.ID) }
	return plainly(slices.ContainsFunc(failures, isListed))
}

// usesProxy asks whether the node logged one of the lines with which the pack recognizes a proxy.
func usesProxy(h *hypothesis) answer {
	return h.ofEach(func(node string) answer {
		for _, id := range h.n.Rules.FaultText(h.ID).Symptoms {
			for _, m := range slices.Backward(h.n.Of(id)) {
				if m.Node == node && h.n.History.NextStart(node, m.At.Add(startupWindow)).IsZero() {
					h.Trigger = m
					return yes.because(m, "%s connects through a proxy", node)
				}
			}
		}
		return no
	})
}

// loggedShutdown asks whether the node shut down as the incident began, and stayed down for most of it.
func loggedShutdown(h *hypothesis) answer {
	return h.ofEach(func(node string) answer {
		stop := h.n.History.LastShutdown(node, h.onset().Add(event.Simultaneous))
		final := h.finalShutdown(node)
		isOld := stop != nil && h.g.start.Sub(stop.At) > lag
		switch {
		case (stop == nil || isOld) && final == nil:
			return no.because(nil, "%s logged no shutdown", node)
		case stop == nil || isOld && stop != final:
			return no.because(final, "%s shut down only after the failures had begun", node)
		case isOld && !h.mayDateFrom(stop):
			return no.because(stop, "%s shut down long before the failures began", node)
		}

		half := h.g.midpoint()
		if next := h.n.History.NextLine(node, stop.At.Add(event.Nearby)); next != nil && next.At.Before(half) {
			return no.because(next, "%s was running again", node)
		}
		if start := h.n.History.NextStart(node, stop.At); !start.IsZero() &&
			(start.Before(half) || start.Sub(stop.At) <= event.Nearby) {
			return no.because(stop, "%s was only restarted", node)
		}

		h.Trigger = stop
		return yes.because(stop, "%s logged its shutdown", node)
	})
}

// finalShutdown returns the orderly shutdown with which the log of a node ends, or nil.
func (h *hypothesis) finalShutdown(node string) *event.Match {
	history := h.n.History
	stop := history.LastShutdown(node, history.EndOf(node).Add(event.Simultaneous))
	if stop == nil || history.RestartedAfter(stop) || history.NextLine(node, stop.At.Add(event.Nearby)) != nil {
		return nil
	}
	return stop
}

// mayDateFrom reports whether the incident may be as old as a shutdown: each log that shows it opens with it, and has
// no later connection to that node.
func (h *hypothesis) mayDateFrom(stop *event.Match) bool {
	observers := h.g.Lead().Observers.Without(h.Place).Sorted()
	return len(observers) > 0 && generic.Every(observers, func(e *inventory.Entity) bool {
		connected := h.n.History.NextConnect(e.Name, stop.Node, stop.At)
		hasConnected := !connected.IsZero() && connected.Before(h.g.last)
		return !hasConnected && h.n.History.Node(e.Name).OpensWith(h.g.start, event.Related)
	})
}

// keptRunning asks whether the node's own log shows that it ran during the incident. The node must have logged during
// the incident, or afterward without having started in between. An idle router logs nothing, so its orderly shutdown
// counts too, and so does a startup that does not end the timeouts.
func keptRunning(h *hypothesis) answer {
	from, to := h.middle()
	return h.ofEach(func(node string) answer {
		history := h.n.History
		from := h.afterEarlyStart(node, from)
		start := history.NextStart(node, from)
		line := history.NextLine(node, from)
		then := history.PeriodsOf(node).At(from)
		loggedBeforeRestart := line != nil && (start.IsZero() || start.Sub(line.At) > event.Nearby)

		switch {
		case !history.Observed(node, from) || !history.EndOf(node).After(from):
			return notObserved.because(nil, "the log of %s does not cover the incident", node)
		case then.State == diagnosis.MemberStopped:
			return no.because(then.Line, "%s had shut down", node)
		case then.CrashLoopAt(from) != nil:
			return no.because(then.Loop().Line, "%s was in a crash loop", node)
		case then.State.IsDown() && then.Basis == process.Logged:
			return no.because(then.Line, "%s had exited", node)
		case loggedBeforeRestart && line.At.Before(to):
			return yes.because(line, "%s kept logging", node)
		case then.Process != nil && then.Process.Shutdown() != nil && !then.Process.IgnoredStop():
			return yes.because(then.Process.Shutdown(), "%s ran until it shut down in order", node)
		case h.timeoutsOutlast(node, start):
			return yes.because(nil, "the timeouts went on after %s had started again", node)
		case h.n.HidesSuccesses(node):
			return notObserved.because(nil, "the log of %s has only warnings and errors", node)
		case start.IsZero() || start.Sub(h.g.end()) > lag:
			return yes.because(line, "%s logged later, and had not restarted", node)
		}
		return no.because(line, "%s logged nothing until it started again", node)
	})
}

// timeoutsOutlast reports whether connections to a node kept timing out for minutes after a startup, although the new
// process went on running. start may be zero.
func (h *hypothesis) timeoutsOutlast(node string, start time.Time) bool {
	const minOutlasting = 2 * event.Nearby // longer than a startup and one attempt
	if start.IsZero() || !h.n.History.NextStart(node, start.Add(event.Nearby)).IsZero() {
		return false
	}

	isDown := h.n.History.PeriodsOf(node).Last().State.IsDown()
	return !isDown && slices.ContainsFunc(h.edges, func(e finding.Edge) bool {
		return e.Target.Name == node && e.Class == rules.Silence && e.Line.LastAt.Sub(start) > minOutlasting
	})
}

// afterEarlyStart returns from when the state of a node can explain the incident. That is from, unless the node was
// stopped then, and connections to it timed out for most of the incident after it had started again.
func (h *hypothesis) afterEarlyStart(node string, from time.Time) time.Time {
	start := h.n.History.NextStart(node, from)
	wasStopped := h.n.History.PeriodsOf(node).At(from).State == diagnosis.MemberStopped
	if h.class != rules.Silence || !wasStopped || start.IsZero() {
		return from
	}

	outlastsStop := func(e finding.Edge) bool {
		isTimeout := e.Target.Name == node && e.Class == rules.Silence
		return isTimeout && e.Line.LastAt.Sub(start) > max(lag, start.Sub(h.g.start))
	}
	if slices.ContainsFunc(h.edges, outlastsStop) {
		return start.Add(event.Nearby)
	}
	return from
}

// wasRunning asks whether the node ran during the incident, by its own log or, if that does not show it, because a node
// that reports no failure stayed connected to it. A process that exits closes its connections.
func wasRunning(h *hypothesis) answer {
	own := keptRunning(h)
	from, to := h.middle()
	if own.is != logic.Unknown || len(h.Place) != 1 || !to.After(from) {
		return own
	}

	target := h.Place.Sorted()[0]
	for _, e := range h.peersOf(inventory.Union(h.Others, h.g.Lead().Observers)) {
		isNew := h.n.History.NextConnect(e.Name, target.Name, from).After(from)
		showsLoss := !h.n.HidesSuccesses(e.Name)
		if showsLoss && !isNew && h.n.History.StayedConnected(e.Name, target.Name, from, event.Earlier(to, h.g.last)) {
			return yes.because(nil, "%s stayed connected to %s", e.Name, target.Name)
		}
	}
	return own
}

// fellSilent asks whether the node's log stops as the incident begins.
func fellSilent(h *hypothesis) answer {
	from, to := h.middle()
	return h.ofEach(func(node string) answer {
		line := h.n.History.NextLine(node, h.g.start.Add(-event.Simultaneous))
		end := h.n.History.EndOf(node)
		endsWithin := end.Sub(h.g.start) > event.Nearby && end.Before(h.g.end())

		switch {
		case line != nil && line.At.Before(to):
			return no.because(line, "%s kept logging", node)
		case endsWithin && h.n.History.NextStart(node, h.g.start).IsZero():
			return no.because(nil, "%s kept logging", node) // dials, which NextLine leaves out
		case h.g.last.Sub(h.g.start) < event.Nearby: // an idle tunneler has not yet noticed a dead connection
			return notObserved.because(nil, "the failures are too brief to show that %s stopped logging", node)
		case h.n.HidesSuccesses(node) || from.Sub(end) > lag || !to.After(from):
			return notObserved.because(nil, "the log of %s does not show whether it was running", node)
		}
		return yes.because(nil, "%s logged nothing during the incident", node)
	})
}

// worksOtherwise asks whether the node works apart from the failing port. Its own log may show that it kept running.
// Without that log, it is enough that its control channels or its API kept working.
func worksOtherwise(h *hypothesis) answer {
	a := keptRunning(h)
	layers := layersAt(h.Place, h.edges)
	if a.is != logic.Unknown || layers[diagnosis.RaftLayer] {
		return a
	}

	watched := len(h.n.Inventory.Nodes().OfKind(inventory.Controller)) > 0
	if len(h.Place.OfKind(inventory.Controller)) > 0 {
		watched = len(h.n.Inventory.Nodes().OfKind(inventory.Router)) > 0
	}
	if watched && !layers[diagnosis.ControlLayer] {
		return yes.because(nil, "no control channel of %s was lost", names(h.Place))
	}

	controllers := h.n.Inventory.Nodes().OfKind(inventory.Controller)
	clients := h.unaffected(h.n.Inventory.Nodes().OfKind(inventory.Tunneler).Sorted())
	if maps.Equal(controllers, h.Place) && !layers[diagnosis.APILayer] && len(clients) > 0 {
		return yes.because(nil, "%s logged no failure to reach the API", names(clients))
	}
	return a
}

// failsOnOnePort asks whether all failing connections of the place use the same kind of port.
func failsOnOnePort(h *hypothesis) answer {
	ports := map[string]bool{}
	for layer := range layersAt(h.Place, h.edges) {
		ports[h.n.Rules.PortOf(layer)] = true
	}

	if len(ports) > 1 {
		return no.because(nil, "%s connections failed alike", textutil.And(textutil.SortedKeys(ports)))
	}
	return yes.because(nil, "only %s connections failed", textutil.And(textutil.SortedKeys(ports)))
}

// severalObservers asks whether at least two peers report the failure. With only one, the fault may as well be on that
// peer.
func severalObservers(h *hypothesis) answer {
	if len(h.Others) < 2 {
		return notObserved.because(nil, "only %s reports it, so the fault may as well be there", names(h.Others))
	}
	return yes.because(nil, "%s report it independently", names(h.Others))
}

// lostEverywhere asks whether the node is unreachable as a whole: its own log stops, several of its ports fail, or
// several peers have lost it.
func lostEverywhere(h *hypothesis) answer {
	if h.class == "" && h.g.Lead().Layer != diagnosis.ControlLayer {
		return notObserved.because(nil, "no line says how the connections failed")
	}

	for _, a := range []answer{keptRunning(h), failsOnOnePort(h)} {
		if a.is == logic.No && h.class != "" {
			return answer{logic.Yes, a.Fact}
		}
	}
	return severalObservers(h)
}

// reconnected asks whether one of the failing connections came up at least twice during the incident.
func reconnected(h *hypothesis) answer {
	const minReconnects = 2
	seen := map[ends]bool{}
	for _, e := range h.Edges {
		between := ends{e.Observer, e.Target}
		at := e.Line.At
		count := 0
		for ; !seen[between] && count < minReconnects; count++ {
			at = h.n.History.NextConnect(e.Observer.Name, e.Target.Name, at)
			if at.IsZero() || h.g.last.Sub(at) < event.Nearby {
				break
			}
			at = at.Add(event.Nearby)
		}

		seen[between] = true
		if count == minReconnects {
			return yes.because(nil, "%s and %s reconnected in between", e.Observer.Name, e.Target.Name)
		}
	}
	return answer{}
}

// othersConnected asks whether another node made a new connection to the place during the incident. That node must be
// of the same kind as the nodes that fail to connect.
func othersConnected(h *hypothesis) answer {
	from, to := h.middle()
	for _, e := range h.peersOf(h.Others) {
		for _, target := range h.Place.Sorted() {
			if at := h.n.History.NextConnect(e.Name, target.Name, from); !at.IsZero() && at.Before(to) {
				return yes.because(nil, "%s connected to %s meanwhile", e.Name, target.Name)
			}
		}
	}
	return answer{}
}

// failsAlone asks whether the fault is on the side of the nodes that log the failures. It is if they fail on several
// ports, or if other nodes still reach the same targets.
func failsAlone(h *hypothesis) answer {
	if a := failsOnOnePort(h); a.is == logic.No && len(h.n.Nodes) > 1 {
		return answer{logic.Yes, a.Fact}
	}

	from, to := h.middle()
	for _, e := range h.peersOf(h.Place) {
		for _, target := range h.Others.Sorted() {
			if h.n.History.StayedConnected(e.Name, target.Name, from, event.Earlier(to, h.g.last)) {
				return yes.because(nil, "%s stayed connected to %s", e.Name, target.Name)
			}
		}
	}

	if peers := h.unaffected(h.peersOf(h.Place)); len(peers) > 0 && len(h.Others.OfKind(inventory.Controller)) > 0 {
		return yes.because(nil, "%s logged no such failure", names(peers))
	}
	return notObserved.because(nil, "no log shows that another node reached %s", names(h.Others))
}

// unaffected returns the nodes, among those given, whose logs cover the incident and show no failure to reach a
// controller. Routers and tunnelers use their controllers all the time, so they would log such a failure at any log
// level.
func (h *hypothesis) unaffected(nodes []*inventory.Entity) inventory.Set {
	from, _ := h.middle()
	found := inventory.NewSet(generic.Filter(nodes, func(e *inventory.Entity) bool {
		first, last := h.n.Span(e.Name)
		isQuiet := e.Kind == inventory.Tunneler && from.Sub(last) < lag
		return first.Before(from) && (last.After(from) || isQuiet)
	})...)

	for _, e := range h.edges {
		if e.Target.Kind == inventory.Controller {
			delete(found, e.Observer)
		}
	}
	return found
}

// peersOf returns the other nodes of the same kinds as the given nodes, if they have a log and report no failing
// connection.
func (h *hypothesis) peersOf(nodes inventory.Set) []*inventory.Entity {
	peers := inventory.Set{}
	for e := range nodes {
		maps.Copy(peers, h.n.Inventory.Nodes().OfKind(e.Kind))
	}
	for _, e := range h.edges {
		delete(peers, e.Observer)
	}
	return peers.Without(nodes).Sorted()
}
