package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// unnamedHost returns a directory with the fixture of a hosting tunneler that cannot authenticate. Its log has another
// name, and begins with some more lines.
func unnamedHost(t *testing.T, name, lines string) string {
	t.Helper()
	dir := t.TempDir()
	for from, to := range map[string]string{"laptop.log": "laptop.log", "before.txt": name} {
		data, err := os.ReadFile(filepath.Join(os.Getenv(zlogtest.RootEnv), "testdata/statements/unnamed-host", from))
		if err != nil {
			t.Fatal(err)
		}
		if to == name {
			data = append([]byte(lines), data...)
		}
		if err := os.WriteFile(filepath.Join(dir, to), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestFileNames_Commands(t *testing.T) {
	t.Parallel()
	const prefix = "(9)[2026-04-02T07:59:00.000Z]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() "
	const lookup = "The logs do not name the identity"
	for _, c := range []struct{ name, file, line, want, not string }{
		{"a log file", "before.txt", "", lookup, `name="before"`},
		{"a file named after the service", "wiki.log", "", "list service terminators wiki", `name="wiki"`},
		{"an identity file", "a.txt", "ziti_ctx[/ids/web.json] connected to controller", lookup, `name="web"`},
		{"a stated name", "before.txt", "ztx[web-7] router er1 disconnected", `name="web-7"`, lookup},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			lines := ""
			if c.line != "" {
				lines = prefix + c.line + "\n"
			}
			steps := zlogtest.StepsText(zlogtest.Remediation(t, unnamedHost(t, c.file, lines)))
			if !strings.Contains(steps, c.want) || strings.Contains(steps, c.not) {
				t.Errorf("want %q and not %q in:\n%s", c.want, c.not, steps)
			}
		})
	}
}

func TestFileNames_Views(t *testing.T) {
	t.Parallel()
	dir := unnamedHost(t, "before.txt", "")
	for want, views := range map[string][][]string{
		`[Tt]he tunneler in before\.txt`: {
			{"diagnose"}, {"diagnose", "--verbose"}, {"dial", "wiki"}, {"diagnose", "-o", "json"},
			{"diagnose", "--node", "before"}, {"diagnose", "--node", "before.txt"},
			{"report", "--level", "off", "-o", "markdown"}, {"report", "--level", "off", "-o", "html"},
		},
		`before\.txt`: {{"timeline"}, {"state"}},
		`[Tt]he tunneler in [a-z]+-\d\.txt .* [a-z]+-\d\.txt:\d`: {{"report", "--level", "strict", "-o", "markdown"}},
	} {
		for _, args := range views {
			_, out, errs := zlogtest.Run(t, "", append(args, dir)...)
			out = zlogtest.Unwrap(out)
			if !zlogtest.Matches(want, out) || zlogtest.Matches(`\bbefore (?:is not|has no|cannot)`, out) {
				t.Errorf("%v: want %s in: %s%s", args, want, out, errs)
			}
		}
	}
}

func TestFileNames_ServiceID(t *testing.T) {
	t.Parallel()
	const id = "4hQz8LmT2vXc7RbN1pKdWy"
	r, _ := zlogtest.DiagnosePasted(t, "(9)[       12.000]   ERROR ziti-sdk:connect.c:1071 connect_reply_cb() "+
		"conn[0.3/Ab12Cd34/Connecting] failed to connect, reason=service "+id+" has no terminators\n")
	if steps := zlogtest.StepsText(r.Diagnoses[0].Remediation); !strings.Contains(steps, `'service="`+id+`"'`) {
		t.Errorf("no step filters by the ID:\n%s", steps)
	}
}
