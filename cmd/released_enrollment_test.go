package cmd

import (
	"os"
	"strings"
	"testing"
)

// That release did not capture which identity file had failed to enroll.
func TestReleased_FollowStateEndsEnrollmentOfSameIdentity(t *testing.T) {
	t.Parallel()
	const login = "2026-01-02T02:40:34+0000 laptop-17 ziti-edge-tunnel[128]: (128)[       55.560]    INFO " +
		"ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/opt/openziti/etc/identities/NAME.json] " +
		"context event : status is OK\n" +
		"2026-01-02T02:40:45+0000 laptop-17 ziti-edge-tunnel[128]: (128)[       66.017]    INFO " +
		"tunnel-cbs:ziti_tunnel_ctrl.c:1120 on_ziti_event() ztx[NAME] added edge router er1@er1.corp.example\n"

	for name, c := range map[string]struct {
		identity   string
		isResolved bool
	}{
		"it logs in":      {"laptop-17", true},
		"another logs in": {"office", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			must(t, os.CopyFS(dir, os.DirFS(releasedDir+"8fa769c3")))
			input := strings.NewReader(strings.ReplaceAll(login, "NAME", c.identity))

			run := startFollow(t, input, "-o", "json", "--resume", dir+"/state-enrollment.json")
			run.waitForExit(t)

			events, _ := run.events(t)
			got := formatEvents(events)
			if strings.Contains(got, "open") || strings.Contains(got, "resolved") != c.isResolved {
				t.Errorf("want resolved=%v: events %q\n%s", c.isResolved, got, run.err)
			}
		})
	}
}
