package plan

import "zlog/internal/input/evidence"

// fillPastedPod completes the commands with the namespace and the pod that the first line of evidence is about, if
// kubectl or Helm printed that line.
func (d *draft) fillPastedPod() {
	if len(d.Evidence) == 0 {
		return
	}

	cited := &d.Evidence[0]
	for _, lines := range d.Finding.Scope.Source(cited.Source).Pods {
		if lines.First <= cited.Line && cited.Line <= lines.Last {
			pod := evidence.Pod{Namespace: lines.Namespace, Name: lines.Pod}
			completeCommands(&d.Diagnosis, func(command string) string { return fillVariables(command, pod) })
			return
		}
	}
}
