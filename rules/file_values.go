package rules

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/rules/fill"
)

// fileClues holds the patterns that decide whether a repair may change the owner of a logged path.
type fileClues struct {
	Denied []string   `yaml:"denied"` // patterns whose group is the value of {.denied-file}
	Kinds  []pathKind `yaml:"kinds"`  // the first that matches an absolute path gives its kind
}

// A pathKind says whom some paths belong to.
type pathKind struct {
	Kind    string `yaml:"kind"`    // a property of the path's placeholder, as in {file.shared}
	Pattern string `yaml:"pattern"` // its group, or else its match, is the property's value
	Unit    string `yaml:"unit"`    // if set, the entry applies only to the process of this unit
}

const (
	deniedFile     = ".denied-file"
	parentProperty = "parent"
	unitNames      = "unit,.unit" // a recipe's argument, or the unit of the line
)

// withFileValues returns value, extended by the file to which line reports that access was denied, and by the parent
// and the kind of each value that is an absolute path.
func (s *Set) withFileValues(value fill.ValueFunc, line string) fill.ValueFunc {
	if value == nil {
		return nil
	}
	return func(name string) string { return s.clues.Files.lookUp(name, value, line) }
}

func (f *fileClues) lookUp(name string, value fill.ValueFunc, line string) string {
	if name == deniedFile {
		return f.deniedIn(line)
	}

	owner, property, ok := strings.CutLast(name, ".")
	isKind := slices.ContainsFunc(f.Kinds, func(k pathKind) bool { return k.Kind == property })
	if !ok || owner == "" || !isKind && property != parentProperty {
		return value(name)
	}

	file := f.lookUp(owner, value, line)
	switch {
	case !path.IsAbs(file):
		return value(name)
	case strings.Contains(file+"/", "/../"): // after a link, it can lead anywhere
		return ""
	case isKind:
		return f.matchKind(property, path.Clean(file), value.First(unitNames))
	}
	return path.Dir(path.Clean(file))
}

// deniedIn returns the path to which a line reports that access was denied, or "".
func (f *fileClues) deniedIn(line string) string {
	line = jsonEscapes.Replace(line)
	for _, pattern := range f.Denied {
		if file := groupOrMatch(pattern, line); file != "" {
			return file
		}
	}
	return ""
}

// matchKind returns the part of file that shows it to be of the given kind, or "" if file is of another kind.
func (f *fileClues) matchKind(kind, file, unit string) string {
	i := slices.IndexFunc(f.Kinds, func(k pathKind) bool {
		return (k.Unit == "" || k.Unit == unit) && fastre.Cached(k.Pattern).Matches(file)
	})
	if i < 0 || f.Kinds[i].Kind != kind {
		return ""
	}
	return groupOrMatch(f.Kinds[i].Pattern, file)
}

// groupOrMatch returns the first group of pattern in text, the whole match if the group has no text, or "".
func groupOrMatch(pattern, text string) string {
	m := fastre.Cached(pattern).Regexp().FindStringSubmatch(text)
	switch {
	case m == nil:
		return ""
	case len(m) > 1 && m[1] != "":
		return m[1]
	}
	return m[0]
}

// patterns returns every pattern, with the name under which an error reports it.
func (f *fileClues) patterns() (all Terms) {
	for _, pattern := range f.Denied {
		all = append(all, Term{"denied", pattern})
	}
	for _, k := range f.Kinds {
		all = append(all, Term{k.Kind, k.Pattern})
	}
	return all
}
