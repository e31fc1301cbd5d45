package fill_test

import (
	"regexp"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// asRead returns what people read if the value of every node's placeholder is the name of a router's file.
func asRead(template string) string {
	const name = "before" + diagnosis.NameMark
	r := &diagnosis.Result{
		Nodes: []diagnosis.Node{{Name: name, Kind: diagnosis.Router, Sources: []string{"before.txt"}, Unnamed: true}},
	}
	text := fill.Prose(template, func(placeholder string) string {
		if nodePlaceholder.MatchString(placeholder) || strings.Contains("leader others peers link.from link.to", placeholder) {
			return name
		}
		return "er1"
	})
	return diagnosis.ForPeople(r, diagnosis.Diagnosis{Summary: text}).Summary
}

func TestProse_FormsOfAFileName(t *testing.T) {
	for template, want := range map[string]string{
		"{node} stopped.":                       "The router in before.txt stopped.",
		"Router {node} and router {id} failed":  "The router in before.txt and router er1 failed",
		"Restart the edge router {node}.":       "Restart the edge router in before.txt.",
		"Why? {node} is the old router {node}.": "Why? The router in before.txt is the old router in before.txt.",
		"Routers {id} and {node} are down.":     "Routers er1 and before.txt are down.",
		"A router stopped ({nodes}).":           "A router stopped (before.txt).",
		"{node}'s disk is full.":                "before.txt's disk is full.",
		"Read {node}.log, or pod {node}.":       "Read before.log, or pod before.",
	} {
		if got := asRead(template); got != want {
			t.Errorf("%s: got %q, want %q", template, got, want)
		}
	}
}

func TestProse_PackReadsWellWithAFileName(t *testing.T) {
	garbled := regexp.MustCompile(`(?i)\b(?:the|an?|its|(?:controller|router|tunneler|client|node|member|voter|leader|` +
		`follower|peer|host|server|identity|identitie|instance|joiner|dialer)s?) the [\w -]+ in before\.txt`)

	named := 0
	packTexts(t, func(key, text string) {
		if key == "command" || !strings.Contains(text, "{") {
			return
		}
		got := asRead(text)
		named += strings.Count(got, "before.txt")
		if garbled.MatchString(got) {
			t.Errorf("%q reads %q", text, got)
		}
	})
	if named < 500 {
		t.Errorf("only %d sentences name the node", named)
	}
}
