package rules

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// HasClaim reports whether any variant of dg claims a lasting fault of a controller.
func (dg *Diagnosis) HasClaim() bool {
	return dg.Claim != "" || slices.ContainsFunc(dg.When, func(v Variant) bool { return v.Claim != "" })
}

// ClaimOf returns what a variant of dg claims, if anything, and a placeholder for each controller that this is about.
func (dg *Diagnosis) ClaimOf(v *Variant) (kind diagnosis.ClaimKind, about []string) {
	kind = cmp.Or(v.Claim, dg.Claim)
	for _, about := range [][]string{v.ClaimAbout, dg.ClaimAbout, dg.Sides} {
		if len(about) > 0 {
			return kind, about
		}
	}
	return kind, []string{"{node}"}
}

// dropClaim removes the inherited claim from dg, whose override says itself what ends it.
func (dg *Diagnosis) dropClaim() {
	dg.NeedsRepair = dg.NeedsRepair || dg.Claim.IsAboutData()
	dg.Claim = ""
	dg.When = slices.Clone(dg.When)
	for i := range dg.When {
		dg.When[i].Claim = ""
	}
}

func (c *checker) checkClaim(p position, rule string, kind diagnosis.ClaimKind) {
	if kind != "" && !slices.Contains(diagnosis.ClaimKinds, kind) {
		kinds := generic.Map(diagnosis.ClaimKinds, func(k diagnosis.ClaimKind) string { return string(k) })
		c.fail(p, rule, "invalid claim %q; use %s", kind, textutil.Or(kinds))
	}
}
