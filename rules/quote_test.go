package rules

import (
	"fmt"
	"iter"
	"strings"
	"testing"
)

// loadBothWays loads a user's file on top of a pack, from its YAML and from its compiled form.
func loadBothWays(t *testing.T, pack, site string) iter.Seq2[*Set, error] {
	files := []File{{Name: "pack.yaml", Text: pack, Builtin: true}, {Name: "site.yaml", Text: site}}
	alone, err := Load(files[:1], nil)
	if err != nil {
		t.Fatal(err)
	}
	return func(yield func(*Set, error) bool) {
		if yield(Load(files, nil)) {
			yield(LoadCompiled(string(alone.Compile("sum")), "sum", files[1:], nil))
		}
	}
}

func TestLoad_Quotes(t *testing.T) {
	const pack = `version: 1
signatures:
  - id: up
    title: Up
    category: site
    severity: info
    texts: [{text: "sensor[%s] isn't down", quote: up}, {text: 'sensor is back: %s', quote: up}, sensor is calibrated]
`
	for advice, want := range map[string]string{
		"Wait for `{quote:up}`.": "Wait for `sensor[NAME] isn't down` or `sensor is back`.",
		"grep -E '{quote:up}'":   `grep -E 'sensor\[.*\] isn.t down|sensor is back'`,
		"`{quote:down}`":         `unknown quote "down"`,
	} {
		site := fmt.Sprintf("signatures: [{id: up, title: %q}]", advice)
		for set, err := range loadBothWays(t, pack, site) {
			got := fmt.Sprint(err)
			if err == nil {
				got = set.Signature("up").Title
			}
			if !strings.Contains(got, want) {
				t.Errorf("%s: got %s, want %s", advice, got, want)
			}
		}
	}
}
