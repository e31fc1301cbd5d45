package plan

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// inspectMissingPod puts a look at the pod before the first step that starts one which was found down. Kubernetes
// replaces a pod by itself, so scaling helps only if the deployment was scaled to zero.
func (d *draft) inspectMissingPod() {
	if d.Defect != nil { // its crash is the reason
		return
	}

	for i, st := range d.Remediation {
		unit, isStart := strings.CutPrefix(st.Script, "@start ")
		if mayStopProcess(st) {
			return
		}
		if !isStart || !st.StartsStopped || st.Recipe != nil || strings.ContainsAny(unit, "&;") {
			continue
		}

		home, _ := d.adapter.targetInstallation(commandsOnHost(st, d.Remediation), st.RunOn, d.Nodes)
		if !home.RestartsByItself() || d.adapter.isLeftCrashed(st, d.Remediation[:i]) {
			continue
		}

		checks := d.recipeSteps("recipe-inspect-missing-pod", nil)
		for k := range checks {
			checks[k] = checkBefore(st, checks[k], "@inspect-pod "+unit)
		}
		d.Remediation = slices.Insert(d.Remediation, i, checks...)
		return
	}
}

// checkBefore returns check with a script, on the host and in the alternative of the step that it precedes.
func checkBefore(st, check diagnosis.Step, script string) diagnosis.Step {
	check.Script = script
	check.Command = st.Command // until it is adapted
	check.SetRunOn(st.RunOn)
	return check.WithCase(st.Case)
}
