package plan

import (
	"cmp"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

func TestTakeBugFix(t *testing.T) {
	// The result has the versions that each step names, or else its first word.
	fixed := func(log string, setups ...setup) []any {
		return each(newDraft(log, append(setups, (*draft).takeBugFix)...).Remediation, func(st step) any {
			return cmp.Or(strings.Join(regexp.MustCompile(`\d\.\d\.\d`).FindAllString(st.Do, -1), "/"), strings.Fields(st.Do)[0])
		})
	}
	likely := func(id string) setup { return func(d *draft) { d.Finding.Bugs.Likely = d.set.Signature(id) } }
	confirmed := func(d *draft) { d.Advice.Bug = &rules.Meaning{Signature: d.set.Signature("bug"), Remedy: "Wait."} }
	const old = "bug 0 version=v1.1.0"
	check(t, []row{
		{"the nearest fix follows the repair", fixed(old, having(look, repair)), "[Look. Repair. 1.2.0]"},
		{"and a workaround", fixed(old, having(repair, prevent)), "[Repair. Prevent. 1.2.0]"},
		{"an unknown version gets every fix", fixed("bug 0"), "[1.2.0/2.0.1]"},
		{"a step names the fix already", fixed(old, having(step{Do: "Install 1.2.0."})), "[1.2.0]"},
		{"there is no fix", fixed("open-bug 0"), "[]"},
		{"the version does not have the bug", fixed("open-bug 0", having(repair), func(d *draft) { d.Finding.Bugs.RuledOut = true }), "[Retry.]"},
		{"a confirmed bug replaces the ordinary cause", fixed("failed 0 version=v2.0.0", having(repair), confirmed), "[Wait. 2.0.1]"},
		{"a likely bug is only a possible cause", fixed("failed 0", likely("bug")), "[]"},
	})
}

func TestStartAfterBug(t *testing.T) {
	started := after((*draft).startAfterBug)
	const log = "bug 1; started 0 id=c1"
	start := step{Do: "Start.", Purpose: diagnosis.ToRestore, StartsStopped: true}
	check(t, []row{
		{"the steps only prevent the next crash", started(log, isBug, crashed, having(prevent)), "Start ziti-controller. Prevent."},
		{"they repair it", started(log, isBug, crashed, having(repair)), "Repair."},
		{"the process is running", started(log, isBug), ""},
		{"it would crash at startup again", started(log, isBug, crashed, neverRan), ""},
		{"a start restores the service", started(log, isBug, crashed, having(start, prevent)), "Start. Prevent."},
		{"but not after a crash at startup", started(log, isBug, crashed, neverRan, having(start, prevent)), "Prevent. Start."},
		{"nor in a crash loop", started(log, isBug, crashed, loops, having(start, prevent)), "Prevent. Start."},
		{"the crash is no known bug", started(log, crashed), ""},
	})
}
