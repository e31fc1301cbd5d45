package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// maxEvidence limits the evidence of one finding.
const maxEvidence = 60

// maxLinesCompared is the length of a list beyond which its lines are grouped without regard to their errors.
const maxLinesCompared = 20_000

// maxMessages is how many different messages of one signature, node and error are quoted.
const maxMessages = 5

// lineKind identifies the lines that one quotation can stand for.
type lineKind struct {
	signature, node, phrase string
	message                 uint64 // 0 if the messages were not compared
	primary                 bool   // it is the first message of its signature, node and error
	excess                  bool   // it comes after maxMessages others, and is neither quoted nor counted
}

// buildEvidence converts lists of matches to evidence. Earlier lists take precedence if there is too much. Of many
// lines of one kind in a list, the first is kept, and of a primary kind also the next two and the last. The count of an
// omitted line goes to the preceding one of its kind.
func buildEvidence(s *finding.Scope, lists ...[]*event.Match) []diagnosis.Evidence {
	return buildEvidenceOf(s, nil, lists...)
}

// buildEvidenceOf is buildEvidence for a finding that may have recurred. As far as there is room, it also keeps the
// first line of each kind in each occurrence, so that a count stays within its occurrence.
func buildEvidenceOf(s *finding.Scope, times []diagnosis.Occurrence, lists ...[]*event.Match) []diagnosis.Evidence {
	out := []diagnosis.Evidence{}
	index := map[event.Position]int{} // into out, of the line itself or the one that stands for it
	compare := !slices.ContainsFunc(lists, func(list []*event.Match) bool { return len(list) > maxLinesCompared })
	for _, list := range lists {
		kinds := lineKinds(s, list, compare)
		previous := map[lineKind]int{}
		quoted := chooseLines(list, kinds, times, maxEvidence/2-len(out))
		for i, m := range list {
			at, seen := index[m.Position()]
			switch {
			case seen && out[at].Signature != m.Signature:
				continue
			case seen:
			case len(out) < maxEvidence && quoted[m]:
				at = len(out)
				out = append(out, newEvidence(s, m))
				out[at].Message = kinds[i].message
			default:
				if at, seen = previous[kinds[i]]; !seen {
					continue
				}
				out[at].Count += m.Count
				out[at].Last.Time = event.Later(out[at].Last.Time, m.Last)
			}
			index[m.Position()] = at
			previous[kinds[i]] = at
		}
	}
	return out
}

// chooseLines returns a sample of the lines of each kind, and the latest of those that are the first of their kind in
// an occurrence, up to limit.
func chooseLines(lines []*event.Match, kinds []lineKind, all []diagnosis.Occurrence, limit int) map[*event.Match]bool {
	groups := map[lineKind][]*event.Match{}
	occurrence := map[lineKind]int{}
	var firsts []*event.Match
	for i, m := range lines {
		k := kinds[i]
		if k.excess {
			continue
		}
		if k.primary || groups[k] == nil {
			groups[k] = append(groups[k], m)
		}
		if n := occurrenceOf(all, m); n > occurrence[k] {
			firsts = append(firsts, m)
			occurrence[k] = n
		}
	}
	chosen := map[*event.Match]bool{}
	for _, group := range groups {
		for _, m := range event.Sample(group) {
			chosen[m] = true
		}
	}
	for _, m := range firsts[max(0, len(firsts)-max(0, limit)):] {
		chosen[m] = true
	}
	return chosen
}

// lineKinds returns the kind of each line. Unless compare is set, only signatures and nodes tell them apart.
func lineKinds(s *finding.Scope, lines []*event.Match, compare bool) []lineKind {
	kinds := make([]lineKind, len(lines))
	messages := map[lineKind][]uint64{}
	if !compare {
		for i, m := range lines {
			kinds[i] = lineKind{signature: m.Signature, node: m.Node, primary: true}
		}
		return kinds
	}
	for i, text := range s.Read(lines...) {
		k := lineKind{signature: lines[i].Signature, node: lines[i].Node, phrase: text.Phrase}
		message := text.Message
		known := messages[k]
		if len(known) < maxMessages && !slices.Contains(known, message) {
			known = append(known, message)
			messages[k] = known
		}
		k.message = message
		k.primary = message == known[0]
		k.excess = !slices.Contains(known, message)
		kinds[i] = k
	}
	return kinds
}

