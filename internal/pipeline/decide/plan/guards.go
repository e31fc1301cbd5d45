package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/fill"
)

// guardHazards puts one check of the live system before each step that is hard to undo. The logs never answer such a
// check, because they are older than the network, and the diagnosis may be wrong.
func (d *draft) guardHazards() {
	d.Remediation = d.set.GuardHazards(d.Remediation, d.guarded, d.guardValues)
}

// guardValues implements rules.GuardValues.
func (d *draft) guardValues(st diagnosis.Step) fill.ValueFunc {
	if d.Finding == nil {
		return rules.WithoutLogs(st)
	}

	targets := st.RunOn.Hosts
	switch {
	case st.Member != "":
		targets = []string{st.Member}
	case st.Hazard == diagnosis.RemoveMember: // it is run on another member
		targets = nil
	case d.meansOwnNodes(st.RunOn.Place, d.kindsOfPlaces()):
		targets = d.Nodes
	}
	if st.Hazard == diagnosis.StopProcess && d.isCheapToStop(targets) {
		return nil
	}

	arguments := map[string]string{}
	if len(d.adapter.logsRaft) > 0 {
		arguments["clustered"] = "yes"
	}
	if len(targets) == 1 {
		logged := d.adapter.nodesNamed(targets[0])
		if st.Member != "" && len(logged) == 0 || slices.ContainsFunc(logged, d.adapter.canName) {
			arguments["node"] = targets[0]
		}
	}
	return d.withMemberProperties(arguments)
}

// isCheapToStop reports whether no check of the other voters could make it safer to stop or restart the controllers.
func (d *draft) isCheapToStop(controllers []string) bool {
	hasCrashed := slices.Equal(controllers, d.Nodes) && d.hasCrashed()
	isNewcomer := slices.Equal(controllers, []string{d.Finding.Newcomer()})
	return d.Advice.IsStandalone || hasCrashed || isNewcomer || !d.Finding.Scope.History.StopRisksQuorum(controllers)
}

// guardsInherited returns the hazards of a procedure that are guarded before the step that refers to it.
func (d *draft) guardsInherited(reference diagnosis.Step) (inherited diagnosis.CommandKind) {
	for _, st := range d.set.Overview(reference.RefersTo).Steps {
		inherited |= st.Hazard & reference.Guarded
	}
	return inherited
}
