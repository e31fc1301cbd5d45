package evidence

import (
	_ "embed"
	"path"
	"strings"
	"sync"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"

	"github.com/bmatcuk/doublestar/v4"
	"go.yaml.in/yaml/v4"
)

//go:embed layouts.yaml
var layoutsYAML []byte

// A layoutEntry is an entry of layouts.yaml.
type layoutEntry struct {
	Paths   []string
	Content string // a regular expression
	Kind    Kind
	Role    diagnosis.LogRole
}

var layouts = sync.OnceValue(func() (entries []layoutEntry) {
	if err := yaml.Unmarshal(layoutsYAML, &entries); err != nil {
		panic(err)
	}
	return entries
})

// capture returns the part of a path that precedes one of the entry's paths, and whether there is one.
func (e *layoutEntry) capture(name string) (string, bool) {
	for _, pattern := range e.Paths {
		start := len(name)
		for range 1 + strings.Count(pattern, "/") {
			start = strings.LastIndexByte(name[:max(0, start)], '/')
		}
		if doublestar.MatchUnvalidated(pattern, name[start+1:]) {
			return path.Clean(name[:start+1]), true
		}
	}
	return "", false
}

// slashed returns a path as the layouts spell it. Some Windows programs write backslashes into zip files.
func slashed(name string) string { return strings.ReplaceAll(name, `\`, "/") }

// SupportKind returns the kind of a file from a support archive or a diagnostic command, or "". head is its start, and
// hasRecords reports whether that has log records.
func SupportKind(name string, head []byte, hasRecords func() bool) Kind {
	hasRecords = sync.OnceValue(hasRecords)
	text := sync.OnceValue(func() string { return string(normalize(head)) })
	for _, e := range layouts() {
		if _, fits := e.capture(slashed(name)); e.Kind == "" || !fits && e.Paths != nil {
			continue
		}
		if !hasRecords() && (e.Content == "" || fastre.Cached(e.Content).Matches(text())) {
			return e.Kind
		}
	}
	return ""
}

// roleOf returns the role of a log and its capture. The role is empty if no layout has such a log.
func roleOf(name string) (role diagnosis.LogRole, capture string) {
	name = slashed(streams.WithoutGeneration(name))
	for _, e := range layouts() {
		if capture, fits := e.capture(name); fits && e.Role != "" {
			return e.Role, capture
		}
	}
	return "", ""
}
