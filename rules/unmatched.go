package rules

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// UnmatchedPrefix starts the ID of a finding that no rule explains. A hash of the message's template follows, so that
// accepting one unknown error does not accept all others.
const UnmatchedPrefix = "unknown-error-"

// unmatchedRecipe holds the steps that are offered for every unknown error.
const unmatchedRecipe = "recipe-unknown-error"

const (
	maxUnmatched   = 3                // findings without a rule, per report
	minRecurrences = 10               // occurrences of an error that keeps recurring
	minRecurring   = 5 * time.Minute  // time over which it recurs
	minQuietLead   = 10 * time.Minute // time that the log must have run without it
	precedesWithin = 10 * time.Second // time between an error and the symptom that it directly precedes
	relatedWithin  = 2 * time.Minute  // time around a known finding in which an unknown error is taken to be part of it
)

const (
	// precedesWithinLines is how many lines may separate an error from the symptom that it directly precedes.
	precedesWithinLines = 5
	// simultaneousWithin is how far apart lines in different logs may be and still count as simultaneous.
	simultaneousWithin = 2 * time.Second
)

// Unmatched turns errors that no rule matches into findings in the log's own words.
type Unmatched struct {
	Rules    *Set
	Unknowns *Unknowns
	Read     ParseFunc
}

// PromoteToFindings adds to r a finding for each group of unknown errors that ends the process, begins during the log
// and recurs to its end, or directly precedes a finding that names no cause. That finding becomes its consequence. If
// the operator has ignored that finding, so that it is in accepted, the error is ignored with it.
func (u Unmatched) PromoteToFindings(
	r *diagnosis.Result, groups []diagnosis.Unknown, accepted []diagnosis.HiddenFinding,
) {
	isAccepted := func(i int) bool {
		return slices.ContainsFunc(accepted, func(h diagnosis.HiddenFinding) bool { return h.ID == r.Diagnoses[i].ID })
	}
	added := 0
	for _, g := range u.groupsByRelevance(groups) {
		if g.level < event.LevelError || added == maxUnmatched {
			break
		}
		source := sourceNamed(r, g.lastSource)
		exits, recurs := u.endsProcess(g, source), g.recursToEnd(sourceNamed(r, g.Source), source)
		symptoms := u.symptomsAfter(g, r.Diagnoses)
		if !exits && !recurs && len(symptoms) == 0 || slices.ContainsFunc(symptoms, isAccepted) ||
			u.accompaniesFinding(g, r.Diagnoses) {
			continue
		}
		verb := "logged an error"
		if exits {
			verb = "exited with an error"
		} else if recurs {
			verb = "keeps logging an error"
		}
		d := u.finding(g, r.Nodes, verb)
		if recurs {
			d.Status, d.Occurrences[0].Status = diagnosis.Ongoing, diagnosis.Ongoing
		}
		r.Diagnoses = insertCause(r.Diagnoses, d, symptoms)
		added++
	}
}

// AddPrecedingUnknown adds to a finding the unknown warning or error that was first logged just before the finding
// began, on any node. Such a message often names the cause that the finding's own lines lack.
func (u Unmatched) AddPrecedingUnknown(r *diagnosis.Result, d *diagnosis.Diagnosis) {
	if !isPrimaryProblem(d) || d.Unmatched || d.Defect != nil || u.Rules.diagByID[d.ID] != nil || len(d.Evidence) == 0 {
		return
	}
	first := &d.Evidence[0]
	for _, g := range u.groupsByRelevance(r.Unrecognized) {
		elsewhere := g.Source != first.Source && !g.First.IsZero() &&
			g.First.Sub(first.Time.Time).Abs() <= simultaneousWithin
		if !elsewhere && !directlyPrecedes(g.Source, g.Line, g.First, first) || apiError(first.Text) != "" {
			continue
		}
		lead := u.finding(g, r.Nodes, "")
		who := u.Rules.identifyComponent(r.Nodes, lead.Evidence[0].Node, g.program, g.Text)
		d.Summary += fmt.Sprintf(` %s logged an unrecognized message as this began: "%s".`, who.sentenceSubject(),
			strings.TrimRight(lead.Error, ". "))
		d.Evidence = append(slices.Clip(d.Evidence), lead.Evidence[0])
		return
	}
}

// MostRelevant describes the unknown warning or error that a reader should see first. ok is false if there is none.
func (u Unmatched) MostRelevant(r *diagnosis.Result) (d diagnosis.Diagnosis, ok bool) {
	groups := u.groupsByRelevance(r.Unrecognized)
	if len(groups) == 0 {
		return d, false
	}
	if groups[0].level < event.LevelError {
		return u.finding(groups[0], r.Nodes, "logged a warning"), true
	}
	return u.finding(groups[0], r.Nodes, "logged an error"), true
}

