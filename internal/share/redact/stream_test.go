package redact

import (
	"strings"
	"testing"
)

// A value can span lines because a container runtime split it, JSON was wrapped after a key, or a PEM block lost its
// BEGIN line.
func TestStream_ValuesSpanningLines(t *testing.T) {
	for _, c := range []struct {
		name  string
		lines []string
		want  []string
	}{
		{"CRI fragments", []string{
			`2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"client Olga Fer`,
			`2026-11-22T19:32:09.475123456Z stderr F {"level":"info","msg":"started","time":"x"}`,
			`2026-11-22T19:32:09.475123457Z stdout F nandez requesting configTypes: []","time":"x"}`,
		}, []string{
			`2026-11-22T19:32:09.475123456Z stdout P `,
			`2026-11-22T19:32:09.475123456Z stderr F {"level":"info","msg":"started","time":"x"}`,
			`2026-11-22T19:32:09.475123457Z stdout F {"level":"info","msg":"client identity-1 requesting configTypes: []","time":"x"}`,
		}},
		{"unterminated fragment", []string{`2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"started`}, []string{`2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"started`}},
		{"a value below its key", []string{`  "password":`, `    "V7uN4mXz1",`}, []string{`  "password":`, `    "secret-1",`}},
		{"PEM block without BEGIN", []string{"MHcCAQEEIBkg4LVWM9nuwNSk3yByxZpYRTBnVJk5GkMuMbCRnVeEoAoGCCqGSM49", "AwEHoUQDQgAEsecretsecretPEMbody==", "-----END EC PRIVATE KEY-----", "exited"},
			[]string{"secret-1", "secret-1", "secret-1", "exited"}},
	} {
		if got := strings.Join(redactLines(t, Standard, c.lines), "\n"); got != strings.Join(c.want, "\n") {
			t.Errorf("%s:\n%s", c.name, got)
		}
	}
}

// Docker splits long lines into 16 KB fragments, possibly in the middle of a name.
func TestStream_JoinsDockerFragments(t *testing.T) {
	head, name := `{\"level\":\"info\",\"msg\":\"client `, "Olga Fernandez"
	long := strings.Repeat("x ", 8<<10)[:16<<10-len(head)-5]
	for at := range len(name) {
		lines := []string{
			`{"log":"{\"level\":\"info\",\"note\":\"` + long + `\",\"msg\":\"client ` + name[:at] + `","stream":"stderr","time":"2026-11-22T19:22:42.208486814Z"}`,
			`{"log":"{\"level\":\"info\",\"msg\":\"started\"}\n","stream":"stdout","time":"2026-11-22T19:22:42.208486815Z"}`,
			`{"log":"` + name[at:] + ` requesting configTypes: []\"}\n","stream":"stderr","time":"2026-11-22T19:22:42.208486816Z"}`,
		}
		got := redactLines(t, Standard, lines)
		if got[0] != `{"log":"","stream":"stderr","time":"2026-11-22T19:22:42.208486814Z"}` || got[1] != lines[1] || !strings.Contains(got[2], `\"msg\":\"client identity-1 requesting configTypes: []\"}\n","stream":"stderr"`) {
			t.Fatalf("cut at %d:\n%.300s\n%s\n%.80s…%s", at, got[0], got[1], got[2], got[2][max(0, len(got[2])-160):])
		}
	}
}

// Values from an earlier run keep their aliases, and new values do not reuse them.
func TestLoadMap_KeepsEarlierAliases(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	old := []Entry{{"host-4", Host, "hq.aurora.example"}, {"net-3.ip-7", IP, "10.7.3.9"}, {"identity-2", Identity, "Olga Fernandez"}, {"customer-1", "customer", "cust-9"}}
	if err := r.LoadMap(old); err != nil {
		t.Fatal(err)
	}
	got := r.RedactText("Olga Fernandez at 10.7.3.9, 10.7.3.10 and 10.8.0.1 by hq.aurora.example and hq.other.example")
	if want := "identity-2 at net-3.ip-7, net-3.ip-8 and net-4.ip-9 by host-4 and host-5"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if m := r.Map(); len(m) != len(old)+3 {
		t.Errorf("%d entries: %v", len(m), m)
	}
	for _, wrong := range []Entry{{"", Host, "x"}, {"host", Host, "x"}, {"host-1", Host, ""}, {"host-x", Host, "x"}, {"what is it", "", "x"}} {
		if r.LoadMap([]Entry{wrong}) == nil {
			t.Errorf("invalid entry %v was accepted", wrong)
		}
	}
}
