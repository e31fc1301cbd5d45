package ruletest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// An answer about a single host omits the host from "HOST, QUALIFIER", so the qualifier must be able to open a
// sentence, as "as root" does. Anything else would be printed after "On".
func TestPack_RunOnQualifiersStandAlone(t *testing.T) {
	names, err := filepath.Glob("../../pack/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	qualified, n := regexp.MustCompile(`(?m)^ +run-on: ['"]?(?:the |this |\{)[^\n]*?, (.*)$`), 0
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range qualified.FindAllStringSubmatch(string(data), -1) {
			n++
			if (diagnosis.Step{Machine: m[1]}).Location() != m[1] {
				t.Errorf("%s: the qualifier does not start with a preposition: %s", name, strings.TrimSpace(m[0]))
			}
		}
	}
	if n == 0 {
		t.Error("no run-on has a qualifier")
	}
}
