package rules

import (
	"slices"
	"testing"
)

func TestSteps_RecipeSeesPartsOfItsArguments(t *testing.T) {
	set, err := Load([]File{{Name: "site.yaml", Text: `version: 1
recipes:
  - id: site-outer
    title: Outer
    steps: [{recipe: site-inner, with: {node: '{host|the host}'}}]
  - id: site-inner
    title: Inner
    steps:
      - {do: 'Start {node}.', if: {known: node.stopped}}
      - {do: 'Check {node}.', if: {unknown: node.stopped}}
      - {do: 'Move {dir,node.datadir|the directory}.'}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}

	values := map[string]string{
		"a": "ctrl1", "a.stopped": "ctrl1", "a.datadir": "/srv/1", "b": "ctrl2", "dir": "/other", "node.stopped": "other",
	}
	tests := map[string][]string{
		"{a}":       {"Start ctrl1.", "Move /srv/1."},
		"{c,a}":     {"Start ctrl1.", "Move /srv/1."},
		"{b}":       {"Check ctrl2.", "Move the directory."},
		"{c}":       {"Check the host.", "Move the directory."},
		"some node": {"Check some node.", "Move the directory."},
	}

	for argument, want := range tests {
		t.Run(argument, func(t *testing.T) {
			var got []string
			list := []RemediationStep{{Recipe: "site-outer", With: Terms{{"host", argument}}}}
			for _, st := range set.Steps(list, func(name string) string { return values[name] }, LineContext{}) {
				got = append(got, st.Do)
			}

			if !slices.Equal(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestPossibleVersions(t *testing.T) {
	set := &Set{clues: clues{Versions: Terms{{"<1.2", "old"}, {">=1.2.1", "newer"}, {"<2.0", "v1"}}}}
	for _, c := range []struct {
		reported         string
		lines            []string
		versions         string
		overlaps, covers bool
	}{
		{"v1.6.8", []string{"old"}, ">=1.4 <2.0", true, true},
		{"v2.0.3", nil, "<=2.0.2", false, false},
		{"v0.0.0", []string{"old"}, "<1.2.1", true, true},
		{"v0.0.0", []string{"old"}, ">=1.2", false, false},
		{"", []string{"newer", "v1"}, ">=1.4", true, false},
		{"", []string{"newer", "v1"}, ">1.2 <2.0", true, true},
		{"", []string{"old", "newer"}, "<1.2", true, false}, // it was upgraded
		{"", nil, "", true, true},
	} {
		r, _ := ParseVersionRange(c.versions)
		possible := set.PossibleVersions(c.reported, c.lines)
		if r.Overlaps(possible) != c.overlaps || r.Covers(possible) != c.covers {
			t.Errorf("%+v: overlaps %v, covers %v", c, r.Overlaps(possible), r.Covers(possible))
		}
	}
}
