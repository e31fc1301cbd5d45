package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// leaveToOperator takes out the repairs of a controller or router that a provider hosts, which the reader cannot reach.
// A reader who has a controller's log runs that controller, whatever its name.
func (d *draft) leaveToOperator() {
	isController := func(n diagnosis.Node) bool { return n.Kind == diagnosis.Controller }
	if len(d.Finding.Lines) == 0 || d.set.HasUserSteps(d.ID) || slices.ContainsFunc(d.nodes, isController) {
		return
	}

	line := d.Finding.LastLine().Text
	reason := d.set.InnermostReason(line)
	isAboutCertificate := rejectsCertificate(reason)

	named := line
	if isAboutCertificate && len(d.Finding.Scope.Read(d.Finding.LastLine())[0].References) == 0 {
		named = d.lineOfFailedRequest()
	}

	host := d.set.ValueIn("hosted", named)
	mayDialOwnNode := d.Layer == diagnosis.LinkLayer || d.Layer == diagnosis.BackendLayer
	if host == "" || mayDialOwnNode {
		return
	}

	values := map[string]string{
		"host": host, "port": d.set.ValueIn("hostedport", named), "diverted": d.set.ValueIn("diverted", line),
	}

	if d.hasNode(func(n diagnosis.Node) bool { return n.Kind == diagnosis.Router }) {
		values["is-router"] = "yes"
	}

	if isAboutCertificate {
		value := func(name string) string { return values[name] }
		d.replace(d.recipeStepsForLine("recipe-hosted-certificate", value, line))
		return
	}
	if reason != nil && meansNoAnswer(reason) && !d.blamesDialer() {
		if reason.Class != rules.DNS {
			values["resolves"] = "yes"
		}
		if reason.Owner == "self" {
			values["no-route"] = "yes"
		}
		d.replace(d.recipeSteps("recipe-reach-hosted-server", values))
		return
	}

	d.replaceStepsOnController(values)
}

// replaceStepsOnController replaces the steps on a hosted controller with a request to its operator. That request takes
// the place of a check from which the reader was to choose a repair, and otherwise follows the remaining repairs.
func (d *draft) replaceStepsOnController(values map[string]string) {
	first := slices.IndexFunc(d.Remediation, d.actsOnController)
	if first < 0 {
		return
	}
	removed := d.Remediation[first]
	d.Remediation = slices.DeleteFunc(d.Remediation, d.actsOnController)

	findsCause := removed.Purpose == diagnosis.ToCheck || removed.Purpose == diagnosis.ToInvestigate
	if findsCause && removed.Case == "" && slices.ContainsFunc(d.Remediation[first:], withPurpose(diagnosis.ToRepair)) {
		d.Remediation = slices.Insert(d.Remediation, first, d.recipeSteps("recipe-ask-operator-why", values)...)
		return
	}

	end := len(d.Remediation)
	if at := slices.IndexFunc(d.Remediation[first:], withPurpose(diagnosis.ToConfirm)); at >= 0 {
		end = first + at
	}
	d.Remediation = slices.Insert(d.Remediation, end, d.recipeSteps("recipe-ask-operator", values)...)
}

// lineOfFailedRequest returns the last line of the finding's first direct consequence, or "". The C SDK's TLS library
// names no server, but the request that fails with it does.
func (d *draft) lineOfFailedRequest() string {
	for _, effect := range d.all {
		if effect.Finding.Origin == d.Finding && len(effect.Finding.Lines) > 0 {
			return effect.Finding.LastLine().Text
		}
	}
	return ""
}

// rejectsCertificate reports whether an error, which may be nil, is about a certificate. One that is not valid yet
// shows the reader's own clock to be wrong.
func rejectsCertificate(r *rules.Reason) bool {
	if r == nil || r.Owner == "clock" {
		return false
	}
	return r.Class == rules.Trust || r.Owner == "pki"
}

// meansNoAnswer reports whether an error says only that a server was not found, or did not answer. A failing resolver
// is the reader's own.
func meansNoAnswer(r *rules.Reason) bool {
	if r.Class == rules.DNS {
		return !r.Transient
	}
	return r.Transient && (r.Class != "" || r.Owner != "self")
}

// blamesDialer reports whether the logs place the fault on the side of the node that connects, such as at its proxy.
func (d *draft) blamesDialer() bool {
	inc := d.Finding.Incident
	if inc == nil || inc.Fault == nil || inc.Fault.Observation {
		return false
	}
	return inc.Fault.Place.Intersects(inc.Lead().Observers)
}

// actsOnController reports whether a step needs a controller's host, or refers to a procedure that does.
func (d *draft) actsOnController(st diagnosis.Step) bool {
	isOnController := func(st diagnosis.Step) bool {
		kind, _ := d.adapter.detector.StepTargetKind(st.Script, st.RunOn.String())
		return kind == diagnosis.Controller
	}
	if d.set.Recipe(st.RefersTo) != nil {
		return slices.ContainsFunc(d.set.Overview(st.RefersTo).Steps, isOnController)
	}
	return isOnController(st)
}
