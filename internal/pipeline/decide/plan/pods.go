package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/rules/fill"
)

// fillPodNames completes the commands in the result with the names of the pods that "zlog collect" read.
func (in *Collected) fillPodNames() {
	var all []evidence.Pod
	for _, s := range in.Result.Sources {
		if pod, ok := in.Evidence.PodOf(s.Name); ok && !slices.Contains(all, pod) {
			all = append(all, pod)
		}
	}
	if len(all) == 0 {
		return
	}

	for i := range in.Result.Inconclusive {
		in.collectInsteadOfExport(&in.Result.Inconclusive[i])
	}

	for _, d := range slices.Concat(in.Result.Diagnoses, in.Result.Inconclusive) {
		for i := range d.Remediation {
			st := &d.Remediation[i]
			if pod, ok := onlyOrigin(in.sourcesOf(st.Target), in.Evidence.PodOf); ok {
				st.Command = fillVariables(st.Command, pod)
			}
		}

		pod, _ := onlyOrigin(in.runtimeSources(&d), in.Evidence.PodOf)
		completeCommands(&d, func(command string) string { return fillNamespace(fillVariables(command, pod), all) })
	}
}

// completeCommands applies complete to the commands of d, and to the checks of its causes, which quote commands.
func completeCommands(d *diagnosis.Diagnosis, complete func(command string) string) {
	for i := range d.Remediation {
		d.Remediation[i].Command = complete(d.Remediation[i].Command)
	}
	for i := range d.Confirm {
		d.Confirm[i].Command = complete(d.Confirm[i].Command)
	}
	for i := range d.Alternatives {
		d.Alternatives[i].Check = complete(d.Alternatives[i].Check)
	}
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
	return fillVariables(command, evidence.Pod{Namespace: pods[0].Namespace, Context: pods[0].Context})
}

var (
	// namespaceOption matches a namespace that is to be filled in, and the program that it is for.
	namespaceOption = textutil.LazyRegexp(`(kubectl|helm|--kube) (-n (?:"\$\{MY_NAMESPACE|<namespace>))`)
	// plainName matches a name that is neither an option nor special to a shell.
	plainName = textutil.LazyRegexp(`^\w[\w@.:/+-]*$`)
)

// fillVariables replaces the unknown values of a command with the names of a pod. They come from an archive, which may
// be hostile.
func fillVariables(command string, pod evidence.Pod) string {
	isUnsafe := func(name string) bool { return name != "" && !plainName().MatchString(name) }
	if isUnsafe(pod.Namespace) || isUnsafe(pod.Context) {
		return command
	}

	if pod.Context != "" { // another cluster may have a namespace of the same name
		command = namespaceOption().ReplaceAllString(command, "$1 --context "+pod.Context+" $2")
		logged := "-n " + pod.Namespace + " "
		command = strings.ReplaceAll(command, "kubectl "+logged, "kubectl --context "+pod.Context+" "+logged)
		command = strings.ReplaceAll(command, "helm --context ", "helm --kube-context ")
	}

	values := map[string]string{"NAMESPACE": pod.Namespace, "POD": pod.Name, "DEPLOYMENT": pod.Deployment}
	maps.DeleteFunc(values, func(_, value string) bool { return isUnsafe(value) })
	return fill.SetVariables(command, values)
}

// collectInsteadOfExport replaces the step that would export a journal, if the lines of d were collected from a pod.
func (in *Collected) collectInsteadOfExport(d *diagnosis.Diagnosis) {
	at := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool { return st.FetchesLog })
	if at < 0 || len(d.Evidence) == 0 {
		return
	}

	if pod, ok := in.Evidence.PodOf(d.Evidence[0].Source); ok {
		d.Remediation[at] = diagnosis.Step{
			Do:      "Collect a longer period.",
			Command: fillVariables("zlog collect --kube -n <namespace> --since 7d", pod),
		}
		diagnosis.NumberSteps(d.Remediation)
	}
}
