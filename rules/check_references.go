package rules

import (
	"maps"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A scope holds the names that earlier clauses have bound, and that a clause may therefore refer to.
type scope struct {
	matches map[string]bool // bound by "as"
	nodes   map[string]bool // bound by "at"
	vars    map[string]bool // bound by "bind"
}

func newScope() *scope {
	return &scope{map[string]bool{}, map[string]bool{}, map[string]bool{}}
}

func (s *scope) add(clause *Clause) {
	if clause.As != "" {
		s.matches[clause.As] = true
	}
	if clause.At != "" {
		s.nodes[clause.At] = true
	}
	for _, t := range clause.Bind {
		s.vars[t.Value] = true
	}
}

// copyTo adds the names of s to all.
func (s *scope) copyTo(all *scope) {
	maps.Copy(all.matches, s.matches)
	maps.Copy(all.nodes, s.nodes)
	maps.Copy(all.vars, s.vars)
}

// all returns every name in scope, for hints.
func (s *scope) all() map[string]bool {
	out := map[string]bool{"self": true, "node": true}
	for _, m := range []map[string]bool{s.matches, s.nodes, s.vars} {
		for k := range m {
			out[k] = true
		}
	}
	return out
}

// checkReferences checks that the names in a clause's conditions are defined. An undefined name would be compared as
// "", and the clause would silently never hold.
func (c *checker) checkReferences(dg *Diagnosis, clause *Clause, known *scope) {
	ids := append(append(append([]string{}, clause.See...), clause.Maybe...), clause.Absent...)
	for _, t := range clause.Where {
		c.checkCaptured(dg, clause, ids, "where", t.Name)
		for _, ref := range ReferencedNames(t.Value) {
			head, part, dotted := strings.Cut(ref, ".")
			switch {
			case known.vars[ref], head == "self":
			case known.nodes[head], head == "node":
				if dotted && !slices.Contains([]string{"id", "address", "version", "cluster", "kind", "name"}, part) {
					c.fail(clause.pos, dg.ID,
						"where: unknown node property %q; use id, address, version, cluster, kind or name", part)
				}
			case known.matches[head]:
				if !dotted {
					c.fail(clause.pos, dg.ID, "where: %q is a match; name one of its captures, such as %s.peer",
						head, head)
				}
			default:
				c.fail(clause.pos, dg.ID, "where: no earlier step defines %q%s", head, didYouMean(head, known.all()))
			}
		}
	}

	for _, t := range clause.Bind {
		c.checkCaptured(dg, clause, ids, "bind", t.Name)
	}
	for _, v := range clause.NotAt {
		if !known.nodes[v] {
			c.fail(clause.pos, dg.ID, "not-at: no earlier step has \"at: %s\"%s", v, didYouMean(v, known.nodes))
		}
	}
}

// alwaysSupplied lists the placeholders that a summary can use without defining them.
var alwaysSupplied = []string{"nodes", "count", "node", "member-losses", "voter-count", "reason"}

// checkSummary checks that a variant defines every placeholder in its summary, since the reader could not guess a
// missing value. Remedies are different: there the reader fills in unknown values.
func (c *checker) checkSummary(dg *Diagnosis, v *Variant, known *scope) {
	text := v.Summary
	if text == "" {
		text = dg.Summary
	}

	for _, ref := range ReferencedNames(text) {
		head, _, _ := strings.Cut(ref, ".")
		if !slices.Contains(alwaysSupplied, head) && !known.vars[ref] && !known.nodes[head] && !known.matches[head] {
			c.fail(v.pos, dg.ID, "summary: this variant does not define %q%s", ref, didYouMean(head, known.all()))
		}
	}
}

// checkCaptured checks that one of the signatures in ids captures name, which the clause uses under the YAML key given
// by key. If ids includes a fact, checkFactUses warns instead.
func (c *checker) checkCaptured(dg *Diagnosis, clause *Clause, ids []string, key, name string) {
	has := map[string]bool{}
	for _, id := range ids {
		sig := c.set.byID[id]
		if sig == nil {
			return // a fact, or an unknown ID that is reported elsewhere
		}
		for i := range sig.Capture {
			has[sig.Capture[i].Name] = true
		}
	}

	if !has[name] {
		c.fail(clause.pos, dg.ID, "%s: %s does not capture %q%s",
			key, strings.Join(ids, ", "), name, didYouMean(name, has))
	}
}

// ReferencedNames returns the names that a where condition refers to, as $name or {name}.
func ReferencedNames(want string) []string {
	want = strings.TrimSpace(strings.TrimLeft(want, "!<>=~"))
	if ref, ok := strings.CutPrefix(want, "$"); ok {
		return []string{ref}
	}
	return fill.Names(want)
}

// checkSamples checks that a built-in signature with conditions has a sample that matches and one that does not.
// A user's override is exempt, because its samples may be older than the conditions.
func (c *checker) checkSamples(sig *Signature) {
	isUserFile := func(file string) bool { return !c.set.builtin[file] }
	if len(sig.When) == 0 || slices.ContainsFunc(sig.files, isUserFile) {
		return
	}

	samples := sig.Samples.Get()
	if len(samples.Match) == 0 {
		c.fail(sig.pos, sig.ID, "missing samples.match; add a real log line that the signature must match")
	}
	if len(samples.NoMatch) == 0 {
		c.fail(sig.pos, sig.ID, "missing samples.no-match; add a similar line that the signature must not match")
	}
}

// checkEffect checks that the effect is one that the built-in pack uses, since the cluster history understands no
// others.
func (c *checker) checkEffect(sig *Signature) {
	if sig.Effect == "" || len(c.set.builtin) == 0 || c.set.effects[string(sig.Effect)] {
		return
	}
	c.fail(sig.pos, sig.ID, "unknown effect %q%s", sig.Effect, didYouMean(string(sig.Effect), c.set.effects))
}

// checkRemediesAndVariants checks the remedies of a diagnosis, and the severities and kinds of its variants.
func (c *checker) checkRemediesAndVariants(dg *Diagnosis) {
	c.checkLayerAndClass(dg.pos, dg.ID, dg.Layer, "")
	c.checkRemedy(dg.pos, dg.ID, "remedy", dg.Remedy.Get())
	c.checkPreconditions(dg.pos, dg.ID, dg.Causes.Get(), nil)
	for _, confirm := range dg.Confirm.Get() {
		c.checkCalls(dg.pos, dg.ID, confirm.Command)
	}

	for i := range dg.When {
		v := &dg.When[i]
		if v.Severity != "" && v.Severity.Rank() < 0 {
			c.fail(v.pos, dg.ID, invalidSeverity, v.Severity)
		}
		if v.Kind != "" && !validKinds[v.Kind] {
			c.fail(v.pos, dg.ID, "invalid kind %q; use fault, transient or client", v.Kind)
		}
	}
}

var validImpacts = []diagnosis.StepImpact{diagnosis.ImpactStop, diagnosis.ImpactRemove, diagnosis.ImpactReset}

var validKinds = map[string]bool{"fault": true, "transient": true, "client": true}
