package e2e

import (
	"slices"
	"strings"
	"testing"
)

func TestClientErrors_EarlierErrorDoesNotDateTheCurrentOne(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		logs rowFixture
		want []string // the start of each entry of listFaults
	}{
		"timeouts give way to rejections": {rowFixture{Logs: map[string][]string{"laptop": {
			"08:58 tunneler-starts laptop er1", "09:00..09:08/10s dial-abandoned",
			"09:08:10..09:15/10s dial-fails wiki failed_to_establish_connection_with_terminator_(rejected_by_application)",
		}}}, []string{"ongoing 09:08", "over 09:00"}},
		"timeouts end before logins fail": {rowFixture{Logs: map[string][]string{"laptop": {
			"08:58 tunneler-starts laptop er1", "09:00..09:08/10s dial-abandoned", "09:08:05 edge-lost er1",
			"09:08:10 edge-back", "09:09..09:20/30s login-refused",
		}}}, []string{"ongoing 09:09", "over 09:00"}},
		// A real tunneler lost its routers to a firewall at 03:03:56, and its identity was disabled at 03:07:04.
		"an identity is disabled after an outage": {
			rowFixture{Recording: "e2e/testdata/client-disabled-later"}, []string{"ongoing 03:07"},
		},
		// A real tunneler, whose host was stopped at 03:03:36, went offline at 03:06:56.
		"a client goes offline during an outage": {
			rowFixture{Recording: "e2e/testdata/client-offline-later"}, []string{"ongoing 03:03", "ongoing 03:07 DNS"},
		},
	} {
		got := listFaults(diagnoseFiles(t, c.logs.files(t, readRowFile[string](t, "messages"))))
		if !slices.EqualFunc(got, c.want, strings.HasPrefix) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
