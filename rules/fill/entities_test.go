package fill_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/rules/fill"
)

func TestCommandFor(t *testing.T) {
	known := func(entity fill.Entity, _, value string) fill.Known {
		switch {
		case value == "gw (a.log)":
			return fill.Known{}
		case entity == fill.NoEntity, entity == fill.Service && value == "out":
			return fill.Known{Name: value}
		}
		return map[string]fill.Known{
			"identity": {Name: "anna"}, "pod2": {ID: "r2"}, "s1": {ID: "s1"}, "r3": {Name: "er3", ID: "r3"},
		}[value]
	}

	for _, c := range []struct {
		command, value, want string
		withheld             fill.Entity
	}{
		{"ziti edge create identity {v|it}", "out", `ziti edge create identity "${MY_V:?it}"`, fill.Identity},
		{"ziti edge create identity {v|it}", "pod2", `ziti edge create identity "${MY_V:?it}"`, fill.Identity},
		{"@cluster remove {v|it}", "out", `@cluster remove "${MY_V:?it}"`, fill.Member},
		{"ziti x {v}-all \\\n --identity-roles @{v}", "identity", "ziti x anna-all \\\n --identity-roles @anna", ""},
		{"ziti edge create terminator s {v}", "pod2", "ziti edge create terminator s r2", ""},
		{`ziti edge list edge-routers 'name="{v}"'`, "pod2", `ziti edge list edge-routers 'id="r2"'`, ""},
		{`ziti edge list edge-routers 'name="{v}"'`, "r3", `ziti edge list edge-routers 'name="er3"'`, ""},
		{`ziti edge list terminators 'service.name="{v}"'`, "s1", `ziti edge list terminators 'service="s1"'`, ""},
		{`ziti edge list services 'name="{v}" or id="{v}"'`, "s1", `ziti edge list services 'id="s1"'`, ""},
		{`ziti edge list services 'name="{v}"'`, "out", `ziti edge list services 'name="out"'`, ""},
		{"ziti edge list service configs {v}", "out", "ziti edge list service configs out", ""},
		{"ziti edge login -i {v|it}", "gw (a.log)", `ziti edge login -i "${MY_V:?it}"`, ""},
	} {
		got, withheld := fill.CommandFor(c.command, func(string) string { return c.value }, known)
		if got != c.want || withheld != c.withheld {
			t.Errorf("%s with %s: got %s, withholding %q", c.command, c.value, got, withheld)
		}
	}
}

// packTexts calls visit with each string in the pack, and its key.
func packTexts(t *testing.T, visit func(key, text string)) {
	t.Helper()
	var walk func(key string, n *yaml.Node)
	walk = func(key string, n *yaml.Node) {
		if n.Kind == yaml.ScalarNode {
			visit(key, n.Value)
		}
		for i, child := range n.Content {
			if n.Kind != yaml.MappingNode {
				walk(key, child)
			} else if i%2 == 1 {
				walk(n.Content[i-1].Value, child)
			}
		}
	}

	pack := os.DirFS("../..")
	files, _ := fs.Glob(pack, "pack/*/*.yaml")
	for _, file := range append(files, "rules.yaml") {
		var doc yaml.Node
		data, err := fs.ReadFile(pack, file)
		if err == nil {
			err = yaml.Unmarshal(data, &doc)
		}
		if err != nil {
			t.Fatal(err)
		}
		walk("", &doc)
	}
}

var (
	// nodePlaceholder matches the placeholders whose value may be what zlog calls a node. CommandFor does not go by
	// these names, so they check its list of places.
	nodePlaceholder = regexp.MustCompile(`(?:^|[.-])(?:identity|client|router|egress|ingress|node|nodes|voter|` +
		`subject|place|dialer|joiner)$|^dial\.(?:host|from|to)$|^node\.name$|^(?:away|member|node)\.id$|^\.?member-id$`)
	callsOpenZiti = regexp.MustCompile(`ziti (?:edge|fabric) |@cluster |@create-service-policy `)
	// localName matches the places where any word will do: a saved login, a file, a new policy and a flag's value.
	localName = regexp.MustCompile(` -i before\b|zlog compare .*|before\.json|expired-before|--voter=before`)
	codeSpan  = regexp.MustCompile("`ziti [^`]*`")
)

func TestCommandFor_PackNeverTakesFileForNode(t *testing.T) {
	value := func(name string) string {
		if nodePlaceholder.MatchString(name) {
			return "before"
		}
		return ""
	}
	onlyFile := func(entity fill.Entity, _, value string) fill.Known {
		if entity == fill.NoEntity {
			return fill.Known{Name: value}
		}
		return fill.Known{}
	}

	asked := 0
	packTexts(t, func(key, text string) {
		for _, quoted := range codeSpan.FindAllString(text, -1) { // prose does not pass through CommandFor
			if key != "command" && fill.Prose(quoted, value) != fill.General(quoted) {
				t.Errorf("a sentence names a node in %s", quoted)
			}
		}
		if key != "command" || !callsOpenZiti.MatchString(text) {
			return
		}

		got, withheld := fill.CommandFor(text, value, onlyFile)
		if withheld != fill.NoEntity {
			asked++
		}
		if strings.Count(localName.ReplaceAllString(got, ""), "before") > strings.Count(text, "before") {
			t.Errorf("the name of a file enters %s", got)
		}
	})
	if asked < 100 {
		t.Errorf("only %d commands ask for a name", asked)
	}
}

func TestCommandFor_PackNeverFiltersNamesByID(t *testing.T) {
	onlyID := func(_ fill.Entity, _, value string) fill.Known { return fill.Known{ID: value} }
	byName := regexp.MustCompile(`(?:(?:identities|routers|services) [^|;]*|service\.)name="ID7"`)

	filters := 0
	packTexts(t, func(key, text string) {
		if key != "command" || !strings.Contains(text, `name="{`) {
			return
		}
		filters++
		if got, _ := fill.CommandFor(text, func(string) string { return "ID7" }, onlyID); byName.MatchString(got) {
			t.Errorf("an ID fills a filter on names: %s", got)
		}
	})
	if filters < 30 {
		t.Errorf("only %d commands filter by name", filters)
	}
}
