package parser

import (
	_ "embed"
	"regexp"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

//go:embed programs.yaml
var programsText []byte

// program is an entry of programs.yaml.
type program struct {
	Name   string
	Kind   diagnosis.Kind
	Places []string
	Names  []string

	Version string // a pattern
	version *regexp.Regexp
}

// programs gives the entries, and the number of each by its places.
var programs = sync.OnceValues(func() (list []program, places map[string]int) {
	if err := yaml.Unmarshal(programsText, &list); err != nil {
		panic(err) // the file is part of the program, and read by every test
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

// namesOfOurs gives the words by which others speak of OpenZiti's programs.
var namesOfOurs = sync.OnceValue(func() (names []string) {
	list, _ := programs()
	for _, p := range list {
		names = append(names, p.Names...)
	}
	return names
})

// Bounds of telling programs apart.
const (
	newStream  = 64   // the first records of a stream are parsed, wanted or not, to learn whose log it is
	knownFiles = 4096 // whose program is remembered
)

// writer is which program a stream's lines are from, as far as these told.
type writer struct {
	records int // of the stream, up to newStream
	number  int // of the program, plus one; 0 for none
	version string
}

// learns says whether a record is parsed to learn whose log it is. That does not depend on the filter.
func (a *account) learns(st *stream, line int) bool {
	if st.writer.records < newStream {
		st.writer.records++
		return true
	}
	return line%closeEvery == 0
}

// tell says which program wrote an event: by its place in the source, else by its log. If learn is set, the log's is learnt from it.
func (a *account) tell(ev *event.Event, st *stream, learn bool) {
	list, _ := programs()
	n := a.writer(ev)
	if learn && n > 0 && (st.writer.number == 0 || n < st.writer.number) {
		st.writer.number = n
	}
	if n == 0 {
		n = st.writer.number
	}
	if ev.Program = ""; n > 0 {
		ev.Program = list[n-1].Name
	}
	if !learn || ev.Level != event.LevelInfo || n == 0 {
		return
	}
	if list[n-1].version != nil {
		if found := list[n-1].version.FindStringSubmatch(ev.Msg); found != nil {
			st.writer.version = strings.Clone(found[1])
		}
	} else if len(ev.Fields) > 3 { // a start tells the version with the revision
		if version, ok := ev.Field("version"); ok {
			if _, ok = ev.Field("revision"); ok {
				st.writer.version = strings.Clone(version)
			}
		}
	}
}

// writer gives the number of the program that an event's own place names, plus one; 0 for none.
func (a *account) writer(ev *event.Event) int {
	place := ev.File
	if place == "" {
		place = ev.Func
	}
	if len(ev.Fields) > 0 && ev.Fields[0].Key == "@module" {
		place = ev.Fields[0].Value
	}
	if i := strings.LastIndexByte(place, ':'); i > 0 {
		place = place[:i]
	}
	if n, ok := a.files[place]; ok {
		return n
	}
	if len(a.files) >= knownFiles {
		clear(a.files)
	}
	n := writerOf(place)
	a.files[strings.Clone(place)] = n
	return n
}

// writerOf looks for the first name in a path, or in a function's, that is a program's.
func writerOf(place string) int {
	_, places := programs()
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

// writers gives what wrote each stream of a source.
func (a *account) writers() map[string]diagnosis.Kind {
	for _, st := range a.streams {
		a.keepKind(st)
	}
	return a.kinds
}

// keepKind keeps which program wrote a stream.
func (a *account) keepKind(st *stream) {
	if list, _ := programs(); st.writer.number > 0 {
		a.kinds[st.name] = list[st.writer.number-1].Kind
	}
	if st.writer.version != "" {
		a.versions[st.name] = st.writer.version
	}
}
