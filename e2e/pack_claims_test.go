package e2e

import (
	"strings"
	"testing"
)

// checkText requires that text, with its lines joined, matches the pattern want and does not match the pattern not.
func checkText(t *testing.T, text, want, not string) {
	t.Helper()
	if !matchesPattern(want, unwrap(text)) || not != "" && matchesPattern(not, unwrap(text)) {
		t.Errorf("want %q and not %q in\n%s", want, not, text)
	}
}

func TestKnownBug_IsNotClaimedInFixedVersion(t *testing.T) {
	for _, s := range builtInPack(t).Signatures {
		for i := 0; s.Bug != nil && i < len(s.Bug.Fixed); i++ {
			if fixed := s.Bug.Fixed[i]; !strings.Contains(fixed, "-") {
				checkText(t, s.Bug.DescribeCauseAndFix(fixed), "resembles", "fixed in")
			}
		}
	}
	const log = `(7)[2026-03-02T08:00:00.000Z]    INFO tunnel-sdk:ziti_tunnel.c:60 create_tunneler_ctx() Ziti Tunneler SDK (VERSION)
(7)[2026-03-02T08:10:00.000Z]   ERROR ziti-edge-tunnel:config-utils.c:77 update_file() op[write new config] failed: -28(no space left on device)
`
	_, out, _ := runZlog(t, strings.Replace(log, "VERSION", "v1.18.6", 1), "diagnose")
	checkText(t, out, "will not load.*Upgrade", "intact")
	_, out, _ = runZlog(t, strings.Replace(log, "VERSION", "v1.18.7", 1), "diagnose")
	checkText(t, out, "not saved.*intact", `loses|will not load|Upgrade|\.bak`)
}
