package follow

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/data/diagnosis"
)

const globChars = "*?[{"

// Paths is a list of files, directories and glob patterns to follow.
type Paths []string

// Dirs returns the directories in which matching files may appear.
func (ps Paths) Dirs() []string {
	var dirs []string
	for _, p := range ps {
		if info, err := os.Stat(p); err != nil || !info.IsDir() {
			if i := strings.IndexAny(p, globChars); i >= 0 {
				p = p[:i] + "x"
			}
			dirs = append(dirs, filepath.Dir(p))
			continue
		}
		_ = filepath.WalkDir(p, func(name string, d fs.DirEntry, err error) error {
			if err == nil && d.IsDir() {
				dirs = append(dirs, name)
			}
			return nil
		})
	}
	return dirs
}

// MayMatch reports whether a new file could be one that ps selects. It may return false positives.
func (ps Paths) MayMatch(name string) bool {
	if strings.HasPrefix(filepath.Base(name), ".") {
		return false
	}
	return slices.ContainsFunc(ps, func(p string) bool {
		rel, err := filepath.Rel(p, name)
		return strings.ContainsAny(p, globChars) || err == nil && filepath.IsLocal(rel)
	})
}

// sortSourcesByArgument orders sources as a one-time run would read them: by argument, and by name within a directory.
func (ps Paths) sortSourcesByArgument(sources []diagnosis.Source) {
	type key struct {
		arg   int
		parts []string
	}
	keys := make(map[string]key, len(sources))
	for i := range sources {
		name := sources[i].Name
		arg := 0
		longest := -1
		for k, p := range ps {
			prefix, _, _ := strings.Cut(p, "*") // a prefix also matches rotated names
			if p != "-" {
				prefix = filepath.Clean(prefix)
			}
			if len(prefix) > longest && (prefix == "." || strings.HasPrefix(filepath.Clean(name), prefix)) {
				arg = k
				longest = len(prefix)
			}
		}
		keys[name] = key{arg, strings.Split(name, string(filepath.Separator))}
	}

	slices.SortStableFunc(sources, func(a, b diagnosis.Source) int {
		x, y := keys[a.Name], keys[b.Name]
		return cmp.Or(x.arg-y.arg, slices.Compare(x.parts, y.parts))
	})
}

// nextRotatedName returns the name that rotation gives a file next: ctrl.log, ctrl.log.1, ctrl.log.2.
func nextRotatedName(name string) string {
	number := strings.TrimPrefix(filepath.Ext(name), ".")
	if n, err := strconv.Atoi(number); err == nil && len(number) < 5 {
		return strings.TrimSuffix(name, number) + strconv.Itoa(n+1)
	}
	return name + ".1"
}

func absPath(name string) string {
	if abs, err := filepath.Abs(name); err == nil {
		return abs
	}
	return name
}
