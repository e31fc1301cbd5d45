package analysis

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/evidence"
	"zlog/internal/textutil"
)

// FillPodNames completes the commands in the result with the names of the pods that "zlog collect" read. Redaction
// knows only the names in the logs, so it must not be called for a result that will be shared.
func (o *Outcome) FillPodNames() {
	var all []evidence.Pod
	byNode := map[string][]evidence.Pod{}
	for _, s := range o.Result.Sources {
		if pod, ok := o.Evidence.PodOf(s.Name); ok && !slices.Contains(byNode[s.Node], pod) {
			all, byNode[s.Node] = append(all, pod), append(byNode[s.Node], pod)
		}
	}
	if len(all) == 0 {
		return
	}
	for _, findings := range [][]diagnosis.Diagnosis{o.Result.Diagnoses, o.Result.Inconclusive} {
		for i := range findings {
			d := &findings[i]
			var own []evidence.Pod
			for _, node := range d.Nodes {
				own = append(own, byNode[node]...)
			}
			for k := range d.Remediation {
				st := &d.Remediation[k]
				if len(own) == 1 && (st.Machine == "" || st.Machine == d.Nodes[0]) {
					st.Command = o.commandForPod(st.Command, own[0])
				}
				st.Command = fillNamespace(st.Command, all)
			}
			for k := range d.Confirm {
				d.Confirm[k].Command = fillNamespace(d.Confirm[k].Command, all)
			}
		}
	}
}

// commandForPod adapts a command that concerns one pod.
func (o *Outcome) commandForPod(command string, pod evidence.Pod) string {
	if strings.Contains(command, "journalctl") || strings.Contains(command, "systemctl") {
		command, _ = o.Rules.InstallationDetector().ByWrapper("kubectl", pod.Name).Rewrite(command, "")
	}
	return fillVariables(command,
		map[string]string{"NAMESPACE": pod.Namespace, "POD": pod.Name, "DEPLOYMENT": pod.Deployment})
}

// fillNamespace fills in the namespace of the deployment that a command names, or else the one that all pods are in.
func fillNamespace(command string, pods []evidence.Pod) string {
	named := slices.DeleteFunc(slices.Clone(pods), func(p evidence.Pod) bool {
		return !strings.Contains(command+" ", "deployment/"+cmp.Or(p.Deployment, p.Name)+" ")
	})
	if len(named) > 0 {
		pods = named
	}
	if slices.ContainsFunc(pods, func(p evidence.Pod) bool { return p.Namespace != pods[0].Namespace }) {
		return command
	}
	return fillVariables(command, map[string]string{"NAMESPACE": pods[0].Namespace})
}

var (
	// unknownValue matches the forms in which a command has a value that was not known: "${MY_POD:?the pod}" and <pod>.
	unknownValue = textutil.LazyRegexp(`"\$\{MY_([A-Z_]+)(?::\?[^}]*)?\}"|<([a-z]+)>`)
	// valueCheck matches the command with which a compound command first tests that its variables are set.
	valueCheck = textutil.LazyRegexp(`^:(?: "\$\{[^}]*\}")+ && `)
	// kubernetesName matches the names that Kubernetes allows, none of which is special to a shell.
	kubernetesName = textutil.LazyRegexp(`^[a-z0-9][a-z0-9.-]*$`)
)

// fillVariables replaces the unknown values of a command. values come from an archive, which may be hostile.
func fillVariables(command string, values map[string]string) string {
	replace := func(text string, drop bool) string {
		return unknownValue().ReplaceAllStringFunc(text, func(variable string) string {
			name := unknownValue().FindStringSubmatch(variable)
			switch value := values[strings.ToUpper(name[1]+name[2])]; {
			case !kubernetesName().MatchString(value):
				return variable
			case drop:
				return ""
			default:
				return value
			}
		})
	}
	check := valueCheck().FindString(command)
	command = replace(command[len(check):], false)
	if check = strings.Join(strings.Fields(replace(check, true)), " "); strings.Contains(check, "$") {
		return check + " " + command
	}
	return command
}
