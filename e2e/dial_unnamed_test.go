package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// The controller logs a failed dial each minute from 08:10 to 08:40, and a client names the service of four.
func TestUnnamedDials_DateTheOutageAndCountOnce(t *testing.T) {
	t.Parallel()
	const noRoute = "can't route from Aa815ongvp -> Bb0jvkk5Zx"
	named := map[int]string{25: "wiki", 30: "wiki", 35: "crm", 40: "wiki"}
	logs := map[string]string{}
	for minute := 10; minute <= 40; minute++ {
		logs["ctrl1.log"] += recordAtMinute(minute, "ziti/controller/handler_edge_ctrl",
			`"level":"error","msg":"responded with error","operation":"create.circuit","error":"`+noRoute+`"`)
		if s := named[minute]; s != "" {
			logs["client.log"] += recordAtMinute(minute, "ziti/tunnel", `"level":"error","msg":"tunnel failed",`+
				`"service":"`+s+`","error":"unable to dial service '`+s+`' (dial failed: `+noRoute+`)"`)
		}
	}
	dir := t.TempDir()
	for name, log := range logs {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	d := resultOfInput(t, "", dir).Diagnoses[0]
	if d.ID != "dial-no-path" || d.First.Minute() != 10 {
		t.Errorf("%s begins at %v, want dial-no-path at 08:10", d.ID, d.First)
	}
	if i := d.Impact; i == nil || !slices.Equal(i.Services, []string{"crm", "wiki"}) || i.UntracedDials != 27 {
		t.Errorf("impact %+v, want crm, wiki and 27 other dials", i)
	}
}
