package redact

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"go.yaml.in/yaml/v4"
)

var packStatements = sync.OnceValues(func() (*Config, error) {
	name := filepath.Join("..", "..", "..", "pack", "redaction", "statements.txt")
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return LoadStatements(name, data)
})

// mustLoadStatements returns the log statements of the built-in rule pack.
func mustLoadStatements(t testing.TB) *Config {
	t.Helper()
	c, err := packStatements()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Every rule text with placeholders needs an entry in statements.txt, which says whether each value is private.
func TestStatements_CoverAllRuleTexts(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("..", "..", "..", "pack", "*", "*.yaml"))
	if err != nil || len(files) < 20 {
		t.Fatal(files, err)
	}
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	gap, n := regexp.MustCompile(`%[a-z]`), 0
	for _, name := range files {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var file struct {
			Signatures []struct{ Texts []yaml.Node }
		}
		if err := yaml.Unmarshal(data, &file); err != nil {
			t.Fatal(err)
		}
		for _, sig := range file.Signatures {
			for _, text := range sig.Texts {
				s := text.Value
				for i := 0; i+1 < len(text.Content); i += 2 {
					if text.Content[i].Value == "text" {
						s = text.Content[i+1].Value
					}
				}
				if !gap.MatchString(s) {
					continue
				}
				s = strings.TrimSpace(gap.ReplaceAllString(s, "7"))
				if _, ok := r.appendMessage(nil, s, 0); !ok {
					_, s = r.appendSDKPrefix(nil, s, 0)
				}
				// too generic to tell from other programs' messages
				if _, ok := r.appendMessage(nil, s, 0); !ok && s != "7 error (7)" {
					t.Errorf("%s:%d: no statement in pack/redaction/statements.txt covers %q", name, text.Line, s)
				}
				n++
			}
		}
	}
	if n < 900 {
		t.Errorf("only %d texts were checked", n)
	}
}

// The diagnosis takes the identity's name from the end of this value, so the name needs an alias of its own.
func TestStatement_PathBeforeSlash(t *testing.T) {
	for value, want := range map[string]string{
		"/opt/quokka.json/quokka":           "/opt/name-1.json/name-1",
		"/opt/quokka.json//opt/quokka.json": "/opt/name-1.json//opt/name-1.json",
	} {
		got := redactLines(t, Standard, []string{"ztx[" + value + "] ext auth event received"})[0]
		if got != "ztx["+want+"] ext auth event received" {
			t.Errorf("%s: got %s, want %s", value, got, want)
		}
	}
}
