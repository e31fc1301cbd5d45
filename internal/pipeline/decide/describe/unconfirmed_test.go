package describe

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

func TestFindings_Unconfirmed(t *testing.T) {
	// The result names the parts that differ from those of a confirmed finding.
	hedged := func(log string, options ...option) (parts []string) {
		sure := described(log, options...)
		d := described(log, append(options, func(c *finding.Linked) { c.Confidence = diagnosis.Possible })...)
		for name, differs := range map[string]bool{
			"headline": cmp.Or(d.Headline, d.Title) != cmp.Or(sure.Headline, sure.Title), "summary": d.Summary != sure.Summary,
			"cause": d.Cause != sure.Cause, "shared title": d.SharedTitle != sure.SharedTitle,
		} {
			if differs {
				parts = append(parts, name)
			}
		}
		return slices.Sorted(slices.Values(parts))
	}
	excerpt := func(c *finding.Linked) { c.Unconfirmed = true }
	rule := func(title string, isSymptom bool) option {
		return func(c *finding.Linked) {
			asRule("guess")(c)
			c.Rule = new(*c.Rule)
			c.Rule.Title, c.Rule.Symptom = title, isSymptom
		}
	}
	const refused = " | connection refused"
	howToConfirm := func(log string) string {
		return One(linked(log, excerpt, func(c *finding.Linked) { c.Confidence = diagnosis.Possible }), nil).Advice.HowToConfirm
	}
	check(t, []row{
		{"a guess", hedged("failed 0", rule("Fault", false), excerpt), "[headline]"},
		{"a symptom is a fact", hedged("failed 0", rule("Fault", true)), "[headline]"},
		{"the title hedges already", hedged("failed 0", rule("It may be down", false)), "[]"},
		{"a sure rule in an excerpt", hedged("failed 0", asRule("quorum"), excerpt), "[headline]"},
		{"an error that may pass", hedged("failed 0"+refused, excerpt), "[headline]"},
		{"one that no restart causes", hedged("failed 0 | has expired", excerpt), "[]"},
		{"a pasted fragment", hedged("failed 0"), "[headline]"},
		{"an unknown message offers no diagnosis", hedged("failed 0 | odd", asUnknown), "[]"},
		{"an open error can be confirmed", howToConfirm("failed 0"+refused) != "", true},
		{"a suspected bug is compared with its report", strings.Contains(howToConfirm("suspect 0"+refused), "a/b#4"), true},
		{"a version that has the bug needs no comparison", strings.Contains(howToConfirm("bug 0 version=v1.1.0"+refused), "a/b#1"), false},
	})
}

func TestInterpreted(t *testing.T) {
	set := testRules()
	interpret := func(in rules.Interpretation) string {
		m := Message{Interpretation: in, Event: &event.Event{}}
		d := Interpreted(m)
		return show(m.Rank(), d.ID, d.Caveat != "")
	}
	meaning := func(id string, r *rules.Reason) *rules.Meaning {
		return set.Describe(set.Signature(id), r, rules.LineContext{}, func(string) string { return "" })
	}
	check(t, []row{
		{"a known failure needs no caveat", interpret(rules.Interpretation{Meaning: meaning("failed", nil)}), show(RankFailure, "failed", false)},
		{"a similar one does", interpret(rules.Interpretation{Meaning: meaning("failed", nil), Approx: true}), show(RankSimilar, "failed", true)},
		{"so does a bare error", interpret(rules.Interpretation{Meaning: meaning("", set.InnermostReason("has expired"))}), show(RankFailure, "expiry", true)},
		{"a routine message", interpret(rules.Interpretation{Meaning: meaning("up", nil)}), show(RankRoutine, "up", false)},
		{"part of several messages", interpret(rules.Interpretation{Candidates: []rules.Candidate{{Signature: set.Signature("named")}, {Signature: set.Signature("up")}}}), show(RankAmbiguous, "named", false)},
		{"nothing is known", (&Message{}).Rank(), RankUnknown},
	})
}
