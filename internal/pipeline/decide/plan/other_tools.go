package plan

import "zlog/rules"

// useOtherTools writes the plan for Podman where a node uses it. No edit may follow that looks for Docker's commands.
func (d *draft) useOtherTools() {
	for i := range d.Remediation {
		st := &d.Remediation[i]
		d.adapter.commonTool([]string{st.Target}).UseOtherToolInStep(st)
	}

	in := d.adapter.commonTool(d.Nodes)
	for i := range d.Confirm {
		d.Confirm[i].Command = in.UseOtherTool(d.Confirm[i].Command)
	}
	for i := range d.Alternatives {
		d.Alternatives[i].Check = in.UseOtherTool(d.Alternatives[i].Check)
	}
}

// commonTool returns an installation whose tool stands for the named nodes. If none of them is known, that is the one
// on which all nodes of its type agree, or else the given one.
func (a *stepAdapter) commonTool(nodes []string) rules.DetectedInstallation {
	for _, name := range nodes {
		if in := a.installations[name]; in.ID() != "" {
			return in
		}
	}

	common := a.given.All
	for _, n := range a.nodes {
		if common.ID() == "" && n.Tool != "" {
			common = a.installations[n.Name]
		}
	}

	for _, n := range a.nodes {
		if n.Installation == common.ID() && n.Tool != common.OtherTool() {
			return a.given.All
		}
	}
	return common
}
