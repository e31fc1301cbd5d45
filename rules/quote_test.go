package rules

import (
	"fmt"
	"strings"
	"testing"
)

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
		loaded, err := Load([]File{{Name: "pack.yaml", Text: pack}}, nil)
		if err != nil {
			t.Fatal(err)
		}
		loaded.Signatures = nil // as in a compiled pack
		site := File{Name: "site.yaml", Text: fmt.Sprintf("version: 1\nsignatures: [{id: up, title: %q}]", advice)}
		for before, files := range map[*Set][]File{newSet(): {{Name: "pack.yaml", Text: pack}, site}, loaded: {site}} {
			set, err := before.load(files, nil)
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
