package rules

import (
	"strings"
	"testing"
)

func TestLoad_CitesBreakingChange(t *testing.T) {
	const table = "clues: {breaking-changes: [{name: doors, from: <1.4, program: router, summary: Doors moved.}]}"

	for _, c := range []struct{ name, citation, want string }{
		{"summary", "{change:doors}", "Doors moved."},
		{"versions", "{change:doors.before} {change:doors.since}", "<v1.4 >=v1.4"},
		{"unknown row", "{change:door}", ""},
		{"unknown part", "{change:doors.after}", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			recipe := "recipes: [{id: recipe-a, title: '" + c.citation + "', steps: [{do: Wait.}]}]"

			set, err := Load([]File{{Name: "a.yaml", Text: recipe}, {Name: "b.yaml", Text: table}}, nil)

			switch {
			case c.want == "":
				if err == nil || !strings.Contains(err.Error(), "supplies "+c.citation) {
					t.Errorf("error %v does not name the citation", err)
				}
			case err != nil:
				t.Fatal(err)
			case set.Recipe("recipe-a").Title != c.want:
				t.Errorf("got %q, want %q", set.Recipe("recipe-a").Title, c.want)
			}
		})
	}
}
