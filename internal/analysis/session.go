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

// LocalRulesFile is the rule file that is loaded from the working directory. It may have arrived together with the
// logs, so it is not trusted: it can add and override rules, but the analysis also runs without it, and the report
// lists any finding that it hides.
const FolderRules = "zlog.rules.yaml"

// Session is an analysis in progress. It accepts events one at a time and can produce a diagnosis at any point.
type Reading struct {
	Story   *cluster.Builder
	Options parser.Options     // the options to read sources with
	Take    func(*event.Event) // matches an event against the rules and records the matches

	analyzer     *Run
	from, to     time.Time // Since and Until, once resolved; zero means unbounded
	unknown      *rules.Unknowns
	network      *dial.Network
	connections  cluster.Connections
	warnings     int      // number of warning, error and crash records so far
	onlyWarnings bool     // every record is a warning or worse
	trusted      *Reading // receives the same events, but uses TrustedRules; nil if those are not set

	evidence        *evidence.Set
	evidenceSources []diagnosis.Source
}

// NewSession starts an analysis that the caller feeds with events.
func (a *Run) Begin() *Reading {
	r := a.newSingleSession()
	if a.Trusted == nil {
		return r
	}
	other := *a
	other.Rules, other.Trusted = a.Trusted, nil
	r.trusted = other.newSingleSession()
	// prefilter marks are valid for only one rule set
	r.Options.Filter, r.Options.Alarms, r.Options.Told = nil, false, false
	first, second := r.Take, r.trusted.Take
	r.Take = func(e *event.Event) {
		first(e)
		second(e)
	}
	r.Options.Evidence = func(file parser.EvidenceFile) {
		r.addEvidence(file)
		r.trusted.addEvidence(file)
	}
	return r
}

func (a *Run) newSingleSession() *Reading {
	r := &Reading{
		analyzer: a,
		Story:    cluster.NewBuilder(),
		unknown:  rules.NewUnknowns(),
		network:  dial.New(),
		evidence: &evidence.Set{},
	}
	r.Options = parser.Options{Limits: a.Limits, Loose: true, Lend: true, Ahead: runtime.GOMAXPROCS(0) > 1}
	r.Options.Evidence = r.addEvidence
	if !a.Slow {
		r.Options.Filter = a.Rules.Filter(parser.PlainAlarms(), r.Story.Enough, effect.Applied)
		r.Options.Alarms, r.Options.Told = true, true
	}
	if a.Since.Known() {
		r.from = a.Since.at
	}
	if a.Until.Known() {
		r.to = a.Until.at
	}
	r.Story.Within(r.from, r.to)
	r.Take = r.newEventHandler(a.Rules.Matcher(), r.addDial)
	return r
}

// addDial records a match that is about dials or connections.
func (r *Reading) addDial(m *event.Match) {
	r.network.Add(m)
	r.connections.Add(m)
}

// newEventHandler returns a function that adds an event's matches to the history, or counts the event as unrecognized.
func (r *Reading) newEventHandler(matcher *rules.Matcher, addDial func(*event.Match)) func(*event.Event) {
	set, from, to, repeats := r.analyzer.Rules, r.from, r.to, r.analyzer.overlaps
	return func(e *event.Event) {
		if !e.Loose && (e.Level >= event.LevelWarning || e.Level == event.LevelUnknown) {
			r.warnings++
		}
		outside := !from.IsZero() && !e.Time.IsZero() && e.Time.Before(from) || !to.IsZero() && e.Time.After(to)
		if outside || repeats.covers(e) {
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

// ApplyTimeWindow drops the matches outside Since and Until. Relative times are resolved here, because they depend on
// where the logs end.
func (r *Reading) Window() {
	if a := r.analyzer; !a.Since.Known() || !a.Until.Known() {
		begin, end := r.Story.Span()
		r.from, r.to = a.Since.On(begin, end), a.Until.On(begin, end)
	}
	r.Story.Within(r.from, r.to)
	r.unknown.Within(r.from, r.to)
}

// In follow mode, the history is trimmed to minLiveMatches once it exceeds maxLiveMatches. Diagnosing that many matches
// takes about 10 ms.
const (
	maxLiveMatches = 3000
	minLiveMatches = 2000
)

// TrimMatches bounds memory in follow mode by dropping the oldest matches, except those for which hold returns true.
func (r *Reading) Forget(hold func(source string, line int) bool) {
	for ; r != nil; r = r.trusted {
		if r.Story.Kept() > maxLiveMatches {
			r.Story.Forget(minLiveMatches, hold)
		}
	}
}

// Diagnose returns the outcome for the events added so far, and lists in it the findings that LocalRulesFile hides. If
// there are any and NoIgnore is set, it returns the outcome without that file instead. all holds the statistics of the
// sources; growing means that they are still being written.
func (r *Reading) Answer(all []diagnosis.Source, growing bool) *Outcome {
	o := r.buildOutcome(slices.Clone(all))
	if r.trusted == nil {
		return o
	}
	r.trusted.Story.SetSources(all, growing)
	r.trusted.Window()
	without := r.trusted.buildOutcome(all)
	before := len(o.Result.Hidden.Findings)
	o.Result.SwitchedOff(FolderRules, without.Result)
	if r.analyzer.NoIgnore && len(o.Result.Hidden.Findings) > before {
		return without
	}
	return o
}
