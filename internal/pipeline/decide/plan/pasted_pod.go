package plan

import (
	"slices"

	"zlog/internal/input/evidence"
)

// fillPastedPod completes the commands with the namespace and the pod that the first line of evidence is about, if
// kubectl or Helm printed that line. Otherwise, it gives the steps for a pod the namespace in which kubectl lists it.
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

	for i := range d.Remediation {
		st := &d.Remediation[i]
		st.Command = fillVariables(st.Command, evidence.Pod{Namespace: d.pastedNamespace(st.Target)})
	}
}

// pastedNamespace returns the only namespace in which the output of kubectl has the pod of a node, or "".
func (d *draft) pastedNamespace(node string) string {
	h := d.Finding.Scope.History
	n := h.Node(node)
	if n == nil || n.Pod() == "" {
		return ""
	}

	pod := n.Pod()
	var namespaces []string
	for i := range h.Sources {
		for _, lines := range h.Sources[i].Pods {
			if lines.Pod == pod && lines.Namespace != "" {
				namespaces = append(namespaces, lines.Namespace)
			}
		}
	}
	if namespaces = slices.Compact(namespaces); len(namespaces) != 1 {
		return ""
	}
	return namespaces[0]
}
