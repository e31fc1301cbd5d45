package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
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
	for i, d := range in.Result.Inconclusive {
		if len(d.Evidence) == 0 || d.Unmatched {
			continue
		}
		if pod, ok := in.Evidence.PodOf(d.Evidence[0].Source); ok { // the steps would export a journal
			in.Result.Inconclusive[i].Remediation = []diagnosis.Step{{
				Do:      "Collect a longer period.",
				Command: fillVariables("zlog collect --kube -n <namespace> --since 7d", pod),
			}}
		}
	}
	for _, d := range slices.Concat(in.Result.Diagnoses, in.Result.Inconclusive) {
		pod, ok := in.citedPod(&d)
		if ok {
			in.adaptUnidentifiedProgram(&d, pod)
		}
		// Other findings have steps for other nodes too, but Kubernetes' own messages concern only their pod.
		if sig := in.Rules.Signature(d.ID); sig == nil || sig.Program != "deployment" {
			pod = evidence.Pod{}
		}
		complete := func(command string) string { return fillNamespace(fillVariables(command, pod), all) }
		for i := range d.Remediation {
			d.Remediation[i].Command = complete(d.Remediation[i].Command)
		}
		for i := range d.Confirm {
			d.Confirm[i].Command = complete(d.Confirm[i].Command)
		}
	}
}

// fillFromCommands completes the steps of each finding with the namespace and pod of the command that printed it.
func (in *Collected) fillFromCommands() {
	for _, d := range in.Result.Diagnoses {
		if len(d.Evidence) == 0 {
			continue
		}
		cited := d.Evidence[0]
		for _, c := range in.Commands[cited.Source] {
			if c.Line >= cited.Line || cited.Line > c.End {
				continue
			}
			for i, st := range d.Remediation {
				d.Remediation[i].Command = fillVariables(st.Command, evidence.Pod{Namespace: c.Namespace, Name: c.Pod})
			}
		}
	}
}

// adaptUnidentifiedProgram rewrites the steps for a pod whose log, such as a lone panic, does not show that it is one.
func (in *Collected) adaptUnidentifiedProgram(d *diagnosis.Diagnosis, pod evidence.Pod) {
	node := d.Evidence[0].Node
	unidentified := func(n diagnosis.Node) bool { return n.Name == node && n.Installation == "" }
	if !slices.ContainsFunc(in.Result.Nodes, unidentified) {
		return
	}
	installation := in.Rules.InstallationDetector().ByWrapper("kubectl", pod.Name)
	for i, st := range d.Remediation {
		if st.Machine == "" || st.Machine == node {
			d.Remediation[i].Command, _ = installation.Command(st.Command, "")
		}
	}
}

// citedPod returns the pod from which all evidence of a finding was collected, and whether there is one.
func (in *Collected) citedPod(d *diagnosis.Diagnosis) (pod evidence.Pod, ok bool) {
	for _, e := range d.Evidence {
		cited, found := in.Evidence.PodOf(e.Source)
		if !found || ok && cited != pod {
			return evidence.Pod{}, false
		}
		pod = cited
		ok = true
	}
	return pod, ok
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
	// unknownValue matches the forms in which a command has a value that was not known: "${MY_POD:?the pod}" and <pod>.
	unknownValue = textutil.LazyRegexp(`"\$\{MY_([A-Z_]+)(?::\?[^}]*)?\}"|<([a-z]+)>`)
	// valueCheck matches the command with which a compound command first tests that its variables are set.
	valueCheck = textutil.LazyRegexp(`^:(?: "\$\{[^}]*\}")+ && `)
	// namespaceOption matches a namespace that is to be filled in, and the program that it is for.
	namespaceOption = textutil.LazyRegexp(`(kubectl|helm|--kube) (-n (?:"\$\{MY_NAMESPACE|<namespace>))`)
	// plainName matches a name that is neither an option nor special to a shell.
	plainName = textutil.LazyRegexp(`^\w[\w@.:/+-]*$`)
)

// fillVariables replaces the unknown values of a command with the names of a pod. They come from an archive, which may
// be hostile.
func fillVariables(command string, pod evidence.Pod) string {
	if !plainName().MatchString(pod.Namespace) || pod.Context != "" && !plainName().MatchString(pod.Context) {
		return command
	}
	if pod.Context != "" { // another cluster may have a namespace of the same name
		command = namespaceOption().ReplaceAllString(command, "$1 --context "+pod.Context+" $2")
		logged := "-n " + pod.Namespace + " "
		command = strings.ReplaceAll(command, "kubectl "+logged, "kubectl --context "+pod.Context+" "+logged)
		command = strings.ReplaceAll(command, "helm --context ", "helm --kube-context ")
	}
	values := map[string]string{"NAMESPACE": pod.Namespace, "POD": pod.Name, "DEPLOYMENT": pod.Deployment}
	valueOf := func(variable string) (string, bool) {
		name := unknownValue().FindStringSubmatch(variable)
		value := values[strings.ToUpper(name[1]+name[2])]
		return value, plainName().MatchString(value)
	}
	check := valueCheck().FindString(command)
	command = unknownValue().ReplaceAllStringFunc(command[len(check):], func(variable string) string {
		if value, ok := valueOf(variable); ok {
			return value
		}
		return variable
	})
	for _, variable := range unknownValue().FindAllString(check, -1) {
		if _, ok := valueOf(variable); ok {
			check = strings.Replace(check, " "+variable, "", 1)
		}
	}
	return strings.TrimPrefix(check, ": && ") + command
}
