package e2e

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// markdownFiles returns the contents of the project's Markdown files by path.
func markdownFiles(t *testing.T) map[string]string {
	t.Helper()
	out := map[string]string{}
	walkProject(t, func(name string) {
		if filepath.Ext(name) == ".md" {
			out[name] = readText(t, name)
		}
	})
	if len(out) < 5 {
		t.Fatalf("only %d pages", len(out))
	}
	return out
}

func readText(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// The documentation cites tests as proof of its guarantees, so those tests must exist.
func TestDocs_CitedTestsExist(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	there := map[string]bool{}
	declared := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Benchmark)\w+)\(`)
	for _, file := range goFiles(t) {
		for _, m := range declared.FindAllStringSubmatch(readText(t, file), -1) {
			there[m[1]] = true
		}
	}
	named := regexp.MustCompile("`((?:Test|Fuzz|Benchmark)[A-Z]\\w*)`")
	for page, text := range markdownFiles(t) {
		for _, m := range named.FindAllStringSubmatch(text, -1) {
			if !there[m[1]] {
				t.Errorf("%s cites %s, which does not exist", page, m[1])
			}
		}
	}
}

func TestDocs_LinksResolve(t *testing.T) {
	t.Parallel()
	link := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	for page, text := range markdownFiles(t) {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target, _, _ := strings.Cut(m[1], "#")
			if target == "" || strings.Contains(target, "://") {
				continue
			}
			if _, err := fs.Stat(os.DirFS("."), filepath.ToSlash(filepath.Join(filepath.Dir(page), target))); err != nil {
				t.Errorf("%s: %v", page, err)
			}
		}
	}
}

// The direct dependencies in go.mod must be those that docs/design/dependencies.md lists.
func TestDocs_ListEveryDependency(t *testing.T) {
	t.Parallel()
	page := readText(t, filepath.Join("docs", "design", "dependencies.md"))
	asked := map[string]bool{}
	for _, m := range regexp.MustCompile(`(?m)^(?:require )?\t?([a-z0-9.-]+\.[a-z]+/\S+) v\S+( // indirect)?$`).FindAllStringSubmatch(readText(t, "go.mod"), -1) {
		if m[2] == "" {
			asked[m[1]] = true
		}
	}
	if len(asked) < 3 {
		t.Fatalf("only %d modules in go.mod", len(asked))
	}
	for module := range asked {
		if !strings.Contains(page, "| `"+module+"` |") {
			t.Errorf("%s is in go.mod but not in docs/design/dependencies.md", module)
		}
	}
	for _, m := range regexp.MustCompile("(?m)^\\| `([^`]+)` \\|").FindAllStringSubmatch(page, -1) {
		if !asked[m[1]] {
			t.Errorf("docs/design/dependencies.md lists %s, which is not a direct dependency in go.mod", m[1])
		}
	}
}
