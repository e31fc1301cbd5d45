package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// sure says whether nothing but the defect leaves its trace.
func (d *Defect) sure() bool { return d.Sure != No }

// in says whether a release has the defect; known is false if that cannot be told.
func (d *Defect) in(version string) (has, known bool) {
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

// fix gives the mended release that is nearest to a version: of its own line of releases, else the next one.
func (d *Defect) fix(version string) string {
	v, _ := parseVersion(version)
	best, at := "", [3]int{}
	for _, f := range d.Fixed {
		fixed, ok := parseVersion(f)
		if ok && slices.Compare(fixed[:], v[:]) > 0 && (best == "" || slices.Compare(fixed[:], at[:]) < 0) {
			best, at = f, fixed
		}
	}
	return cmp.Or(best, last(d.Fixed))
}

func last(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return list[len(list)-1]
}

// tell adds to a finding that it is a known defect, and which release has it no more.
func (d *Defect) tell(f *diagnosis.Diagnosis, version string) {
	is := "This is a known defect"
	if has, known := d.in(version); !d.sure() && !(has && known) {
		is = "This may be a known defect"
	}
	fix := d.fix(version)
	switch {
	case fix == "":
		f.Summary += fmt.Sprintf(" %s, %s; no release is known to have the fix.", is, d.Issue)
	case version == "" || version == "v0.0.0":
		f.Summary += fmt.Sprintf(" %s, %s; %s has the fix.", is, d.Issue, fix)
	default:
		f.Summary += fmt.Sprintf(" %s, %s; %s has the fix, this is %s.", is, d.Issue, fix, version)
	}
	if fix != "" {
		f.Remediation = append(f.Remediation, diagnosis.Step{Do: "Upgrade to " + fix + " or a later release of the same line."})
	}
}

// not says whether a release that is known does not have the defect, whose trace has other reasons, too.
func (d *Defect) not(version string) bool {
	has, known := d.in(version)
	return known && !has && !d.sure()
}

// deny says of a line that only the defect explains that this release does not have it.
func (d *Defect) deny(f *diagnosis.Diagnosis, version string) {
	f.Summary = fmt.Sprintf("Some releases write this line because of a known defect, %s (%s). %s does not have it, so the reason is another one.",
		d.Issue, f.Title, version)
	f.Title, f.Cause, f.Confidence, f.Severity, f.Defect = "An error with a reason that zlog does not know", "", diagnosis.Possible, diagnosis.Warning, nil
	f.Remediation = []diagnosis.Step{{Do: "Read the lines before it, and those of the other side at that moment."}}
}

// suspect is a line that a known defect leaves, but ordinary causes do, too.
type suspect struct {
	*event.Match
	of     *Signature
	number int
}

// suspects gives them by line, numbered in the order of their defects' ids.
func (s *solver) suspects(set *Set) map[line][]suspect {
	if s.byLine != nil {
		return s.byLine
	}
	s.byLine = map[line][]suspect{}
	n := 0
	for _, id := range sortedKeys(s.byID) {
		sig := set.byID[id]
		if sig == nil || sig.Defect == nil {
			continue
		}
		for _, m := range s.byID[id] {
			s.byLine[lineOf(m)] = append(s.byLine[lineOf(m)], suspect{m, sig, n})
			n++
		}
	}
	return s.byLine
}

// mayBe finds the known defects that leave the same lines as ordinary causes do: the one that the release has, if the log shows it, else
// those that an unknown release may have.
func (t *telling) mayBe(sv *solver) {
	if t.Defect != nil {
		return
	}
	var all []suspect
	for _, m := range t.all {
		all = append(all, sv.suspects(t.set)[lineOf(m)]...)
	}
	slices.SortFunc(all, func(a, b suspect) int { return a.number - b.number })
	for i, x := range all {
		if i > 0 && x.of == all[i-1].of { // its first line tells
			continue
		}
		has, known := x.of.Defect.in(sv.nodes[x.Node].Version)
		if has && known {
			t.defect = x.of
			return
		}
		if !known && len(t.possible) < mostPossible {
			t.possible = append(t.possible, x.of)
		}
	}
}

// mostPossible is how many defects that an unknown release may have are named.
const mostPossible = 3

// mention adds to a finding the known defects that may be behind it.
func (t *telling) mention(d *diagnosis.Diagnosis) {
	for _, sig := range t.possible {
		tell := "no release is known to have the fix"
		if fixed := sig.Defect.Fixed; len(fixed) > 0 {
			tell = "a release before " + strings.Join(fixed, " or ")
		}
		d.Rivals = append(d.Rivals, diagnosis.Rival{Cause: "A known defect, " + sig.Defect.Issue + ": " + sig.Title, Tell: tell})
		d.References = append(d.References, sig.Defect.Link())
	}
}

// suspect says first that it is probably the defect: this release has it.
func (t *telling) suspect(d *diagnosis.Diagnosis, version string) {
	sig := t.defect
	m := t.set.MeaningOf(sig)
	d.Defect = sig.Defect.Known()
	d.Title = sig.Title
	d.References = append(slices.Clone(m.References), d.References...)
	ordinary, steps := d.Summary, d.Remediation
	d.Summary, d.Remediation = m.What, slices.Clone(m.Steps)
	sig.Defect.tell(d, version)
	d.Cause = "It can have an ordinary cause, too: " + ordinary + " " + d.Cause
	d.Remediation = append(d.Remediation, steps...)
}
