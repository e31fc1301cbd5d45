package e2e

import (
	"encoding/json"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// An unknown crash is described by the functions on its stack, without the frames of the recovery handler.
func TestCrash_UnknownCrashNamesItsFunction(t *testing.T) {
	t.Parallel()
	const caught = "github.com/openziti/foundation/v2/debugz.GenerateLocalStack()\n\tgithub.com/openziti/foundation/v2@v2.0.48/debugz/stack.go:33 +0x1a\n" +
		"github.com/openziti/xweb/v2.(*Server).wrapPanicRecovery.func2.1()\n\tgithub.com/openziti/xweb/v2@v2.1.1/server.go:163 +0x85\n" +
		"panic({0x375adc0?, 0x5c34d20?})\n\truntime/panic.go:785 +0x132\n"
	for name, c := range map[string]struct {
		log  string
		want []string // substrings of the first finding
	}{
		"a router": {"panic: runtime error: index out of range [5] with length 5\n\ngoroutine 2210 [running]:\n" +
			"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).sortListeners(0xc000a1c0c0)\n\tgithub.com/openziti/ziti/router/xgress_edge/listener.go:212 +0x9a4\n",
			[]string{"index out of range [5] with length 5", "(*edgeClientConn).sortListeners", "message and the function sortListeners"}},
		"a request to a controller": {"[ 812.604]   ERROR github.com/openziti/xweb/v2.(*Server).wrapPanicRecovery.func2.1: panic caught by server handler: runtime error: integer divide by zero\n" +
			"goroutine 158 [running]:\n" + caught + "github.com/openziti/ziti/controller/model.(*PostureManager).rateDevices(...)\n\tgithub.com/openziti/ziti/controller/model/posture.go:90\n",
			[]string{"integer divide by zero", "(*PostureManager).rateDevices", "for `rateDevices`"}},
		"a change in the database's library": {"panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 7 [running]:\n" +
			"github.com/openziti/ziti/controller/model.(*PostureManager).rateDevices(0x0)\n\tgithub.com/openziti/ziti/controller/model/posture.go:90\n" +
			"go.etcd.io/bbolt.(*DB).Update(0x18?, 0xc000bf9fe0)\n\tgo.etcd.io/bbolt@v1.3.6/db.go:741 +0x82\n",
			[]string{"nil pointer dereference", "(*PostureManager).rateDevices"}},
		"a tunneler in a debugger": {"Program terminated with signal SIGSEGV, Segmentation fault.\n#0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6\n" +
			"#1  0x000055d0c3c1a2b4 in ziti_sort_routers (ztx=0x55d0c5) at library/routers.c:310\n",
			[]string{"in ziti_sort_routers", "issues for ziti_sort_routers"}},
	} {
		_, out, errOut := zlogtest.Run(t, c.log, "diagnose", "-o", "json")
		var r diagnosis.Result
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, errOut)
		}
		if len(r.Diagnoses) == 0 {
			t.Errorf("%s: nothing found", name)
			continue
		}
		d := r.Diagnoses[0]
		text := d.Title + "\n" + d.Summary
		for _, s := range d.Remediation {
			text += "\n" + s.Do
		}
		for _, want := range c.want {
			if !strings.Contains(text, want) {
				t.Errorf("%s: %s lacks %q:\n%s", name, d.ID, want, text)
			}
		}
	}
}

// A controller logs a recovered panic on one line and its stack on the following lines. They form one finding, whose
// evidence is the first line.
func TestCrash_RecoveredPanicIsOneFinding(t *testing.T) {
	t.Parallel()
	_, out, errOut := zlogtest.Run(t, `[ 812.604]   ERROR ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1: panic caught by timeout next: runtime error: invalid memory address or nil pointer dereference
goroutine 158 [running]:
github.com/openziti/ziti/controller/response.EdgeResponseMapper.toRestModel(...)
	github.com/openziti/ziti/controller/response/edge_response_mapper.go:90
github.com/openziti/ziti/controller/response.EdgeResponseMapper.MapApiError(...)
	github.com/openziti/ziti/controller/response/edge_response_mapper.go:60 +0x45
`, "diagnose", "-o", "json")
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	if len(r.Diagnoses) != 1 || r.Diagnoses[0].ID != "defect-ziti-1983" || len(r.Diagnoses[0].Evidence) != 1 || r.Diagnoses[0].Evidence[0].Line != 1 {
		t.Errorf("%+v", r.Diagnoses)
	}
}
