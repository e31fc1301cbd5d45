package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/fact"
	"zlog/internal/pipeline/decide"
	"zlog/internal/pipeline/decide/describe"
	"zlog/rules/export"
)

var fence = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")

// checkPage fails unless the page at path has the text want. With -update, it writes want instead.
func checkPage(t *testing.T, path, want string) {
	t.Helper()
	if readText(t, path) == want {
		return
	}
	if !*updateScripts {
		t.Fatalf("%s is out of date; run go test ./e2e -run Docs -update and review the diff", path)
	}
	saveFile(t, path, want)
}

func saveFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// replayPage follows a page in the current directory and returns it with the actual output in its console blocks.
// A block in a language that is listed in files is saved under that name.
func replayPage(t *testing.T, page string, files map[string]string) string {
	t.Helper()
	return fence.ReplaceAllStringFunc(page, func(block string) string {
		m := fence.FindStringSubmatch(block)
		if name := files[m[1]]; name != "" {
			saveFile(t, name, m[2])
		}
		if m[1] != "console" {
			return block
		}
		prompt, _, _ := strings.Cut(m[2], "\n")
		args, target, redirected := strings.Cut(strings.TrimPrefix(prompt, "$ zlog "), " > ")
		_, out, errOut := zlogtest.Run(t, "", strings.Fields(args)...)
		if redirected {
			saveFile(t, target, out)
			out = ""
		}
		return "```console\n" + prompt + "\n" + out + errOut + "```"
	})
}

func TestRuleDocs_Tutorial(t *testing.T) {
	path, err := filepath.Abs("docs/first-rule.md")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	checkPage(t, path, replayPage(t, readText(t, path), map[string]string{"json": "ctrl1.log", "yaml": "zlog.rules.yaml"}))
	if code, out, _ := zlogtest.Run(t, "", "ctrl1.log"); code != 1 || !strings.Contains(out, "site-upload-quota") {
		t.Errorf("after the tutorial: exit %d\n%s", code, out)
	}
}

func TestRuleDocs_ReferenceExamples(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	seen := map[string]int{}
	for i, m := range fence.FindAllStringSubmatch(readText(t, "docs/rules.md"), -1) {
		seen[m[1]]++
		switch m[1] {
		case "yaml":
			t.Run(fmt.Sprint("example ", i+1), func(t *testing.T) {
				file := filepath.Join(t.TempDir(), "zlog.rules.yaml")
				saveFile(t, file, m[2])
				if code, out, errOut := zlogtest.Run(t, "", "rules", "test", file); code != 0 || errOut != "" {
					t.Errorf("exit %d\n%s%s", code, out, errOut)
				}
			})
		case "zlogignore":
			if err := (&diagnosis.Accepted{}).AddIgnoreFile(".zlogignore", m[2], nil); err != nil {
				t.Error(err)
			}
		}
	}
	if seen["yaml"] < 5 || seen["zlogignore"] != 1 {
		t.Errorf("examples: %v", seen)
	}
}

func TestRuleDocs_ReferenceListsEffects(t *testing.T) {
	t.Parallel()
	_, section, _ := strings.Cut(readText(t, "docs/design/pack.md"), "# Effects\n")
	section, _, _ = strings.Cut(section, "\n#")
	_, table, _ := strings.Cut(section, "\n|")
	var got, want []string
	for _, m := range regexp.MustCompile("`([a-z-]+)`").FindAllStringSubmatch(table, -1) {
		got = append(got, m[1])
	}
	for _, s := range zlogtest.Rules(t).Signatures {
		if s.Effect != "" {
			want = append(want, string(s.Effect))
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if want = slices.Compact(want); !slices.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}

func TestRuleDocs_Facts(t *testing.T) {
	t.Parallel()
	const path, header = "docs/design/facts.md", "| Fact | Condition | Captures |\n| --- | --- | --- |\n"
	before, rest, _ := strings.Cut(readText(t, path), header)
	_, after, _ := strings.Cut(rest, "\n\n")
	table := header
	for _, f := range fact.All() {
		var captures []string
		for _, c := range f.Captures {
			text := "`" + c.Name + "`"
			for _, vocabulary := range c.Words {
				text += " (" + strings.Join(vocabulary.Words, ", ") + ")"
			}
			captures = append(captures, text)
		}
		table += fmt.Sprintf("| `%s` | %s | %s |\n", f.Name, f.Says, strings.Join(captures, ", "))
	}
	checkPage(t, path, before+table+"\n"+after)
}

func TestRuleDocs_Placeholders(t *testing.T) {
	t.Parallel()
	const path = "docs/design/placeholders.md"
	page, _, _ := strings.Cut(readText(t, path), "\n## ")
	for _, ref := range append(decide.Placeholders(), describe.FaultPlaceholders()) {
		page += "\n## " + ref.Context + "\n\n| Placeholder | Value |\n| --- | --- |\n"
		for _, entry := range ref.Entries {
			page += fmt.Sprintf("| `{%s}` | %s |\n", entry.Name, entry.Says)
		}
	}
	checkPage(t, path, page)
}

func TestRuleDocs_Export(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	set := zlogtest.Rules(t)
	signatures := 0
	for _, sig := range set.Signatures {
		if exportSignature(t, set, export.Options{To: "logql"}, sig.ID) != nil {
			signatures++
		}
	}
	diagnoses := 0
	for _, dg := range set.Diagnoses {
		only := func(kind, id string) bool { return kind == "diagnosis" && id == dg.ID }
		_, losses, err := export.Write(set, export.Options{To: "logql", Skip: true}, only)
		if err == nil && len(losses) == 0 {
			diagnoses++
		}
	}
	const path = "docs/rules-export.md"
	if signatures < len(set.Signatures)*4/5 || diagnoses == 0 || diagnoses > len(set.Diagnoses)/5 {
		t.Errorf("%s says that most signatures and few diagnoses can be exported, but it is %d of %d and %d of %d",
			path, signatures, len(set.Signatures), diagnoses, len(set.Diagnoses))
	}
	checkPage(t, path, replayPage(t, readText(t, path), nil))
}
