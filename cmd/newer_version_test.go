package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The notice must appear whether or not there are findings.
func TestDiagnose_ReportsNewerOpenZitiVersion(t *testing.T) {
	t.Parallel()
	for name, released := range map[string]string{"healthy-join-v2.0.3": "v2.0.3", "clock-skew-v2.0.3": "v2.0.3"} {
		dir := t.TempDir()
		for _, log := range fixtureLogs(t, name) {
			text, err := os.ReadFile(log)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, filepath.Base(log)), []byte(strings.ReplaceAll(string(text), released, "v2.3.1")), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		const want = "OpenZiti 2.3 is newer than this version of zlog, which supports up to 2.1."
		if out, _, _ := zlog(t, "", "diagnose", dir); !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s: the notice is missing:\n%.600s", name, out)
		}
		if out, _, _ := zlog(t, "", "diagnose", filepath.Dir(fixtureLogs(t, name)[0])); strings.Contains(out, "supports up to") {
			t.Errorf("%s: unexpected notice for %s", name, released)
		}
	}
}

func TestDiagnose_UnknownErrorOfNewerPatchReleaseSaysSo(t *testing.T) {
	t.Parallel()
	const (
		router = `{"file":"github.com/openziti/ziti/v2/ziti/run/run_router.go:96","level":"info","msg":"starting ziti router",` +
			`"routerId":"r1","time":"2026-12-08T09:00:00.000Z","version":"vVERSION"}` + "\n"
		unknown  = `{"level":"error","msg":"the gearbox is jammed","time":"2026-12-08T09:10:00.000Z"}` + "\n"
		tunneler = "(7)[        0.000]    INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version VERSION @abc(HEAD) " +
			"starting at (2026-12-08T09:00:00.000)\n" +
			"(7)[        0.003]    INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (vVERSION)\n" +
			"(7)[      600.000]   ERROR tunnel-sdk:ziti_tunnel.c:90 turn() the gearbox is jammed\n"
	)
	for _, c := range []struct {
		log, version string
		isNewer      bool
	}{
		{router + unknown, "2.0.99", true},
		{router + unknown, "1.6.99", true},
		{router + unknown, "2.0.3", false},
		{router + unknown, "1.5.99", false},
		{router, "2.0.99", false},
		{tunneler, "1.99.0", true},
		{tunneler, "1.18.7", false},
	} {
		out, _, _ := zlog(t, strings.ReplaceAll(c.log, "VERSION", c.version))
		if strings.Contains(strings.Join(strings.Fields(out), " "), c.version+" is newer than") != c.isNewer {
			t.Errorf("%s: want the notice: %v, got:\n%s", c.version, c.isNewer, out)
		}
	}
}
