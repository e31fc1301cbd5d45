package diagnosis

import (
	"cmp"
	"slices"
	"strings"
)

// packageInstallation is the installation in which the host that a log names is a machine to log in to.
const packageInstallation = "package"

// IsContainer reports whether the nodes of a type of installation run in containers.
func IsContainer(installation string) bool {
	return installation == "docker" || installation == "kubernetes"
}

// stepHosts returns the host of each node that a step is run on, if the node's log shows a host of another name.
func (r *Result) stepHosts() map[string]string {
	hasStep := map[string]bool{}
	for i := range r.Diagnoses {
		for _, step := range r.Diagnoses[i].Remediation {
			hasStep[step.RunOn.Place] = true
		}
	}

	hosts := map[string]string{}
	sources := r.indexSources()
	for i := range r.Nodes {
		n := &r.Nodes[i]
		if !hasStep[n.Name] {
			continue
		}
		host := cmp.Or(n.StepHost, sources.onlyHost(n))
		if n.Installation == packageInstallation && isOtherName(host, n.Name) {
			hosts[n.Name] = host
		}
	}
	return hosts
}

// withStepHosts returns r with the host in each step that is run on one node, if the node's log shows a host of
// another name: "ip-172-31-8-14 (ziti)". It does not modify r.
func (r *Result) withStepHosts() *Result {
	hosts := r.stepHosts()
	if len(hosts) == 0 {
		return r
	}

	out := *r
	out.Diagnoses = slices.Clone(r.Diagnoses)
	for i := range out.Diagnoses {
		steps := slices.Clone(out.Diagnoses[i].Remediation)
		for j := range steps {
			if on := steps[j].RunOn; hosts[on.Place] != "" {
				on.Place = hosts[on.Place] + " (" + on.Place + ")"
				steps[j].SetRunOn(on)
			}
		}
		out.Diagnoses[i].Remediation = steps
	}
	return &out
}

// isOtherName reports whether a host, which may be "", has a name that the reader could not guess from its node's.
func isOtherName(host, node string) bool {
	short, _, _ := strings.Cut(host, ".")
	return host != "" && short != "localhost" && short != node && !strings.Contains(node, short)
}
