package diagnose

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/rules"
)

// A findingBuilder turns the lines of one signature into a finding. Any line that no diagnosis explains is a finding of
// its own, unless it is harmless in its context:
//
//	matches ─► most specific signature per line ─► unexplained ─► not harmless ─► occurrences and status ─► finding
type findingBuilder struct {
	*rules.Signature
	set            engine
	byNode         map[string][]*event.Match
	matches        []*event.Match // the lines that are problems, in order
	reason         *rules.Reason
	occurrences    [][]diagnosis.Occurrence
	brief          []episode    // episodes that recovered, and are not part of the finding
	latest         *problem     // the last problem that consists of several episodes
	past           bool         // it has recovered or is stale
	quiet          bool         // it has not been logged recently
	retried        bool         // its lines were judged by episode
	confirmed      bool         // it has a failure that is not retried, or a current problem that is not provisional
	provisionalAt  time.Time    // the latest end of a log that has a provisional problem
	stack          *event.Match // the stack trace that follows the last line, if any
	controllerSide bool         // a controller's line that explains another program's failure

	cause        *findingBuilder    // the finding that causes this symptom
	confirmedBug *rules.Signature   // a known bug with the same lines that the version has
	possibleBugs []*rules.Signature // known bugs with the same lines, if the version is unknown
}

// signatureFindings returns the findings that rest on a single signature, most important first, together with their
// builders by ID. It also returns the brief episodes that are not findings.
func (s engine) signatureFindings(
	sv *solver,
	found map[string]*diagnosis.Diagnosis,
) ([]diagnosis.Diagnosis, map[string]*findingBuilder, []episode) {
	s.dropMisappliedDiagnoses(sv, found)
	best := s.bestSignatures(sv)
	heads := stackHeaders(sv, best)
	known := sv.buildAttribution(s, found)
	sv.expected = newExpectedEventWindows(sv, found)
	var brief []episode
	var all []*findingBuilder
	for _, id := range sortedKeys(sv.byID) {
		sig := s.Signature(id)
		if sig == nil || !sig.IsFinding() || found[id] != nil {
			continue
		}
		t := &findingBuilder{Signature: sig, set: s, byNode: map[string][]*event.Match{}}
		overrides := t.isConclusiveBug() || s.revealsCause(sig, sv.byID[id], found)
		for _, m := range sv.byID[id] {
			if best[lineOf(m)] == sig && (overrides || !known.explains(m)) {
				head := heads[lineOf(m)]
				if head != nil {
					t.stack = m
				}
				t.byNode[m.Node] = append(t.byNode[m.Node], cmp.Or(head, m))
			}
		}
		t.keepProblemMatches(sv)
		brief = append(brief, t.brief...)
		if len(t.matches) > 0 && !t.coveredByDiagnosis(found) {
			t.findBugs(sv)
			all = append(all, t)
		}
	}
	all = append(all, s.controllerFindings(sv, all, best)...)
	var out []diagnosis.Diagnosis
	byID := map[string]*findingBuilder{}
	for _, t := range orderCausesFirst(all) {
		byID[t.ID] = t
		d := t.build(sv)
		switch {
		case t.isConclusiveBug():
			d.Role = diagnosis.RootCause
		case t.cause != nil:
			d.Role, d.ExplainedBy = diagnosis.Consequence, t.cause.ID
			i := slices.IndexFunc(out, func(by diagnosis.Diagnosis) bool { return by.ID == t.cause.ID })
			out[i].Explains = append(out[i].Explains, d.ID)
			if explainsClientFailure(t.cause.Signature, t.Signature) {
				mergeEvidence(&out[i], &d)
			}
		}
		t.dropSupersededDiagnoses(found)
		out = append(out, d)
	}
	if !slices.ContainsFunc(sortedKeys(found), func(id string) bool { return isRootCause(found[id]) }) && len(out) > 0 {
		out[0].Role = diagnosis.RootCause
	}
	return out, byID, brief
}

// revealsCause reports whether ms, the lines of sig, name the root cause of a diagnosis that only describes its effect,
// as an expired certificate does for a link that is down.
func (s engine) revealsCause(sig *rules.Signature, ms []*event.Match, found map[string]*diagnosis.Diagnosis) bool {
	for id := range found {
		if slices.Contains(s.Diagnosis(id).DependsOn, sig.Operation) {
			t := &findingBuilder{Signature: sig, set: s, matches: ms}
			t.findReason()
			return t.identifiesRootCause()
		}
	}
	return false
}

// identifiesRootCause reports whether the finding's error identifies a root cause, unlike a timeout or a refused
// connection.
func (t *findingBuilder) identifiesRootCause() bool {
	return t.reason != nil && !t.Symptom && t.set.IdentifiesRootCause(t.reason)
}

