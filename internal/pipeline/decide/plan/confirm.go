package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// confirmRecipe has the last step of an ongoing incident whose rule has no confirmation.
const confirmRecipe = "recipe-confirm-fix"

// proofs are the ways to show that a fix worked. The first that applies selects the step of confirmRecipe with its
// name. Only by-start, by-connection and by-line offer --after, which cannot succeed without a line that it accepts.
// If none applies, there is nothing concrete to say.
var proofs = []struct {
	name    string
	applies func(*draft) bool
}{
	{"files", func(d *draft) bool { return d.Finding.Kind == finding.Check }},
	{"by-command", (*draft).isErrorOfCLI},
	{"cluster", func(d *draft) bool { return d.Members != nil }},
	{"by-status", func(d *draft) bool { return d.isExit() && d.serverUnit() != "" }},
	{"by-router-list", func(d *draft) bool { return d.lost(diagnosis.ControlChannel, rules.ControlLayer) }},
	{"by-link-list", func(d *draft) bool { return d.lost(diagnosis.RouterLink, rules.LinkLayer) }},
	{"by-host-log", func(d *draft) bool { return len(d.hostsThatLog(d.Identity().Services)) > 0 }},
	{"by-dial", func(d *draft) bool { return len(d.Identity().Services) > 0 }},
	{"by-start", func(d *draft) bool { return d.isExit() && !d.hidesStart() }},
	{"by-connection", func(d *draft) bool { return len(d.Identity().Connections) > 0 && !d.hidesSuccess() }},
	{"by-line", func(d *draft) bool { return d.hasSuccessLine() && !d.hidesSuccess() }},
	{"by-zrok", func(d *draft) bool { return d.operation() != "" && d.Finding.Signature.Program == "zrok" }},
	{"by-retry", func(d *draft) bool { return d.operation() != "" }},
	{"by-version", func(d *draft) bool { return d.Defect != nil && len(d.Defect.FixedIn) > 0 }},
}

// confirmation returns the step that tests the fix, if there is one.
func (d *draft) confirmation() []diagnosis.Step {
	id := d.Identity()
	values := map[string]string{
		"nodes": listNames(d.Nodes), "services": listNames(id.Services),
		"hosts": listNames(d.hostsThatLog(id.Services)), "operation": d.operation(), "unit": d.serverUnit(),
	}
	if diagnosis.OnlyNameless(d.nodes) != "" {
		values["nodes"] = "the " + cmp.Or(d.set.ComponentNoun(d.nodes[0].Kind, "", ""), "process")
		values["no-host"] = "yes"
	} else if len(d.Nodes) == 0 {
		values["no-host"] = "yes"
	} else {
		values["named-hosts"] = values["nodes"]
	}
	if d.operation() == "" {
		values["no-operation"] = "yes"
	}
	maps.Copy(values, d.placeAndPeriod())
	if len(id.Clients) == 1 {
		if n := d.Finding.Scope.History.Node(id.Clients[0]); n == nil || n.ZitiName != "" { // a file is no client
			values["client"] = diagnosis.Mention(d.nodes, id.Clients[0])
		}
	}
	if len(id.Connections) > 0 {
		values["from"], values["to"] = diagnosis.Mention(d.nodes, id.Connections[0].From), id.Connections[0].To
		values["all-from"] = listNames(d.dialersOfFirst(id.Connections))
	}
	if !d.leavesProcessDown() {
		values["started"] = "yes"
	}
	for _, proof := range proofs {
		if proof.applies(d) {
			values[proof.name] = "yes"
			break
		}
	}
	return d.recipeSteps(confirmRecipe, values)
}

// joinComparison makes one step of an operation to retry and a final call of --after. See NameInput for their parts.
func joinComparison(steps []diagnosis.Step) []diagnosis.Step {
	n := len(steps)
	if n < 2 || steps[n-2].Command != "" || !strings.Contains(steps[n-1].Command, " --after ") {
		return steps
	}
	retry, joined := steps[n-2], steps[n-1]
	joined.Retry = retry.Instruction()
	joined.Do = textutil.AppendSentence(joined.Retry, joined.Do)
	joined.Danger = strings.TrimSpace(retry.Danger + " " + joined.Danger)
	return append(steps[:n-2], joined)
}

// dialersOfFirst returns the nodes whose failed connection has the kind and the target of the first.
func (d *draft) dialersOfFirst(failed []diagnosis.FailedConnection) (names []string) {
	for _, c := range failed {
		if c.Kind == failed[0].Kind && c.To == failed[0].To {
			names = append(names, diagnosis.Mention(d.nodes, c.From))
		}
	}
	return names
}

// serverUnit returns the systemd unit of the finding's node, if that is one controller or router.
func (d *draft) serverUnit() string {
	if len(d.Nodes) != 1 {
		return ""
	}
	kind := d.Finding.Scope.Node(d.Nodes[0]).Kind
	if kind != diagnosis.Controller && kind != diagnosis.Router {
		return ""
	}
	return d.set.UnitOf(kind, "")
}

// lost reports whether the incident is at a layer, and its first failed connection is of a kind.
func (d *draft) lost(kind diagnosis.LinkKind, layer rules.Layer) bool {
	failed := d.Identity().Connections
	return rules.Layer(d.Layer) == layer && len(failed) > 0 && failed[0].Kind == kind
}

// operation returns what failed, such as "enroll an identity", or "" if the rule does not say. The operation of
// a supervisor's line, such as "stay running", is nothing that the reader could attempt.
func (d *draft) operation() string {
	if sig := d.Finding.Signature; sig != nil && sig.Program != "deployment" {
		return sig.Operation
	}
	return ""
}

// hostsThatLog returns the nodes that have logged an incoming dial of the services, or nil if a service has none.
func (d *draft) hostsThatLog(services []string) (hosts []string) {
	h := d.Finding.Scope.History
	for _, service := range services[:min(len(services), maxNamed)] {
		known := len(hosts)
		for _, n := range h.Nodes {
			if _, logged := h.Dials.HostSuccesses(n.Name, service, n.Last); logged {
				hosts = append(hosts, n.Name)
			}
		}
		if len(hosts) == known {
			return nil
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(hosts)))
}

// isErrorOfCLI reports whether the ziti CLI, which keeps no log, printed the error.
func (d *draft) isErrorOfCLI() bool {
	sig := d.Finding.Signature
	return sig != nil && sig.Program == "cli"
}

// hidesSuccess reports whether a later log of the same nodes may show nothing of a success. A C client logs no
// successful dial.
func (d *draft) hidesSuccess() bool { return rules.Layer(d.Layer) == rules.DialLayer || d.hidesStart() }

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
