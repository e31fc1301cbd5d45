package rules

import (
	"strings"
	"testing"
)

const ownerPack = `
attempts: [{name: connect, failure: cannot connect}]
reasons:
  - {id: no-host, summary: no such host, class: dns, meaning: Unknown., texts: [no such host], steps: [{repair: Fix DNS.}]}
  - {id: refused, summary: refused, class: refused, meaning: Down., texts: [connection refused], steps: [{repair: Listen.}]}
  - {id: full, summary: full, class: resource, owner: self, meaning: Full., texts: [no space left], steps: [{repair: Free.}]}
  - {id: closed, summary: closed, class: refused, meaning: Closed., texts: [is closed], steps: [{investigate: Search.}]}
actions: [{name: start, args: [unit], command: 'start {unit}'}]
recipes:
  - {id: recipe-renew, title: Renew, steps: [{do: Issue.}, {do: Install.}]}
  - {id: recipe-test, title: Test, purpose: confirm, steps: [{confirm: Test.}]}
  - {id: recipe-outer, title: Outer, steps: [{do: Stop.}, {recipe: recipe-renew, warning: keep the key.}]}
signatures:
  - id: lost
    title: Cannot connect
    category: site
    severity: error
    operation: connect
    when: [{msg: cannot connect}]
    samples: {match: [cannot connect], no-match: [connected]}
    causes:
      - {id: proxied, cause: A proxy is used., if: {text: proxy}}
      - {id: old, cause: It is old., confirmed-by: [outdated]}
    steps: `

// planFor returns the instructions for a line. The first of steps are those of the pack, and the second a user's.
func planFor(t *testing.T, line string, steps ...string) string {
	t.Helper()
	files := []File{{Name: "pack.yaml", Text: ownerPack + steps[0], Builtin: true}}
	for _, own := range steps[1:] {
		files = append(files, File{Name: "site.yaml", Text: "signatures: [{id: lost, steps: " + own + "}]"})
	}
	set, err := Load(files, nil)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, st := range set.Describe(set.Signature("lost"), set.InnermostReason(line), LineContext{Text: line}, noValues).Steps {
		all = append(all, st.Instruction())
	}
	return strings.Join(all, " ")
}

func TestDescribe_OneRuleSuppliesTheSteps(t *testing.T) {
	const own, placed = "[{repair: Open.}, {confirm: Test.}]", "[{recipe: inner-error}, {repair: Restart.}]"
	for name, c := range map[string][2]string{
		"the error names a cause":      {planFor(t, "no such host", own), "Fix DNS. Test."},
		"it only says what failed":     {planFor(t, "connection refused", own), "Open. Test."},
		"the rule has no repair":       {planFor(t, "connection refused", "[{check: Look.}]"), "Listen."},
		"nor has the reason":           {planFor(t, "is closed", "[{check: Look.}]"), "Look."},
		"it has a confirmed cause":     {planFor(t, "proxy: no such host", "[{repair: Open.}, {repair: Bypass., for: proxied}]"), "Bypass."},
		"it places the error itself":   {planFor(t, "no such host", placed), "Fix DNS. Restart."},
		"there is no error to place":   {planFor(t, "cannot connect", placed), "Restart."},
		"a failed write leaves damage": {planFor(t, "no space left", "[{recipe: recipe-renew, risky: true, for: any}]"), "Issue. Install."},
		"the rule repairs none":        {planFor(t, "no space left", own), "Free. Test."},
		"a user wrote the steps":       {planFor(t, "no such host", own, "[{check: Call us.}]"), "Call us."},
		"only more text could decide":  {planFor(t, "", "[{repair: Bypass., for: proxied}, {repair: Open., for: not proxied}]"), "Open."},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: got %q, want %q", name, c[0], c[1])
		}
	}
}

func TestDescribe_ConfirmationInRecipeChangesNothing(t *testing.T) {
	for line, first := range map[string]string{
		"connection refused": "[{check: Look.}, ",
		"proxy":              "[{repair: Bypass., for: proxied}, ",
	} {
		got, want := planFor(t, line, first+"{recipe: recipe-test}]"), planFor(t, line, first+"{confirm: Test.}]")
		if got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestProcedure_KeepsWarningOfNestedRecipe(t *testing.T) {
	set, err := Load([]File{{Name: "pack.yaml", Text: ownerPack + "[]", Builtin: true}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := set.Procedure(set.Recipe("recipe-outer"), Target{}).Steps[1].Danger; got != "keep the key." {
		t.Errorf("got the warning %q", got)
	}
}

func TestDescribe_ExpectedErrorNeedsNoRepair(t *testing.T) {
	text := strings.Replace(ownerPack, "severity: error", "severity: info", 1) + "[]"
	set, err := Load([]File{{Name: "pack.yaml", Text: text, Builtin: true}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]int{"proxy: no such host": 0, "no such host": 1} {
		m := set.Describe(set.Signature("lost"), set.InnermostReason(line), LineContext{Text: line}, noValues)
		if len(m.Steps) != want {
			t.Errorf("%s: got %d steps, want %d", line, len(m.Steps), want)
		}
	}
}

func TestDescribe_LogsDecideBetweenAlternatives(t *testing.T) {
	const (
		proxied = "[{case: proxied, for: proxied, repair: Bypass.}, "
		rest    = "{case: otherwise, repair: Open.}, {repair: Restart.}]"
		three   = proxied + "{case: old, for: old, recipe: recipe-renew}, " + rest
	)
	for name, c := range map[string][2]string{
		"one is refuted":             {planFor(t, "cannot connect", three), "If old, issue. If old, install. Otherwise, open. Restart."},
		"one is confirmed":           {planFor(t, "outdated", three), "Issue. Install. Restart."},
		"two are confirmed":          {planFor(t, "outdated proxy", three), "If proxied, bypass. If old, issue. If old, install. Otherwise, open. Restart."},
		"its own if only selects it": {planFor(t, "EOF", "[{case: cut, if: {text: EOF}, repair: Retry.}, "+rest), "If cut, retry. Otherwise, open. Restart."},
		"a risky one outlives a refuted check": {
			planFor(t, "EOF", "[{check: Look.}, {check: Ask., for: proxied}, {case: shut, repair: Allow., risky: true}]"), "Look. If shut, allow.",
		},
		"only the last stays": {planFor(t, "cannot connect", proxied+rest), "Open. Restart."},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: got %q, want %q", name, c[0], c[1])
		}
	}
}

func TestHandOver_KeepsTheStartThatAppliesAnyRepair(t *testing.T) {
	for step, want := range map[string]string{
		"{repair: Bring it up., command: '@start a', for: any}":      "Fix DNS. Bring it up.",
		"{repair: Start the peer., command: '@start a'}":             "Fix DNS.",
		"{repair: Start over., command: 'ls && @start a', for: any}": "Fix DNS.",
	} {
		if got := planFor(t, "no such host", "[{repair: Open.}, "+step+"]"); got != want {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
}