func newEvidence(s *finding.Scope, m *event.Match) diagnosis.Evidence {
	e := diagnosis.Evidence{
		Source: m.Source, Line: m.Quotable().Line,
		Node: m.Node, Signature: m.Signature, Text: m.Text, Count: m.Count,
		Time: diagnosis.Time{Time: m.Quotable().Time}, Last: diagnosis.Time{Time: m.Last}, Untimed: m.Untimed,
	}
	text := s.Read(m)[0]
	e.Phrase = text.Phrase
	e.Message = text.Message
	if sig := s.Rules.Signature(m.Signature); sig != nil {
		e.Label = sig.Title
	}
	return e
}

// markKeyEvidence marks the lines that show the cause or the recovery.
func markKeyEvidence(d *diagnosis.Diagnosis, c *finding.Linked) {
	key := map[event.Position]bool{}
	for _, m := range event.Logged(slices.Concat(c.Best.Evidence, c.Recoveries)...) {
		key[m.Position()] = true
	}
	for i, e := range d.Evidence {
		d.Evidence[i].Key = key[event.Position{Source: e.Source, Line: e.Line}]
	}
}

// lineWithReason returns a line with the error that the fault of an incident is named after, unless the first of its
// failing connections has that error.
func lineWithReason(inc *finding.Incident, edges []finding.Edge) *event.Match {
	reason := cmp.Or(inc.Fault, &finding.Fault{}).Reason
	if reason == nil || len(edges) == 0 || edges[0].Reason == reason {
		return nil
	}
	for _, f := range inc.Members {
		if i := slices.IndexFunc(f.Lines, func(m *event.Match) bool { return f.Of.ReasonIn(m) == reason }); i >= 0 {
			return f.Lines[i]
		}
	}
	return nil
}

// addIncidentEvidence adds what shows an incident beyond the lines of its lead. The first failing connection of two
// observers is key evidence of a fault, and one line stands for each further layer.
func addIncidentEvidence(d *diagnosis.Diagnosis, c *finding.Linked) {
	const maxObservers, maxLayers = 2, 3
	add := func(m *event.Match, key bool) {
		for _, line := range quoteWithRepeats(c, m) {
			same := func(e diagnosis.Evidence) bool { return e.Source == line.Source && e.Line == line.Line }
			if !slices.ContainsFunc(d.Evidence, same) {
				d.Evidence = append(d.Evidence, line)
			}
			e := &d.Evidence[slices.IndexFunc(d.Evidence, same)]
			e.Key = e.Key || key
			e.Count = max(e.Count, line.Count)
			e.Last.Time = event.Later(e.Last.Time, line.Last.Time)
		}
	}
	inc := c.Incident
	if len(inc.Members) > 1 && c.Kind == finding.Signature {
		add(inc.Lead().Lines[0], true)
	}
	observers := inventory.Set{}
	edges := slices.Clone(cmp.Or(inc.Fault, &finding.Fault{}).Edges)
	slices.SortStableFunc(edges, func(a, b finding.Edge) int { return event.ByTime(a.Line, b.Line) })
	for i := 1; i < len(d.Evidence) && len(edges) > 0; i++ {
		d.Evidence[i].Key = false
	}
	if m := lineWithReason(inc, edges); m != nil {
		add(m, true)
	}
	for _, e := range edges {
		if !observers[e.Observer] && len(observers) < maxObservers {
			observers.Add(e.Observer)
			add(e.Line, true)
		}
	}
	shown := map[rules.Layer]bool{inc.Lead().Layer: true}
	for _, f := range inc.Members {
		addsLayer := !shown[f.Layer] && !f.Vague && f.Of != c
		hasRoom := len(shown) <= maxLayers && len(d.Evidence) < maxEvidence
		if addsLayer && hasRoom {
			shown[f.Layer] = true
			add(f.Lines[0], false)
		}
	}
}

