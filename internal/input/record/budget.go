package record

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"zlog/internal/data/event"
)

// A Budget limits what a Store keeps.
type Budget struct {
	Samples int // about 1 kB each
	Series  int // likewise
	Runs    int // about 400 bytes each, while the lines are analyzed
	Ticks   int // 40 bytes each; beyond half of them, old successful dials are only counted
}

// The budgets for analyzing logs once, and for doing so whenever they grow.
var (
	BatchBudget = Budget{Samples: 30_000, Series: 100_000, Runs: 300_000, Ticks: 2_400_000}
	LiveBudget  = Budget{Samples: 3_000, Series: 10_000, Runs: 6_000, Ticks: 40_000}
)

// Plus returns the sum of two budgets.
func (b Budget) Plus(o Budget) Budget {
	return Budget{b.Samples + o.Samples, b.Series + o.Series, b.Runs + o.Runs, b.Ticks + o.Ticks}
}

func (b Budget) scale(factor float64) Budget {
	by := func(n int) int { return int(float64(n) * factor) }
	return Budget{by(b.Samples), by(b.Series), by(b.Runs), by(b.Ticks)}
}

// load returns the largest part of a budget that b uses, apart from its samples.
func (b Budget) load(of Budget) float64 {
	return max(float64(b.Series)/float64(of.Series), float64(b.Runs)/float64(of.Runs),
		float64(b.Ticks)/float64(of.Ticks))
}

func (l *Log) usage() Budget { return Budget{len(l.samples), len(l.series), l.runs, l.ticks.length} }

// Usage returns how much s keeps.
func (s *Store) Usage() Budget { return s.used }

// Allows reports whether usage is within the budget of s.
func (s *Store) Allows(usage Budget) bool {
	return usage.Samples <= s.budget.Samples && usage.load(s.budget) <= 1
}

// Shrink gives up what exceeds a smaller budget, once.
func (s *Store) Shrink(to Budget) {
	if s.used.Samples > to.Samples {
		s.dropText(to)
	}
	if s.used.load(to) > 1 {
		s.dropOldLines(to)
	}
}

// enforceBudget gives up what exceeds the budget. If that is not possible, it waits for the usage to grow by a quarter.
func (s *Store) enforceBudget() {
	if s.used.Samples > s.limit.Samples {
		s.dropText(s.budget)
		s.limit.Samples = max(s.budget.Samples, s.used.Samples*5/4)
	}
	if s.used.Ticks > max(s.budget.Ticks/2, s.countedTicks*5/4) {
		s.countOldSuccesses()
	}
	if s.used.Ticks > s.limit.Ticks || s.used.Runs > s.limit.Runs || s.used.Series > s.limit.Series {
		s.dropOldLines(s.budget)
		s.limit = s.budget.scale(max(1, 1.25*s.used.load(s.budget)))
	}
}

// A sample is a line that is kept whole.
type sample struct {
	line      []*event.Match
	of        *series
	runLength *int
	ordinal   int // in its run, from 1
	seq       uint32
}

// dropText reduces the samples to half of a budget. Rare messages keep all of theirs. The others keep their latest
// lines, and the first lines of their longest runs. What a smaller allowance keeps is a part of what a larger one does,
// so an earlier call for some of the logs does not change the result.
func (s *Store) dropText(budget Budget) {
	const minSamples, maxSamples = 4, 500 // of one message in one log
	byMessage := map[*message][]*sample{}
	for _, l := range s.logs {
		for i := range l.samples {
			kept := &l.samples[i]
			byMessage[kept.of.message] = append(byMessage[kept.of.message], kept)
		}
	}

	// Find how many samples each message may keep.
	allowance := minSamples + sort.Search(maxSamples-minSamples, func(extra int) bool {
		total := 0
		for _, all := range byMessage {
			total += min(all[0].of.message.sampled, minSamples+extra+1)
		}
		return total > budget.Samples/2
	})

	for _, all := range byMessage {
		if all[0].of.routine {
			s.keepSamples(all, max(minSamples, allowance/10))
		} else {
			s.keepSamples(all, allowance)
		}
	}

	for _, l := range s.logs {
		l.samples = slices.DeleteFunc(l.samples, func(kept sample) bool { return kept.line == nil })
	}
	s.recount()
	s.allowance = allowance
}

// ScarceText reports whether so few samples of each failure remain that decisions can change, and how many. Of 94
// recorded and composed cases, four changed with fewer than ten, and none with more.
func (s *Store) ScarceText() (samples int, isScarce bool) {
	const enough = 10
	lostText := func(x sample) bool { return x.of.message.frequent && !x.of.routine }
	return s.allowance &^ 1, s.allowance < enough &&
		slices.ContainsFunc(s.logs, func(l *Log) bool { return slices.ContainsFunc(l.samples, lostText) })
}