// coveredByDiagnosis reports whether t is a symptom that a diagnosis of the same nodes already reports, even if that
// diagnosis is only a symptom too. A crash is then reported once.
func (t *findingBuilder) coveredByDiagnosis(found map[string]*diagnosis.Diagnosis) bool {
	if !t.Symptom {
		return false
	}
	for _, id := range sortedKeys(found) {
		elsewhere := func(m *event.Match) bool { return !slices.Contains(found[id].Nodes, m.Node) }
		if t.set.listsAsEvidence(t.set.Diagnosis(id), t.ID) && !slices.ContainsFunc(t.matches, elsewhere) {
			return true
		}
	}
	return false
}

// listsAsEvidence reports whether d, or a diagnosis that it suppresses, lists the signature as evidence.
func (s engine) listsAsEvidence(d *rules.Diagnosis, signature string) bool {
	return slices.Contains(d.Evidence, signature) || slices.ContainsFunc(d.Suppresses, func(hidden string) bool {
		h := s.Diagnosis(hidden)
		return h != nil && slices.Contains(h.Evidence, signature)
	})
}

// dropMisappliedDiagnoses removes from found each diagnosis whose rule is meant for controllers but whose affected
// nodes are all routers or clients.
func (s engine) dropMisappliedDiagnoses(sv *solver, found map[string]*diagnosis.Diagnosis) {
	for _, id := range sortedKeys(found) {
		if s.Diagnosis(id).Program == "any" || len(found[id].Nodes) == 0 {
			continue
		}
		if !slices.ContainsFunc(found[id].Nodes, func(n string) bool {
			kind := sv.nodes[n].Kind
			return kind == "" || kind == diagnosis.Controller || kind == diagnosis.UnknownKind
		}) {
			delete(found, id)
		}
	}
}

// isRootCause reports whether d is a root cause of at least warning severity.
func isRootCause(d *diagnosis.Diagnosis) bool {
	return d.Role == diagnosis.RootCause && d.Severity.Rank() >= diagnosis.Warning.Rank()
}

// isConclusiveBug reports whether t is a known bug whose lines have no other cause, whatever else is found.
func (t *findingBuilder) isConclusiveBug() bool { return t.Bug != nil && t.Bug.IsConclusive() }

// dropSupersededDiagnoses removes the diagnoses that report the finding's lines without naming their cause. "The
// controller crashed" adds nothing once the cause of the crash is known.
func (t *findingBuilder) dropSupersededDiagnoses(found map[string]*diagnosis.Diagnosis) {
	lines := map[lineKey]bool{}
	for _, m := range t.matches {
		lines[lineOf(m)] = true
	}
	for _, id := range sortedKeys(found) {
		if !t.isConclusiveBug() && !t.set.Diagnosis(id).Symptom {
			continue
		}
		if slices.ContainsFunc(found[id].Evidence, func(e diagnosis.Evidence) bool {
			return lines[lineKey{e.Source, e.Line}]
		}) {
			delete(found, id)
		}
	}
}

// lineKey identifies a log line.
type lineKey struct {
	source string
	number int
}

func lineOf(m *event.Match) lineKey { return lineKey{m.Source, m.Line} }

// bestSignatures returns the most specific signature of each line.
func (s engine) bestSignatures(sv *solver) map[lineKey]*rules.Signature {
	out := make(map[lineKey]*rules.Signature, len(sv.input.Matches))
	for _, m := range sv.input.Matches {
		sig := s.Signature(m.Signature)
		if sig == nil {
			continue
		}
		if best := out[lineOf(m)]; best == nil || sig.Specificity() > best.Specificity() {
			out[lineOf(m)] = sig
		}
	}
	return out
}

// stackHeaders returns the line that precedes each recognized stack trace, keyed by the trace's line, and assigns it
// the trace's signature in best. A recovered panic is logged on a line of its own, which is better evidence than
// "goroutine 7 [running]:".
func stackHeaders(sv *solver, best map[lineKey]*rules.Signature) map[lineKey]*event.Match {
	by := map[lineKey]*rules.Signature{}
	for _, m := range sv.input.Matches {
		if at := lineOf(m); strings.HasPrefix(m.Text, "goroutine ") && best[at] != nil && len(best[at].Frames) > 0 {
			by[lineKey{at.source, at.number - 1}] = best[at]
		}
	}
	heads := map[lineKey]*event.Match{}
	for _, m := range sv.input.Matches {
		if at := lineOf(m); by[at] != nil {
			best[at] = by[at]
			heads[lineKey{at.source, at.number + 1}] = m
		}
	}
	return heads
}

