// Package summary holds what a reader wants to know first, in plain words: what is wrong and whether it goes on, why, the
// lines that prove it, and the first thing to do. Every output begins with it, so that all of them say the same; how it
// looks is theirs.
package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// Mark says at a glance how things stand.
type Mark int

// The marks.
const (
	Wrong   Mark = iota // something is wrong, or may still be
	Over                // something was wrong
	Unclear             // it cannot be said
	Well                // nothing is wrong
)

// Answer is the first page of a report. Finding is what Why, Proof and First are about; it is nil if nothing was found.
type Answer struct {
	Mark    Mark
	Head    string // what is wrong, in one line
	Aside   string // where, since when, and whether it goes on
	List    []Row  // all that was found, if that is more than one thing
	Finding *diagnosis.Diagnosis
	Why     string
	Proof   []Line
	First   *diagnosis.Step // to do first; nil if nothing is to be done
	More    int             // steps after the first
	Prevent string          // how to keep away what is over
	Unknown []diagnosis.Unknown
	Hidden  []string // what files or options keep out of the answer
	Notes   []string // what is worth a word though nothing is wrong
	Doubts  []string // what makes the answer weaker: what was not given, not read, not understood
	Clock   Clock
}

// Row is one of several findings.
type Row struct {
	Finding *diagnosis.Diagnosis
	Mark    Mark
	When    string // "now", or the day or the time at which it was
	Says    string
}

// Of gives the answer of a result.
func Of(r *diagnosis.Result) *Answer {
	a := &Answer{Clock: ClockOf(r)}
	found := Findings(r)
	switch {
	case len(found) > 0:
		a = About(r, found[0])
		if len(found) > 1 {
			a.list(r, found)
		}
	case r.Verdict == diagnosis.Healthy:
		a.healthy(r)
	default:
		a.unclear(r)
	}
	a.Notes = append(clusters(r), a.Notes...)
	a.Hidden = append(leftOut(r), hidden(r)...)
	a.Doubts = a.doubts(r)
	return a
}

// Findings gives what is wrong or was wrong, without what follows from something else and what heals by itself. What is
// over comes last; else they are in the order of the result.
func Findings(r *diagnosis.Result) []*diagnosis.Diagnosis {
	var out []*diagnosis.Diagnosis
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if (d.Role == diagnosis.RootCause || d.Role == diagnosis.Contributing) && d.Severity.Rank() >= diagnosis.Warning.Rank() {
			out = append(out, d)
		}
	}
	if len(out) == 0 && r.Verdict == diagnosis.Problem && len(r.Diagnoses) > 0 { // its cause was not asked for
		out = append(out, &r.Diagnoses[0])
	}
	slices.SortStableFunc(out, func(a, b *diagnosis.Diagnosis) int { return cmp.Compare(markOf(a), markOf(b)) })
	return out
}

func markOf(d *diagnosis.Diagnosis) Mark {
	if d.Status == diagnosis.Over {
		return Over
	}
	return Wrong
}

// About gives the answer as if one finding were all that was found.
func About(r *diagnosis.Result, d *diagnosis.Diagnosis) *Answer {
	a := &Answer{Clock: ClockOf(r), Finding: d, Mark: markOf(d), Head: Title(d), Proof: proof(r, d)}
	a.Aside = join(" · ", names(d.Nodes), a.Clock.When(d))
	a.Why = plain(a.Clock, why(d))
	if a.Mark == Over {
		a.Prevent = d.Prevention
	}
	if len(d.Remediation) > 0 {
		a.First, a.More = &d.Remediation[0], len(d.Remediation)-1
	}
	return a
}

// Lead says when the first step is to be done, and on which machine. What is over asks for nothing now.
func (a *Answer) Lead() string {
	lead := "Do first"
	if a.Mark == Over {
		lead = "To find out why, or if it comes back"
	}
	return join(", ", lead, a.First.On())
}

