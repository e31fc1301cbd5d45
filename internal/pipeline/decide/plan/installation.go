package plan

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// stepAdapter gives the commands in remediation steps the form for the way each node is installed (package, Docker,
// Kubernetes), as far as the logs reveal it.
type stepAdapter struct {
	set           *rules.Set
	detector      *rules.InstallationDetector
	installations map[string]rules.DetectedInstallation // by node name
	nodes         []diagnosis.Node
	crashed       []string                   // the cluster members that are down after a crash
	recipes       map[string]*referredRecipe // cache for recipe
}

// detectInstallations records in r how each node is installed, if there are findings that it could matter for.
func detectInstallations(found []*finding.Linked, r *diagnosis.Result, whole *finding.Scope) *stepAdapter {
	a := &stepAdapter{
		set: whole.Rules, detector: whole.Rules.InstallationDetector(),
		installations: map[string]rules.DetectedInstallation{}, nodes: r.Nodes,
	}
	if len(found) == 0 {
		return a
	}
	a.detectFromWrappers(whole.History)
	a.detectFromMessages(found, whole.History)
	a.detectWindows(found)
	a.detectUnits(whole.History)
	a.markClustered(whole)
	for _, p := range whole.History.Parts() {
		for _, st := range p.Now().Members {
			if st.State == diagnosis.MemberCrashed {
				a.crashed = append(a.crashed, st.Name)
			}
		}
	}
	for i := range r.Nodes {
		n := &r.Nodes[i]
		if len(n.Sources) == 1 {
			file, _, _ := strings.Cut(path.Base(n.Sources[0]), ".")
			a.installations[n.Name] = a.installations[n.Name].WithFileName(file)
		}
		n.Installation, n.CustomUnit = a.installations[n.Name].ID(), a.installations[n.Name].CustomUnit()
	}
	return a
}

// adaptToInstallations adapts the steps and the confirmation commands.
func (d *draft) adaptToInstallations() {
	a := d.adapter
	d.Remediation = a.adaptSteps(d.Remediation, d.Nodes)
	for i := range d.Confirm {
		c := &d.Confirm[i]
		home, version := a.targetInstallation(c.Command, diagnosis.RunOn{}, d.Nodes)
		st, _ := home.AdaptStep(diagnosis.Step{Command: c.Command, Script: c.Script}, version)
		c.Command = st.Command
		c.Script = ""
	}
	d.Confirm = slices.DeleteFunc(d.Confirm, func(c diagnosis.Confirm) bool { return c.Command == "" })
}

func (d *draft) separateHostVariables() { d.set.SeparateHostVariables(d.Remediation) }

// simplifyCommands simplifies the read-only commands. No command can be adapted afterward.
func (d *draft) simplifyCommands() {
	d.set.SimplifySteps(d.Remediation)
	for i := range d.Remediation {
		d.Remediation[i].Script = ""
	}
}

// adaptSteps returns the steps with adapted commands. It drops steps that apply only to other installations, and steps
// whose adapted command duplicates another step's. A procedure that cannot be given in full is withheld.
func (a *stepAdapter) adaptSteps(all []diagnosis.Step, about []string) []diagnosis.Step {
	out := all[:0:0]
	for i, original := range all {
		home, version := a.targetInstallation(commandsOnHost(original, all), original.RunOn, about)
		if a.isLeftCrashed(original, all[:i]) {
			original = home.ForCrashed(original)
		}
		st, needed := home.WithToolFor(all, version).AdaptStep(original, version)
		if !needed && original.Setup && home.ID() == "package" && a.hasAgentOfUnknownInstallation(all, about) {
			st, needed = original, true
		}
		if needed && a.set.IsUnavailable(original, st) && isProcedure(all[i:]) {
			return withhold(out, st, home)
		}
		duplicate := original.Command != st.Command && st.Command != "" &&
			slices.ContainsFunc(all, func(o diagnosis.Step) bool { return o.Command == st.Command })
		if needed && !duplicate {
			out = append(out, a.addContextToPointers(st, about))
		}
	}
	return out
}

// hasAgentOfUnknownInstallation reports whether a step calls the agent of a node whose installation is unknown. That
// command is not adapted, so it needs the setup step even if the commands for the affected node do not.
func (a *stepAdapter) hasAgentOfUnknownInstallation(all []diagnosis.Step, about []string) bool {
	return slices.ContainsFunc(all, func(st diagnosis.Step) bool {
		if !strings.Contains(st.Command, "ziti agent ") {
			return false
		}
		home, _ := a.targetInstallation(commandsOnHost(st, all), st.RunOn, about)
		return home.ID() == ""
	})
}

// isLeftCrashed reports whether a step is for a node that has crashed, and no earlier step may have stopped it.
func (a *stepAdapter) isLeftCrashed(st diagnosis.Step, earlier []diagnosis.Step) bool {
	mayStop := func(o diagnosis.Step) bool { return o.Impact != "" || strings.Contains(o.Script, "@stop ") }
	return st.Recipe == nil && !slices.ContainsFunc(earlier, mayStop) &&
		slices.ContainsFunc(a.crashed, st.RunOn.StartsWith)
}

