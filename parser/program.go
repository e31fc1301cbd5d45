package parser

import (
	_ "embed"
	"regexp"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

//go:embed programs.yaml
var programsYAML []byte

// program is an entry of programs.yaml.
type program struct {
	Name    string
	Kind    diagnosis.Kind
	Process string
	Places  []string
	Names   []string
	Unit    *regexp.Regexp // may be nil

	Version string // regular expression that captures the version from a message
	version *regexp.Regexp
}

// mayBeEmbedded reports whether the program's code can also run as part of another program.
func (p *program) mayBeEmbedded() bool {
	return p.Kind != diagnosis.Controller && p.Kind != diagnosis.Router
}

// OuterProgram returns the program of a log that has lines of the programs a and b. Either may be empty.
func OuterProgram(a, b string) string {
	list, _ := loadPrograms()
	for i := range list {
		if list[i].Name == a || list[i].Name == b {
			return list[i].Name
		}
	}
	return ""
}

// loadPrograms returns the entries of programs.yaml, and a map from each source path element that identifies a program,
// such as "router", to the index of its entry.
var loadPrograms = sync.OnceValues(func() (list []program, places map[string]int) {
	if err := yaml.Unmarshal(programsYAML, &list); err != nil {
		panic(err) // the file is embedded, and every test loads it
	}
	places = map[string]int{}
	for i, p := range list {
		if p.Version != "" {
			list[i].version = regexp.MustCompile(p.Version)
		}
		for _, place := range p.Places {
			places[place] = i
		}
	}
	return list, places
})

// zitiProgramNames returns the words by which other software refers to OpenZiti programs.
var zitiProgramNames = sync.OnceValue(func() (names []string) {
	list, _ := loadPrograms()
	for _, p := range list {
		names = append(names, p.Names...)
	}
	return names
})

// Limits on the work spent on identifying programs.
const (
	programSampleRecords   = 64   // records per stream that are always parsed, to identify its program
	maxProgramCacheEntries = 4096 // source code locations whose program is cached
)

// programInfo is what is known so far about the program that writes a stream.
type programInfo struct {
	records int // records seen, up to programSampleRecords
	number  int // 1-based index in programs.yaml; 0 if unknown
	version string
}

// shouldSampleForProgram reports whether a record is parsed in order to identify the stream's program. The choice does
// not depend on the filter.
func (a *recordAssembler) shouldSampleForProgram(st *stream, line int) bool {
	if st.program.records < programSampleRecords {
		st.program.records++
		return true
	}
	return line%inspectInterval == 0
}

// setProgram sets ev.Program from the event's source code location, or else from its stream. If learn is set, it also
// updates the stream's program and version.
func (a *recordAssembler) setProgram(ev *event.Event, st *stream, learn bool) {
	programs, _ := loadPrograms()
	n := a.programNumber(ev)
	if n > 0 && (learn || ev.Silence > 0) { // these records are parsed whatever the filter wants
		a.noteProcess(ev, st, programs[n-1].Process)
		isFirst := st.program.number == 0
		takesPrecedence := learn && n < st.program.number
		if isFirst || takesPrecedence {
			st.program.number = n
		}
	}

	ev.ProgramTentative = false
	if n == 0 {
		n = st.program.number
		ev.ProgramTentative = n == 0 || programs[n-1].mayBeEmbedded()
	}

	ev.Program = ""
	if n > 0 {
		ev.Program = programs[n-1].Name
	}

	if !learn || ev.Level != event.LevelInfo || n == 0 {
		return
	}
	if programs[n-1].version != nil {
		if found := programs[n-1].version.FindStringSubmatch(ev.Msg); found != nil {
			st.program.version = strings.Clone(found[1])
		}
	} else if len(ev.Fields) > 3 {
		// A controller also logs the version and revision of each router, but the Go version only of its own build.
		if version, ok := ev.Field("version"); ok {
			if _, ok = ev.Field("go-version"); ok {
				st.program.version = strings.Clone(version)
			}
		}
	}
}

// programNumber returns the 1-based index of the program that an event's source code location belongs to, or 0.
func (a *recordAssembler) programNumber(ev *event.Event) int {
	place := ev.File
	if place == "" {
		place = ev.Func
	}
	if len(ev.Fields) > 0 && ev.Fields[0].Key == "@module" {
		place = ev.Fields[0].Value
	}

	if place != string(a.lastPlace) {
		a.lastPlace = append(a.lastPlace[:0], place...)
		a.lastProgram = a.lookUpProgram(place)
	}
	return a.lastProgram
}

// lookUpProgram is programNumberOf with a cache, for a location that may have a line number.
func (a *recordAssembler) lookUpProgram(place string) int {
	place, _, _ = strings.CutLast(place, ":")
	if n, ok := a.programCache[place]; ok {
		return n
	}

	if len(a.programCache) >= maxProgramCacheEntries {
		clear(a.programCache)
	}
	n := programNumberOf(place)
	a.programCache[strings.Clone(place)] = n
	return n
}

// programNumberOf returns the 1-based index of the first program that a file path or function name mentions, or 0.
func programNumberOf(place string) int {
	_, places := loadPrograms()
	for name := range strings.SplitSeq(place, "/") {
		if i := strings.IndexAny(name, ".@:"); i >= 0 {
			name = name[:i]
		}
		if n, ok := places[name]; ok {
			return n + 1
		}
	}
	return 0
}
