package streams

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Thresholds for treating two streams as copies of one log: the number of seconds whose first records must match, and
// their percentage of the seconds that both streams cover. Whole-second timestamps need more matches, because two
// healthy nodes can log the same lines for a while.
const (
	minMatchingSeconds       = 3
	minMatchingSecondsCoarse = 200
	minMatchingSecondsCopied = 10 // for files of the same name and size
	minMatchingPercent       = 75 // below 100 because a bundle holds only some of the lines

	maxComparedSeconds = 1 << 18 // fingerprint samples of all streams
	maxComparedEnds    = 64      // streams with one name whose ends are compared with those of the others
)

// Overlaps records which streams share lines, such as a log that was saved twice, exported again later, or copied by
// zlog. The zero value means that there are none.
type Overlaps struct {
	byStream map[Key][]overlap // by the stream whose lines are skipped
	// Uncertain has a warning for each pair of sources that may or may not be the same log.
	Uncertain []diagnosis.Limitation
}

// An overlap is the part of a stream that another one has too.
type overlap struct {
	kept         *candidate
	complete     bool // the overlap is the whole stream
	startsWithin bool // the overlap includes the start of the stream
	endsWithin   bool // the overlap includes its end; set only if restamped
	restamped    bool // the lines are equal, but their times are not; see compareRestamped
	mirror       bool // see diagnosis.MirrorLog
	byTime       bool // one of the streams is redacted, so only their times can be compared
}

// A candidate is a stream that is compared with the others.
type candidate struct {
	*Piece
	source *diagnosis.Source
	edge   *edge
	rank   int
	whole  *wholeLog
}

// FindOverlaps compares the streams of the sources. Timestamps alone are not enough, since two nodes can be busy at the
// same moments, so the texts must match too, unless redaction may have changed them; see comparesByTime.
// Of two copies, the longer is kept.
func FindOverlaps(sources []diagnosis.Source, edges *Edges) Overlaps {
	return Overlaps{}.Update(sources, edges)
}

// Update is FindOverlaps for sources that have grown. A copy that was kept stays so, because it names the node.
func (o Overlaps) Update(sources []diagnosis.Source, edges *Edges) Overlaps {
	found := Overlaps{byStream: map[Key][]overlap{}}
	all := o.rankCandidates(sources, edges)
	if len(all) < 2 {
		return found
	}

	index, texts := newSampleIndex(all), textIndex{}
	for _, c := range all {
		if main := mirroredBy(c, all); main != nil {
			found.byStream[c.Key] = []overlap{{kept: main, complete: true, mirror: true}}
			continue
		}

		matching := index.matches(c)
		byRank := func(a, b *candidate) int { return a.rank - b.rank }
		for _, kept := range slices.SortedFunc(maps.Keys(matching), byRank) {
			found.compare(c, kept, matching[kept], index.stride)
		}
		shifts := texts.shifts(c)
		for _, kept := range slices.SortedFunc(maps.Keys(shifts), byRank) {
			found.compareRestamped(c, kept, shifts[kept])
		}

		if !slices.ContainsFunc(found.byStream[c.Key], func(o overlap) bool { return o.complete }) {
			index.add(c)
			texts.add(c, index.stride)
		}
	}
	return found
}

// Any reports whether some lines were read twice.
func (o Overlaps) Any() bool { return len(o.byStream) > 0 }

// Involve reports whether a source shares lines with another.
func (o Overlaps) Involve(source string) bool {
	for key, list := range o.byStream {
		if key.Source == source || slices.ContainsFunc(list, func(x overlap) bool { return x.kept.Source == source }) {
			return true
		}
	}
	return false
}

// Affect reports whether some lines of a stream are repeats.
func (o Overlaps) Affect(key Key) bool { return len(o.byStream[key]) > 0 }

// Unremoved returns what is left of o if the input cannot be read again to skip the repeated lines: a warning.
func (o Overlaps) Unremoved() Overlaps {
	if o.Any() {
		o.Uncertain = append(o.Uncertain, diagnosis.Limitation{
			ID: diagnosis.LinesDuplicated, Need: "the logs as files instead of a pipe",
			Reason: "some lines appear twice, and were counted twice because the pipe could not be read again",
		})
	}
	return Overlaps{Uncertain: o.Uncertain}
}

