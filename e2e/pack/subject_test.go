package pack

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

func noValue(string) string { return "" }

func TestInnerError_UnknownOneDropsUsualCauses(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack, checked := zlogtest.Rules(t), 0
	forEachWrapper(t, inventedError, func(sig *rules.Signature, wrapper, msg string) {
		m := pack.Describe(sig, nil, rules.LineContext{Text: msg, Error: inventedError}, noValue)
		endsInValue := zlogtest.Matches(`(?:[,:] \w+[A-Z]\w+| - \w+): $`, wrapper) // such as ", maxAttempts: "
		isVerdict := sig.Class != "" || pack.IsRejection(msg) || confirmedCause(m) != ""
		if endsInValue || isVerdict || zlogtest.Matches(`(?i)pars|valid|dec[or]|unmarshal|verif`, msg) {
			return
		}
		// A cause that the wrapper's own words select may remain, as a possible one.
		isUsual := func(c rules.Cause) bool {
			return c.Confirmed || !slices.ContainsFunc(sig.Causes.Get(), func(own rules.Cause) bool {
				return own.Cause == c.Cause && (len(own.ConfirmedBy) > 0 || own.If != nil && len(own.If.Text) > 0)
			})
		}
		if checked++; slices.ContainsFunc(m.Causes, isUsual) {
			t.Errorf("%s: %q has the causes %v", sig.ID, msg, m.Causes)
		}
	})
	if t.Logf("%d messages", checked); checked < 200 {
		t.Errorf("only %d messages have an unknown error", checked)
	}
}

func TestInnerError_WindowsWordingConfirmsTheSameCause(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const linux, windows = "connection reset by peer", "An existing connection was forcibly closed by the remote host."
	pack := zlogtest.Rules(t)
	forEachWrapper(t, linux, func(sig *rules.Signature, _, msg string) {
		want := describeLine(pack, sig, msg)
		got := describeLine(pack, sig, strings.Replace(msg, linux, windows, 1))
		if want.Reason != nil && confirmedCause(want) != "" && confirmedCause(got) != confirmedCause(want) {
			t.Errorf("%s: got %q, want %q", sig.ID, confirmedCause(got), confirmedCause(want))
		}
	})
}

func TestSubject_GoTunnelerHasNoPackagedUnit(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for _, sig := range pack.Signatures {
		if sig.Program != "tunnel" {
			continue
		}
		for _, st := range pack.Describe(sig, nil, rules.LineContext{Kind: diagnosis.Tunneler}, noValue).Steps {
			if strings.Contains(st.Machine, "tunneler's") && zlogtest.Matches(`ctl [\w -]*ziti-router`, st.Command) {
				t.Errorf("%s: %s", sig.ID, st.Command)
			}
		}
	}
}

func TestSubject_NoVariableIsNamedAfterAMatch(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	internal := regexp.MustCompile(`MY_(?:DIAL|WAIT|LACK|LOSS|LOST|GONE|REFUSAL|FAILS|F)_\w+`)
	for _, rule := range pack.Diagnoses {
		for _, st := range pack.ExpandSteps(rule.Remedy.Get()) {
			names := slices.DeleteFunc(internal.FindAllString(st.Command, -1),
				func(name string) bool { return zlogtest.Matches(`_(?:ID|ADDRESS|DATADIR)$`, name) })
			if len(names) > 0 {
				t.Errorf("%s: %v", rule.ID, names)
			}
		}
	}
}

func TestSubject_ComesFromTheLine(t *testing.T) {
	t.Parallel()
	const request = `Post "https://ctrl.corp.example:1280/edge/client/v1/authenticate": `
	login := zlogtest.GoLine("08:00:00", "error", "no apiSession, authentication attempt failed: "+request+
		"dial tcp 192.0.2.7:1280: connect: connection refused")
	zrok := func(failure string) string {
		return fmt.Sprintf("[ERROR]: unable to share (client version error accessing api endpoint "+
			"'https://zrok.corp.example/': %s)\n", failure)
	}
	reset := zrok("wsasend: An existing connection was forcibly closed by the remote host.")
	for name, c := range map[string]struct{ log, want, not string }{
		"an SDK with a known error": {login, `On ctrl\.corp\.example, list the listening`, "CLI|enrollment"},
		"Windows and an API":        {reset, `curl\.exe -sSI -m 10 https://zrok\.corp\.example`, "Install a client|sudo"},
		"a source is no host":       {reset, `request that failed\.`, "on pasted"},
		"an unknown error": {
			zlogtest.CLine("08:00:00", "ERROR", "conn[0.1/a/Connecting](wiki) failed to connect, reason=quux lattice drifted"),
			`reported "quux lattice drifted"`, "terminators|backend",
		},
		"an unknown error after a verdict": {
			zlogtest.CLine("08:00:00", "ERROR", "conn[0.1/a/Connecting](wiki) failed to connect, reason=exceeded maximum [2] "+
				"retries creating circuit [c/Qx3k] (quux lattice drifted)"),
			`reported "quux lattice drifted"`, `reported "exceeded`,
		},
		"an unknown error in a field": {
			`{"error":"quux lattice drifted","level":"error","msg":"bind access lost while terminator setup, closing",` +
				`"time":"2026-03-02T08:00:00.000Z"}` + "\n",
			`reported "quux lattice drifted"`, "does not match a known problem",
		},
		"an unknown error of the OIDC library": {
			`2026/03/02 08:00:00 ERROR request error oidc_error.parent="quux lattice drifted" ` +
				"oidc_error.type=server_error\n",
			`shows "quux lattice drifted"`, "",
		},
		"a value in the message": {
			zlogtest.GoLine("08:00:00", "error", "could not parse versions 22.04.1: Minor number must not contain leading zeroes"),
			`osRelease=="22\.04\.1"`, "<version>",
		},
		"a command has no unit": {
			"error: failed writing bundle web within CA lab to the local filesystem: mkdir /srv/pki: read-only file system\n",
			"findmnt -O ro", "systemctl",
		},
		"a path under a fault": {
			zlogtest.GoLine("08:00:00", "error", "failed to close backup database file /backup/a.db",
				"error", "close /backup/a.db: disk quota exceeded"),
			"df -h /backup", "<path>|<dir>",
		},
		"a known error under a rule without texts": {
			zlogtest.GoLine("08:00:00", "error", "error starting raft", "error", "mmap: cannot allocate memory"),
			"free -m", "",
		},
		"a tunneler has no database": {
			strings.Replace(zlogtest.CLine("08:00:00", "ERROR", "op[create backup] failed: -28(no space left on device)"),
				"ziti-sdk:", "ziti-edge-tunnel:", 1),
			"never delete an identity file", "Raft directory",
		},
		"a unit": {
			"Sep 01 10:00:01 gw systemd[1]: ziti-router@b.service: Control process exited, code=exited, status=1/FAILURE\n",
			"journalctl -u ziti-router@b ", "<unit>|MY_UNIT",
		},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "pasted.log")
			if err := os.WriteFile(path, []byte(c.log), 0o600); err != nil {
				t.Fatal(err)
			}
			_, out, _ := zlogtest.Run(t, "", "diagnose", path)
			zlogtest.CheckText(t, out, c.want, c.not)
		})
	}
}
