package parser

import (
	"bytes"
	_ "embed"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/bmatcuk/doublestar/v4"
	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

//go:embed writers.yaml
var writersYAML []byte

// writerSigns is the content of writers.yaml.
type writerSigns struct {
	Own, Locations, Terms, Roles, Supervisors, Others []string

	OtherLocations []string `yaml:"other-locations"`
	SharedFrames   []string `yaml:"shared-frames"`
	SystemFiles    []string `yaml:"system-files"`

	UnitVerbs           []string `yaml:"unit-verbs"`
	UnitSkips           []string `yaml:"unit-skips"`
	UnitResults         []string `yaml:"unit-results"`
	UnitFailures        []string `yaml:"unit-failures"`
	Launchers, Commands *regexp.Regexp
}

var loadWriterSigns = sync.OnceValue(func() (signs *writerSigns) {
	if err := yaml.Unmarshal(writersYAML, &signs); err != nil {
		panic(err) // the file is embedded, and every test loads it
	}
	return signs
})

func containsAny(text string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// isZitiName reports whether a tag, container, unit or file is named after OpenZiti.
func isZitiName(name string) bool {
	name = strings.ToLower(name)
	return containsAny(name, zitiProgramNames()) || containsAny(name, loadWriterSigns().Own)
}

// isRoleName reports whether a name is like ctrl2 or router-1.
func isRoleName(name string) bool {
	return slices.Contains(loadWriterSigns().Roles, withoutNumber(name))
}

// withoutNumber returns a name in lower case, and without a final number such as that of a replica.
func withoutNumber(name string) string {
	return strings.TrimRight(strings.ToLower(name), "-_0123456789")
}

func isSupervisorName(name string) bool {
	return slices.Contains(loadWriterSigns().Supervisors, name) || strings.HasPrefix(name, "systemd-")
}

func isCommonProgramName(name string) bool {
	others := loadWriterSigns().Others
	return slices.Contains(others, strings.ToLower(name)) || slices.Contains(others, withoutNumber(name))
}

func hasZitiLocation(text string) bool {
	return containsAny(strings.ToLower(text), loadWriterSigns().Locations)
}

// isZitiRecord reports whether an OpenZiti program wrote a record. Unlike a mention, a location in JSON shows that.
func isZitiRecord(p []byte, shape *lineShape) bool {
	if shape.kind != kindJSON && shape.kind != kindText {
		return false
	}
	return hasZitiFormat(p, shape) || shape.format == formatSlogJSON && hasZitiLocation(unsafeString(p))
}

// hasZitiFormat reports whether a record is in a format that only OpenZiti writes.
func hasZitiFormat(p []byte, shape *lineShape) bool {
	switch shape.format {
	case format.Pfxlog.Name, format.Client.Name, format.APIError.Name, format.CommandReply.Name:
		return true
	case FormatEvents:
		return len(shape.source) > 0 || bytes.HasPrefix(p, zitiEventPrefix)
	case formatPfxlogJSON: // any JSON with a time has this format, but few have pfxlog's layout of it
		return shape.at.clock == event.ClockLocal && bytes.Contains(p, []byte(`"level":"`))
	}
	return false
}

// isSDKLogcatLine reports whether an SDK wrote a line of logcat. Its source location is in the tag or in the message.
func isSDKLogcatLine(line string) bool {
	h, _ := format.CutLogcatHeader(line)
	place, _, _ := strings.Cut(h.Tag, " ")
	if format.IsSourceLocation(place) || programNumberOf(place) > 0 {
		return true
	}
	inner, _ := format.Detect(line[h.End:])
	return inner == &format.Client
}

// isSystemFile reports whether a path is that of a file in /var/log to which OpenZiti never writes.
func isSystemFile(name string) bool {
	name = strings.ToLower(filepath.ToSlash(name))
	return slices.ContainsFunc(loadWriterSigns().SystemFiles, func(pattern string) bool {
		return doublestar.MatchUnvalidated("**/"+pattern, strings.TrimLeft(name, "/"))
	})
}

// isJournalStore reports whether a directory is /var/log/journal, whose files are binary.
func isJournalStore(dir string) bool {
	return filepath.Base(dir) == "journal" && filepath.Base(filepath.Dir(dir)) == "log"
}

// logStem returns the directory of a file, and its name without the extensions that rotation adds to.
func logStem(name string) (dir, stem string) {
	dir, stem = path.Split(filepath.ToSlash(name))
	stem, _, _ = strings.Cut(stem, ".")
	return dir, stem
}

var (
	// ● nginx.service - A high performance web server
	unitHeading = textutil.LazyRegexp(`^\s*(?:[●×○↻*x] )?([\w@.:-]+)\.(?:service|socket|timer|mount)(?: - .*)?$`)
	// Active: failed (Result: exit-code) since Sun 2026-11-22 19:40:41 UTC; 3min ago
	unitField = textutil.LazyRegexp(`^(?:Loaded|Drop-In|Active|Duration|TriggeredBy|Docs|Process|Main PID): `)
)

// unitOfHeading returns the unit in the first line of systemctl status, or nil for any other line.
func unitOfHeading(p []byte) []byte {
	head := unsafeString(p[:min(len(p), 100)])
	if !containsAny(head, []string{".service", ".socket", ".timer", ".mount"}) {
		return nil
	}
	if found := unitHeading().FindSubmatch(p); found != nil {
		return found[1]
	}
	return nil
}

// writerOf returns the kind and the name of the writer that a wrapper of kind k names, or fileWriter.
func writerOf(w *unwrappedLine, k wrapperKind) (writerKind, []byte) {
	if k == wrapKubernetesEvent || k == wrapDockerEvent {
		return fileWriter, nil
	}
	tag, _, hasPID := bytes.Cut(w.ident, []byte("["))
	if k == wrapSyslog5424 {
		tag, _, hasPID = bytes.Cut(w.ident, []byte(" "))
	}
	isSyslog := k == wrapJournalShort || k == wrapJournalISO || k == wrapSyslog3164
	switch {
	case w.inContainer:
		return containerWriter, tag
	case hasPID && len(tag) > 1:
		return taggedWriter, tag
	// Without a process ID, the "tag" may be the first word of a message.
	case isSyslog && (isSupervisorName(unsafeString(tag)) || isCommonProgramName(unsafeString(tag))):
		return taggedWriter, tag
	case len(w.stream) > 0 && (k == wrapKubectl || k == wrapCompose):
		return containerWriter, tag
	case len(w.stream) > 0 && len(tag) > 1 && (k == wrapStern || k == wrapDocument):
		return containerWriter, tag
	}
	return fileWriter, nil
}
