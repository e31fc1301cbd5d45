package redact

import (
	"os"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Some statements log the host and the port as separate values.
func TestStatements_KeepPorts(t *testing.T) {
	data, err := os.ReadFile("../../../pack/redaction/statements.txt")
	if err != nil {
		t.Fatal(err)
	}
	fill := strings.NewReplacer("%s:%s:%s", "tcp:10.7.0.5:5432", "%s:%s", "10.7.0.5:5432", "%s:%d", "10.7.0.5:5432",
		"%s", "quokka", "%d", "7", "%v", "EOF")
	for _, mode := range []Mode{Standard, Strict} {
		r, err := New(mode, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		tried := 0
		for statement := range strings.Lines(string(data)) {
			line := fill.Replace(strings.TrimSpace(statement))
			if !strings.Contains(line, ":5432") {
				continue
			}
			tried++
			if got := r.RedactText(line); !strings.Contains(got, ":5432") || strings.Contains(got, "10.7.0.5") {
				t.Errorf("%s: %s\nbecomes %s", mode, line, got)
			}
		}
		if tried < 10 {
			t.Errorf("only %d statements have a port", tried)
		}
	}
}

func TestResult_NodeNamedByAddressKeepsPort(t *testing.T) {
	r, err := New(Strict, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	res := &diagnosis.Result{Events: []diagnosis.Moment{{Node: "tls:10.7.0.5:6262, tls:quokka:6262, numbat"}}}
	r.RedactResult(res)
	if got, want := res.Events[0].Node, "tls:net-1.ip-1:6262, tls:host-1:6262, node-1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
