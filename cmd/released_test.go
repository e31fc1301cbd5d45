package cmd

import (
	"os"
	"strings"
	"testing"
)

// Every released command and flag must still exist, with the same shorthand and the same need for a value. Removing one
// from the list is a break, which belongs in CHANGELOG.md.
func TestReleased_Flags(t *testing.T) {
	t.Parallel()

	list, err := os.ReadFile("testdata/released-flags.txt")
	if err != nil {
		t.Fatal(err)
	}

	seen := 0
	for line := range strings.Lines(string(list)) {
		command, flags, _ := strings.Cut(line, ":")
		root := rootCommand(&env{})
		c, rest, err := root.Find(strings.Fields(command)[1:])
		if err != nil || len(rest) > 0 {
			t.Errorf("%s is gone: %v", command, err)
			continue
		}

		for word := range strings.FieldsSeq(flags) {
			word, without := strings.CutSuffix(word, "?")
			name, letter, _ := strings.Cut(word, "/")
			f := c.Flag(name)
			switch {
			case f == nil:
				t.Errorf("%s --%s is gone", command, name)
			case f.Shorthand != letter && letter != "":
				t.Errorf("%s -%s is no longer short for --%s", command, letter, name)
			case (f.NoOptDefVal != "") != without:
				t.Errorf("%s --%s: whether it takes a value has changed", command, name)
			}
			seen++
		}
	}

	if seen < 300 {
		t.Errorf("only %d flags", seen)
	}
}

// Every released rule ID must still resolve to a rule, because rule files, baselines and .zlogignore files use them.
// Entries are never removed from the list.
func TestReleased_RuleIDs(t *testing.T) {
	t.Parallel()
	list, err := os.ReadFile("testdata/released-ids.txt")
	if err != nil {
		t.Fatal(err)
	}
	set, seen := loadBuiltinRules(t), 0
	for id := range strings.FieldsSeq(string(list)) {
		if seen++; set.CurrentPatterns(id) == nil {
			t.Errorf("%s no longer resolves; list it as a former ID of its replacement", id)
		}
	}
	if seen < 1000 {
		t.Errorf("only %d ids", seen)
	}
}
