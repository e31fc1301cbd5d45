package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// changeActions starts the calls that mark a change which the reader makes by hand, by default on the affected node.
const changeActions = "@change-"

// stepAdapter gives the commands in remediation steps the form for the way each node is installed (package, Docker,
// Kubernetes), as far as the logs reveal it.
type stepAdapter struct {
	set           *rules.Set
	detector      *rules.InstallationDetector
	installations map[string]rules.DetectedInstallation // by node name
	controllers   rules.DetectedInstallation            // as their certificates or their setup show it
	given         rules.GivenInstallations
	nodes         []diagnosis.Node
	panicKinds    map[string]diagnosis.Kind // by node name, the component that its stack trace shows
	runsV2        bool                      // the controllers and routers, as far as the logs show
	crashed       []string                  // the cluster members that are down after a crash
	mayRunRaft    bool                      // a line suggests that the controllers form a cluster
	recipeKind    diagnosis.Kind            // the kind of node that the recipe being adapted acts on, if any

	hasOlderController bool // a finding shows one that is behind the other nodes
}

func newStepAdapter(set *rules.Set, given rules.GivenInstallations) *stepAdapter {
	return &stepAdapter{
		set: set, detector: set.InstallationDetector(), given: given,
		installations: map[string]rules.DetectedInstallation{},
	}
}

