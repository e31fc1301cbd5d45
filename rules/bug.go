package rules

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// IsConclusive reports whether only this bug can cause the signature's lines.
func (d *Bug) IsConclusive() bool { return d.Conclusive != False }

// Affects reports whether a version has the bug. known is false if the version is unknown.
func (d *Bug) Affects(version string) (has, known bool) {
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

// NearestFix returns the earliest fixed version after the given one or, if there is none, the last one listed.
func (d *Bug) NearestFix(version string) string {
	v, _ := parseVersion(version)
	best, at := "", [3]int{}
	for _, f := range d.Fixed {
		fixed, ok := parseVersion(f)
		if ok && slices.Compare(fixed[:], v[:]) > 0 && (best == "" || slices.Compare(fixed[:], at[:]) < 0) {
			best, at = f, fixed
		}
	}
	if best == "" && len(d.Fixed) > 0 {
		return d.Fixed[len(d.Fixed)-1]
	}
	return best
}

// DescribeCauseAndFix says that a line is, or may be, caused by the bug, and which versions fix it. version may be
// unknown.
func (d *Bug) DescribeCauseAndFix(version string) string {
	verb := "is"
	if !d.Explains(version) {
		verb = "may be"
	}
	switch {
	case len(d.Fixed) == 0:
		return fmt.Sprintf("This %s a known bug (%s) that has no released fix.", verb, d.Issue)
	case !isKnownVersion(version):
		return fmt.Sprintf("This %s a known bug (%s), fixed in %s.", verb, d.Issue, textutil.And(d.Fixed))
	}
	return fmt.Sprintf("This %s a known bug (%s), fixed in %s; the log is from %s.",
		verb, d.Issue, d.NearestFix(version), version)
}

// Explains reports whether the bug is certain to be the cause of its lines in a version, which may be unknown.
func (d *Bug) Explains(version string) bool {
	has, known := d.Affects(version)
	return d.IsConclusive() || has && known
}

// RuledOut reports whether the version is known not to have the bug, and the line can have other causes.
func (d *Bug) RuledOut(version string) bool {
	has, known := d.Affects(version)
	return known && !has && !d.IsConclusive()
}

// ForReport returns the bug as it appears in reports, or nil if d is nil.
func (d *Bug) ForReport() *diagnosis.Defect {
	if d == nil {
		return nil
	}
	return &diagnosis.Defect{Issue: d.Issue, FixedIn: append([]string{}, d.Fixed...)}
}

// URL returns the address of the bug's issue.
func (d *Bug) URL() string {
	if repo, number, ok := strings.Cut(d.Issue, "#"); ok {
		return "https://github.com/" + repo + "/issues/" + number
	}
	return d.Issue
}
