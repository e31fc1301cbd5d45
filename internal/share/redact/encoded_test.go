package redact

import (
	"strings"
	"testing"
)

func TestRedact_EncodedValuesAndMACsInFields(t *testing.T) {
	record := func(field string) string { return `{` + field + `,"level":"error","msg":"request failed"}` }
	const api = "https://ctrl.kappa.example:1280/edge/management/v1/identities"
	for _, c := range []struct{ line, private, kept string }{
		{record(`"url":"https://ctrl.kappa.example/oidc/authorize?login_hint=o.berglund%40kappa.example"`),
			"berglund kappa", "/oidc/authorize?login_"},
		{record(`"error":"Get \"` + api + `?filter=name%3D%22Olga+Berglund%22&limit=5\": EOF"`),
			"olga berglund", "&limit=5"},
		{record(`"url":"` + api + `/Olga%20Berglund/services"`), "olga berglund", "/services"},
		{record(`"url":"` + api + `?next=%2Fzac%3Fuser%3Do.berglund%2540kappa.example"`), "berglund kappa", "?next="},
		{record(`"uri":"/portal/login/start?hint=o.berglund%40kappa.example"`), "berglund kappa", ""},
		{record(`"path":"/edge/v1/berglund/0c7f0d3e-52b1-4c4c-9e9e-7a1b2c3d4e5f"`), "berglund", "/edge/v1/"},
		{record(`"state":"b2xnYUBrYXBwYS5pbw"`), "b2xnYUBrYXBwYS5pbw", ""},
		{record(`"tag":"6f6c6761406b617070612e696f"`), "6f6c6761406b617070612e696f", ""},
		{record(`"subType":{"macAddresses":["3c22fb9a1080","3C-22-FB-9A-10-7F","001122334455"]}`),
			"3c22fb9a1080 3C-22 001122334455", `"device-1","device-2","device-3"`},
		{record(`"actualValue":["3c22fb9a1080"],"revision":"4f2a1c09be11"`), "3c22fb9a1080", "4f2a1c09be11"},
		{record(`"mac":"3c22fb9a1080","peer":"a483.e7c1.d20f","other":"3C-22-FB-9A-10-7F"`), "3c22 a483 3C-22", ""},
		{`{"mac":{"addresses":["3c22fb9a1080"]}}`, "3c22fb9a1080", ""},
		{`        "3c22fb9a1080",`, "3c22fb9a1080", `"device-1",`},
		{`[  1.000]   ERROR ziti/controller.run: {actual=[[3c22fb9a1080 a483e7c1d20f]]} request failed`, "3c22 a483", ""},
		{`posture response macAddress=3c22fb9a1080`, "3c22fb9a1080", ""},
	} {
		for _, mode := range []Mode{Standard, Strict} {
			got := redactLines(t, mode, []string{c.line})[0]
			for word := range strings.FieldsSeq(c.private) {
				if findLeak(got, word) != "" {
					t.Errorf("%v: %s remains in %s", mode, word, got)
				}
			}
			if mode == Standard && !strings.Contains(got, c.kept) {
				t.Errorf("%s is missing from %s", c.kept, got)
			}
		}
	}
}

// The diagnosis takes the name of a client from its identity file.
func TestRedact_WindowsIdentityFileKeepsAliasOfItsName(t *testing.T) {
	const header = "[2026-09-08T08:03:48.371Z]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1256 load_ziti_async() "
	got := redactLines(t, Standard, []string{
		header + "ztx[pc-olga] router er1 connected",
		header + `loading ziti instance[C:\Users\berglund\AppData\pc-olga.json]`,
	})
	alias := got[0][strings.Index(got[0], "ztx[")+len("ztx[") : strings.Index(got[0], "] router")]
	if !strings.HasSuffix(got[1], `\`+alias+".json]") || strings.Contains(got[1], "berglund") {
		t.Errorf("%q", got)
	}
}