// quoteWithRepeats returns the first logged line behind m, if there is one. It stands for its repeats in the incident,
// except those that c has as evidence of its own.
func quoteWithRepeats(c *finding.Linked, m *event.Match) []diagnosis.Evidence {
	logged := event.Logged(m)
	if len(logged) == 0 {
		return nil
	}
	first := newEvidence(c.Scope, logged[0])
	seen := map[event.Position]bool{logged[0].Position(): true}
	for _, own := range slices.Concat(c.Lines, c.Supporting) {
		seen[own.Position()] = true
	}
	var similar []*event.Match
	for _, line := range c.Scope.Of(first.Signature) {
		if line.Node == first.Node && !seen[line.Position()] && isDuring(line, c.Incident) {
			seen[line.Position()] = true
			similar = append(similar, line)
		}
	}
	for i, text := range c.Scope.Read(similar...) {
		if text.Phrase == first.Phrase && text.Message == first.Message {
			first.Count += similar[i].Count
			first.Last.Time = event.Later(first.Last.Time, similar[i].Last)
		}
	}
	return []diagnosis.Evidence{first}
}

// labelEvidence notes what the lines of some signatures prove. A label with an unknown value is left out.
func labelEvidence(d *diagnosis.Diagnosis, labels rules.Terms, value rules.ValueFunc) {
	for i := range d.Evidence {
		e := &d.Evidence[i]
		for _, label := range labels {
			if label.Name == e.Signature {
				e.Note = fillComplete(label.Value, func(name string) string {
					if name == "by" {
						return e.Node
					}
					return value(name)
				})
			}
		}
	}
}

// packagePrefix matches the directories of a function's name, and its package if a receiver follows.
var packagePrefix = textutil.LazyRegexp(`^(?:.*/)?(?:[\w-]*\.\(\*)?`)

// noteFrame names the function by which a signature recognizes a crash, because only the first line of it is quoted.
func noteFrame(d *diagnosis.Diagnosis, sig *rules.Signature) {
	if len(sig.Frames) == 0 {
		return
	}
	function := strings.Replace(packagePrefix().ReplaceAllString(sig.Frames[0], ""), ")", "", 1)
	for i := range d.Evidence {
		if e := &d.Evidence[i]; e.Signature == sig.ID && strings.Contains(e.Text, sig.Frames[0]) {
			e.Note = "in " + strings.Trim(function, ".(")
		}
	}
}

// supportDuringIncident returns the supporting lines of c. A finding may rest on part of a long incident, so its nodes'
// later lines count too: those of a rule's evidence, or the repeats of a signature's lines.
func supportDuringIncident(c *finding.Linked) []*event.Match {
	if c.Incident == nil {
		return c.Supporting
	}
	later := func(signatures ...string) (lines []*event.Match) {
		for _, id := range signatures {
			for _, m := range c.Scope.Of(id) {
				if slices.Contains(c.Nodes, m.Node) && m.At.After(c.Incident.From.Time) && isDuring(m, c.Incident) {
					lines = append(lines, m)
				}
			}
		}
		return lines
	}
	switch {
	case c.Kind == finding.Rule:
		return event.Logged(slices.Concat(c.Supporting, later(c.Rule.Evidence...))...)
	case c.Kind == finding.Signature && len(c.Incident.Members) > 1:
		return event.Logged(slices.Concat(c.Supporting, repeatsOf(c, later(c.Signature.ID)))...)
	}
	return c.Supporting
}

// repeatsOf returns those of some lines that have the same message and error as a line of c.
func repeatsOf(c *finding.Linked, lines []*event.Match) (repeats []*event.Match) {
	known := map[lineKind]bool{}
	for _, text := range c.Scope.Read(c.Lines...) {
		known[lineKind{phrase: text.Phrase, message: text.Message}] = true
	}
	for i, text := range c.Scope.Read(lines...) {
		if known[lineKind{phrase: text.Phrase, message: text.Message}] {
			repeats = append(repeats, lines[i])
		}
	}
	return repeats
}

// isDuring reports whether a line was logged between the first and the last failure of an incident.
func isDuring(m *event.Match, inc *finding.Incident) bool {
	return !m.LastAt.Before(inc.From.Time) && !m.At.After(inc.Last.Time)
}
