package describe

import (
	"slices"
	"strings"

	"zlog/internal/cluster"
	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/rules"
)

// stepAdapter rewrites the commands in remediation steps for the way each node is installed (package, Docker,
// Kubernetes), as far as the logs reveal it.
type stepAdapter struct {
	detector      *rules.InstallationDetector
	installations map[string]rules.DetectedInstallation // by node name
	nodes         []diagnosis.Node
}

// adaptToInstallations rewrites the steps and confirmation commands of findings for the installations in the logs.
func adaptToInstallations(found []diagnosis.Diagnosis, r *diagnosis.Result, whole *finding.Scope) {
	if !slices.ContainsFunc(found, func(d diagnosis.Diagnosis) bool { return len(d.Remediation) > 0 }) {
		return
	}
	f := &stepAdapter{whole.Rules.InstallationDetector(), map[string]rules.DetectedInstallation{}, r.Nodes}
	f.detectFromWrappers(r, whole.History)
	f.detectFromMessages(found, whole.History)
	f.markClustered(whole.Rules, whole.History)
	for i := range r.Nodes {
		r.Nodes[i].Installation = f.installations[r.Nodes[i].Name].ID()
	}
	for i := range found {
		d := &found[i]
		d.Remediation = f.adaptSteps(d.Remediation, d.Nodes)
		for k := range d.Confirm {
			c := &d.Confirm[k]
			c.Command, _, _ = f.adaptCommand(c.Command, "", d.Nodes)
		}
		d.Confirm = slices.DeleteFunc(d.Confirm, func(c diagnosis.Confirm) bool { return c.Command == "" })
	}
}

// adaptSteps returns the steps with adapted commands. It drops steps that apply only to other installations, and steps
// whose adapted command duplicates another step's.
func (a *stepAdapter) adaptSteps(all []diagnosis.Step, about []string) []diagnosis.Step {
	out := all[:0:0]
	for _, st := range all {
		original, needed := st.Command, false
		st.Command, st.Machine, needed = a.adaptCommand(st.Command, st.Machine, about)
		duplicate := original != st.Command && st.Command != "" &&
			slices.ContainsFunc(all, func(o diagnosis.Step) bool { return o.Command == st.Command })
		if needed && !duplicate {
			out = append(out, st)
		}
	}
	return out
}

// markClustered records which nodes have logged Raft messages.
func (a *stepAdapter) markClustered(set *rules.Set, history *cluster.History) {
	for _, m := range history.Matches {
		if home := a.installations[m.Node]; home.ID() != "" && !home.Clustered {
			sig := set.Signature(m.Signature)
			home.Clustered = sig != nil && (sig.Category == "raft" || sig.Category == "mesh")
			a.installations[m.Node] = home
		}
	}
}

func (a *stepAdapter) detectFromWrappers(r *diagnosis.Result, history *cluster.History) {
	for i := range r.Sources {
		s := &r.Sources[i]
		for stream := range s.Kinds {
			a.installations[history.NodeOf(s.Name, stream)] = a.detector.ByWrapper(s.Wrapper, stream)
		}
	}
}

// maxDetectionLines is how many of a node's lines are searched for signs of its installation. Startup lines, which show
// it best, come first.
const maxDetectionLines = 200

func (a *stepAdapter) detectFromMessages(found []diagnosis.Diagnosis, history *cluster.History) {
	read := map[string]int{}
	look := func(node, text string) {
		if read[node]++; read[node] <= maxDetectionLines && a.installations[node].ID() == "" {
			a.installations[node] = a.detector.ByText(text)
		}
	}
	for i := range found {
		for _, e := range found[i].Evidence {
			look(e.Node, e.Text)
		}
	}
	for _, m := range history.Matches {
		look(m.Node, m.Text)
	}
}

// adaptCommand rewrites a command and its host description, machine (such as "on ctrl1, as root"), for the installation
// that it targets. needed is false if the command does not apply to that installation.
func (a *stepAdapter) adaptCommand(command, machine string, about []string) (fitted, on string, needed bool) {
	home, version := a.targetInstallation(command, machine, about)
	if command == "" || home.ID() == "" {
		return command, machine, true
	}
	if home.ExcludedByRunOn(machine) {
		return "", "", false
	}
	fitted, needed = home.Rewrite(command, version)
	if fitted != command && fitted != "" {
		machine = home.AdaptRunOn(machine)
	}
	return fitted, machine, needed
}

// targetInstallation returns the installation and OpenZiti version that a command targets: those of the node that the
// host description names or implies, or else those shared by all nodes of the same kind. Nodes without a log are
// assumed to be installed like the others, provided that the others all agree.
func (a *stepAdapter) targetInstallation(command, machine string, about []string) (rules.DetectedInstallation, string) {
	kind, one := a.detector.StepTargetKind(command, machine)
	var same, meant []diagnosis.Node
	for _, n := range a.nodes {
		if hostStartsWithNode(machine, n.Name) {
			return a.installations[n.Name], n.Version
		}
		if n.Kind == kind && (len(same) == 0 || a.installations[n.Name].ID() == a.installations[same[0].Name].ID()) {
			same = append(same, n)
		}
		if one && (n.Kind == kind || kind == "") && slices.Contains(about, n.Name) {
			meant = append(meant, n)
		}
	}
	switch {
	case len(meant) == 1:
		return a.installations[meant[0].Name], meant[0].Version
	case kind != "" && len(same) > 0 && len(same) == a.countNodes(kind):
		return a.installations[same[0].Name].WithoutProgramName(), same[0].Version
	}
	return rules.DetectedInstallation{}, ""
}

func (a *stepAdapter) countNodes(kind diagnosis.Kind) (n int) {
	for i := range a.nodes {
		if a.nodes[i].Kind == kind {
			n++
		}
	}
	return n
}

// hostStartsWithNode reports whether a step's host description, such as "on ctrl1, as root", starts with the node's
// name.
func hostStartsWithNode(machine, node string) bool {
	rest, begins := strings.CutPrefix(strings.TrimPrefix(machine, "on "), node)
	return begins && (rest == "" || strings.IndexByte(" ,", rest[0]) >= 0)
}
