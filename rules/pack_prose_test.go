package rules

import (
	"regexp"
	"slices"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/testscope"
)

var recipeInProse = regexp.MustCompile("(rules\\s+show\\s+|`)recipe-[\\w-]+")

// keysWithPointers may name a recipe. The planner includes the one in a command, and no plan prints the others.
var keysWithPointers = []string{"command", "instead", "see-also", "summary"}

// Prose cannot pass an incident's nodes and version to a recipe, or withhold a destructive one.
func TestPack_ProseDoesNotPointToRecipe(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for name, document := range parsePack(t) {
		checkNoPointers(t, name, document)
	}
}

func checkNoPointers(t *testing.T, file string, n *yaml.Node) {
	t.Helper()
	if found := recipeInProse.FindString(n.Value); found != "" {
		t.Errorf("%s:%d: %q is in prose; make it a step's command, or state the fact", file, n.Line, found)
	}

	for i, child := range n.Content {
		isValue := n.Kind == yaml.MappingNode && i%2 == 1
		if !isValue || !slices.Contains(keysWithPointers, n.Content[i-1].Value) {
			checkNoPointers(t, file, child)
		}
	}
}
