package rules

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

var validUpgrades = []diagnosis.Upgrade{
	diagnosis.UpgradesController, diagnosis.UpgradesOlderController, diagnosis.UpgradesAffectedNode,
}

// AnyVersion is the range of a program whose version is unknown.
var AnyVersion VersionRange

// WarnOfUpgrade adds to a step that upgrades controllers what must be done first, given the versions that they may run.
func (s *Set) WarnOfUpgrade(st *diagnosis.Step, running ...VersionRange) {
	if st.Upgrades == "" {
		return
	}

	for _, warning := range s.clues.Upgrades {
		affected, _ := ParseVersionRange(warning.Name)
		if slices.ContainsFunc(running, affected.Overlaps) {
			st.AddWarning(warning.Value)
		}
	}
}

// UpgradeFor returns what the step that upgrades to the fix of a signature's bug declares. That is nothing if the bug
// is in another program, or began after all the versions that have a warning.
func (s *Set) UpgradeFor(sig *Signature) diagnosis.Upgrade {
	affected := AnyVersion
	if since, ok := parseVersion(sig.Bug.Since); ok {
		affected = VersionRange{[]versionBound{{op: ">=", version: since}}}
	}

	step := diagnosis.Step{Upgrades: diagnosis.UpgradesController}
	s.WarnOfUpgrade(&step, affected)
	if sig.Program != string(diagnosis.Controller) || step.Danger == "" {
		return ""
	}
	return step.Upgrades
}