// commandsOnHost returns the command of a step, and the others that its recipe runs on the same host. One command alone
// may not show which component runs there.
func commandsOnHost(st diagnosis.Step, all []diagnosis.Step) string {
	host := st.RunOn.Place
	if st.Recipe == nil || host == "" {
		return st.Command
	}
	var commands []string
	for _, other := range all {
		if other.Recipe != nil && *other.Recipe == *st.Recipe && other.RunOn.Place == host {
			commands = append(commands, other.Command)
		}
	}
	return strings.Join(commands, "\n")
}

// markClustered records which nodes have logged Raft messages.
func (a *stepAdapter) markClustered(whole *finding.Scope) {
	for _, id := range whole.IDs() {
		if sig := a.set.Signature(id); sig == nil || sig.Category != "raft" && sig.Category != "mesh" {
			continue
		}
		for _, m := range whole.Of(id) {
			if home := a.installations[m.Node]; home.ID() != "" && !home.Clustered {
				home.Clustered = true
				a.installations[m.Node] = home
			}
		}
	}
}

func (a *stepAdapter) detectFromWrappers(history *history.History) {
	for _, p := range history.Plan.Pieces {
		node := history.NodeOf(p.Source, p.ID)
		if _, known := a.installations[node]; node != "" && (p.Kind != "" || !known) {
			a.installations[node] = a.detector.ByWrapper(p.Wrapper, p.Host)
		}
	}
}

// maxDetectionLines is how many of a node's lines are searched for signs of its installation. Startup lines, which show
// it best, come first.
const maxDetectionLines = 200

// maxEvidenceRead is how many lines of each finding are searched before those.
const maxEvidenceRead = 20

func (a *stepAdapter) detectFromMessages(found []*finding.Linked, history *history.History) {
	read := map[string]int{}
	look := func(node, text string) {
		read[node]++
		if read[node] <= maxDetectionLines && a.installations[node].ID() == "" {
			a.installations[node] = a.detector.ByText(text)
		}
	}
	for _, c := range found {
		for _, m := range c.AllLines()[:min(len(c.AllLines()), maxEvidenceRead)] {
			look(m.Node, m.Text)
		}
	}
	for _, n := range history.Nodes {
		for _, m := range n.Matches[:min(len(n.Matches), maxDetectionLines)] {
			look(m.Node, m.Text)
		}
	}
}

// detectWindows recognizes Windows by the program or the wording of a finding's line, where no path has shown it.
func (a *stepAdapter) detectWindows(found []*finding.Linked) {
	for _, c := range found {
		if c.Kind != finding.Signature {
			continue
		}
		m := c.LastLine()
		if a.installations[m.Node].ID() == "" && slices.Contains(a.set.PlatformsOf(c.Signature, m.Text), "windows") {
			a.installations[m.Node], _ = a.detector.ByID("windows")
		}
	}
}

// targetInstallation returns the installation and OpenZiti version that a command targets: those of the node that the
// host description names or implies, or else those shared by all nodes of the same kind. Nodes without a log are
// assumed to be installed like the others, provided that the others all agree.
func (a *stepAdapter) targetInstallation(
	command string, on diagnosis.RunOn, about []string,
) (rules.DetectedInstallation, string) {
	kind, one := a.detector.StepTargetKind(command, on.String())
	named, _ := a.detector.StepTargetKind(command, "")
	isBuiltInTunneler := kind == diagnosis.Tunneler && named == diagnosis.Router
	var same, meant []diagnosis.Node
	for _, n := range a.nodes {
		if on.StartsWith(n.Name) {
			return a.installations[n.Name], n.Version
		}
		if n.Kind == kind && (len(same) == 0 || a.installations[n.Name].ID() == a.installations[same[0].Name].ID()) {
			same = append(same, n)
		}
		kindMatches := n.Kind == kind || kind == "" || isBuiltInTunneler && n.Kind == diagnosis.Router
		if one && kindMatches && slices.Contains(about, n.Name) {
			meant = append(meant, n)
		}
	}
	needsServer := kind == diagnosis.Controller || kind == diagnosis.Router
	isOnlyWindows := len(a.nodes) == 1 && a.nodes[0].Installation == "windows"
	switch {
	case len(meant) == 1:
		return a.installations[meant[0].Name], meant[0].Version
	case kind != "" && len(same) > 0 && len(same) == a.countNodes(kind):
		return a.installations[same[0].Name].WithoutProgramName(), same[0].Version
	case isOnlyWindows && a.detector.IsLocal(on.Place) && (!needsServer || strings.HasPrefix(command, "ziti ")):
		return a.installations[a.nodes[0].Name], "" // the reader's own shell is probably that of the only log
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
