package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/parser"
)

// Reports are often saved next to the logs, so every output format must be recognizable as zlog's own.
func TestOutput_IsNotMistakenForALog(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	words := []string{"timeline -o json", "timeline -o text", "timeline -o svg", "state --format json", "state --format text", "preflight --format json",
		"preflight --format text", "diagnose -q", "diagnose -v --color always", "diagnose --follow", "diagnose --follow -o json"}
	for _, kind := range formatNames() {
		words = append(words, "diagnose -o "+kind, "report -o "+kind+"=-")
	}
	fixtures := []string{"quorum-loss", "healthy-join", "two-bootstrapped-join", "never-initialized", "leadership-transfer"}

	for _, name := range fixtures {
		dir := filepath.Join("..", "testdata", "logs", name)
		log, err := os.ReadFile(filepath.Join(dir, "ctrl1.log"))
		if err != nil {
			t.Fatal(err)
		}
		if parser.IsOwnOutput(log) {
			t.Errorf("%s: a log is mistaken for a report", name)
		}

		for _, w := range words {
			var out, errOut bytes.Buffer
			Main(strings.Fields(w), bytes.NewReader(log), &out, &errOut, builtinPack)
			if out.Len() == 0 || !parser.IsOwnOutput(out.Bytes()) {
				t.Errorf("%s: %s is mistaken for a log: %.200q %s", name, w, out.String(), errOut.String())
			}
		}
	}

	for _, log := range []string{"! \n", "[    0.012]    INFO ziti/controller: {version=[v1.6.8]} starting\n", `{"level":"info","msg":"x","time":"2026-11-22T03:00:04.000Z"}`} {
		if parser.IsOwnOutput([]byte(log)) {
			t.Errorf("mistaken for a report: %q", log)
		}
	}
}
