package cluster

import (
	"iter"
	"maps"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// A long log repeats a few failures thousands of times. Once a stream is large, the older lines of such a failure are
// folded into fewer matches, so that memory follows the number of episodes:
//
//   - An episode keeps its first lines and a sample of the rest. Its start, end and count stay exact.
//   - A failure below error severity that has hundreds of episodes is background noise. Its brief, isolated episodes
//     become one match per day.
//   - A message that no decision depends on has no episodes. Its lines are folded by day, but not across a restart.
//
// Recent lines, rare failures, successes and changes of the cluster's state are left alone.

const (
	maxUnthinnedTotal = 30_000 // matches in all streams, beyond which even those under streamKeptLimit are thinned
	minThinnedStream  = 2_000  // matches that a stream may keep regardless
	recentMatches     = 500    // of a stream, which are not thinned
	rareCountedLimit  = 50     // replaces rareSignatureLimit for lines that are only counted
	noiseSpan         = 24 * time.Hour
	// noisePause is longer than OpenZiti's slowest retries, so lines this far apart are not taken for one failure.
	noisePause = 6 * time.Minute
)

// A matchedLine holds the matches of one line. They are folded together, because the best of them explains the line.
type matchedLine []*event.Match

// A repeatedFailure holds the lines of a stream that match the same signatures.
type repeatedFailure struct {
	severity diagnosis.Severity // the highest of the signatures'
	counted  bool               // all of the signatures are only counted
	lines    int
	series   map[string]*failureSeries // by fold keys
}

// A failureSeries holds the lines of a failure that have the same captures, apart from the IDs of requests.
type failureSeries struct {
	episodes [][]matchedLine
	last     *event.Match
	pause    time.Duration // before last
	ends     int           // the number of lines in the stream before last that can end an episode
}

// SignatureTraits tells how much of a signature's lines must be kept. *rules.Set implements it.
type SignatureTraits interface {
	SeverityOf(signature string) diagnosis.Severity
	// IsSubject reports whether a capture identifies what failed. Lines that differ in it are not thinned together.
	IsSubject(signature, capture string) bool
	// IsOnlyCounted reports whether the episodes of the signature do not matter.
	IsOnlyCounted(signature string) bool
}

// defaultTraits makes every signature a serious failure without a subject.
type defaultTraits struct{}

func (defaultTraits) SeverityOf(string) diagnosis.Severity { return diagnosis.Error }
func (defaultTraits) IsSubject(string, string) bool        { return false }
func (defaultTraits) IsOnlyCounted(string) bool            { return false }

// SetSignatureTraits describes the signatures. Without it, no failure counts as background noise.
func (b *Builder) SetSignatureTraits(traits SignatureTraits) { b.signatures = traits }

// thinCompleteStreams thins the streams, to which nothing more will be added, if they hold too many matches together.
func (b *Builder) thinCompleteStreams() {
	if b.kept <= maxUnthinnedTotal {
		return
	}
	for _, s := range b.order {
		if len(s.matches) > max(minThinnedStream, s.thinnedTo) {
			b.thin(s)
		}
	}
}

// thin folds the older matches of the frequent failures in s.
func (b *Builder) thin(s *stream) {
	older := len(s.matches) - recentMatches
	for _, f := range b.groupFailures(s.matches[:older]) {
		f.fold()
	}
	maps.DeleteFunc(s.folds, func(_ string, f *foldState) bool { return f.last.Seq < s.matches[older].Seq })
	// The matches that survived an earlier call rarely fold again, so they need not be copied with the newer ones.
	settled := min(older, max(0, s.thinnedTo-recentMatches))
	var newlyFolded int
	s.matches = slices.Concat(b.dropFolded(s, s.matches[:settled], &s.folded),
		b.dropFolded(s, s.matches[settled:older], &newlyFolded), s.matches[older:])
	s.folded, s.thinnedTo = s.folded+newlyFolded, len(s.matches)
}

// dropFolded removes the folded matches from a part of s, and adds their number to folded. Once that is large, it
// copies the others, which frees the batches that they shared.
func (b *Builder) dropFolded(s *stream, part []*event.Match, folded *int) []*event.Match {
	kept := slices.DeleteFunc(part, func(m *event.Match) bool {
		if m.Count == 0 {
			s.perSignature[m.Signature]--
			b.kept--
		}
		return m.Count == 0
	})
	if *folded += len(part) - len(kept); *folded > len(kept)/4 {
		for i, m := range kept {
			kept[i] = b.keeper.Clone(m)
		}
		*folded = 0
	}
	return kept
}

// groupFailures groups the lines that may be folded into failures, series and episodes. A signature that has not
// matched a warning or an error may be a success, unless it is only counted.
func (b *Builder) groupFailures(ms []*event.Match) map[string]*repeatedFailure {
	foldable := map[string]bool{}
	for _, m := range ms {
		if known, seen := foldable[m.Signature]; !seen || !known && m.Level >= event.LevelWarning {
			foldable[m.Signature] = m.Level >= event.LevelWarning || b.signatures.IsOnlyCounted(m.Signature)
		}
	}
	failures, successes, startups := map[string]*repeatedFailure{}, 0, 0
	var key []byte
	for line := range splitIntoLines(ms) {
		if slices.ContainsFunc(line, func(m *event.Match) bool { return isStartup(m.Effect) }) {
			startups++
			continue
		}
		if slices.ContainsFunc(line, func(m *event.Match) bool { return !foldable[m.Signature] }) {
			successes++
			continue
		}
		if line[0].Time.IsZero() || slices.ContainsFunc(line, changesState) {
			continue
		}
		key = b.appendFoldKeys(key[:0], line, true)
		f := failures[string(key)]
		if f == nil {
			f = b.newRepeatedFailure(line)
			failures[string(key)] = f
		}
		key = b.appendFoldKeys(key[:0], line, f.severity == diagnosis.Info) // their captures tend to be unique IDs
		series := f.series[string(key)]
		if series == nil {
			series = &failureSeries{}
			f.series[string(key)] = series
		}
		f.lines++
		if f.counted {
			series.addToDay(line, startups)
		} else {
			series.add(line, successes+startups)
		}
	}
	return failures
}

func splitIntoLines(ms []*event.Match) iter.Seq[matchedLine] {
	return func(yield func(matchedLine) bool) {
		for from, to := 0, 1; from < len(ms); to++ {
			if to == len(ms) || ms[to].Line != ms[from].Line {
				if !yield(ms[from:to]) {
					return
				}
				from = to
			}
		}
	}
}

// changesState reports whether the cluster's history needs m. Any client can break a connection.
func changesState(m *event.Match) bool { return m.Effect != "" && m.Effect != effect.ConnectionBroke }

func (b *Builder) appendFoldKeys(key []byte, line matchedLine, coarse bool) []byte {
	for _, m := range line {
		key = append(append(key, b.foldKey(m, coarse, true)...), '\n')
	}
	return key
}

func (b *Builder) newRepeatedFailure(line matchedLine) *repeatedFailure {
	f := &repeatedFailure{severity: diagnosis.Info, counted: true, series: map[string]*failureSeries{}}
	for _, m := range line {
		if s := b.signatures.SeverityOf(m.Signature); s.Rank() > f.severity.Rank() {
			f.severity = s
		}
		f.counted = f.counted && b.signatures.IsOnlyCounted(m.Signature)
	}
	return f
}

// fold reduces the lines to the limit for rare ones, or as far as the number of episodes allows.
func (f *repeatedFailure) fold() {
	limit := rareSignatureLimit
	if f.counted {
		limit = rareCountedLimit
	}
	if f.lines <= limit {
		return
	}
	episodes := 0
	for _, series := range f.series {
		episodes += len(series.episodes)
	}
	for _, series := range f.series {
		for _, lines := range series.episodes {
			foldEpisode(lines, max(1, limit/episodes))
		}
		if episodes > rareSignatureLimit && !f.counted && f.severity.Rank() < diagnosis.Error.Rank() {
			foldNoise(series.episodes)
		}
	}
}

// add appends a line to the last episode, or starts another after a success or a pause. Lines that repeat at a steady
// pace, such as those of a health check, may pause for longer.
func (s *failureSeries) add(line matchedLine, ends int) {
	m, continues := line[0], false
	if s.last != nil {
		pause := m.Time.Sub(s.last.Last).Abs()
		steady := pause <= noisePause && (pause-s.pause).Abs() <= time.Second
		continues = (pause <= foldPause || steady) && ends == s.ends && !isSparse(s.last) && !isSparse(m)
		s.pause = pause
	}
	s.append(line, ends, continues)
}

// addToDay is like add, but an episode is up to a day in the life of one process.
func (s *failureSeries) addToDay(line matchedLine, startups int) {
	s.append(line, startups, s.last != nil && startups == s.ends &&
		line[0].Last.Sub(s.episodes[len(s.episodes)-1][0][0].Time).Abs() <= noiseSpan)
}

func (s *failureSeries) append(line matchedLine, ends int, continues bool) {
	if !continues {
		s.episodes = append(s.episodes, nil)
	}
	last := &s.episodes[len(s.episodes)-1]
	*last, s.last, s.ends = append(*last, line), line[0], ends
}

// isSparse reports whether m stands for lines that are too far apart to be one failure.
func isSparse(m *event.Match) bool { return m.Last.Sub(m.Time) > time.Duration(m.Count)*noisePause }

// foldEpisode folds lines into at most limit. Half of them are the first lines, and the others evenly spaced.
func foldEpisode(lines []matchedLine, limit int) {
	if len(lines) <= limit {
		return
	}
	lines, limit = lines[limit/2:], limit-limit/2
	for group := range slices.Chunk(lines, (len(lines)+limit-1)/limit) {
		for _, line := range group[1:] {
			group[0].absorb(line)
		}
	}
}

// foldNoise folds the brief, isolated episodes of a series by day. Each episode must have been folded into its first
// line. The result is always sparse, so that it cannot pass for one long failure.
func foldNoise(episodes [][]matchedLine) {
	var day matchedLine
	previousEnd := episodes[0][0][0].Last
	for i := 1; i < len(episodes)-1; i++ {
		line := episodes[i][0]
		m, next := line[0], episodes[i+1][0][0]
		isolated := m.Time.Sub(previousEnd) > noisePause && next.Time.Sub(m.Last) > noisePause
		previousEnd = m.Last
		switch {
		case !isolated || m.Last.Sub(m.Time) > foldPause:
		case day == nil || m.Last.Sub(day[0].Time) > noiseSpan:
			day = line
		case m.Last.Sub(day[0].Time) > time.Duration(day[0].Count+m.Count)*noisePause:
			day.absorb(line)
		}
	}
}

// absorb adds the counts of a later line to those of l, and leaves the later matches with a count of 0.
func (l matchedLine) absorb(later matchedLine) {
	for i, m := range l {
		m.Count, m.Last, later[i].Count = m.Count+later[i].Count, event.Later(m.Last, later[i].Last), 0
	}
}
