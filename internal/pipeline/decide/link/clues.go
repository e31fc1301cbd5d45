package link

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/input/survey"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

const (
	maxClues        = 3
	maxCluesInBurst = 2
	maxNewMessages  = 15
	maxSuspects     = 5 // if more observers fail alike, they only witness the fault

	// minBaseline is how long a log must run before a message can be called new in it.
	minBaseline = 30 * time.Minute
	// lastWordsWindow is how long before the end of a process a line counts as its last words.
	lastWordsWindow = 30 * time.Second
	// reactionTime is how long before a failure or a shutdown other lines may already be its effects.
	reactionTime = 100 * time.Millisecond
	// newBefore is how long before the onset a line can be a clue: an API session outlives an edit by 30 minutes.
	newBefore = 45 * time.Minute
	// newAfter is how long after the onset a message is still listed as new.
	newAfter = 5 * time.Minute
)

// A search looks for clues to one incident in the log of one node.
type search struct {
	*network
	g    *group
	node *nodes.Node
	log  *survey.Node
}

// findClues searches every log for the lines that stand out at either end of an incident. It records the best of them
// in g as clues, none of which is one of its failures, and those that were new at the onset as new messages.
func (n *network) findClues(g *group) {
	if g.start.IsZero() || g.Lead().Displaced || n.Survey == nil {
		return
	}

	r := n.newClueRanker(g)
	var found []finding.Clue
	for _, node := range n.History.Nodes {
		s := n.search(g, node.Name)
		found = slices.Concat(found, s.lastUnusualLine(), s.differentStart(), s.firstTimes(), s.missingAtStart())
	}

	g.Involved = r.involved
	g.Clues = r.best(found)
	g.NewMessages = g.newAtOnset(found)
}

// newAtOnset returns the first line of each type of message, among those found, that was new as g began.
func (g *group) newAtOnset(found []finding.Clue) (lines []*event.Match) {
	found = generic.Filter(found,
		func(c finding.Clue) bool { return c.Kind == finding.FirstTime || c.Kind == finding.NearOnset })
	slices.SortStableFunc(found, func(a, b finding.Clue) int { return a.Line.At.Compare(b.Line.At) })

	seen := map[string]bool{}
	for _, c := range found {
		isStray := c.Line.Level >= event.LevelWarning && g.start.Sub(c.Line.At) > together
		if !seen[c.Type] && !isStray && len(lines) < maxNewMessages {
			lines = append(lines, c.Line)
		}
		seen[c.Type] = true
	}
	return lines
}

// search returns the search for clues to g in the log of a node.
func (n *network) search(g *group, node string) search {
	return search{network: n, g: g, node: n.History.Node(node), log: n.Survey(node)}
}

// suspectsOf returns the nodes that most likely logged the cause: the nodes at fault or, if those are unknown, the
// nodes involved. If requests are rejected without a network error, the controllers are included, because the cause may
// be in their data model.
func (n *network) suspectsOf(g *group) []string {
	lead := g.Lead()
	hasLog := func(name string) bool { return n.History.Node(name) != nil }
	if g.Fault != nil && !g.Fault.Observation {
		return generic.Filter(g.Fault.Place.Names(), hasLog)
	}

	found := inventory.Set{}
	maps.Copy(found, lead.Targets.Without(lead.Targets.OfKind(inventory.Service)))
	for service := range lead.Targets.OfKind(inventory.Service) {
		maps.Copy(found, service.Providers())
	}
	if observers := involvedObservers(lead); len(observers) <= maxSuspects {
		maps.Copy(found, observers)
	}

	for _, node := range n.History.Nodes {
		if e := n.Inventory.Node(node.Name); lead.Class == "" && !lead.Own && e.Kind == inventory.Controller {
			found.Add(e)
		}
	}
	return generic.Filter(found.Names(), hasLog)
}

// between returns the appearances of message types in the node's log that begin in [from, to].
func (s search) between(from, to time.Time) []*survey.Appearance {
	at := func(t time.Time) int {
		i, _ := slices.BinarySearchFunc(s.log.Appearances, t,
			func(a *survey.Appearance, t time.Time) int { return a.Line.At.Compare(t) })
		return i
	}
	return s.log.Appearances[at(from):max(at(from), at(to.Add(1)))]
}

// baselineOf returns how much of the node's log precedes an appearance. A longer baseline shows better that the message
// is rare.
func (s search) baselineOf(a *survey.Appearance) time.Duration {
	return a.Line.At.Sub(event.Later(s.log.Begin, s.node.First))
}

// lastUnusualLine returns the last unusual line of a process that ended as the incident began.
func (s search) lastUnusualLine() []finding.Clue {
	end := s.endNearOnset()
	if end.IsZero() {
		return nil
	}

	for _, a := range slices.Backward(s.between(end.Add(-lastWordsWindow), end)) {
		isKnownToBeRare := s.baselineOf(a) > event.Related
		if isKnownToBeRare && s.startOf(a.Line) == nil && !s.isAccountedFor(a.Line) && !s.isKnownProblem(a.Line) {
			return []finding.Clue{{Kind: finding.LastWords, Line: a.Line, Type: a.Type}}
		}
	}
	return nil
}

