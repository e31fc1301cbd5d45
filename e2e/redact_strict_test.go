package e2e

import (
	"io/fs"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/share/redact"
)

// Strict redaction removes unknown words, but must leave the messages that rules match unchanged.
func TestRedact_StrictKeepsPackTexts(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	data, err := fs.ReadFile(zlogtest.Pack, "pack/redaction/statements.txt")
	if err != nil {
		t.Fatal(err)
	}
	known, err := redact.LoadStatements("statements.txt", data)
	if err != nil {
		t.Fatal(err)
	}
	r, err := redact.New(redact.Strict, known)
	if err != nil {
		t.Fatal(err)
	}
	files, err := fs.Glob(zlogtest.Pack, "pack/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	texts := 0
	for _, name := range files {
		data, err := fs.ReadFile(zlogtest.Pack, name)
		if err != nil {
			t.Fatal(err)
		}
		var doc struct {
			Signatures []struct {
				ID    string `yaml:"id"`
				Texts []any  `yaml:"texts"`
			} `yaml:"signatures"`
		}
		if err := yaml.Unmarshal(data, &doc); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for _, sig := range doc.Signatures {
			for _, x := range sig.Texts {
				text, ok := x.(string)
				if !ok || strings.Contains(text, "%") || strings.Contains(text, "/") {
					continue
				}
				texts++
				line := `{"file":"a/b.go:1","level":"error","msg":"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(text) + `","time":"x"}`
				if got := r.RedactText(line); got != line {
					t.Errorf("%s: %s\nbecomes %s", sig.ID, line, got)
				}
			}
		}
	}
	if texts < 500 {
		t.Errorf("only %d texts", texts)
	}
}