// keepProblemMatches keeps the matches that are problems and works out their occurrences.
func (t *findingBuilder) keepProblemMatches(sv *solver) {
	policy := t.set.retryPolicy(t.Signature)
	for _, node := range sortedKeys(t.byNode) {
		fatal := slices.SortedStableFunc(slices.Values(t.byNode[node]), byTime)
		var retried []*event.Match
		if !t.controllerSide {
			retried, fatal = sv.splitRetriedAndFatal(t.set, t.Signature, fatal)
		}
		if len(retried) > 0 {
			t.retried = true
			t.addRetryProblems(sv, policy, retried)
		}
		if len(fatal) > 0 {
			var successes []time.Time
			if a := t.set.Operation(t.Operation); a != nil {
				successes = sv.matchTimes(a.Success, nil)[node]
			}
			_, end := sv.logSpan(node)
			t.matches, t.confirmed = append(t.matches, fatal...), true
			t.occurrences = append(t.occurrences,
				persistentOccurrences(episodePerMatch(fatal), successes, len(successes) > 0, end))
		}
	}
	slices.SortStableFunc(t.matches, byTime)
	if len(t.matches) > 0 {
		t.findReason()
		var d diagnosis.Diagnosis
		t.setStatus(&d, sv)
		last := t.matches[len(t.matches)-1]
		_, end := sv.logSpan(last.Node)
		t.past, t.quiet = d.Past(), end.Sub(last.LastAt) > unrelatedGap && (t.latest == nil || d.Past())
	}
}

// addRetryProblems adds the problems among the retried failures of one node.
func (t *findingBuilder) addRetryProblems(sv *solver, policy *retryPolicy, ms []*event.Match) {
	for n := len(ms); len(ms) > 0 && ms[0].At.IsZero(); ms = ms[1:] {
		if !policy.harmlessUntimed(sv, ms[0], n) {
			t.matches, t.confirmed = append(t.matches, ms[0]), true
		}
	}
	if len(ms) == 0 {
		return
	}
	subjects, brief := policy.judge(sv, ms, sv.expected.explains)
	t.brief = append(t.brief, brief...)
	for _, problems := range subjects {
		var place []diagnosis.Occurrence
		for i := range problems {
			p := &problems[i]
			t.matches = append(t.matches, p.lines...)
			place = append(place, p.occurrence(p.status))
			if p.provisional {
				_, end := sv.logSpan(ms[0].Node)
				t.provisionalAt = maxTime(t.provisionalAt, end)
			} else if p.end == stillOpen {
				t.confirmed = true
			}
			if p.pattern != "" && (t.latest == nil || p.last.After(t.latest.last)) {
				t.latest = p
			}
		}
		t.occurrences = append(t.occurrences, place)
	}
}

func byTime(a, b *event.Match) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Seq, b.Seq)) }

// build returns the finding with its text, evidence, nodes and times.
func (t *findingBuilder) build(sv *solver) diagnosis.Diagnosis {
	d := t.describe(sv)
	d.Nodes = []string{}
	for _, m := range t.matches {
		d.Count += m.Count
		d.Nodes = append(d.Nodes, m.Node)
	}
	slices.Sort(d.Nodes)
	d.Nodes = slices.Compact(d.Nodes)
	d.Evidence = t.set.buildEvidence(t.matches, nil)
	d.First, d.Last = diagnosis.Time{Time: t.matches[0].At}, diagnosis.Time{Time: t.matches[len(t.matches)-1].LastAt}
	t.setStatus(&d, sv)
	if !t.confirmed {
		d.ProvisionalAt = t.provisionalAt
	}
	if p := t.latest; p != nil && !p.last.Before(d.From.Time) {
		d.Pattern, d.Summary = p.pattern, p.describeRecurrence(t.set.retryPolicy(t.Signature).subject)+" "+d.Summary
	}
	return d
}

// setStatus sets the occurrences and the status of d.
func (t *findingBuilder) setStatus(d *diagnosis.Diagnosis, sv *solver) {
	d.SetOccurrences(t.occurrences...)
	// Damage that is logged once does not go away with time. A crash does, since the log continues.
	lasting := t.Severity == diagnosis.Critical && t.Effect != effect.Panicked && len(t.Frames) == 0
	d.Stale = d.Status == diagnosis.UnknownStatus && !lasting &&
		!slices.ContainsFunc(t.matches, func(m *event.Match) bool {
			_, end := sv.logSpan(m.Node)
			return m.At.IsZero() || end.Sub(m.LastAt) < staleAfter
		})
}
