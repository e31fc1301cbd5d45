package pack

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// An identity has access if any one policy passes, so a new policy without posture checks bypasses those of the others.
func TestPack_NewServicePolicyWarnsOfPostureChecks(t *testing.T) {
	t.Parallel()
	saysToCreate := regexp.MustCompile(`(?i)\b(?:re)?create (?:a|its|the) (?:new |missing )?(?:Dial |Bind |service )policy`)
	pack, seen := zlogtest.Rules(t), 0

	for _, l := range packStepLists(pack) {
		for _, st := range pack.ExpandSteps(l.steps) {
			if !strings.Contains(st.Command, "create service-policy") && !saysToCreate.MatchString(st.Do) {
				continue
			}
			seen++

			if !strings.Contains(st.Command+st.Danger, "--posture-check-roles") {
				t.Errorf("%s: %q ignores posture checks; call @create-service-policy", l.id, st.Do)
			}
		}
	}

	if seen < 30 {
		t.Errorf("only %d steps create a service policy", seen)
	}
}
