package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
)

// IsConclusive reports whether only this bug can cause the signature's lines.
func (d *Defect) IsConclusive() bool { return d.Sure != No }

// Affects reports whether a version has the bug. known is false if the version is unknown.
func (d *Defect) Affects(version string) (has, known bool) {
	v, ok := parseVersion(version)
	if !ok || v == [3]int{} {
		return false, false
	}
	if since, ok := parseVersion(d.Since); ok && slices.Compare(v[:], since[:]) < 0 {
		return false, true
	}
	newest := [3]int{}
	for _, f := range d.Fixed {
		fixed, ok := parseVersion(f)
		if !ok {
			continue
		}
		if v[0] == fixed[0] && v[1] == fixed[1] {
			return v[2] < fixed[2], true
		}
		if slices.Compare(fixed[:], newest[:]) > 0 {
			newest = fixed
		}
	}
	return newest == [3]int{} || slices.Compare(v[:], newest[:]) < 0, true
}

// nearestFix returns the earliest fixed version after the given one or, if there is none, the last one listed.
func (d *Defect) nearestFix(version string) string {
	v, _ := parseVersion(version)
	best, at := "", [3]int{}
	for _, f := range d.Fixed {
		fixed, ok := parseVersion(f)
		if ok && slices.Compare(fixed[:], v[:]) > 0 && (best == "" || slices.Compare(fixed[:], at[:]) < 0) {
			best, at = f, fixed
		}
	}
	return cmp.Or(best, lastOrEmpty(d.Fixed))
}

func lastOrEmpty(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return list[len(list)-1]
}

// Sentence says that a line is, or may be, caused by the bug, and which versions fix it. version may be unknown.
func (d *Defect) Sentence(version string) string {
	verb := "is"
	if has, known := d.Affects(version); !d.IsConclusive() && !(has && known) {
		verb = "may be"
	}
	switch {
	case len(d.Fixed) == 0:
		return fmt.Sprintf("This %s a known bug (%s) that has no released fix.", verb, d.Issue)
	case !knownVersion(version):
		return fmt.Sprintf("This %s a known bug (%s), fixed in %s.", verb, d.Issue, textutil.And(d.Fixed))
	}
	return fmt.Sprintf("This %s a known bug (%s), fixed in %s; the log is from %s.",
		verb, d.Issue, d.nearestFix(version), version)
}

// Annotate adds the bug and its fix to a finding.
func (d *Defect) Annotate(f *diagnosis.Diagnosis, version string) {
	f.Summary += " " + d.Sentence(version)
	if has, known := d.Affects(version); !d.IsConclusive() && !(has && known) {
		f.Confidence = diagnosis.Possible
	}
	fix := d.nearestFix(version)
	mentionsFix := func(s diagnosis.Step) bool { return strings.Contains(s.Do, fix) }
	if fix != "" && !slices.ContainsFunc(f.Remediation, mentionsFix) {
		f.Remediation = append(f.Remediation, diagnosis.Step{Do: "Upgrade to " + fix + " or a later patch release."})
	}
}

// RuledOut reports whether the version is known not to have the bug, and the line can have other causes.
func (d *Defect) RuledOut(version string) bool {
	has, known := d.Affects(version)
	return known && !has && !d.IsConclusive()
}

// Disclaim rewrites a finding for a line that only the bug's rule matches, in a version that does not have the bug.
func (d *Defect) Disclaim(f *diagnosis.Diagnosis, version string) {
	f.Title = "An error resembles a bug that " + version + " does not have"
	f.Summary = fmt.Sprintf("Other versions log this message because of %s. Here the cause is unknown.", d.Issue)
	f.Cause, f.Rivals, f.Defect = "", []diagnosis.Rival{}, nil
	f.Confidence, f.Severity = diagnosis.Possible, diagnosis.Warning
	f.Remediation = []diagnosis.Step{
		{Do: "Read the lines before the first occurrence, and the other components' logs from the same time."},
	}
}

// A bugMatch is a match of a known bug's signature on a line that may also have an ordinary cause.
type bugMatch struct {
	*event.Match
	sig    *Signature
	number int
}

// bugMatches returns the matches of known bugs by line, numbered in order of signature ID.
func (s *solver) bugMatches(set *Set) map[lineKey][]bugMatch {
	if s.bugsByLine != nil {
		return s.bugsByLine
	}
	s.bugsByLine = map[lineKey][]bugMatch{}
	n := 0
	for _, id := range sortedKeys(s.byID) {
		sig := set.byID[id]
		if sig == nil || sig.Defect == nil {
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
	if t.Defect != nil {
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
		has, known := x.sig.Defect.Affects(sv.nodes[x.Node].Version)
		if has && known || !known && t.reason == nil && x.Capture(InnermostCapture) != "" {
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
		if fixed := sig.Defect.Fixed; len(fixed) > 0 {
			check = "Check the version. The bug is fixed in " + textutil.And(fixed) + "."
		}
		d.Rivals = append(d.Rivals, diagnosis.Rival{Cause: "Known bug " + sig.Defect.Issue + ": " + sig.Title, Tell: check})
		d.References = append(d.References, sig.Defect.Link())
	}
}

// attributeToBug makes t.confirmedBug, whose meaning is bug, the explanation of a finding. The ordinary explanation
// becomes an alternative, and its steps follow those for the bug.
func (t *findingBuilder) attributeToBug(d *diagnosis.Diagnosis, bug *Meaning, version string) {
	ordinary := *d
	d.Title, d.Summary, d.Cause, d.Defect = bug.Title, bug.What, "", t.confirmedBug.Defect.Known()
	d.References, d.Remediation = slices.Concat(bug.References, d.References), slices.Clone(bug.Steps)
	t.confirmedBug.Defect.Annotate(d, version)
	d.Remediation = append(d.Remediation, ordinary.Remediation...)
	d.Rivals = slices.Insert(d.Rivals, 0, diagnosis.Rival{Cause: ordinary.Title, Tell: ordinary.EstablishedCause()})
	d.Cause = "The same message can also have an ordinary cause."
}