// adaptToInstallations adapts the steps and the confirmation commands.
func (d *draft) adaptToInstallations() {
	a := d.adapter
	d.Remediation = a.adaptSteps(d.Remediation, d.Nodes)

	for i := range d.Confirm {
		check := &d.Confirm[i]
		home, version := a.targetInstallation(check.Command+"\n"+check.Script, diagnosis.RunOn{}, d.Nodes)
		if home.ID() == "" && strings.HasPrefix(check.Command, "sudo ") && a.areInstalledAlike() {
			home = a.installations[a.nodes[0].Name].WithoutProgramName() // it needs root on some node's host
		}

		version = a.agentVersion(check.Command, version)
		st, _ := home.AdaptStep(diagnosis.Step{Command: check.Command, Script: check.Script}, version)
		if home.ID() == "" {
			st = a.assumePackage(st, version)
		}

		check.Command = rules.SimplifyZlogCalls(st.Command)
		check.Script = ""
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

// simplifyZlogCalls simplifies only the calls of zlog. Other commands keep the variables that adapting gave them.
func (d *draft) simplifyZlogCalls() {
	for i := range d.Remediation {
		d.Remediation[i].Command = rules.SimplifyZlogCalls(d.Remediation[i].Command)
	}
}

// adaptSteps returns the steps with adapted commands. It drops steps that apply only to other installations, and steps
// whose adapted command duplicates another in the same alternative. A procedure that cannot be given in full is
// withheld.
func (a *stepAdapter) adaptSteps(all []diagnosis.Step, about []string) []diagnosis.Step {
	out := all[:0:0]
	for i := 0; i < len(all); i++ {
		original := all[i]
		rest := dependentSteps(all[i:])
		home, version := a.targetInstallation(commandsOnHost(original, all), original.RunOn, about)
		version = a.agentVersion(original.Command, version)
		if a.isLeftCrashed(original, all[:i]) {
			original = home.ForCrashed(original)
		}

		st, needed := home.WithToolFor(all, version).AdaptStep(original, version)
		if !needed && original.Setup && home.ID() == "package" && a.hasAgentOfUnknownInstallation(all, about) {
			st = original
			needed = true
		}

		if home.Assumed && st.Command == "" && a.readsHostJournal(original) {
			st = original // the installation is only a guess, and the command does not depend on it
		}

		note := home.NoteFor(original, st)
		if needed && !note.ByHand && a.set.IsUnavailable(original, st) && isProcedure(rest) {
			out = withhold(out, st, len(rest)-1, home)
			i += len(rest) - 1
			continue
		}

		if home.ID() == "" {
			st = a.assumePackage(st, version)
		}
		a.noteTarget(&st, original, home)

		isSame := func(o diagnosis.Step) bool { return o.Command == st.Command && o.Case == st.Case }
		duplicate := original.Command != st.Command && st.Command != "" && slices.ContainsFunc(all, isSame)
		if needed && (!duplicate || st.IsGuard()) {
			out = append(out, withNote(st, note, out))
		}
	}
	return out
}

// readsHostJournal reports whether a step reads the journal of a whole host, and not that of a package's unit.
func (a *stepAdapter) readsHostJournal(st diagnosis.Step) bool {
	return journalCall().MatchString(st.Command) && !a.detector.PresumesPackage(st.Command)
}

// noteTarget records in an adapted step which node it acts on, and whether its command rests on an assumption.
func (a *stepAdapter) noteTarget(st *diagnosis.Step, original diagnosis.Step, home rules.DetectedInstallation) {
	if len(st.RunOn.Hosts) < 2 {
		st.Target = home.Node
	}
	isPackage := home.ID() == rules.PackageInstallation
	if st.Command != original.Command || isPackage && a.detector.PresumesPackage(st.Command) {
		noteAssumption(st, home)
	}
}

// noteAssumption records that the command of a step is for an installation, if that is only assumed.
func noteAssumption(st *diagnosis.Step, in rules.DetectedInstallation) {
	switch {
	case !in.Assumed:
	case in.ID() == rules.PackageInstallation:
		st.AssumesPackage = true
	default:
		st.AssumesInstallation = in.ID()
	}
}

// withNote adds a note to a step. Its sentence is omitted if the reader has passed it on the way to this step.
func withNote(st diagnosis.Step, note rules.InstallationNote, earlier []diagnosis.Step) diagnosis.Step {
	st.Write = cmp.Or(note.Write, st.Write)

	hasText := func(o diagnosis.Step) bool {
		return (o.Case == "" || o.Case == st.Case) && strings.Contains(o.Do, note.Text)
	}
	if note.Text != "" && !slices.ContainsFunc(earlier, hasText) {
		st.Do = textutil.AppendSentence(st.Do, note.Text)
	}
	return st
}

// assumePackage marks a step whose command presumes the Linux package, and gives it the package's form for a version.
func (a *stepAdapter) assumePackage(st diagnosis.Step, version string) diagnosis.Step {
	packaged, err := a.detector.ByID("package")
	if err != nil || st.OpenPlatform || !a.detector.PresumesPackage(st.Command) {
		return st
	}

	command, _ := packaged.Command(st.Script, version)
	st.Command = cmp.Or(command, st.Command)
	st.AssumesPackage = true
	return st
}

// markPackaged marks the steps whose commands, as written, presume the Linux package.
func (d *draft) markPackaged() {
	for i := range d.Remediation {
		st := &d.Remediation[i]
		st.AssumesPackage = !st.OpenPlatform && d.adapter.detector.PresumesPackage(st.Command)
	}
}

// hasAgentOfUnknownInstallation reports whether a step calls the agent of a node whose installation is unknown. That
// command is not adapted, so it needs the setup step even if the commands for the affected node do not.
func (a *stepAdapter) hasAgentOfUnknownInstallation(all []diagnosis.Step, about []string) bool {
	return slices.ContainsFunc(all, func(st diagnosis.Step) bool {
		if !st.Calls(diagnosis.CallAgent) {
			return false
		}
		home, _ := a.targetInstallation(commandsOnHost(st, all), st.RunOn, about)
		return home.ID() == ""
	})
}

// isLeftCrashed reports whether a step is for a node that has crashed, and no earlier step may have stopped it.
func (a *stepAdapter) isLeftCrashed(st diagnosis.Step, earlier []diagnosis.Step) bool {
	return st.Recipe == nil && !slices.ContainsFunc(earlier, mayStopProcess) &&
		slices.ContainsFunc(a.crashed, st.RunOn.StartsWith)
}

func mayStopProcess(st diagnosis.Step) bool {
	return st.Impact != "" || st.Calls(diagnosis.StopProcess|diagnosis.DisableProcess)
}

// commandsOnHost returns the command of a step, and the others that its recipe runs on the same host. One command alone
// may not show which component runs there. The step's script follows, because an action may show that too.
func commandsOnHost(st diagnosis.Step, all []diagnosis.Step) string {
	host := st.RunOn.Place
	if st.Recipe == nil || host == "" {
		return strings.TrimSpace(st.Command + "\n" + st.Script)
	}

	var commands []string
	for _, other := range all {
		if other.Recipe != nil && *other.Recipe == *st.Recipe && other.RunOn.Place == host {
			commands = append(commands, other.Command)
		}
	}
	return strings.TrimSpace(strings.Join(append(commands, st.Script), "\n"))
}

// targetInstallation returns the installation and OpenZiti version that a command targets: those of the node that the
// host description names or implies, or else those shared by all nodes of the same kind. Nodes without a log are
// assumed to be installed like the others, provided that the others all agree, or else as the user has said.
func (a *stepAdapter) targetInstallation(
	command string, on diagnosis.RunOn, about []string,
) (rules.DetectedInstallation, string) {
	kind, onlyAffected := a.targetKind(command, on)
	named, _ := a.detector.StepTargetKind(command, "")

	var meant []diagnosis.Node
	for _, n := range a.nodes {
		if on.StartsWith(n.Name) {
			return a.installations[n.Name], n.Version
		}
		if onlyAffected && a.isTargetKind(n, kind, named) && slices.Contains(about, n.Name) {
			meant = append(meant, n)
		}
	}

	if in := a.installationByHostname(on); in.ID() != "" {
		return in, ""
	}

	isOnNode := onlyAffected || a.detector.PresumesPackage(command)
	if kind == "" && isOnNode {
		kind = a.recipeKind
	}

	sameKind := generic.Filter(a.nodes, func(n diagnosis.Node) bool { return n.Kind == kind })
	needsServer := kind == diagnosis.Controller || kind == diagnosis.Router
	runsOnDesktop := !needsServer || strings.HasPrefix(command, "ziti ")
	isOnlyWindows := len(a.nodes) == 1 && a.nodes[0].Installation == "windows"

	switch {
	case len(meant) == 1:
		return a.installations[meant[0].Name], meant[0].Version
	case kind != "" && a.haveOneInstallation(sameKind):
		in := a.installations[sameKind[0].Name].WithoutProgramName()
		for _, n := range sameKind {
			in.Assumed = in.Assumed || a.installations[n.Name].Assumed
		}
		return in, sameKind[0].Version
	case isOnlyWindows && a.detector.IsLocal(on.Place) && runsOnDesktop:
		return a.installations[a.nodes[0].Name], "" // the reader's own shell is probably that of the only log
	case needsServer && a.given.All.IsDesktop():
	case kind != "" && len(sameKind) == 0:
		return a.unseenInstallation(kind), ""
	case kind == "" && a.detector.PresumesPackage(command) && a.areInstalledAlike():
		return a.installations[a.nodes[0].Name].WithoutProgramName(), ""
	case kind != "" || isOnNode:
		return a.given.All, ""
	}
	return rules.DetectedInstallation{}, ""
}

// targetKind returns the kind of node that a step acts on, and whether it acts only on the affected one. A change that
// is left to the reader does, unless the step names a place.
func (a *stepAdapter) targetKind(command string, on diagnosis.RunOn) (kind diagnosis.Kind, onlyAffected bool) {
	kind, onlyAffected = a.detector.StepTargetKind(command, on.String())
	isUnplacedChange := on.Place == "" && kind == "" && strings.HasPrefix(command, changeActions)
	return kind, onlyAffected || isUnplacedChange
}

// installationByHostname returns the installation that the name of a step's only host shows, unless the user gave one.
func (a *stepAdapter) installationByHostname(on diagnosis.RunOn) rules.DetectedInstallation {
	if len(on.Hosts) != 1 || a.given.All.ID() != "" {
		return rules.DetectedInstallation{}
	}
	return a.detector.ByHostname(on.Hosts[0])
}

// isTargetKind reports whether n fits a step for a kind of node, whose command alone is for the kind named.
func (a *stepAdapter) isTargetKind(n diagnosis.Node, kind, named diagnosis.Kind) bool {
	isBuiltInTunneler := kind == diagnosis.Tunneler && named == diagnosis.Router && n.Kind == diagnosis.Router
	return n.Kind == kind || a.panicKinds[n.Name] == kind || kind == "" || isBuiltInTunneler
}

// unseenInstallation returns the installation of the nodes of a kind, if none of them has a log.
func (a *stepAdapter) unseenInstallation(kind diagnosis.Kind) rules.DetectedInstallation {
	if kind == diagnosis.Controller && a.given.All.ID() == "" {
		return a.controllers
	}
	return a.given.All
}

// areInstalledAlike reports whether all nodes have one known installation, which is not that of a user's computer.
func (a *stepAdapter) areInstalledAlike() bool {
	if !a.haveOneInstallation(a.nodes) {
		return false
	}
	in := a.installations[a.nodes[0].Name]
	return in.ID() != "" && !in.IsDesktop()
}

// haveOneInstallation reports whether some nodes have the same installation, which may be unknown.
func (a *stepAdapter) haveOneInstallation(nodes []diagnosis.Node) bool {
	return len(nodes) > 0 && generic.Every(nodes, func(n diagnosis.Node) bool {
		return a.installations[n.Name].ID() == a.installations[nodes[0].Name].ID()
	})
}