// groupsByRelevance looks up the details of groups and sorts them: the most severe first, then those that recur, then
// in the order of the log, since the first error of a burst usually causes the others.
func (u Unmatched) groupsByRelevance(groups []diagnosis.Unknown) []*unknownGroup {
	var out []*unknownGroup
	for _, g := range groups {
		details := u.Unknowns.groups[string(rune(event.ParseLevel(g.Level)))+g.Template]
		if details != nil && !isStackDump(g.Text) && !precedesAPIError(g, groups) {
			group := *details
			group.Unknown = g
			out = append(out, &group)
		}
	}
	slices.SortStableFunc(out, func(a, b *unknownGroup) int {
		return cmp.Or(cmp.Compare(b.level, a.level), cmp.Compare(b.Count/minRecurrences, a.Count/minRecurrences),
			a.First.Compare(b.First.Time), cmp.Compare(a.Source, b.Source), cmp.Compare(a.Line, b.Line))
	})
	return out
}

// precedesAPIError reports whether the line after the unknown error g starts another of the groups and is a JSON API
// error, which has the details that g lacks.
func precedesAPIError(g diagnosis.Unknown, groups []diagnosis.Unknown) bool {
	return slices.ContainsFunc(groups, func(next diagnosis.Unknown) bool {
		return next.Line == g.Line+1 && next.Source == g.Source && strings.HasPrefix(next.Text, `{"error":`) &&
			apiError(next.Text) != ""
	})
}

func sourceNamed(r *diagnosis.Result, name string) *diagnosis.Source {
	if i := slices.IndexFunc(r.Sources, func(s diagnosis.Source) bool { return s.Name == name }); i >= 0 {
		return &r.Sources[i]
	}
	return &diagnosis.Source{}
}

// endsProcess reports whether the error is fatal, or is the last thing that one of OpenZiti's commands printed.
func (u Unmatched) endsProcess(g *unknownGroup, last *diagnosis.Source) bool {
	if g.level >= event.LevelFatal {
		return true
	}
	ours := g.program != "" || g.loose && (last.UsableEvents() > 0 || u.Rules.programIn(g.Text) != "")
	return ours && hasErrorPrefix(g.Text) && g.lastLine >= last.Lines-last.Blank
}

// recursToEnd reports whether the error began well after the start of the log and was still recurring at its end.
func (g *unknownGroup) recursToEnd(first, last *diagnosis.Source) bool {
	span := g.Last.Sub(g.First.Time)
	if g.First.IsZero() || first.First.IsZero() || g.Count < minRecurrences || span < minRecurring {
		return false
	}
	// An error that has always occurred at this rate leaves gaps of a few intervals at either end of the log.
	const startIntervals, endIntervals = 10, 3
	interval := span / time.Duration(g.Count-1)
	return g.First.Sub(first.First.Time) >= max(minQuietLead, startIntervals*interval) &&
		last.Last.Sub(g.Last.Time) <= max(time.Minute, endIntervals*interval)
}

// symptomsAfter returns the indexes in all of the findings that name no cause and whose first line directly follows the
// unknown error g.
func (u Unmatched) symptomsAfter(g *unknownGroup, all []diagnosis.Diagnosis) []int {
	var out []int
	for i := range all {
		d := &all[i]
		if !isPrimaryProblem(d) || !u.isVagueSymptom(d) {
			continue
		}
		first := &d.Evidence[0]
		if directlyPrecedes(g.Source, g.Line, g.First, first) ||
			directlyPrecedes(g.lastSource, g.lastLine, g.Last, first) {
			out = append(out, i)
		}
	}
	return out
}

// isVagueSymptom reports whether a finding names no cause: its rule is vague, and its line has no error of its own.
func (u Unmatched) isVagueSymptom(d *diagnosis.Diagnosis) bool {
	if !u.Rules.isVague(d.ID) || len(d.Evidence) == 0 {
		return false
	}
	text := d.Evidence[0].Text
	if f := ParseFailure(&event.Event{Msg: text}); f.Crash {
		return isLogrusPanic(f)
	}
	return u.Rules.InnermostReason(text) == nil && apiError(text) == ""
}

func directlyPrecedes(source string, line int, at diagnosis.Time, next *diagnosis.Evidence) bool {
	untimed := at.IsZero() || next.Time.IsZero()
	return source == next.Source && line < next.Line && next.Line-line <= precedesWithinLines &&
		(untimed || next.Time.Sub(at.Time) <= precedesWithin)
}

// isPrimaryProblem reports whether a diagnosis is a problem in its own right.
func isPrimaryProblem(d *diagnosis.Diagnosis) bool {
	return (d.Role == diagnosis.RootCause || d.Role == diagnosis.Contributing) &&
		d.Severity.Rank() >= diagnosis.Warning.Rank()
}

