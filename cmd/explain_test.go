package cmd

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/base/testscope"
	"zlog/internal/input/evidence"
	"zlog/internal/report"
	"zlog/rules"
	"zlog/rules/catalog"
	"zlog/rules/ruletest"
)

// Pasted lines are often quoted, prefixed with another timestamp, or truncated.
func TestExplain_MangledLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	set, read := loadBuiltinRules(t), ruletest.NewParseFunc(t.Context(), nil)
	for text, want := range map[string]string{
		`"[  12.004]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:2228 enroll_cb() enrollment failed: CONTROLLER_UNAVAILABLE(-7)"`: "enroll-controller-unreachable",
		`2026-11-22 19:00:01 gw3 WARN: failed to chown /srv/ziti to ziti-controller:ziti-controller`:                              "package-data-owner-not-changed",
		`{"ctrlId":"ctrl1","level":"error","msg":"controller does not support JWT for`:                                            "router-newer-than-controller",
		`ARNING x.y: {error=[unable to validate peer connection, no certs presented matched the CA f`:                             "mesh-no-certs-matched",
		`Nov 22 19:00:01 fatal error: concurrent map writes`:                                                                      "go-fatal",
		`"[   6.012]  ERROR x.y: {error=[no such thing]} unable to sta`:                                                           "",
		`ctrl1 (ziti)[4415]: ziti-controller.service: Failed to deter`:                                                            "package-service-user-missing",
		`panic: runtime error: invalid memory address or nil pointer dereference`:                                                 "segv",
		`the kettle is on`: "",

		`Cluster running without leeder`:                              "leaderless-threshold",
		`error sending data state to roter`:                           "router-rules-not-sent",
		`service X has no ter`:                                        "dial-service-no-terminators",
		`cannot open /etc/resolv.conf: Permission denied`:             "tunneler-dns-not-set",
		`cannot open /opt/identities/laptop.json: Permission denied`:  "",
		`could not set the window title: The parameter is incorrect.`: "",
		`cluster running without coffee`:                              "",
	} {
		got := ""
		if m := set.Interpret(text, read).Meaning; m != nil && m.Signature != nil {
			got = m.Signature.ID
		}
		if got != want {
			t.Errorf("%s is %q, want %q", text, got, want)
		}
	}
}

func explainOutput(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	var out, errOut bytes.Buffer
	code := Main(append([]string{"explain"}, args...), strings.NewReader(stdin), &out, &errOut, builtinPack)
	if code != 0 {
		t.Fatalf("explain %q: exit status %d\n%s", args, code, errOut.String())
	}
	return out.String()
}

func TestExplain_UnknownLine(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`[  12.004]   ERROR ziti-sdk:kettle.c:31 boil() failed: no water`: `The SDK client reported "no water".`,
		`github.com/example/kettle.(*Kettle).Boil(...)`:                   "part of a stack trace",
	} {
		if got := explainOutput(t, "", text); !strings.Contains(got, want) {
			t.Errorf("%s:\n%s", text, got)
		}
	}
}

