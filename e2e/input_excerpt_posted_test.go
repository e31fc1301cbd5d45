package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// People rarely post a whole log. want is the ID of the first finding, or "" for none.
func TestExcerpt_PostedLinesNameTheCause(t *testing.T) {
	t.Parallel()
	answer := func(cause, code, message string) string {
		return "error: unable to do it. Status code: 400 Bad Request, Server returned: {\n    \"error\": {\n        \"cause\": {\n            \"message\": \"" +
			cause + "\"\n        },\n        \"code\": \"" + code + "\",\n        \"message\": \"" + message + "\"\n    }\n}\n"
	}
	crash := func(frame string) string {
		return "panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 7 [running]:\n" + frame + "(0x0)\n\t/src/a.go:209 +0xe2\n"
	}
	cases := map[string]struct{ log, want string }{
		"an API error's cause wins over its wrapper": {
			answer("no leader, unable to forward request", "TRANSFER_LEADERSHIP_ERROR", "Error while attempting to transfer leadership"), "cluster-no-leader"},
		"an API error without a cause":             {answer("", "NO_EDGE_ROUTERS_AVAILABLE", "No edge routers are assigned and online to handle the requested connection"), "no-edge-router-for-identity"},
		"a crash in moved code is not the old bug": {crash("github.com/openziti/ziti/router/xlink_transport.(*splitImpl).Close"), "controller-panic"},
		"the same crash at the old import path":    {crash("github.com/openziti/fabric/router/xlink_transport.(*splitImpl).Close"), "defect-fabric-706"},
		"a client that starts to authenticate": {"[        0.001]    WARN ziti-sdk:ziti.c:742 ziti_re_auth_with_cb() ztx[0] starting to re-auth with ctlr[https://ctrl1.example.com:1280] api_session_status[0] api_session_expired[TRUE]\n" +
			"[        0.414]    INFO ziti-sdk:ziti.c:1270 ziti_set_api_session() ztx[0] api session set, setting api_session_timer to 1740s\n", ""},
	}
	for name, c := range testscope.SampleMap(t, cases, 2) {
		_, out, errOut := zlogtest.Run(t, c.log, "diagnose", "-o", "json")
		var r diagnosis.Result
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, errOut)
		}
		got := ""
		if len(r.Diagnoses) > 0 {
			got = r.Diagnoses[0].ID
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// Quotation marks and list punctuation around pasted messages do not change the answer.
func TestPasted_QuotedMessages(t *testing.T) {
	t.Parallel()
	forms := []string{`"%s"`, `'%s'`, "“%s”", "`%s`", `- "%s"`, `1. "%s",`}
	for _, form := range testscope.Sample(t, forms, 1) {
		for _, last := range []string{"leadership lost", "name must be unique"} {
			input := fmt.Sprintf(form+"\n"+form+"\n", "log not found", last)
			if _, out, _ := zlogtest.Run(t, input); !strings.Contains(out, "two-bootstrapped-clusters-joined") || strings.Contains(out, "Not parsed") {
				t.Errorf("%s\n%s", input, out)
			}
		}
	}
}

func TestPasted_BaselineDoesNotChangeTheReading(t *testing.T) {
	t.Parallel()
	logs, baseline := t.TempDir(), filepath.Join(t.TempDir(), "known.json")
	for name, text := range map[string]string{
		"install.log": "WARN: failed to chown /srv/ziti to ziti-controller:ziti-controller\n",
		"unit.log":    "Mar 03 10:00:00 east systemd[1]: ziti-controller.service: Main process exited, code=exited, status=217/USER\n",
	} {
		if err := os.WriteFile(filepath.Join(logs, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if code, out, errs := zlogtest.Run(t, "", logs, "-o", baseline); code != 1 {
		t.Fatalf("exit status %d: %s%s", code, out, errs)
	}
	if r := zlogtest.Diagnose(t, "", logs, "--baseline", baseline); len(r.Diagnoses) > 0 {
		t.Errorf("its own baseline leaves: %s", describeDecision(r))
	}
}

// A few lines get what explain knows about them, and words that several programs share are attributed to none.
func TestPasted_Headlines(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		text, want string
		code       int
	}{
		"an underlying error": {"lookup wiki.lan on 10.0.0.2:53: no such host", "? Hostname does not resolve", 2},
		"an error code":       {"INVALID_AUTH", "? Client authentication failed: INVALID_AUTH", 2},
		"a phrase":            {"no terminators", "? Service has no terminators", 2},
		"a failure outranks a routine message": {
			"unable to dial service 'wiki'\nread tcp 10.0.0.1:443: connection reset by peer", "? Connection ", 0},
		"prose with one known phrase": {"Buy milk.\nFeed the cat.\nno terminators", "? No log records recognized", 2},
		"an inner error on its own line": {
			"unable to dial service 'wiki'\n(dial failed: dial tcp: lookup wiki.lan: no such host)",
			"✘ Hosting side of a service cannot resolve", 1},
		"a message below its header": {
			"WARN ziti-sdk:oidc.c:200 failed_auth_req()\n    oidc[a] OIDC authorization\n    failed: Forbidden",
			"✘ Client failed to authenticate", 1},
		"a message that starts like a command": {"ziti edge router is not available", "✘ No edge router is available", 1},
		"an API error of any client": {
			"login: The authentication request failed", "✘ Controller rejected a client's credentials", 1},
		"an error that a CLI bug also causes": {
			"x509: certificate signed by unknown authority", "✘ Peer's certificate is signed by an unknown", 1},
		"the words of a controller bug": {"token is malformed", `✘ Process logged "token is malformed"`, 1},
	} {
		if code, out, _ := zlogtest.Run(t, c.text+"\n"); code != c.code || !strings.HasPrefix(out, c.want) {
			t.Errorf("%s: exit status %d, want %d and %q:\n%s", name, code, c.code, c.want, out)
		}
	}
}

func TestPasted_ReasonOnALaterLineBelongsToTheError(t *testing.T) {
	t.Parallel()
	for text, wantsReason := range map[string]bool{
		"failed to parse JWT\ncould not contact remote server [https://ctrl:1280]\nconnect: connection timed out\n": true,
		"failed to parse JWT\nYesterday we had a connection timed out too\n":                                        false,
	} {
		r := zlogtest.Diagnose(t, text)
		if len(r.Diagnoses) == 0 || strings.Contains(r.Diagnoses[0].Title, "timed out") != wantsReason {
			t.Errorf("%q: got %+v", text, r.Diagnoses)
		}
	}
}
