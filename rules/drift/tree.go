package drift

import (
	"fmt"
	"io/fs"
	"os"
	"path"

	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A Tree holds the strings and log calls in one or more source directories.
type Tree struct {
	files    []string // relative to their directories
	modules  []string // Go modules, without a suffix such as /v2
	strings  []sourceString
	symbols  []sourceString // Go files and functions, as the file and func fields name them
	messages []message
}

// A Location is a line of a source file.
type Location struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

func (l Location) String() string { return fmt.Sprintf("%s:%d", l.File, l.Line) }

// wildcard stands for a variable part of a sourceString, whatever the language's syntax for it.
const wildcard = "\x00"

// A sourceString is a string constant, a format string or a line of a script.
type sourceString struct {
	text string
	at   Location
}

// A message is a call that logs a warning or worse.
type message struct {
	sourceString
	level    event.Level
	file     string // as the log names it
	function string // as the log names it
	isC      bool
}

// testDir matches the directories of tests and examples, whose messages no deployed program logs.
var testDir = textutil.LazyRegexp(
	`(?i)^(\w*[_.]|ziti|boltz)?tests?$|^testdata$|(^|[-_])(sample|example)s?($|[-_])|^(acceptance|bench|fuzzy)$`)

// testFile matches the names of test files.
var testFile = textutil.LazyRegexp(`(^|[-_.])test(s|ing)?[-_.]`)

// ReadTree reads the Go, C, shell and Helm source in dirs, except tests and examples. It calls warn for each Go file
// that has a syntax error, and uses as much of that file as it can.
func ReadTree(dirs []string, warn func(error)) (*Tree, error) {
	t := &Tree{}
	for _, dir := range dirs {
		before := len(t.files)
		if err := t.addDir(dir, warn); err != nil {
			return nil, err
		}
		if len(t.files) == before {
			return nil, fmt.Errorf("no Go, C, shell or Helm source in %s", dir)
		}
	}
	return t, nil
}

func (t *Tree) addDir(dir string, warn func(error)) error {
	if info, err := os.Stat(dir); err != nil {
		return err
	} else if !info.IsDir() {
		return fmt.Errorf("%s is not a directory", dir)
	}

	var cFiles []cFile
	root := os.DirFS(dir)
	module := ""
	if data, err := fs.ReadFile(root, "go.mod"); err == nil {
		module = modulePath(string(data))
	}

	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		base := entry.Name()
		if entry.IsDir() && isIgnoredDir(base) {
			return fs.SkipDir
		}
		lang := languageOf(name)
		if lang == noLanguage || !entry.Type().IsRegular() || testFile().MatchString(base) {
			return nil
		}

		data, err := fs.ReadFile(root, name)
		if err != nil {
			return err
		}
		switch src := string(data); lang {
		case goModule:
			if m := repositoryOf(modulePath(src)); m != "" && !slices.Contains(t.modules, m) {
				t.modules = append(t.modules, m)
			}
			return nil
		case goLanguage:
			if err := t.addGo(module, name, src); err != nil {
				warn(err)
			}
		case cLanguage:
			cFiles = append(cFiles, cFile{name, scanC(src)})
		case scriptLanguage:
			t.addScript(name, src)
		}
		t.files = append(t.files, name)
		return nil
	})
	if err != nil {
		return fmt.Errorf("read %s: %w", dir, err)
	}

	t.addC(cFiles)
	return nil
}

// isIgnoredDir reports whether a directory is hidden, or holds dependencies or tests rather than the product's source.
func isIgnoredDir(name string) bool {
	return name[0] == '.' || name == "node_modules" || testDir().MatchString(name)
}

type language int

const (
	noLanguage language = iota
	goModule
	goLanguage
	cLanguage
	scriptLanguage // a shell script or a Helm template
)

func languageOf(name string) language {
	if path.Base(name) == "go.mod" {
		return goModule
	}
	switch path.Ext(name) {
	case ".go":
		return goLanguage
	case ".c", ".h", ".cpp", ".m":
		return cLanguage
	case ".sh", ".bash", ".tpl":
		return scriptLanguage
	case ".yaml", ".yml", ".txt":
		if strings.Contains("/"+name, "/templates/") {
			return scriptLanguage
		}
	case ".in": // a template that CMake fills in, such as install.sh.in
		if languageOf(strings.TrimSuffix(name, ".in")) == scriptLanguage {
			return scriptLanguage
		}
	}
	return noLanguage
}

// modulePath returns the module path that a go.mod file declares, or "".
func modulePath(goMod string) string {
	for line := range strings.Lines(goMod) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "module" {
			return strings.Trim(words[1], `"`)
		}
	}
	return ""
}

// repositoryOf returns the first three elements of a Go path without a version, such as "github.com/hashicorp/raft".
func repositoryOf(goPath string) string {
	parts := strings.Split(goPath, "/")
	repository, _, _ := strings.Cut(strings.Join(parts[:min(len(parts), 3)], "/"), "@")
	return repository
}

// scriptVariable matches an expansion in a shell script or an action in a Helm template.
var scriptVariable = textutil.LazyRegexp(`\{\{[^"]*?\}\}|\$\{[^}]*\}|\$\([^)]*\)|\$[\w@*?]+`)

// addScript adds each line of a script that is not a comment. Scripts print through functions of their own and through
// here-documents, so any line may be output.
func (t *Tree) addScript(name, src string) {
	for i, line := range strings.Split(src, "\n") {
		line = strings.TrimSpace(line)
		if line != "" && line[0] != '#' {
			line = strings.ReplaceAll(scriptVariable().ReplaceAllString(line, wildcard), `\"`, `"`)
			t.strings = append(t.strings, sourceString{replaceVerbs(line, goVerb()), Location{name, i + 1}})
		}
	}
}
