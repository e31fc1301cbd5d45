package analysis

import (
	"runtime"
	"slices"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/dial"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/evidence"
	"zlog/parser"
	"zlog/rules"
)

// FolderRules is the rule file of the current folder. It is the operator's own, or came with the logs that it lies beside: it
// adds and overrides, but what it keeps out of the answer is worked out without it, and named.
const FolderRules = "zlog.rules.yaml"

// Reading is a run under way: events come in, and an answer can be made at any time.
type Reading struct {
	Story   *cluster.Builder
	Options parser.Options     // with which sources are read
	Take    func(*event.Event) // what is done with each event

	run         *Run
	from, to    time.Time // Since and Until as they turned out; zero for none
	unknown     *rules.Unknowns
	network     *dial.Network
	connections cluster.Connections
	warnings    int      // records of warnings, errors and crashes so far
	loud        bool     // there are no others
	without     *Reading // of the same events, without the folder's rules; nil if these can hide nothing

	evidence        *evidence.Set
	evidenceSources []diagnosis.Source
}

// Begin begins to read.
func (a *Run) Begin() *Reading {
	r := a.begin()
	if a.Trusted == nil {
		return r
	}
	other := *a
	other.Rules, other.Trusted = a.Trusted, nil
	r.without = other.begin()
	r.Options.Filter, r.Options.Alarms, r.Options.Told = nil, false, false // marks of the prefilter are those of one set
	first, second := r.Take, r.without.Take
	r.Take = func(e *event.Event) {
		first(e)
		second(e)
	}
	r.Options.Evidence = func(file parser.EvidenceFile) {
		r.addEvidence(file)
		r.without.addEvidence(file)
	}
	return r
}

func (a *Run) begin() *Reading {
	r := &Reading{run: a, Story: cluster.NewBuilder(), unknown: rules.NewUnknowns(), network: dial.New(), evidence: &evidence.Set{}}
	r.Options = parser.Options{Limits: a.Limits, Loose: true, Lend: true, Ahead: runtime.GOMAXPROCS(0) > 1}
	r.Options.Evidence = r.addEvidence
	if !a.Slow {
		r.Options.Filter, r.Options.Alarms, r.Options.Told = a.Rules.Filter(parser.PlainAlarms(), r.Story.Enough, effect.Applied), true, true
	}
	if a.Since.Known() {
		r.from = a.Since.at
	}
	if a.Until.Known() {
		r.to = a.Until.at
	}
	r.Story.Within(r.from, r.to)
	r.Take = r.taker(a.Rules.Matcher(), r.addDial)
	return r
}

// addDial records a match that is about dials or connections.
func (r *Reading) addDial(m *event.Match) {
	r.network.Add(m)
	r.connections.Add(m)
}

// taker returns the function that adds an event's matches to the story, or counts the event as unrecognized.
func (r *Reading) taker(matcher *rules.Matcher, addDial func(*event.Match)) func(*event.Event) {
	set, from, to, repeats := r.run.Rules, r.from, r.to, r.run.repeats
	return func(e *event.Event) {
		if !e.Loose && (e.Level >= event.LevelWarning || e.Level == event.LevelUnknown) {
			r.warnings++
		}
		if !from.IsZero() && !e.Time.IsZero() && e.Time.Before(from) || !to.IsZero() && e.Time.After(to) || repeats.covers(e) {
			return
		}
		explained := false
		for _, m := range matcher.Match(e) {
			if dial.Speaks(m) {
				addDial(m)
				continue
			}
			// The process exits after a fatal line, whatever a rule says about the same text at another level.
			explained = explained || e.Level < event.LevelFatal || set.Signature(m.Signature).Severity != diagnosis.Info
			r.Story.Add(m)
		}
		if !explained {
			r.unknown.Add(e)
		}
	}
}

// Window drops what lies outside of Since and Until, which may have become known only with the end of the logs.
func (r *Reading) Window() {
	if a := r.run; !a.Since.Known() || !a.Until.Known() {
		begin, end := r.Story.Span()
		r.from, r.to = a.Since.On(begin, end), a.Until.On(begin, end)
	}
	r.Story.Within(r.from, r.to)
	r.unknown.Within(r.from, r.to)
}

// How many matches are kept while logs are followed, beyond which the oldest are forgotten; a look at so many takes some 10 ms.
const (
	mostLive  = 3000
	leastLive = 2000
)

// Forget bounds what is kept while logs are followed, without what hold says is needed.
func (r *Reading) Forget(hold func(source string, line int) bool) {
	for ; r != nil; r = r.without {
		if r.Story.Kept() > mostLive {
			r.Story.Forget(leastLive, hold)
		}
	}
}

// Answer makes the answer from what was taken so far, and names in it what the folder's rules hide. With NoIgnore the answer without
// them takes its place, if there is anything. all are the accounts of the logs, which may be growing.
func (r *Reading) Answer(all []diagnosis.Source, growing bool) *Outcome {
	o := r.conclude(slices.Clone(all))
	if r.without == nil {
		return o
	}
	r.without.Story.SetSources(all, growing)
	r.without.Window()
	without := r.without.conclude(all)
	before := len(o.Result.Hidden.Findings)
	o.Result.SwitchedOff(FolderRules, without.Result)
	if r.run.NoIgnore && len(o.Result.Hidden.Findings) > before {
		return without
	}
	return o
}
