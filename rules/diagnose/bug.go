package diagnose

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
	"zlog/rules"
)

// A bugMatch is a match of a known bug's signature on a line that may also have an ordinary cause.
type bugMatch struct {
	*event.Match
	sig    *rules.Signature
	number int
}

// bugMatches returns the matches of known bugs by line, numbered in order of signature ID.
func (s *solver) bugMatches(set engine) map[lineKey][]bugMatch {
	if s.bugsByLine != nil {
		return s.bugsByLine
	}
	s.bugsByLine = map[lineKey][]bugMatch{}
	n := 0
	for _, id := range sortedKeys(s.byID) {
		sig := set.Signature(id)
		if sig == nil || sig.Bug == nil {
			continue
		}
		for _, m := range s.byID[id] {
			s.bugsByLine[lineOf(m)] = append(s.bugsByLine[lineOf(m)], bugMatch{m, sig, n})
			n++
		}
	}
	return s.bugsByLine
}

// findBugs finds the known bugs that can also cause the finding's lines. A bug explains the finding if the logged
// version has it, or if the version is unknown and the bug's text is the innermost recognized error. Others remain
// possible.
func (t *findingBuilder) findBugs(sv *solver) {
	if t.Bug != nil {
		return
	}
	var all []bugMatch
	for _, m := range t.matches {
		all = append(all, sv.bugMatches(t.set)[lineOf(m)]...)
	}
	slices.SortFunc(all, func(a, b bugMatch) int { return a.number - b.number })
	for i, x := range all {
		if i > 0 && x.sig == all[i-1].sig { // a bug's first line decides
			continue
		}
		has, known := x.sig.Bug.Affects(sv.nodes[x.Node].Version)
		if has && known || !known && t.reason == nil && x.Capture(rules.InnermostCapture) != "" {
			t.confirmedBug = x.sig
			return
		}
		if !known && len(t.possibleBugs) < maxPossibleBugs {
			t.possibleBugs = append(t.possibleBugs, x.sig)
		}
	}
}

// maxPossibleBugs limits the bugs that are suggested when the version is unknown.
const maxPossibleBugs = 3

// listPossibleBugs adds the bugs that an unknown version may have to a finding's possible causes.
func (t *findingBuilder) listPossibleBugs(d *diagnosis.Diagnosis) {
	for _, sig := range t.possibleBugs {
		check := "Compare the symptoms with the issue. It has no released fix."
		if fixed := sig.Bug.Fixed; len(fixed) > 0 {
			check = "Check the version. The bug is fixed in " + textutil.And(fixed) + "."
		}
		d.Rivals = append(d.Rivals,
			diagnosis.AlternativeCause{Cause: "Known bug " + sig.Bug.Issue + ": " + sig.Title, Tell: check})
		d.References = append(d.References, sig.Bug.URL())
	}
}

// attributeToBug makes t.confirmedBug, whose meaning is bug, the explanation of a finding. The ordinary explanation
// becomes an alternative, and its steps follow those for the bug.
func (t *findingBuilder) attributeToBug(d *diagnosis.Diagnosis, bug *rules.Meaning, version string) {
	ordinary := *d
	d.Title, d.Summary, d.Cause, d.Defect = bug.Title, bug.Summary, "", t.confirmedBug.Bug.ForReport()
	d.References, d.Remediation = slices.Concat(bug.References, d.References), slices.Clone(bug.Steps)
	t.confirmedBug.Bug.Annotate(d, version)
	d.Remediation = append(d.Remediation, ordinary.Remediation...)
	d.Rivals = slices.Insert(
		d.Rivals,
		0,
		diagnosis.AlternativeCause{Cause: ordinary.Title, Tell: ordinary.EstablishedCause()},
	)
	d.Cause = "The same message can also have an ordinary cause."
}
