package plan

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestCompletePointers(t *testing.T) {
	const docker, mixed = "failed 0 id=a | in a container; up 1", "failed 0 | in a container; up@c10 1"
	flags := func(log, recipe, written string, st step) string {
		st.PointTo(recipe)
		st.Command += written
		d := draft{Planner: &Planner{set: testRules(), adapter: newAdapter(log)}}
		d.Nodes, d.Remediation = list("c1"), list(st)
		d.completePointers()
		return strings.TrimSpace(strings.TrimPrefix(d.Remediation[0].Command, diagnosis.ShowCommand+recipe))
	}
	reset := step{Impact: diagnosis.ImpactReset}

	check(t, []row{
		{"what its targets show", flags(docker+"; up@r1 0 version=v1.1.0", "recipe-restart", "", step{}), "--installation docker"},
		{"with an impact, the member too", flags(docker, "recipe-restart", "", reset), "--node c1 --installation docker"},
		{"the step's own member", flags(mixed, "recipe-restart", "", step{Impact: diagnosis.ImpactReset, Member: "c10"}), "--node c10"},
		{"not one named after its file", flags("failed 0", "recipe-restart", "", reset), ""},
		{"a written flag is kept", flags(docker, "recipe-restart", " --node x", reset), "--node x --installation docker"},
		{"a version that decides the steps", flags("failed 0", "recipe-long", "", step{}), "--ziti-version <version>"},
		{"a rule takes no flags", flags(docker, "failed", "", reset), ""},
	})
}
