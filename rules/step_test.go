package rules

import (
	"strings"
	"testing"

	"zlog/internal/base/logic"
)

func TestSteps_Selection(t *testing.T) {
	const causes = `causes: [{id: denied, cause: x, if: {text: denied}}, {id: full, if: {text: disk full}}, {id: guess, cause: y}]`
	for _, c := range []struct {
		name, steps, line string
		shows             map[SharedCause]logic.Truth
		want              string
	}{
		{"a confirmed cause comes first, and a refuted one goes",
			`[{check: A}, {repair: B, for: full}, {repair: C, for: denied}]`, "denied", nil, "C A"},
		{"one of several causes", `[{check: A}, {repair: B, for: full or denied}]`, "denied", nil, "B A"},
		{"another cause", `[{repair: A, for: not denied}, {repair: B, for: not full}]`, "denied", nil, "B"},
		{"without a line, it is omitted", `[{repair: A, for: full}]`, "", nil, ""},
		{"nothing passes a step with a warning", `[{repair: A, warning: w}, {repair: B, for: denied}]`, "denied", nil, "A B"},
		{"a risky step follows its check", `[{check: A}, {repair: B, risky: true}]`, "x", nil, "A B"},
		{"it goes with its check",
			`[{repair: A}, {check: B, for: peer-error-unknown}, {repair: C, risky: true}]`, "x",
			map[SharedCause]logic.Truth{PeerErrorUnknown: logic.No}, "A"},
		{"another check does not decide it",
			`[{check: A}, {check: B, for: full}, {repair: C, risky: true}]`, "x", nil, "A"},
		{"an open cause does not justify it", `[{repair: A}, {repair: B, risky: true, for: guess}]`, "x", nil, "A"},
		{"a confirmed one does", `[{repair: A}, {repair: B, risky: true, for: denied}]`, "denied", nil, "A B"},
		{"a running process is not started", `[{check: A, for: stopped}, {repair: B, for: stopped}, {repair: C}]`, "x",
			map[SharedCause]logic.Truth{Stopped: logic.No}, "C"},
		{"a check that is answered goes", `[{check: A, for: stopped}, {repair: B, for: stopped}, {repair: C}]`, "x",
			map[SharedCause]logic.Truth{Stopped: logic.Yes}, "B C"},

		// The former keys.
		{"if.text", `[{do: A}, {do: B, if: {text: full}}, {do: C, if: {text: denied}}]`, "denied", nil, "A C"},
		{"if.not-text", `[{do: A, if: {not-text: denied}}, {do: B, if: {not-text: full}}]`, "denied", nil, "B"},
		{"confirmed-by", `[{do: A}, {do: B, confirmed-by: full}, {do: C, confirmed-by: denied}]`, "denied", nil, "A B C"},
		{"opening words", `[{do: "With 'full', a"}, {do: "With 'denied', b"}]`, "denied", nil, "B"},
		{"assumes and finds", `[{do: A, assumes: server-down}, {do: B, finds: recovery}, {do: C, finds: reason}]`, "x",
			map[SharedCause]logic.Truth{ServerDown: logic.No, Resolved: logic.Yes}, "C"},
	} {
		sig := decoded[Signature](t, "{"+causes+", steps: "+c.steps+"}")
		at := LineContext{Text: c.line, Shows: func(cause SharedCause, _ []string) logic.Truth { return c.shows[cause] }}
		var got []string
		for _, st := range newSet().Steps(sig.Steps.Get(), noValues, at) {
			got = append(got, st.Do)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSteps_FormerKeysOfDiagnosis(t *testing.T) {
	dg := decoded[Diagnosis](t, `{remedy: [{do: Fix.}], after-recovery: [{do: Look.}], prevention: Avoid.}`)
	for truth, want := range map[logic.Truth]string{logic.No: "Fix. Avoid.prevent", logic.Yes: "Look.investigate Avoid.prevent"} {
		var got []string
		at := LineContext{Shows: func(SharedCause, []string) logic.Truth { return truth }}
		for _, st := range newSet().Steps(dg.Remedy.Get(), noValues, at) {
			got = append(got, st.Do+string(st.Purpose))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("resolved is %d: got %q, want %q", truth, got, want)
		}
	}
}

func TestSteps_FormerConditionsMoveOnlyAdviceForALine(t *testing.T) {
	for step, want := range map[string]string{ // the first step of a signature, and of a diagnosis
		`{do: B, if: {text: denied}}`:                  "BA",
		`{do: B, confirmed-by: denied}`:                "BA",
		`{do: "With 'denied', b"}`:                     "AA",
		`{do: "With 'denied', b", confirmed-by: full}`: "AA",
		`{do: B, assumes: server-down}`:                "AA",
		`{do: B, finds: running}`:                      "AA",
		`{do: B, for: stopped}`:                        "BB",
		`{repair: B, if: {text: denied}}`:              "BB",
	} {
		sig := decoded[Signature](t, "{steps: [{do: A}, "+step+"]}")
		at := LineContext{set: newSet(), Text: "denied", Shows: func(SharedCause, []string) logic.Truth { return logic.Yes }}
		advice, _ := at.selectSteps(sig.Steps.Get(), lineAdvice)
		if got := advice[0].Do + at.applicableSteps(sig.Steps.Get())[0].Do; got != want {
			t.Errorf("%s: got %s, want %s", step, got, want)
		}
	}
}

func TestSteps_OverriddenRemedyKeepsLaterSteps(t *testing.T) {
	const base = `diagnoses: [{id: mesh-lost, remedy: [{repair: Fix.}, {investigate: Look.}, {prevent: Avoid.}]}]`
	for keys, want := range map[string]string{ // while ongoing, and once resolved
		`remedy: [{do: Own.}]`:                               "Own.Avoid. Look.Avoid.",
		`remedy: [{do: Own.}], prevention: Plan.`:            "Own.Plan. Look.Plan.",
		`remedy: [{do: Own.}], after-recovery: [{do: Ask.}]`: "Own.Avoid. Ask.Avoid.",
		`remedy: [{investigate: Own.}]`:                      "Own. Own.",
	} {
		s := loadWithBase(t, base, "diagnoses: [{id: mesh-lost, "+keys+"}]")
		var got [2]string
		for i, resolved := range []logic.Truth{logic.No, logic.Yes} {
			at := LineContext{Shows: func(SharedCause, []string) logic.Truth { return resolved }}
			for _, st := range s.Steps(s.Diagnosis("mesh-lost").Remedy.Get(), noValues, at) {
				got[i] += st.Do
			}
		}
		if strings.Join(got[:], " ") != want {
			t.Errorf("%s: got %q, want %q", keys, got, want)
		}
	}
}
