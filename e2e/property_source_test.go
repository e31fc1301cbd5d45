package e2e

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// genericTexts lists texts that rules match but that OpenZiti does not write, each with its origin.
var genericTexts = map[string]string{
	"connection refused":       "the operating system",
	"runtime: out of memory":   "the Go runtime, in a crash dump",
	"unexpected fault address": "the Go runtime, at the start of a crash dump",
	"egmentation fault":        "a shell, about its child",
	"llegal instruction":       "a shell, about its child",
	"ziti-controller":          "the usual service name",
}

// isInProduct reports whether a Go file is compiled into zlog. The simulators in lab are modules of their own.
func isInProduct(file string) bool {
	isTest := strings.HasSuffix(file, "_test.go") || strings.HasPrefix(file, "e2e/")
	return !isTest && !strings.HasPrefix(file, "lab/")
}

// OpenZiti's log texts belong in the pack. Go code must refer to them by signature or effect.
func TestSource_HasNoOpenZitiLogTexts(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	texts := signatureTexts(t)
	if len(texts) < 100 {
		t.Fatalf("only %d texts in the rules", len(texts))
	}
	for _, file := range goFiles(t) {
		if !isInProduct(file) {
			continue
		}
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, file, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			lit, ok := n.(*ast.BasicLit)
			if !ok || lit.Kind != token.STRING {
				return true
			}
			value := unquote(t, lit.Value)
			for _, text := range texts {
				if strings.Contains(value, text) {
					t.Errorf("%s: a rule matches %q; refer to its signature or effect instead", set.Position(lit.Pos()), text)
				}
			}
			return true
		})
	}
}

// An effect compared with a string literal would compile even if the literal were misspelled.
func TestSource_EffectsUseConstants(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	seen := 0
	effects := func(e ast.Expr) bool {
		sel, ok := e.(*ast.SelectorExpr)
		return ok && sel.Sel.Name == "Effect"
	}
	for _, file := range goFiles(t) {
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, file, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		look := func(e ast.Expr) {
			seen++
			if lit, ok := e.(*ast.BasicLit); ok && lit.Value != `""` {
				t.Errorf("%s: use an effect constant instead of %s", set.Position(lit.Pos()), lit.Value)
			}
		}
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BinaryExpr:
				if effects(n.X) {
					look(n.Y)
				}
			case *ast.SwitchStmt:
				for _, c := range n.Body.List {
					if n.Tag != nil && effects(n.Tag) {
						for _, e := range c.(*ast.CaseClause).List {
							look(e)
						}
					}
				}
			}
			return true
		})
	}
	if seen < 50 {
		t.Errorf("only %d comparisons of effects were found", seen)
	}
}

// signatureTexts returns the texts of at least 15 bytes that the built-in signatures match.
func signatureTexts(t *testing.T) []string {
	files, err := fs.Glob(zlogtest.Pack, "pack/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, name := range append(files, "rules.yaml") {
		data, err := fs.ReadFile(zlogtest.Pack, name)
		if err != nil {
			t.Fatal(err)
		}
		var doc struct {
			Signatures []struct {
				When []map[string]any `yaml:"when"`
			} `yaml:"signatures"`
		}
		if err := yaml.Unmarshal(data, &doc); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for _, sig := range doc.Signatures {
			for _, test := range sig.When {
				for _, want := range test {
					collectTexts(want, seen)
				}
			}
		}
	}
	var out []string
	for text := range seen {
		out = append(out, text)
	}
	sort.Strings(out)
	return out
}

// collectTexts adds the literal operands of a field condition to into. It skips regular expressions.
func collectTexts(want any, into map[string]bool) {
	switch w := want.(type) {
	case string:
		if len(w) >= 15 && genericTexts[w] == "" {
			into[w] = true
		}
	case []any:
		for _, x := range w {
			collectTexts(x, into)
		}
	case map[string]any:
		for op, x := range w {
			if op != "regex" {
				collectTexts(x, into)
			}
		}
	}
}

// Paths on a developer's machine must not be published.
func TestSource_HasNoLocalPaths(t *testing.T) {
	t.Parallel()
	place := regexp.MustCompile(`(^|[^A-Za-z0-9_])/(tmp|root|work|farm)/[A-Za-z0-9_]`)
	walkProject(t, func(name string) {
		data, err := os.ReadFile(name)
		if err != nil || name == ".git" || !utf8.Valid(data) || bytes.IndexByte(data, 0) >= 0 {
			return // a binary file, or a worktree's link to its repository
		}
		for i, line := range strings.Split(string(data), "\n") {
			if strings.Contains(line, "/") && place.MatchString(line) {
				t.Errorf("%s:%d: %s", name, i+1, strings.TrimSpace(line))
			}
		}
	})
}

// goFiles returns every Go file in the module, including tests.
func goFiles(t *testing.T) []string {
	t.Helper()
	var out []string
	walkProject(t, func(name string) {
		if strings.HasSuffix(name, ".go") {
			out = append(out, filepath.ToSlash(name))
		}
	})
	if len(out) < 10 {
		t.Fatalf("only %d Go files found", len(out))
	}
	return out
}

// walkProject visits the project's files, except for test data and build output.
func walkProject(t *testing.T, visit func(name string)) {
	t.Helper()
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "testdata" || d.Name() == ".git" || name == "dist"):
			return filepath.SkipDir
		case d.Type().IsRegular() && d.Name() != "go.sum" && name != "zlog":
			visit(name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func unquote(t *testing.T, lit string) string {
	t.Helper()
	s, err := strconv.Unquote(lit)
	if err != nil {
		t.Fatalf("%s: %v", lit, err)
	}
	return s
}
