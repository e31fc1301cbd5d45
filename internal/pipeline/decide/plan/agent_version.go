package plan

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A package's agent is reached in one way up to lastV1, and in another from firstV2.
const (
	lastV1  = "1.999.0"
	firstV2 = "2.0.0"
)

// runsV2 reports whether the logs show OpenZiti 2 on a controller or router, and an earlier version on none.
func runsV2(nodes []diagnosis.Node, whole *finding.Scope) bool {
	shown := false
	for _, n := range nodes {
		if n.Kind != diagnosis.Controller && n.Kind != diagnosis.Router {
			continue
		}

		switch possible := whole.PossibleVersions(n.Name); {
		case rules.CompareVersions(n.Version, lastV1) > 0:
			shown = true
		case n.Version != "" || !possible.Contains(firstV2):
			return false
		case !possible.Contains(lastV1):
			shown = true
		}
	}
	return shown
}

// agentVersion returns the version to which a command is adapted. The form of an agent command depends on little but
// the major version, which the logs may show even if the target's own version is unknown.
func (a *stepAdapter) agentVersion(command, version string) string {
	if version == "" && a.runsV2 && strings.Contains(command, "ziti agent ") {
		return firstV2
	}
	return version
}
