package rules

import (
	"slices"
	"testing"
)

const recipeRules = `
recipes:
  - id: take-out
    steps:
      - {do: "Take {node|the node} out.", command: "cluster remove {id|its id}", machine: "not on {node|it}", danger: "{id} must be right", versions: ">=1.2"}
      - {recipe: look, with: {what: "{node}"}}
  - id: look
    steps: {do: "Look at {what|it} and {id|its id}."}
diagnoses:
  - id: gone
    title: Gone
    kind: fault
    severity: error
    summary: gone
    cause: gone
    remedy:
      - {do: "First."}
      - {recipe: take-out, versions: "<2.0", with: {id: "{node.id}"}}
      - {recipe: look, with: {what: "{node}", id: "tls:{node}:1"}}
    when:
      - {confidence: certain, steps: [{see: fact:killed, on: node}]}
`

func TestSteps_ExpandsRecipes(t *testing.T) {
	s, err := Load([]File{{Name: "x.yaml", Text: recipeRules}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, st := range s.Steps(s.Diagnosis("gone").Remedy.Get(), func(name string) string {
		return map[string]string{"node": "ctrl1", "node.id": "id-1"}[name]
	}, LineContext{}) {
		got = append(got, st.Do+"|"+st.Command+"|"+st.Machine+"|"+st.Danger+"|"+st.Versions)
	}
	want := []string{
		"First.||||",
		// the recipe was not given the node
		"Take the node out.|cluster remove id-1|not on it|id-1 must be right|>=1.2 <2.0",
		"Look at it and its id.||||<2.0",
		"Look at ctrl1 and tls:ctrl1:1.||||",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}