// endNearOnset returns when a process of the node began to shut down or exited, if that was shortly before the
// incident. Otherwise it returns the zero time.
func (s search) endNearOnset() time.Time {
	for _, l := range s.node.Lifetimes {
		var end time.Time
		switch {
		case l.Exit() == process.ExitClean && l.End() != nil:
			end = cmp.Or(s.History.LastShutdown(s.node.Name, l.End().At.Add(1)), l.End()).At.Add(-reactionTime)
		case l.End() != nil:
			end = l.End().At
		}
		if s.g.start.Sub(end) <= lag && end.Sub(s.g.start) <= event.Simultaneous {
			return end
		}
	}
	return time.Time{}
}

// firstTimes returns the messages that the node logged for the first time around the onset or just before the recovery.
// "Just before" the onset is longer for a failure that shows only on demand, on a new connection or after a timeout,
// because its fault may have begun well before its first line.
func (s search) firstTimes() (clues []finding.Clue) {
	g := s.g
	window := together
	if lead := g.Lead(); lead.OnDemand || lead.Class != "" && lead.Class != rules.Refused {
		window = event.Related
	}

	for _, a := range generic.Filter(s.between(g.start.Add(-newBefore), g.start.Add(newAfter)), s.isFirstTime) {
		kind := finding.NearOnset
		if ahead := g.start.Sub(a.Line.At); ahead >= reactionTime && ahead <= window {
			kind = finding.FirstTime
		} else if ahead > event.Related {
			kind = finding.LongBefore
		}
		clues = append(clues, finding.Clue{Kind: kind, Line: a.Line, Type: a.Type})
	}

	if from, to, ok := g.repairWindow(); ok {
		for _, a := range generic.Filter(s.between(from, to.Add(-reactionTime)), s.isFirstTime) {
			clues = append(clues, finding.Clue{Kind: finding.AtEnd, Line: a.Line, Type: a.Type})
		}
	}
	return clues
}

// repairWindow returns the period in which an incident that ended or stopped would have been repaired: from just before
// its last failure until its recovery.
func (g *group) repairWindow() (from, to time.Time, ok bool) {
	end := cmp.Or(g.Until.Time, g.last)
	from = event.Later(event.Earlier(g.last, end).Add(-together), g.start.Add(event.Nearby))
	to = end
	if !to.After(g.last) { // the incident is dated by its last failure, which the repair followed
		to = to.Add(event.Nearby)
	}
	return from, to, (g.Status == diagnosis.Resolved || g.Silence() != diagnosis.NoSilence) && end.After(from)
}

// isNew reports whether the node had not logged this type of message before, in at least minBaseline of log.
func (s search) isNew(a *survey.Appearance) bool {
	return a.Previous == nil && s.baselineOf(a) >= minBaseline
}

// isFirstTime reports whether a message is new, and is not part of the startup or the shutdown of any node.
func (s search) isFirstTime(a *survey.Appearance) bool {
	if !s.isNew(a) || s.startOf(a.Line) != nil {
		return false
	}
	if stop := s.History.LastShutdown(s.node.Name, a.Line.At.Add(1)); stop != nil {
		l := s.node.LifetimeAt(a.Line.At)
		isOfNextProcess := l != nil && l.Launch() != nil && l.Shutdown() != stop
		if a.Line.At.Sub(stop.At) <= startupWindow && !isOfNextProcess {
			return false
		}
	}
	return !s.reactsToRestart(a.Line)
}

// reactsToRestart reports whether a line directly follows the shutdown or the start of another node.
func (s search) reactsToRestart(m *event.Match) bool {
	return slices.ContainsFunc(s.History.Nodes, func(other *nodes.Node) bool {
		return other != s.node && slices.ContainsFunc(other.Lifetimes, func(l *process.Lifetime) bool {
			started := l.FirstLine() != nil && !m.At.Before(l.From()) && m.At.Sub(l.From()) <= startupWindow
			stopped := l.End() != nil && m.At.Sub(l.End().At).Abs() <= event.Simultaneous
			return stopped || started && m.Level < event.LevelWarning
		})
	})
}

// isKnownProblem reports whether a rule recognizes a line as a warning or an error.
func (n *network) isKnownProblem(line *event.Match) bool {
	return slices.ContainsFunc(n.Rules.Match(finding.Parse(line.Text)),
		func(m *event.Match) bool { return n.Rules.Signature(m.Signature).Severity != diagnosis.Info })
}

// isUnknownProblem reports whether a line is a warning or an error that no rule matches.
func (n *network) isUnknownProblem(line *event.Match) bool {
	return line.Level >= event.LevelWarning && len(n.Rules.Match(finding.Parse(line.Text))) == 0
}

// isAccountedFor reports whether a line needs no mention as a clue, because it is routine, is the known cause, or is
// one of the incident's failures.
func (s search) isAccountedFor(line *event.Match) bool {
	e := finding.Parse(line.Text)
	matches := s.Rules.Match(e)
	isAlike := func(m *event.Match) bool {
		sameSignature := func(o *event.Match) bool { return o.Signature == m.Signature }
		return m.Line == line.Line && m.Source == line.Source || slices.ContainsFunc(matches, sameSignature)
	}

	if s.Rules.IsRoutine(e, matches) || s.g.Cause != nil && isAlike(s.g.Cause) {
		return true
	}
	return slices.ContainsFunc(s.g.Members,
		func(f *finding.Failure) bool { return slices.ContainsFunc(f.Lines, isAlike) })
}