// IsRepeat reports whether e should be skipped because another stream has it too.
func (o Overlaps) IsRepeat(e *event.Event) bool {
	for _, x := range o.byStream[Key{e.Source, e.Stream}] {
		if x.mirror {
			return e.Level < event.LevelFatal
		}
		within := !e.Time.Before(x.kept.First) && !e.Time.After(x.kept.Last)
		// The first lines of an export may be the rest of a record, without its time.
		orphan := e.Time.IsZero() && x.startsWithin
		coveredByTime := orphan || within && x.byTime
		coveredByText := x.restamped && x.kept.covers(e.Time, e.Checksum)
		if x.complete || coveredByTime || coveredByText || x.kept.edge.has(markOf(e)) {
			return true
		}
	}
	return false
}

// Covers reports whether another stream has the lines that a stream logged at a time. It stands in for IsRepeat where
// the lines were recorded before the overlap was known.
func (o Overlaps) Covers(key Key, at time.Time) bool {
	return slices.ContainsFunc(o.byStream[key], func(x overlap) bool {
		return x.complete || !at.Before(x.kept.First) && !at.After(x.kept.Last)
	})
}

// trim narrows the times of p to the lines that are not skipped.
func (o Overlaps) trim(p *Piece) {
	for _, x := range o.byStream[p.Key] {
		switch {
		case x.complete:
			p.Repeat = true
		case x.startsWithin:
			p.First = event.Later(p.First, x.kept.Last)
		case x.endsWithin, !p.Last.After(x.kept.Last) && p.Last.After(x.kept.First):
			p.Last = x.kept.First
		}
	}
	p.Repeat = p.Repeat || p.First.Sub(p.Last) > Jitter
}

// rankCandidates returns the streams, the one to keep of any two first.
func (o Overlaps) rankCandidates(sources []diagnosis.Source, edges *Edges) []*candidate {
	var originals, copies []*candidate
	for i := range sources {
		src := &sources[i]
		for _, s := range src.Streams {
			c := &candidate{Piece: newPiece(src.Name, s), source: src}
			c.edge = cmp.Or(edges.byStream[c.Key], &edge{})
			if src.Copy || o.Affect(c.Key) {
				copies = append(copies, c)
			} else {
				originals = append(originals, c)
			}
		}
	}

	for _, list := range [][]*candidate{originals, copies} {
		slices.SortStableFunc(list, func(a, b *candidate) int {
			return cmp.Or(b.Records-a.Records, cmp.Compare(a.resolution(), b.resolution()),
				strings.Count(a.Source, "/")-strings.Count(b.Source, "/"), len(a.Source)-len(b.Source))
		})
	}

	all := slices.Concat(originals, copies)
	for i, c := range all {
		c.rank = i
	}
	joinRotated(all)
	return all
}

// resolution returns the smallest step between the times of a stream.
func (c *candidate) resolution() time.Duration {
	if c.Fingerprint.Coarse {
		return time.Second
	}
	return time.Millisecond
}

// mirroredBy returns the main log that c mirrors, or nil.
func mirroredBy(c *candidate, all []*candidate) *candidate {
	for i := 0; c.Device.Role == diagnosis.MirrorLog && i < len(all); i++ {
		if o := all[i]; o.Device.Key == c.Device.Key && o.Device.Role == diagnosis.MainLog {
			return o
		}
	}
	return nil
}

// compare records that c shares lines with kept, or only a warning if whole-second timestamps leave that uncertain.
func (o *Overlaps) compare(c, kept *candidate, matching int, stride int64) {
	if c.Source == kept.Source && c.Host != kept.Host {
		return // the source itself tells the two hosts apart
	}
	if c.Fingerprint.Coarse && c.namesOtherHostThan(kept) {
		return
	}
	if c.Device.Name != "" && kept.Device.Name != "" && c.Device.Key != kept.Device.Key {
		return
	}

	mostMatch := matching > 0 && c.samplesMatch(kept, matching, stride)
	shared := max(c.startsWithEndOf(kept), kept.startsWithEndOf(c))
	if shared > 0 && !mostMatch && !agreeThroughout(c.Fingerprint, kept.Fingerprint) {
		return // nodes that are stopped together can end with the same line
	}
	// Two hosts may each have a few lines, all the same.
	mayBeCoincidence := shared == kept.Records && c.Fingerprint.Coarse
	if !mostMatch && (shared == 0 || mayBeCoincidence) {
		return
	}

	if !isNamedAlike(c, kept) && !c.comparesByTime(kept) && c.whole.differsFrom(kept.whole) {
		return // peers log the same lines for a while, which may be all that two rotated files have in common
	}

	// Two nodes that log the same lines do so over the same period.
	staggered := isNamedAlike(c, kept) && !(c.First.Equal(kept.First) && c.Last.Equal(kept.Last))
	copied := isNamedAlike(c, kept) && c.source.Bytes == kept.source.Bytes && matching >= minMatchingSecondsCopied
	certain := staggered || copied || c.isSameLogAs(kept)
	if c.Fingerprint.Coarse && matching < minMatchingSecondsCoarse && !certain {
		o.Uncertain = append(o.Uncertain, diagnosis.Limitation{
			ID:   diagnosis.LinesDuplicated,
			Need: "only one of the two files, if they are the same log",
			Reason: fmt.Sprintf("%s and %s match where they overlap, but have only whole-second timestamps, "+
				"so they may be copies of one log", c.Source, kept.Source),
		})
		return
	}

	x := overlap{kept: kept, byTime: c.comparesByTime(kept), startsWithin: !c.First.Before(kept.First)}
	x.complete = c.isWithin(kept) && (shared == 0 || shared == c.Records)
	o.byStream[c.Key] = append(o.byStream[c.Key], x)
}