// list makes a headline for several findings, and a row of each.
func (a *Answer) list(r *diagnosis.Result, found []*diagnosis.Diagnosis) {
	wrong, sure := 0, true
	for _, d := range found {
		row := Row{Finding: d, Mark: markOf(d), Says: Title(d), When: "now"}
		if d.Status != diagnosis.Ongoing {
			row.When = a.Clock.day(begin(d))
		}
		if row.Mark == Wrong {
			wrong++
			sure = sure && d.Status == diagnosis.Ongoing
		}
		if on := names(d.Nodes); on != "" && len(r.Nodes) > 1 {
			row.Says += " (" + on + ")"
		}
		if n := len(d.Occurrences); n > 1 {
			row.Says += ", " + a.Clock.times(d.Occurrences)
		} else if row.Mark == Over {
			row.Says += ", for " + lasted(d)
		}
		a.List = append(a.List, row)
	}
	now := ""
	if sure {
		now = " now"
	}
	switch over := len(found) - wrong; {
	case wrong == 0:
		a.Head = Count(over, "thing was wrong and is over", "things were wrong and are over")
	case over == 0:
		a.Head = Count(wrong, "thing is wrong", "things are wrong") + now
	default:
		a.Head = Count(wrong, "thing is wrong", "things are wrong") + now + ", " + Count(over, "is over", "are over")
	}
	a.Aside = join(" · ", extent(r), a.Clock.span(r))
}

// clusters says of which clusters the logs are, if there are several: each is judged by itself.
func clusters(r *diagnosis.Result) []string {
	if len(r.Clusters) < 2 {
		return nil
	}
	says := map[diagnosis.Verdict][]string{}
	for _, c := range r.Clusters {
		name := c.Name
		if strings.Contains(name, ", ") { // called by its controllers
			name = "that of " + name
		}
		says[c.Verdict] = append(says[c.Verdict], name)
	}
	var parts []string
	for _, v := range []struct {
		verdict   diagnosis.Verdict
		one, many string
	}{{diagnosis.Problem, "has a fault", "have faults"}, {diagnosis.NotAssessable, "cannot be judged", "cannot be judged"}, {diagnosis.Healthy, "is well", "are well"}} {
		names := says[v.verdict]
		switch n := len(names); {
		case n > 4:
			parts = append(parts, fmt.Sprintf("%d %s", n, v.many))
		case n > 1:
			parts = append(parts, List(names)+" "+v.many)
		case n == 1:
			parts = append(parts, names[0]+" "+v.one)
		}
	}
	out := fmt.Sprintf("These are the logs of %d clusters: %s.", len(r.Clusters), strings.Join(parts, "; "))
	if d := neverJoined(r); d != nil && r.Verdict != diagnosis.Healthy {
		out += " " + Sentence(d.Summary)
	}
	return []string{out}
}

func (a *Answer) healthy(r *diagnosis.Result) {
	a.Mark, a.Head = Well, "Nothing wrong"
	if _, _, further := within(r); further {
		a.Head += " in the time asked for"
	}
	if slices.ContainsFunc(r.NotAssessable, diagnosis.Unassessed.Limit) {
		a.Head += ", as far as these logs tell"
	}
	a.Aside = join(" · ", extent(r), a.Clock.span(r))
	if errors(r.Unrecognised) > 0 {
		a.Unknown = r.Unrecognised
	}
	if d := neverJoined(r); d != nil {
		b := About(r, d)
		a.Head, a.Finding, a.Why, a.Proof, a.First, a.More = "Nothing wrong, but these clusters never joined", d, b.Why, b.Proof, b.First, b.More
	}
	a.Notes = append(a.happened(r), ordinary(r, a.Unknown == nil)...)
}