// accompaniesFinding reports whether the error began during a finding that names a cause, and so is probably one more
// of its effects.
func (u Unmatched) accompaniesFinding(g *unknownGroup, all []diagnosis.Diagnosis) bool {
	return slices.ContainsFunc(all, func(d diagnosis.Diagnosis) bool {
		if !isPrimaryProblem(&d) || u.isVagueSymptom(&d) {
			return false
		}
		if g.First.IsZero() || d.First.IsZero() {
			return slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
				return e.Source == g.Source && max(e.Line-g.Line, g.Line-e.Line) <= precedesWithinLines
			})
		}
		return !g.First.Before(d.First.Add(-relatedWithin)) && !g.First.After(d.Last.Add(relatedWithin))
	})
}

// insertCause marks the findings at the given indexes as consequences of d, and inserts d after the leading problems
// that are still unresolved.
func insertCause(all []diagnosis.Diagnosis, d diagnosis.Diagnosis, symptoms []int) []diagnosis.Diagnosis {
	for _, i := range symptoms {
		all[i].Role, all[i].ExplainedBy = diagnosis.Consequence, d.ID
		d.Explains = append(d.Explains, all[i].ID)
	}
	at := slices.IndexFunc(all, func(o diagnosis.Diagnosis) bool {
		return !isPrimaryProblem(&o) || o.Status == diagnosis.Resolved
	})
	if at < 0 {
		at = len(all)
	}
	if at > 0 {
		d.Role = diagnosis.Contributing
	}
	all = slices.Insert(all, at, d)
	// The symptoms are consequences now, and those follow the causes.
	slices.SortStableFunc(all[at:], func(a, b diagnosis.Diagnosis) int {
		if isPrimaryProblem(&a) == isPrimaryProblem(&b) {
			return 0
		} else if isPrimaryProblem(&a) {
			return -1
		}
		return 1
	})
	return all
}

// finding describes a group of unknown errors. verb completes the headline after the component's name.
func (u Unmatched) finding(g *unknownGroup, nodes []diagnosis.Node, verb string) diagnosis.Diagnosis {
	e := parseLine(g.Text, u.Read)
	f := ParseFailure(e)
	node := ""
	if len(g.Nodes) > 0 {
		node = g.Nodes[0]
	}
	who := u.Rules.identifyComponent(nodes, node, cmp.Or(g.program, e.Program), g.Text)
	if len(g.Nodes) > 1 {
		who.node = ""
	}
	d := diagnosis.Diagnosis{
		ID:          fmt.Sprintf("%s%08x", UnmatchedPrefix, crc32.ChecksumIEEE([]byte(g.Template))),
		Title:       fmt.Sprintf("%s %s: %s", who.headlineSubject(), verb, shorten(f.Error, maxHeadlineErrorLen)),
		Role:        diagnosis.RootCause,
		Severity:    diagnosis.Error,
		Confidence:  diagnosis.Possible,
		Nodes:       g.Nodes,
		First:       g.First,
		Last:        g.Last,
		Count:       g.Count,
		Error:       f.Error,
		Unmatched:   true,
		Status:      diagnosis.UnknownStatus,
		From:        g.First,
		Occurrences: []diagnosis.Occurrence{{From: g.First, Last: g.Last, Status: diagnosis.UnknownStatus}},
		Evidence: []diagnosis.Evidence{{
			Source: g.Source, Line: g.Line, Time: g.First, Node: node, Text: g.Text, Count: g.Count, Last: g.Last,
		}},
		Confirm:    []diagnosis.Confirm{},
		Rivals:     []diagnosis.AlternativeCause{},
		Explains:   []string{},
		References: []string{},
	}
	if g.First.IsZero() {
		d.Occurrences = nil
	}
	if g.level < event.LevelError {
		d.Severity = diagnosis.Warning
	}
	var sentences []string
	if operation := strings.TrimSuffix(f.Operation, "."); operation != "" && operation != "An error occurred" {
		sentences = append(sentences, fmt.Sprintf(`The failed operation was logged as "%s".`, operation))
	}
	if len(f.Error) > maxHeadlineErrorLen {
		sentences = append(sentences, fmt.Sprintf(`The full error is "%s".`, strings.TrimSuffix(f.Error, ".")))
	}
	at := LineContext{set: u.Rules, Text: g.Text, program: cmp.Or(g.program, e.Program), readOnly: true}
	if reason := u.Rules.InnermostReason(errorText(e)); reason != nil {
		m := u.Rules.Describe(nil, reason, at, noValues)
		sentences = append(sentences, m.Summary)
		for i := range m.Causes { // without a rule for the operation, an error's usual causes are only guesses
			m.Causes[i].Confirmed = false
		}
		d.Cause, d.Rivals = SplitCauses(m)
		d.Remediation = m.Steps
	}
	d.Summary = strings.Join(append(sentences, "This error does not match a known problem."), " ")
	d.Remediation = append(append([]diagnosis.Step{}, d.Remediation...), u.Rules.unmatchedSteps()...)
	return d
}

func (s *Set) unmatchedSteps() []diagnosis.Step {
	if s.recipes[unmatchedRecipe] == nil {
		return nil
	}
	return s.ExpandSteps([]RemediationStep{{Recipe: unmatchedRecipe}})
}

func noValues(string) string { return "" }
