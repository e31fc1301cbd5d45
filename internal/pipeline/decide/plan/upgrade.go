package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// warnOfUpgrades adds to each step that upgrades a controller what the controller's present version calls for.
func (d *draft) warnOfUpgrades() {
	for i := range d.Remediation {
		if st := &d.Remediation[i]; st.Upgrades != "" {
			d.set.WarnOfUpgrade(st, d.versionsBefore(st.Upgrades)...)
		}
	}
}

// versionsBefore returns the versions that the cluster members may run before an upgrade. The members without a log are
// taken to run the same version as the others, unless the step is for one that does not.
func (d *draft) versionsBefore(upgrade diagnosis.Upgrade) []rules.VersionRange {
	isAffectedController := func(n diagnosis.Node) bool {
		return n.Kind == diagnosis.Controller && slices.Contains(d.Nodes, n.Name)
	}
	if upgrade == diagnosis.UpgradesAffectedNode && !slices.ContainsFunc(d.nodes, isAffectedController) {
		return nil
	}

	var possible []rules.VersionRange
	reported := map[string]bool{}
	for _, n := range d.nodes {
		if n.Kind != diagnosis.Controller {
			continue
		}

		if n.Version != "" {
			reported[n.Version] = true
		}
		if d.adapter.logsRaft[n.Name] { // most controllers of the old versions are standalone
			possible = append(possible, d.Finding.Scope.PossibleVersions(n.Name))
		}
	}

	olderIsUnseen := upgrade == diagnosis.UpgradesOlderController && len(reported) < 2
	if olderIsUnseen && !d.adapter.runsV2 {
		return []rules.VersionRange{rules.AnyVersion}
	}
	return possible
}