// samplesMatch reports whether c and kept are one log, given the number of fingerprint samples that they share.
func (c *candidate) samplesMatch(kept *candidate, matching int, stride int64) bool {
	a, b := c.Fingerprint, kept.Fingerprint
	required := minMatchingSeconds
	byTime := c.comparesByTime(kept)
	if byTime || haveSameWriter(c, kept) { // the copy may hold all of a very short log
		required = min(required, len(a.Samples))
	}

	sparser, denser := commonSeconds(a, b, stride)
	if matching*4 < sparser && !isNamedAlike(c, kept) {
		return false
	}

	conflict := false
	if !byTime { // the index has each sample only for the first stream with it
		matching, conflict = compareSamples(a, b, stride)
	}
	if conflict || matching < required || matching*100 < minMatchingPercent*sparser {
		return false
	}

	if byTime || c.mayBeSelectionFrom(kept) {
		return true
	}
	return matching >= denser-1 && !diverge(a.Head, b.Head)
}

// mayBeSelectionFrom reports whether c can consist of lines of o, as a search result does. Most of a quiet follower's
// lines are also in the log of its leader, so this needs precise times, and c must have no second that o lacks.
func (c *candidate) mayBeSelectionFrom(o *candidate) bool {
	if c.Fingerprint.Coarse || !c.isWithin(o) || c.namesOtherHostThan(o) {
		return false
	}

	seconds := make(map[int64]bool, len(o.Fingerprint.Samples))
	for _, s := range o.Fingerprint.Samples {
		seconds[s.Time/1000] = true
	}
	return !slices.ContainsFunc(c.Fingerprint.Samples, func(s diagnosis.FingerprintSample) bool {
		return s.Time/1000%o.Fingerprint.Stride == 0 && !seconds[s.Time/1000]
	})
}

func (c *candidate) namesOtherHostThan(o *candidate) bool {
	return c.Host != "" && o.Host != "" && c.Host != o.Host
}

func (c *candidate) isWithin(o *candidate) bool {
	return !c.First.Before(o.First) && !c.Last.After(o.Last)
}

// startsWithEndOf returns the number of records up to the one that ends another stream, or 0 if that is not among the
// first of c.
func (c *candidate) startsWithEndOf(earlier *candidate) int {
	head := c.Fingerprint.Head
	n := 1 + slices.Index(head, earlier.Fingerprint.End)
	hasEnd := n > 0 && n <= earlier.Records
	if !hasEnd || earlier.First.Sub(c.First) > Jitter || !isNamedAlike(c, earlier) {
		return 0
	}

	if earlier.IsInOlderFile(c.Piece) && earlier.age > 0 && c.First.Equal(earlier.Last) {
		return 0 // logrotate repeats no lines, but a process can log the same line twice in one instant
	}
	all := earlier.Fingerprint.Head
	if len(all) == earlier.Records && !slices.Contains(all, head[0]) || diverge(all, head) {
		return 0
	}
	return n
}

// diverge reports whether two logs begin with the same record and then differ, as those of nodes that start together.
func diverge(a, b []diagnosis.FingerprintSample) bool {
	n := min(len(a), len(b))
	return a[0] == b[0] && !slices.Equal(a[:n], b[:n])
}

// agreeThroughout reports whether two streams have the same samples while both are logging, apart from the ends.
func agreeThroughout(a, b diagnosis.Fingerprint) bool {
	if len(a.Samples) == 0 || len(b.Samples) == 0 {
		return false
	}
	_, denser := commonSeconds(a, b, 1)
	matching, conflict := compareSamples(a, b, 1)
	return !conflict && matching >= denser-2
}

