package link

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
)

// A line is a clue if its points add up to minPoints. Timing alone is never enough, because some node of a large
// network always logs something new.
const (
	minPoints      = 6
	suspectPoints  = 3 // the line is in the log of a suspect
	involvedPoints = 2 // the line is in the log of another involved node
	namingPoints   = 2 // the line names a suspect, a failing service or a failing host
)

var pointsOfKind = map[finding.ClueKind]int{
	finding.LastWords: 4, finding.DifferentStart: 4, finding.FirstTime: 4,
	finding.NearOnset: 2, finding.AtEnd: 3, finding.LongBefore: 1, finding.MissingAtStart: 3,
}

// A clueRanker chooses the clues to one incident among the lines that stand out.
type clueRanker struct {
	*network
	g                  *group
	suspects, involved []string        // the latter include the former
	names              map[string]bool // see namingPoints
}

// newClueRanker allows for a wrong explanation: the only node that sees a fault may have caused it, and so may the
// hosts of the failing services if no fault was located.
func (n *network) newClueRanker(g *group) clueRanker {
	r := clueRanker{network: n, g: g, suspects: n.suspectsOf(g), names: map[string]bool{}}
	lead := g.Lead()

	r.involved = slices.Clone(r.suspects)
	if len(lead.Observers) == 1 {
		r.involved = append(r.involved, lead.Observers.Names()...)
	}
	if g.Fault == nil && !lead.Own {
		for _, service := range lead.Targets.OfKind(inventory.Service).Names() {
			r.involved = append(r.involved, n.Dials.Providers(service)...)
		}
	}
	slices.Sort(r.involved)
	r.involved = slices.Compact(r.involved)

	for _, name := range slices.Concat(r.suspects, g.Services.Names()) {
		r.names[name] = true
	}
	for _, e := range lead.Edges {
		r.names[e.Host] = true
	}
	return r
}

// best returns the clues among the lines found, the best first.
func (r clueRanker) best(found []finding.Clue) (clues []finding.Clue) {
	points := map[finding.Clue]int{}
	for _, c := range found {
		points[c] = r.pointsOf(c)
	}

	found = generic.Filter(found, func(c finding.Clue) bool { return points[c] >= minPoints })
	slices.SortStableFunc(found, func(a, b finding.Clue) int {
		return cmp.Or(generic.Btoi(a.ComesWithVersion)-generic.Btoi(b.ComesWithVersion),
			points[b]-points[a], cmp.Compare(a.Kind, b.Kind), cmp.Compare(r.distance(a), r.distance(b)))
	})

	for _, c := range found {
		if r.addsTo(clues, c) {
			c.IsOfFailingNode = slices.Contains(r.involved, c.Line.Node)
			clues = append(clues, c)
		}
	}
	return clues
}

func (r clueRanker) pointsOf(c finding.Clue) int {
	points := pointsOfKind[c.Kind]
	if slices.Contains(r.suspects, c.Line.Node) {
		points += suspectPoints
	} else if slices.Contains(r.involved, c.Line.Node) {
		points += involvedPoints
	}
	if c.Kind == finding.MissingAtStart {
		return points
	}

	if r.namesIncident(c.Line) {
		points += namingPoints
	}

	isKnown := r.isKnownProblem(c.Line)
	switch {
	case c.Kind == finding.DifferentStart:
	case isKnown && c.Kind != finding.FirstTime: // most likely one more symptom
		return 0
	case !r.namesIncident(c.Line) && isKnown && r.isOftenHarmless(c.Line):
		return 0
	case isKnown: // it has been judged, and was not found to be the cause
		points--
	case r.isUnknownProblem(c.Line):
		points++ // nothing else in the answer would show it
	}
	return points
}

// isOftenHarmless reports whether healthy networks also log a line, as they do the handshake of a port scanner.
func (r clueRanker) isOftenHarmless(line *event.Match) bool {
	return generic.Every(r.Rules.Match(finding.Parse(line.Text)),
		func(m *event.Match) bool { return r.Rules.Signature(m.Signature).HarmlessNote != "" })
}

// namesIncident reports whether the message of a line has one of r.names, other than that of its own node.
func (r clueRanker) namesIncident(line *event.Match) bool {
	return slices.ContainsFunc(r.namesIn(line), func(word string) bool { return r.names[word] })
}

// namesIn returns the words in the message of a line that can be the name of something other than its own node.
func (r clueRanker) namesIn(line *event.Match) []string {
	words := strings.FieldsFunc(finding.Parse(line.Text).Msg, func(c rune) bool {
		return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("-_.", c)
	})
	own := diagnosis.Unmarked(line.Node)
	return slices.DeleteFunc(words, func(word string) bool { return word == own || r.Rules.IsGenericName(word) })
}

// distance returns how far c is from the end of the incident at which it stands out.
func (r clueRanker) distance(c finding.Clue) time.Duration {
	if c.Kind == finding.AtEnd {
		return c.Line.At.Sub(r.g.last).Abs()
	}
	return c.Line.At.Sub(r.g.start).Abs()
}

// addsTo reports whether c says something that the better clues and the failures do not. A line that is missing at
// startup is a clue only if there is no other.
func (r clueRanker) addsTo(better []finding.Clue, c finding.Clue) bool {
	taken := len(better) + generic.Btoi(r.g.Cause != nil)
	if taken == maxClues || taken > 0 && c.Kind == finding.MissingAtStart {
		return false
	}

	// Beside a suspect's clue, a line elsewhere must show that it is related.
	isOfSuspect := func(o finding.Clue) bool { return slices.Contains(r.suspects, o.Line.Node) }
	if !isOfSuspect(c) && slices.ContainsFunc(better, isOfSuspect) && !r.namesIncident(c.Line) {
		return false
	}

	burst := generic.Filter(better, func(o finding.Clue) bool { return o.Line.At.Sub(c.Line.At).Abs() < time.Second })
	isRepeat := slices.ContainsFunc(better, func(o finding.Clue) bool { return o.Type == c.Type })
	if isRepeat || len(burst) >= maxCluesInBurst {
		return false
	}

	if c.Kind == finding.AtEnd && r.followsSuccess(c.Line) {
		return false
	}

	// A routine line of a startup can still show a changed setting.
	return c.Kind == finding.DifferentStart || !r.search(r.g, c.Line.Node).isAccountedFor(c.Line)
}

// followsSuccess reports whether a line comes with a success of its node, and so is an effect of the recovery.
func (r clueRanker) followsSuccess(line *event.Match) bool {
	return slices.ContainsFunc(r.Matches, func(m *event.Match) bool {
		if m.Node != line.Node {
			return false
		}
		delay := line.At.Sub(m.At)
		return delay >= -reactionTime && delay <= event.Simultaneous && r.Rules.IsSuccess(m.Signature)
	})
}
