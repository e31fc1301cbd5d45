package pack

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/fill"
)

const vocabularyFile = "e2e/pack/testdata/run-on.yaml"

// The words of a run-on decide which node a command is written for, so an edit for style could change the command.
func TestPack_RunOnIsInVocabulary(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	listed := loadVocabulary(t)
	used := runOnPhrases(pack)

	for _, phrase := range textutil.SortedKeys(used) {
		switch role := roleOf(t, pack, phrase); listed[phrase] {
		case role:
		case "":
			t.Errorf("%s: unknown run-on %q; use a phrase of %s, or add it there if %q is the role that you mean",
				used[phrase], phrase, vocabularyFile, role)
		default:
			t.Errorf("%q has the role %q, but %s lists it under %q", phrase, role, vocabularyFile, listed[phrase])
		}
	}

	for _, phrase := range textutil.SortedKeys(listed) {
		if used[phrase] == "" {
			t.Errorf("no step is run on %q; remove it from %s", phrase, vocabularyFile)
		}
	}
}

// loadVocabulary returns the role of each listed phrase.
func loadVocabulary(t *testing.T) map[string]string {
	t.Helper()
	data, err := os.ReadFile(vocabularyFile)
	if err != nil {
		t.Fatal(err)
	}
	var byRole map[string][]string
	if err := yaml.Unmarshal(data, &byRole); err != nil {
		t.Fatal(err)
	}

	roles := map[string]string{}
	for role, phrases := range byRole {
		for _, phrase := range phrases {
			if roles[phrase] != "" {
				t.Errorf("%s lists %q twice", vocabularyFile, phrase)
			}
			roles[phrase] = role
		}
	}
	return roles
}

// runOnPhrases returns each phrase that can be the host of a step, with a rule that has it. A placeholder counts as its
// fallback, or else as NODE.
func runOnPhrases(pack *rules.Set) map[string]string {
	lists := packStepLists(pack)
	for _, r := range pack.Recipes() {
		lists = append(lists, stepList{id: r.ID, steps: r.Prepare})
	}

	fallback := func(_, _, words string) string { return cmp.Or(words, "NODE") }
	phrases := map[string]string{}
	for _, list := range lists {
		for _, st := range list.steps {
			for _, host := range hostTemplates(pack, st) {
				phrases[fill.ReplacePlaceholders(host, fallback)] = list.id
			}
		}
	}
	return phrases
}

// hostTemplates returns the run-on of a step, and the values that it passes to the run-on of a recipe's steps.
func hostTemplates(pack *rules.Set, st rules.RemediationStep) (hosts []string) {
	if st.RunOn != "" {
		hosts = append(hosts, st.RunOn)
	}

	referred, _, _ := strings.Cut(strings.TrimPrefix(st.Command, diagnosis.ShowCommand), " ")
	recipe := pack.Recipe(cmp.Or(st.Recipe, referred))
	if recipe == nil || len(st.With) == 0 {
		return hosts
	}

	var names []string
	for _, inner := range slices.Concat(recipe.Prepare, recipe.Steps.Get()) {
		names = append(names, fill.Names(strings.Join(hostTemplates(pack, inner), " "))...)
	}
	for _, argument := range st.With {
		if argument.Value != "" && slices.Contains(names, argument.Name) {
			hosts = append(hosts, argument.Value)
		}
	}
	return hosts
}

// roleOf returns all that the patterns of installations.yaml infer from a phrase, as a key of the vocabulary.
func roleOf(t *testing.T, pack *rules.Set, phrase string) string {
	t.Helper()
	detector := pack.InstallationDetector()
	place, _ := fill.SplitRunOn(phrase)

	var roles []string
	if pack.MeansAffectedNode(place) {
		roles = append(roles, "affected")
	} else if kind := pack.RunOnKind(place); kind != "" {
		roles = append(roles, string(kind))
	}
	if _, selectsNode := detector.StepTargetKind("", phrase); len(roles) > 0 && !selectsNode {
		roles = append(roles, "name-only")
	}
	if detector.IsLocal(place) {
		roles = append(roles, "local")
	}

	linux, err := detector.ByID(rules.PackageInstallation)
	if err != nil {
		t.Fatal(err)
	}
	if _, needed := linux.AdaptStep(diagnosis.Step{Command: "true", Machine: phrase}, ""); !needed {
		roles = append(roles, "windows")
	}
	return cmp.Or(strings.Join(roles, " "), "none")
}
