package rules

import (
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A pattern cannot tell a certificate from a private key, or a file on the host from one in a volume.
func TestPack_CallsActionsByName(t *testing.T) {
	t.Parallel()
	set := loadPack(t)
	for name, document := range parsePack(t) {
		if name == "../rules.yaml" { // users add their own rules there
			continue
		}
		for _, command := range commandsOfRules(document) {
			if pattern := patternFor(set, command.Value); pattern != "" {
				t.Errorf("%s:%d: %q relies on %s; call an action", name, command.Line, command.Value, pattern)
			}
		}
	}
}

func TestFormerCommands_StillAdapt(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"sudo systemctl restart ziti-router": "being taken for @restart",
		"sudo systemctl edit ziti-router":    "a note for docker",
		"@on-host sudo rmdir /srv/empty":     "",
	} {
		if got := patternFor(loadPack(t), script); got != want {
			t.Errorf("%q relies on %q, want %q", script, got, want)
		}
	}
}

// commandsOfRules returns the commands below a node, except those that define an action.
func commandsOfRules(n *yaml.Node) (commands []*yaml.Node) {
	for i, child := range n.Content {
		key := ""
		if n.Kind == yaml.MappingNode && i%2 == 1 {
			key = n.Content[i-1].Value
		}

		if key == "command" {
			commands = append(commands, child)
		} else if !slices.Contains([]string{"actions", "installations"}, key) {
			commands = append(commands, commandsOfRules(child)...)
		}
	}
	return commands
}

// patternFor describes the pattern that adapts a script to a container, or returns "".
func patternFor(set *Set, script string) string {
	var st diagnosis.Step
	set.FillCommand(&st, script, noValues, &LineContext{})
	for simple := range fill.SimpleCommands(strings.ReplaceAll(st.Script, "{", hiddenBrace)) {
		if call := set.spelledOutCall(simple); call != nil {
			return "being taken for @" + call.name
		}
	}

	for _, id := range []string{"docker", "kubernetes"} {
		in, _ := set.InstallationDetector().ByID(id)
		if adapted, needed := in.AdaptStep(st, ""); needed && in.NoteFor(st, adapted).Match != "" {
			return "a note for " + id
		}
	}
	return ""
}
