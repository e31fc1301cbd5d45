package analysis

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/parser"
	"zlog/rules"
)

// inheritedPrograms maps each stream that continues a rotated file to the program that the older files show.
//
// A line from a shared library belongs to the program of its log, which decides the rules that can match it. The parser
// reads each file on its own, so it does not know that program if a file begins with such lines.
type inheritedPrograms map[streams.Key]string

func findInheritedPrograms(sources []diagnosis.Source) inheritedPrograms {
	inherited := inheritedPrograms{}
	soFar := map[streams.Log]string{}
	for _, p := range streams.Arrange(sources, streams.Overlaps{}).OldestFirst() {
		if program := soFar[p.Log]; program != "" && p.Cut == nil {
			inherited[p.Key] = program
		}
		soFar[p.Log] = parser.OuterProgram(inherited[p.Key], p.Program)
	}
	return inherited
}

// of returns the program that e would have if its log were one file.
func (inherited inheritedPrograms) of(e *event.Event) string {
	if !e.ProgramTentative || len(inherited) == 0 {
		return e.Program
	}
	return parser.OuterProgram(e.Program, inherited[streams.Key{Source: e.Source, Stream: e.Stream}])
}

// changeMatches reports whether reading the input again with the inherited programs may give another result. It rarely
// does, so that most rotated logs are read once.
func (inherited inheritedPrograms) changeMatches(set *rules.Set, samples []tentativeSample) bool {
	sameSignature := func(a, b *event.Match) bool { return a.Signature == b.Signature }
	for _, sample := range samples {
		for i, read := range sample {
			corrected := read
			corrected.Program = inherited.of(&read)
			if corrected.Program == read.Program {
				continue
			}

			matches := set.Match(&read)
			isUnknown := len(matches) == 0 && read.Level >= event.LevelWarning // its advice depends on the program
			mayHaveMore := i == maxTentative-1
			if isUnknown || mayHaveMore || !slices.EqualFunc(matches, set.Match(&corrected), sameSignature) {
				return true
			}
		}
	}
	return false
}

// A tentativeSample holds the first events of one source whose program is tentative.
type tentativeSample []event.Event

// maxTentative bounds the memory of a tentativeSample.
const maxTentative = 64

func (s *tentativeSample) add(e *event.Event) {
	if e.ProgramTentative && len(*s) < maxTentative {
		*s = append(*s, cloneEvent(e))
	}
}
