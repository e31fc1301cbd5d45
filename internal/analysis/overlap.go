package analysis

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/parser"
)

// Thresholds for treating two sources as copies of one log: the number of seconds whose first records must match, and
// their percentage of the seconds that both sources cover. Whole-second timestamps need more matches, because two
// healthy nodes can log the same lines for a while.
const (
	minMatchingSeconds       = 3
	minMatchingSecondsCoarse = 200
	minMatchingPercent       = 75 // below 100 because a bundle holds only some of the lines
)

// overlappingSources records which sources share lines, such as a log that was saved twice, exported again later, or
// copied by zlog. A nil value means that there are none.
type overlappingSources struct {
	bySource   map[string][]overlap // by the name of the source whose lines are skipped
	uncertain  []diagnosis.Unassessed
	duplicates map[string]diagnosis.Source // statistics of complete duplicates, which are not read again
}

// overlap is a time range of one source that another source also contains.
type overlap struct {
	from, to    time.Time
	otherSource string
	complete    bool
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// findOverlaps compares the sources' fingerprints and returns nil if no two share lines. Timestamps alone are not
// enough, since two nodes can be busy at the same moments, so the texts must match too, except in zlog's redacted
// copies.
func (a *Analyzer) findOverlaps(sources []diagnosis.Source) *overlappingSources {
	r := &overlappingSources{bySource: map[string][]overlap{}, duplicates: map[string]diagnosis.Source{}}
	order := slices.Clone(sources)
	for i := range order {
		order[i].Copy = order[i].Copy || a.IsCopy != nil && a.IsCopy(order[i].Name)
	}
	slices.SortStableFunc(order, func(a, b diagnosis.Source) int { // the preferred copy sorts first
		return cmp.Or(
			boolToInt(a.Copy)-boolToInt(b.Copy),
			cmp.Compare(b.Events, a.Events),
			cmp.Compare(strings.Count(a.Name, "/"), strings.Count(b.Name, "/")),
			cmp.Compare(len(a.Name), len(b.Name)),
		)
	})
	stride := samplingStride(sources)
	type first struct {
		source int
		text   uint32
	}
	seen := map[int64]first{} // by timestamp, the first source that has a sample with it
	for i := range order {
		s := &order[i]
		matching, differentText := map[int]int{}, map[int]int{}
		for _, b := range s.Fingerprint.Samples {
			if f, ok := seen[b.Time]; ok {
				matching[f.source]++
				if f.text != b.Checksum {
					differentText[f.source]++
				}
			}
		}
		best := -1
		for j, n := range matching {
			same := differentText[j] == 0 || s.Copy || order[j].Copy
			if same && sameLog(s, &order[j], n, stride) &&
				(best < 0 || n > matching[best] || n == matching[best] && j < best) {
				best = j
			}
		}
		if best >= 0 {
			r.add(s, &order[best], matching[best])
		}
		if r.isDuplicate(s.Name) {
			continue
		}
		for _, b := range s.Fingerprint.Samples {
			if _, ok := seen[b.Time]; !ok && b.Time/1000%stride == 0 {
				seen[b.Time] = first{i, b.Checksum}
			}
		}
	}
	if len(r.bySource) == 0 && len(r.uncertain) == 0 {
		return nil
	}
	return r
}

// maxComparedSeconds limits the total number of fingerprint samples that are compared.
const maxComparedSeconds = 1 << 18

// samplingStride returns the power of two n such that comparing every nth second stays within maxComparedSeconds.
func samplingStride(sources []diagnosis.Source) int64 {
	all := 0
	for i := range sources {
		all += len(sources[i].Fingerprint.Samples)
	}
	stride := int64(1)
	for ; all > maxComparedSeconds; all /= 2 {
		stride *= 2
	}
	return stride
}

// sameLog reports whether the number of matching samples covers most of the seconds that a and b have in common.
func sameLog(a, b *diagnosis.Source, matching int, stride int64) bool {
	from := max(a.Fingerprint.Samples[0].Time, b.Fingerprint.Samples[0].Time)
	to := min(
		a.Fingerprint.Samples[len(a.Fingerprint.Samples)-1].Time,
		b.Fingerprint.Samples[len(b.Fingerprint.Samples)-1].Time,
	)
	stride = max(stride, a.Fingerprint.Stride, b.Fingerprint.Stride)
	within := func(s *diagnosis.Source) (n int) {
		for _, b := range s.Fingerprint.Samples {
			if b.Time >= from && b.Time <= to && b.Time/1000%stride == 0 {
				n++
			}
		}
		return n
	}
	required := minMatchingSeconds
	if a.Copy || haveSameWriter(a, b) { // the copy may hold all of a very short log
		required = min(required, len(a.Fingerprint.Samples))
	}
	return matching >= required && matching*100 >= minMatchingPercent*min(within(a), within(b))
}

// haveSameWriter reports whether both sources hold only the lines of one pod, container or host. A pod that waits to
// restart has the same log with and without "kubectl logs --previous", and it may cover less than a second.
func haveSameWriter(a, b *diagnosis.Source) bool {
	if _, unnamed := a.Kinds[""]; unnamed || a.Fingerprint.Coarse || !maps.Equal(a.Kinds, b.Kinds) {
		return false
	}
	// A lone panic does not identify its program, so its stream is not among the Kinds.
	return len(a.Kinds) == 1 || a.Wrapper == "kubectl" && b.Wrapper == "kubectl" && a.Bytes == b.Bytes
}

// add records that s shares lines with kept, or only a warning if whole-second timestamps leave that uncertain.
func (o *overlappingSources) add(s, kept *diagnosis.Source, matching int) {
	if s.Fingerprint.Coarse && matching < minMatchingSecondsCoarse {
		o.uncertain = append(o.uncertain, diagnosis.Unassessed{
			ID:   diagnosis.LinesDuplicated,
			Need: "only one of the two files, if they are the same log",
			Reason: fmt.Sprintf("%s and %s match where they overlap, but have only whole-second timestamps, "+
				"so they may be copies of one log", s.Name, kept.Name),
		})
		return
	}
	x := overlap{from: kept.First.Time, to: kept.Last.Time, otherSource: kept.Name}
	x.complete = !s.First.Before(kept.First.Time) && !s.Last.After(kept.Last.Time)
	o.bySource[s.Name] = append(o.bySource[s.Name], x)
	if x.complete {
		duplicate := *s
		duplicate.Repeats = kept.Name
		o.duplicates[s.Name] = duplicate
	}
}

// duplicateStats returns the statistics of a source that is a complete duplicate and need not be read again.
func (o *overlappingSources) duplicateStats(source string) (diagnosis.Source, bool) {
	if o == nil {
		return diagnosis.Source{}, false
	}
	stats, ok := o.duplicates[source]
	return stats, ok
}

// isDuplicate reports whether every line of a source is also in another source.
func (o *overlappingSources) isDuplicate(source string) bool {
	return o != nil && len(o.bySource[source]) > 0 && o.bySource[source][0].complete
}

// isDuplicateEvent reports whether e should be skipped because another source also contains it.
func (o *overlappingSources) isDuplicateEvent(e *event.Event) bool {
	if o == nil {
		return false
	}
	for _, x := range o.bySource[e.Source] {
		if x.complete || !e.Time.Before(x.from) && !e.Time.After(x.to) {
			return true
		}
	}
	return false
}

// annotate sets s.Repeats to the source that shares lines with s, if there is one.
func (o *overlappingSources) annotate(s *diagnosis.Source) {
	if o != nil && len(o.bySource[s.Name]) > 0 {
		s.Repeats = o.bySource[s.Name][0].otherSource
	}
}

// possibleOverlapCaveats returns a warning for each pair of sources that may or may not be the same log.
func (o *overlappingSources) possibleOverlapCaveats() []diagnosis.Unassessed {
	if o == nil {
		return nil
	}
	return o.uncertain
}

// rewindAll prepares the sources for a second pass and reports whether all of them support it.
func rewindAll(sources []*parser.Source) bool {
	return !slices.ContainsFunc(sources, func(s *parser.Source) bool { return !s.Rewind() })
}