// neverJoined gives what is to be said of several clusters together, nil for nothing: each is well, and perhaps they were to be one.
func neverJoined(r *diagnosis.Result) *diagnosis.Diagnosis {
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.Cluster == "" && slices.ContainsFunc(r.Clusters, func(c diagnosis.Cluster) bool {
			return slices.ContainsFunc(d.Nodes, func(n string) bool { return slices.Contains(c.Nodes, n) })
		}) {
			return d
		}
	}
	return nil
}

// happened tells what came and went by itself, at most two of it.
func (a *Answer) happened(r *diagnosis.Result) []string {
	var out []string
	n := 0
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d == a.Finding {
			continue
		}
		if n++; n <= 2 {
			says := strings.TrimSuffix(plain(a.Clock, d.Summary), ".")
			if at := a.Clock.At(d.First); at != "" {
				says += " (" + at + ")"
			}
			out = append(out, says+".")
		}
	}
	if n > 2 {
		out = append(out, fmt.Sprintf("%s happened and healed (--verbose).", Count(n-2, "more thing", "more things")))
	}
	return out
}

// ordinary counts the kinds of lines that look bad and are not, and those that nobody knows, unless they are told by themselves. Lines
// cannot be counted: one may be of several kinds.
func ordinary(r *diagnosis.Result, unknown bool) []string {
	harmless, others := 0, 0
	for i := range r.Signatures {
		switch s := &r.Signatures[i]; {
		case s.ExplainedBy != "" || s.Severity.Rank() < diagnosis.Warning.Rank():
		case s.Normal != "":
			harmless++
		default:
			others++
		}
	}
	if unknown {
		others += len(r.Unrecognised)
	}
	var out []string
	if harmless > 0 {
		out = append(out, Count(harmless, "kind of warning is", "kinds of warnings are")+" ordinary (--verbose lists them).")
	}
	if others > 0 {
		out = append(out, Count(others, "kind of warning points", "kinds of warnings point")+" to no fault that zlog knows (--verbose).")
	}
	return out
}

// unclear says why nothing can be said.
func (a *Answer) unclear(r *diagnosis.Result) {
	a.Mark = Unclear
	if n := unexplained(r); n > 0 {
		a.Head = Count(n, "error that zlog does not know", "errors that zlog does not know")
		a.Aside = join(" · ", extent(r), a.Clock.span(r))
		a.Unknown = r.Unrecognised
		a.Why = "Nothing else in these logs is wrong. Without these lines the answer would be “nothing wrong”."
		if why := reasons(r.Unrecognised); why != "" {
			a.Why = "They end with a reason that zlog knows: " + why + ". `zlog explain` says of such a line what to do. " + a.Why
		}
		if slices.ContainsFunc(r.NotAssessable, func(u diagnosis.Unassessed) bool { return u.ID == diagnosis.WarningsAlone }) {
			_, a.Why = whyNot(r)
		}
		return
	}
	why, then := whyNot(r)
	a.Head, a.Why = "Cannot say: "+why, then
}

// reasons lists why errors that zlog does not know have failed, as far as they say it.
func reasons(all []diagnosis.Unknown) string {
	var out []string
	for _, u := range all {
		if u.Because != "" && u.Level != "warning" && !slices.Contains(out, u.Because) {
			out = append(out, u.Because)
		}
	}
	return strings.Join(out[:min(len(out), 3)], "; ")
}

// unexplained counts the errors that no rule knows, if they alone keep a result from being healthy.
func unexplained(r *diagnosis.Result) int {
	for i := range r.Sources {
		if s := &r.Sources[i]; s.Error != "" || s.Lines > 0 && s.Known() == 0 {
			return 0
		}
	}
	if OutOfReach(r) != "" || r.Asked.Empty {
		return 0
	}
	return errors(r.Unrecognised)
}

// errors counts the lines of level error and above.
func errors(all []diagnosis.Unknown) int {
	n := 0
	for _, u := range all {
		if u.Level != "warning" {
			n += u.Count
		}
	}
	return n
}
