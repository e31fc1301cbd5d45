package redact

import (
	"os"
	"strings"
	"testing"
)

// The values in testdata/hard.txt are easy to miss: truncated, escaped, encoded, in prose or in another program's
// format. Each line is redacted alone, so that it cannot benefit from values learned elsewhere.
func TestRedact_RemovesObscuredValues(t *testing.T) {
	data, err := os.ReadFile("testdata/hard.txt")
	if err != nil {
		t.Fatal(err)
	}
	mode, class := Off, ""
	planted := map[string]int{}
	for n, line := range strings.Split(string(data), "\n") {
		if head, ok := strings.CutPrefix(line, "## "); ok {
			name := ""
			class, name, _ = strings.Cut(head, " ")
			if mode, err = ParseMode(name); err != nil {
				t.Fatalf("line %d: %v", n+1, err)
			}
			continue
		}
		if line == "" || line[0] == '#' {
			continue
		}
		text, values, ok := strings.Cut(line, " @@ ")
		if !ok || mode == Off {
			t.Fatalf("line %d: no class, or no value", n+1)
		}
		out := redactLines(t, mode, []string{text})[0]
		if out == text {
			t.Errorf("line %d: nothing was redacted in %s", n+1, text)
		}
		if again := redactLines(t, mode, []string{out})[0]; again != out {
			t.Errorf("line %d is not idempotent\n  once  %s\n  twice %s", n+1, out, again)
		}
		for value := range strings.SplitSeq(values, " ;; ") {
			planted[class]++
			if where := findLeak(out, value); where != "" {
				t.Errorf("line %d: %q leaked (%s)\n  input  %s\n  output %s", n+1, value, where, text, out)
			}
		}
	}
	all := 0
	for _, n := range planted {
		all += n
	}
	for _, want := range []string{"secret", "ip", "host", "email", "user", "identity", "service", "router", "id", "fingerprint", "path", "node", "pod", "namespace"} {
		if planted[want] == 0 {
			t.Errorf("no %s is planted", want)
		}
	}
	if all < 120 {
		t.Errorf("only %d values are planted", all)
	}
	t.Logf("%d values: %v", all, planted)
}
