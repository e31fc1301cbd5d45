package plan

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// generalRecipe confirms a fix by comparing new logs with the old ones.
const generalRecipe = "recipe-confirm-fix"

// A proof is a way to show that a fix worked.
type proof struct {
	name    string // for formerConfirmation
	recipe  string
	applies func(*draft) bool
}

// proofs end the plan of an ongoing incident whose rule has no confirmation. The first that applies is used. Only
// by-start, by-connection and by-line offer --after, which cannot succeed without a line that it accepts. If none
// applies, there is nothing concrete to say.
var proofs = []proof{
	{"files", "recipe-confirm-files", func(d *draft) bool { return d.Finding.Kind == finding.Check }},
	{"by-command", "recipe-confirm-command", (*draft).isErrorOfCLI},
	{"by-pages", "recipe-confirm-pages", (*draft).hasCorruptPages},
	{"cluster", "recipe-confirm-cluster", (*draft).isAboutMembers},
	{"by-status", "recipe-confirm-status", func(d *draft) bool { return d.isExit() && d.serverUnit() != "" }},
	{"by-router-list", "recipe-confirm-control-channel",
		func(d *draft) bool { return d.lost(diagnosis.ControlChannel, diagnosis.ControlLayer) }},
	{"by-link-list", "recipe-confirm-link",
		func(d *draft) bool { return d.lost(diagnosis.RouterLink, diagnosis.LinkLayer) }},
	{"by-host-log", "recipe-confirm-dial-arrives",
		func(d *draft) bool { return len(d.hostsThatLog(d.Identity().Services)) > 0 }},
	{"by-dial", "recipe-confirm-any-dial", func(d *draft) bool { return len(d.Identity().Services) > 0 }},
	{"by-start", "recipe-confirm-startup", func(d *draft) bool { return d.isExit() && !d.hidesStart() }},
	{"by-connection", "recipe-confirm-connection",
		func(d *draft) bool { return len(d.Identity().Connections) > 0 && !d.hidesSuccess() }},
	{"by-line", "recipe-confirm-logged-attempt", func(d *draft) bool { return d.logsSuccess() && d.operation() != "" }},
	{"by-line", generalRecipe, (*draft).logsSuccess},
	{"by-zrok", "recipe-confirm-zrok-retry",
		func(d *draft) bool { return d.operation() != "" && d.Finding.Signature.Program == "zrok" }},
	{"by-retry", "recipe-confirm-attempt", func(d *draft) bool { return d.operation() != "" }},
	{"by-version", "recipe-confirm-new-version",
		func(d *draft) bool { return d.Defect != nil && len(d.Defect.FixedIn) > 0 }},
}

// confirmation returns the steps that test the fix, if there are any.
func (d *draft) confirmation() []diagnosis.Step {
	chosen := d.chooseProof()
	general := d.placeAndPeriod()
	value := confirmationValues.Values(d, func(name string) string { return general[name] })

	if d.set.HasUserSteps(generalRecipe) {
		return d.formerConfirmation(chosen.name, value)
	}
	return d.recipeStepsWith(chosen.recipe, value)
}

// chooseProof returns the first proof that applies, or the zero value.
func (d *draft) chooseProof() proof {
	for _, p := range proofs {
		if p.applies(d) {
			return p
		}
	}
	return proof{}
}

// joinComparison makes one step of an operation to retry and a final call of --after. See NameInput for their parts.
func joinComparison(steps []diagnosis.Step) []diagnosis.Step {
	n := len(steps)
	if n < 2 || steps[n-2].Command != "" || !steps[n-1].Calls(diagnosis.CompareLogs) {
		return steps
	}

	retry, joined := steps[n-2], steps[n-1]
	joined.Retry = retry.Instruction()
	joined.Do = textutil.AppendSentence(joined.Retry, joined.Do)
	joined.Danger = strings.TrimSpace(retry.Danger + " " + joined.Danger)
	return append(steps[:n-2], joined)
}

// lost reports whether the incident is at a layer, and its first failed connection is of a kind.
func (d *draft) lost(kind diagnosis.LinkKind, layer diagnosis.Layer) bool {
	failed := d.Identity().Connections
	return d.Layer == layer && len(failed) > 0 && failed[0].Kind == kind
}

// isAboutMembers reports whether the finding is about the members of a cluster, or the connections between them.
func (d *draft) isAboutMembers() bool {
	inc := d.Finding.Incident
	isOfAttempts := inc != nil && inc.Fault != nil && inc.Fault.OfAttempts
	return d.Members != nil || d.Layer == diagnosis.RaftLayer && isOfAttempts
}

// isErrorOfCLI reports whether the ziti CLI, which keeps no log, printed the error.
func (d *draft) isErrorOfCLI() bool {
	sig := d.Finding.Signature
	return sig != nil && sig.Program == "cli"
}

// logsSuccess reports whether a later log of the same nodes will show that the incident has ended.
func (d *draft) logsSuccess() bool { return d.hasSuccessLine() && !d.hidesSuccess() }

// hidesSuccess reports whether a later log of the same nodes may show nothing of a success. A C client logs no
// successful dial.
func (d *draft) hidesSuccess() bool { return d.Layer == diagnosis.DialLayer || d.hidesStart() }

// hidesStart reports whether a later log of the same nodes may not even show a startup. A log level may hide it, and an
// unidentified program may have no log at all.
func (d *draft) hidesStart() bool {
	s := d.Finding.Scope
	return generic.Every(d.Nodes, func(node string) bool {
		return s.HidesSuccesses(node) || s.Node(node).Kind == diagnosis.UnknownKind
	})
}

// hasSuccessLine reports whether a start or another known line ends the incident. Programs share operations, so the
// success of a signature counts only if it is from the same program, or one of the nodes has logged it before.
func (d *draft) hasSuccessLine() bool {
	if d.Finding.HasClaim {
		return true
	}
	if rule := d.set.Diagnosis(d.ID); rule != nil {
		return len(rule.ResolvedBy) > 0
	}

	sig := d.set.Signature(d.ID)
	if sig == nil {
		return false
	}

	isOwn := func(m *event.Match) bool { return slices.Contains(d.Nodes, m.Node) }
	return d.set.EndsWithProcess(sig) || slices.ContainsFunc(d.set.Successes(sig), func(id string) bool {
		success := d.set.Signature(id)
		isSameProgram := success != nil && sig.Program != "" && success.Program == sig.Program
		return isSameProgram || slices.ContainsFunc(d.Finding.Scope.Of(id), isOwn)
	})
}