// compareSamples counts the samples that two streams share, and reports whether they have different lines at the same
// time. Either may begin in the middle of a second.
func compareSamples(a, b diagnosis.Fingerprint, stride int64) (matching int, conflict bool) {
	texts := make(map[int64][]uint32, len(a.Samples)) // a second recurs if lines are out of order
	for _, s := range a.Samples {
		texts[s.Time] = append(texts[s.Time], s.Checksum)
	}
	for _, s := range b.Samples {
		switch {
		case s.Time/1000%stride != 0:
		case slices.Contains(texts[s.Time], s.Checksum):
			matching++
		case texts[s.Time] != nil && s.Time != a.Samples[0].Time && s.Time != b.Samples[0].Time:
			conflict = true
		}
	}
	return matching, conflict
}

// isSameLogAs reports whether the names of two streams leave no doubt about their writer.
func (c *candidate) isSameLogAs(o *candidate) bool {
	sameHost := c.Host == o.Host && c.Host != "" && c.Host != "localhost"
	return c.Log == o.Log || sameHost
}

// shortName returns the host of a stream or, without one, its file name.
func (c *candidate) shortName() string { return cmp.Or(c.Host, path.Base(c.Log.File)) }

func isNamedAlike(a, b *candidate) bool { return a.shortName() == b.shortName() }

// haveSameWriter reports whether both streams are of one pod, container or host. A pod that waits to restart has the
// same log with and without "kubectl logs --previous", and it may cover less than a second.
func haveSameWriter(a, b *candidate) bool {
	sameHost := a.Host != "" && a.Host == b.Host
	if !a.Fingerprint.Coarse && sameHost && a.Kind == b.Kind {
		return true
	}
	bothFromKubectl := a.Wrapper == "kubectl" && b.Wrapper == "kubectl"
	return bothFromKubectl && a.source.Bytes == b.source.Bytes && a.Source != b.Source
}

// commonSeconds returns the numbers of sampled seconds that two streams have while both are logging.
func commonSeconds(a, b diagnosis.Fingerprint, stride int64) (sparser, denser int) {
	from := max(a.Samples[0].Time, b.Samples[0].Time)
	to := min(a.Samples[len(a.Samples)-1].Time, b.Samples[len(b.Samples)-1].Time)
	stride = max(stride, a.Stride, b.Stride)
	within := func(f diagnosis.Fingerprint) (n int) {
		for _, s := range f.Samples {
			if s.Time >= from && s.Time <= to && s.Time/1000&(stride-1) == 0 { // the stride is a power of two
				n++
			}
		}
		return n
	}
	inA, inB := within(a), within(b)
	return min(inA, inB), max(inA, inB)
}

// A sampleIndex finds the streams that may share lines with another one.
type sampleIndex struct {
	stride    int64 // a power of two; only every stride-th second is compared
	hasCopies bool
	samples   map[diagnosis.FingerprintSample]*candidate // the first stream with each
	times     map[sampleTime]*candidate                  // samples without their texts; only if there are copies
	alike     map[string][]*candidate                    // by shortName
}

func newSampleIndex(all []*candidate) *sampleIndex {
	x := &sampleIndex{stride: 1, times: map[sampleTime]*candidate{}, alike: map[string][]*candidate{}}
	total := 0
	for _, c := range all {
		total += len(c.Fingerprint.Samples)
		x.hasCopies = x.hasCopies || c.source.Copy
	}

	for ; total > maxComparedSeconds; total /= 2 {
		x.stride *= 2
	}
	x.samples = make(map[diagnosis.FingerprintSample]*candidate, total)
	return x
}

func (x *sampleIndex) add(c *candidate) {
	for _, s := range c.Fingerprint.Samples {
		if s.Time/1000%x.stride != 0 {
			continue
		}
		x.samples[s] = cmp.Or(x.samples[s], c)
		if x.hasCopies {
			at := c.timeOf(s)
			x.times[at] = cmp.Or(x.times[at], c)
		}
	}

	if name := c.shortName(); len(x.alike[name]) < maxComparedEnds {
		x.alike[name] = append(x.alike[name], c)
	}
}

// matches returns the number of samples that c shares with each earlier stream. That is 0 if they share only a name.
func (x *sampleIndex) matches(c *candidate) map[*candidate]int {
	counts := map[*candidate]int{}
	for _, other := range x.alike[c.shortName()] {
		counts[other] = 0
	}
	for _, s := range c.Fingerprint.Samples {
		if other := x.samples[s]; other != nil {
			counts[other]++
		} else if other := x.times[c.timeOf(s)]; other != nil && c.comparesByTime(other) {
			counts[other]++
		}
	}
	return counts
}