// A known bug replaces the generic panic finding, but the trace must still show that the generic rule matched.
func TestRulesTrace_ShowsSupersededMatch(t *testing.T) {
	t.Parallel()
	log := filepath.Join(t.TempDir(), "app.log")
	text := "fatal error: concurrent map iteration and map write\n\ngoroutine 7 [running]:\ngithub.com/openziti/sdk-golang/ziti.(*ContextImpl).getEdgeRouterConn(0xc0)\n\t/src/ziti.go:9 +0x1d\n"
	if err := os.WriteFile(log, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	var out, errOut bytes.Buffer
	code := Main([]string{"rules", "trace", "controller-panic", log}, strings.NewReader(""), &out, &errOut, builtinPack)
	if code != 0 || !strings.Contains(out.String(), "Variant 1 (certain) matched") {
		t.Errorf("%d\n%s%s", code, out.String(), errOut.String())
	}
}

func TestExplain_PhrasesAndCodes(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		text, id   string
		candidates bool
	}{
		{"no terminators", "dial-service-no-terminators", true},
		{"INVALID_AUTH", "client-identity-refused", true},
		{"ROUTER_ERR_CONN_REFUSED", "circuit-router-err-conn-refused", false},
		{"context deadline exceeded", "deadline-exceeded", true},
		{"timeout", "", true},
		{"leadership lost", "raft-leadership-lost-committing", false},
		{"ClusterHasNoLeaderError", "no-leader", false},
		{"OSError: libk.so: cannot open shared object file: No such file or directory", "shared-library-missing", false},
		{"kettle.yml could not be read: No such file or directory", "no-such-file", true},
		{"error creating relyingParty issuer does not match", "cli-oidc-issuer-mismatch", false},
		{"failed to connect: -111/connection refused", "tunneler-command-not-answered", false},
	} {
		var x report.Explanation
		if err := json.Unmarshal([]byte(explainOutput(t, "", "-o", "json", tt.text)), &x); err != nil {
			t.Fatal(err)
		}
		if x.ID != tt.id || (len(x.Candidates) > 0) != tt.candidates {
			t.Errorf("%q: got %q with %d candidates, want %q", tt.text, x.ID, len(x.Candidates), tt.id)
		}
	}
}

func TestExplain_SignaturesTogether(t *testing.T) {
	t.Parallel()
	const id = "two-bootstrapped-clusters-joined"
	phrases := []string{"log not found", "leadership lost", "name must be unique"}
	for name, got := range map[string]string{
		"arguments":      explainOutput(t, "", phrases...),
		"one line":       explainOutput(t, "", strings.Join(phrases, ", ")),
		"standard input": explainOutput(t, strings.Join(phrases[1:], "\n")),
		"JSON":           explainOutput(t, strings.Join(phrases, "\n"), "-o", "json"),
	} {
		if !strings.Contains(got, id) {
			t.Errorf("%s: no %s in:\n%s", name, id, got)
		}
	}
}

func TestExplain_EveryIDIsKnown(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	released, err := os.ReadFile("testdata/released-ids.txt") // includes the former IDs
	if err != nil {
		t.Fatal(err)
	}
	set := loadBuiltinRules(t)
	ids := slices.Concat(strings.Fields(string(released)), evidence.CheckNames,
		generic.Map(slices.Concat(catalog.Rules(set), catalog.Recipes(set)), func(e catalog.Entry) string { return e.ID }),
		generic.Map(set.Reasons(), func(r *rules.Reason) string { return r.ID }),
		generic.Map(set.FaultTexts(), func(f rules.FaultText) string { return f.ID }))
	answers := json.NewDecoder(strings.NewReader(explainOutput(t, strings.Join(ids, "\n"), "-o", "json")))
	for _, id := range ids {
		var x report.Explanation
		if err := answers.Decode(&x); err != nil {
			t.Fatal(err)
		}
		if !x.Known || x.Kind == "" || x.Title == "" || x.ID != id && !slices.Contains(set.CurrentIDs(id), x.ID) {
			t.Errorf("%s: known %v, kind %q, ID %q, title %q", id, x.Known, x.Kind, x.ID, x.Title)
		}
	}
}

// An MCP client may see only the redacted logs, so its message must never be taken for a position.
func TestExplain_MCPCannotReadFiles(t *testing.T) {
	t.Parallel()
	const at = "../testdata/logs/two-bootstrapped-join/ctrl2.log:58"
	out, err := (&env{pack: builtinPack}).runInProcess(t.Context(), nil, []string{"explain", "--json", "--", at})
	if err != nil || !bytes.Contains(out, []byte(`"known":false`)) || bytes.Contains(out, []byte("record")) {
		t.Errorf("%s, %v", out, err)
	}
}
