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
	maxClues       = 2
	maxNewMessages = 15
	maxSuspects    = 5 // if more observers fail alike, they only witness the fault

	// minBaseline is how long a log must run before a message can be called new in it.
	minBaseline = 30 * time.Minute
	// lastWordsWindow is how long before the end of a process a line counts as its last words.
	lastWordsWindow = 30 * time.Second
	// reactionTime is how long before a failure or a shutdown other lines may already be its effects.
	reactionTime = 100 * time.Millisecond
	// newAfter is how long after the onset a message is still listed as new, although it is no clue.
	newAfter = 5 * time.Minute
)

// A search looks for clues to one incident in the log of one node.
type search struct {
	*network
	g    *group
	node *nodes.Node
	log  *survey.Node
}

// clueKinds lists the ways in which a line that no rule explains can be a clue, the most telling first.
var clueKinds = []struct {
	kind finding.ClueKind
	find func(search) []finding.Clue
}{
	{finding.LastWords, search.lastWords},
	{finding.DifferentStart, search.differentStart},
	{finding.FirstTime, search.firstTimes},
	{finding.MissingAtStart, search.missingAtStart},
}

// findClues records in g the clues and the new messages of an incident. None of them is one of its failures.
func (n *network) findClues(g *group) {
	if g.start.IsZero() || g.Lead().Displaced || n.Survey == nil {
		return
	}
	suspects := n.suspectsOf(g)
	for _, k := range clueKinds {
		var found []finding.Clue
		for _, name := range suspects {
			found = append(found, k.find(n.search(g, name))...)
		}
		slices.SortStableFunc(found, func(a, b finding.Clue) int {
			return cmp.Compare(a.Line.At.Sub(g.start).Abs(), b.Line.At.Sub(g.start).Abs())
		})
		for _, c := range found {
			if c.Kind = k.kind; g.needs(c) {
				g.Clues = append(g.Clues, c)
			}
		}
	}
	g.NewMessages = n.newMessages(g)
}

// search returns the search for clues to g in the log of a node.
func (n *network) search(g *group, node string) search {
	return search{n, g, n.History.Node(node), n.Survey(node)}
}

// needs reports whether the clue c adds something to the clues that g has. A line that is missing at startup is a clue
// only if there is no other.
func (g *group) needs(c finding.Clue) bool {
	taken := len(g.Clues) + generic.Btoi(g.Cause != nil)
	isSame := func(o finding.Clue) bool { return o.Type == c.Type }
	return taken == 0 || taken < maxClues && c.Kind != finding.MissingAtStart && !slices.ContainsFunc(g.Clues, isSame)
}

// suspectsOf returns the nodes whose logs are searched for clues: the nodes at fault or, if those are unknown, the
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

// lastWords returns the last unusual line of a process that ended as the incident began.
func (s search) lastWords() []finding.Clue {
	end := s.endNearOnset()
	if end.IsZero() {
		return nil
	}
	for _, a := range slices.Backward(s.between(end.Add(-lastWordsWindow), end)) {
		isKnownToBeRare := s.baselineOf(a) > event.Related
		if isKnownToBeRare && s.startOf(a.Line) == nil && !s.isAccountedFor(a.Line) {
			return []finding.Clue{{Line: a.Line, Type: a.Type}}
		}
	}
	return nil
}

// endNearOnset returns when a process of the node began to shut down or logged its last line, if that was shortly
// before the incident. Otherwise it returns the zero time.
func (s search) endNearOnset() time.Time {
	for _, l := range s.node.Lifetimes {
		var end time.Time
		switch {
		case l.Exit == process.ExitClean && l.End != nil:
			end = cmp.Or(s.History.LastShutdown(s.node.Name, l.End.At.Add(1)), l.End).At.Add(-reactionTime)
		case l.End != nil:
			end = l.End.At
		case l.Exit == process.ExitLogEnd && !s.node.Quiet && s.g.last.Sub(s.node.Last) > event.Nearby:
			end = s.node.Last
		}
		if s.g.start.Sub(end) <= lag && end.Sub(s.g.start) <= event.Simultaneous {
			return end
		}
	}
	return time.Time{}
}

// firstTimes returns the messages that the node logged for the first time just before the incident. The window is
// longer for a failure that shows only on demand, on a new connection or after a timeout, because its fault may have
// begun well before its first line.
func (s search) firstTimes() (clues []finding.Clue) {
	window := together
	if lead := s.g.Lead(); lead.OnDemand || lead.Class != "" && lead.Class != rules.Refused {
		window = event.Related
	}
	for _, a := range s.between(s.g.start.Add(-window), s.g.start.Add(-reactionTime)) {
		if s.isFirstTime(a) && !s.isAccountedFor(a.Line) {
			clues = append(clues, finding.Clue{Line: a.Line, Type: a.Type})
		}
	}
	return clues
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
		if a.Line.At.Sub(stop.At) <= startupWindow {
			return false
		}
	}
	return !s.reactsToRestart(a.Line)
}

// reactsToRestart reports whether a line directly follows the shutdown or the start of another node.
func (s search) reactsToRestart(m *event.Match) bool {
	return slices.ContainsFunc(s.History.Nodes, func(other *nodes.Node) bool {
		return other != s.node && slices.ContainsFunc(other.Lifetimes, func(l *process.Lifetime) bool {
			started := l.FirstLine != nil && !m.At.Before(l.From) && m.At.Sub(l.From) <= startupWindow
			stopped := l.End != nil && m.At.Sub(l.End.At).Abs() <= event.Simultaneous
			return stopped || started && m.Level < event.LevelWarning
		})
	})
}

// isAccountedFor reports whether a line needs no mention as a clue, because it is routine, is the known cause, or is a
// warning or an error that a rule recognizes.
func (s search) isAccountedFor(line *event.Match) bool {
	e := finding.Parse(line.Text)
	matches := s.Rules.Match(e)
	isWeighed := func(m *event.Match) bool {
		isCause := s.g.Cause != nil && m.Signature == s.g.Cause.Signature
		return isCause || s.Rules.Signature(m.Signature).Severity != diagnosis.Info
	}
	if s.Rules.IsRoutine(e, matches) || slices.ContainsFunc(matches, isWeighed) {
		return true
	}
	return slices.ContainsFunc(s.g.Members, func(f *finding.Failure) bool {
		return slices.ContainsFunc(f.Lines, func(m *event.Match) bool {
			sameSignature := func(o *event.Match) bool { return o.Signature == m.Signature }
			return m.Line == line.Line && m.Source == line.Source || slices.ContainsFunc(matches, sameSignature)
		})
	})
}

// newMessages returns the first line of each type of message that was new on some node as an incident began.
func (n *network) newMessages(g *group) (lines []*event.Match) {
	var all []*survey.Appearance
	for _, node := range n.History.Nodes {
		s := n.search(g, node.Name)
		all = append(all, generic.Filter(s.between(g.start.Add(-event.Related), g.start.Add(newAfter)), s.isNew)...)
	}
	slices.SortStableFunc(all, func(a, b *survey.Appearance) int { return a.Line.At.Compare(b.Line.At) })
	seen := map[string]bool{}
	for _, a := range all {
		isStray := a.Line.Level >= event.LevelWarning && g.start.Sub(a.Line.At) > together
		if !seen[a.Type] && !isStray && len(lines) < maxNewMessages && n.search(g, a.Line.Node).isFirstTime(a) {
			lines = append(lines, a.Line)
		}
		seen[a.Type] = true
	}
	return lines
}