// keepSamples clears the lines of all but n samples.
func (s *Store) keepSamples(all []*sample, n int) {
	if len(all) <= n {
		return
	}

	all[0].of.message.frequent = true
	older := all[1 : len(all)-n/2]
	slices.SortFunc(older, func(a, b *sample) int {
		return cmp.Or(*b.runLength*a.ordinal*a.ordinal-*a.runLength*b.ordinal*b.ordinal, cmp.Compare(a.seq, b.seq))
	})
	for _, x := range older[n/2-1:] {
		if !s.Holds(x.line[0].Source, x.line[0].Line) {
			x.line = nil
		}
	}
}

// Holds reports whether a line must be kept, whatever the budget.
func (s *Store) Holds(source string, line int) bool { return s.Hold != nil && s.Hold(source, line) }

func (s *Store) recount() {
	s.used = Budget{}
	for _, l := range s.logs {
		s.used = s.used.Plus(l.usage())
	}
}

// dropOldLines fits the ticks, runs and series into a budget, by lowering the part of it that one log may use. That
// part has fixed levels, and a log is cut in fixed steps, so an earlier call for some of the logs makes only cuts that
// a call for all of them would make too.
func (s *Store) dropOldLines(budget Budget) {
	s.countOldSuccesses()
	for level := 1.0; s.used.load(budget) > 1; level *= 0.75 {
		var irreducible Budget
		for _, l := range s.logs {
			for l.usage().load(budget) > level {
				if !s.giveUp(l) {
					irreducible = irreducible.Plus(l.usage())
					break
				}
			}
		}

		s.recount()
		if irreducible.load(budget) > 1 {
			return
		}
	}
}

func (s *Store) countOldSuccesses() {
	for _, l := range s.logs {
		if !l.counted {
			l.countOldSuccesses()
			l.counted = true
		}
	}
	s.recount()
	s.countedTicks = s.used.Ticks
}

// countOldSuccesses turns the older successful dials into counted runs. Those near a failure stay, because they may be
// an earlier step of the dial that failed, or show the recovery.
func (l *Log) countOldSuccesses() {
	var failures []int64
	for _, t := range l.ticks.all {
		if l.series[t.series].role == dialFailure {
			failures = append(failures, t.at)
		}
	}

	runs := map[uint32]*tick{}
	for i, t := range l.ticks.all {
		switch role := l.series[t.series].role; {
		case role == dialFailure:
			failures = failures[1:]
			clear(runs)
		case role != dialSuccess || i >= l.ticks.length*3/4:
		case len(failures) > 0 && t.until(failures[0]) < event.Nearby:
		case runs[t.series] != nil && runs[t.series].absorb(t):
			runs[t.series].circuit = 0
			t.count = 0
		default:
			runs[t.series] = t
		}
	}
	l.removeEmptyTicks()
}

// giveUp drops the oldest quarter of a log's ticks, and reports whether it could drop any. It passes over those that
// are held or still define the state of its node, but never reaches the latest quarter.
func (s *Store) giveUp(l *Log) bool {
	keys := make([]string, len(l.series))
	for i, of := range l.series {
		keys[i] = of.stateKey()
	}

	latest := map[string]*tick{}
	for _, t := range l.ticks.all {
		if key := keys[t.series]; key != "" {
			latest[key] = t
		}
	}

	const maxKept = 2000
	kept, dropped := 0, 0
	for i, t := range l.ticks.all {
		if dropped == l.ticks.length/4 || i >= l.ticks.length*3/4 {
			break
		}
		if kept < maxKept && latest[keys[t.series]] == t || s.Holds(l.Source, int(t.line)) {
			kept++
			continue
		}
		l.UnobservedUntil = event.Later(l.UnobservedUntil, t.time().Add(t.duration()))
		l.Truncated = true
		of := l.series[t.series]
		if t.time().Sub(of.givenUpTo) > event.Related {
			of.givenUpFrom = t.time()
		}
		of.givenUpTo = t.time().Add(t.duration())
		t.count = 0
		dropped++
	}
	l.removeEmptyTicks()
	if !s.merging {
		l.removeOrphanedSamples()
	}
	return dropped > 0
}

// removeEmptyTicks removes the ticks without lines, and the series without ticks.
func (l *Log) removeEmptyTicks() {
	ticks := l.ticks
	all := l.series

	l.ticks = tickList{}
	l.series = nil
	l.runs = 0
	for _, of := range all {
		of.last = nil
		of.message.series = 0
	}

	for _, t := range ticks.all {
		if t.count == 0 {
			continue
		}

		of := all[t.series]
		if of.last == nil {
			of.number = uint32(len(l.series))
			of.message.series++
			l.series = append(l.series, of)
		}
		if of.needsMatch(t) {
			l.runs++
		}
		t.series = of.number
		of.last = l.ticks.add(*t)
	}

	maps.DeleteFunc(l.byKey, func(_ string, of *series) bool { return of.last == nil })
}

// removeOrphanedSamples removes the samples whose ticks were given up.
func (l *Log) removeOrphanedSamples() {
	var kept []sample
	for line := range l.lines(func(role) bool { return true }) {
		if line.HasText() {
			kept = append(kept, *line.own)
		}
	}
	l.samples = kept
}
