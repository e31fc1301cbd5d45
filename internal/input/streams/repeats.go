package streams

import (
	"hash/maphash"
	"time"

	"zlog/internal/data/event"
)

// A RepeatFilter finds the repeats among all the lines of some sources. Overlaps.IsRepeat is not enough for that. At
// the ends of a stream it knows only the lines that the analysis parsed, and one copy of a journal may have the lines
// of other programs that a second copy lacks.
type RepeatFilter struct {
	overlaps Overlaps
	shared   map[Key][]*sharedLines
	seed     maphash.Seed
}

// sharedLines holds the lines that two overlapping streams may both have.
type sharedLines struct {
	kept     Key
	isExact  bool      // IsRepeat knows all repeated records
	from, to time.Time // the period that both streams cover
	// unpaired counts, by their hashes, the lines that only one stream has had so far: upward for the kept stream, and
	// downward for the other.
	unpaired map[uint64]int32
}

// NewRepeatFilter returns a filter for one reading of the sources, in any order.
func (o Overlaps) NewRepeatFilter() *RepeatFilter {
	f := &RepeatFilter{overlaps: o, shared: map[Key][]*sharedLines{}, seed: maphash.MakeSeed()}
	for key, list := range o.byStream {
		for _, x := range list {
			lines := &sharedLines{
				kept: x.kept.Key, isExact: x.complete || x.byTime, from: x.from, to: x.to, unpaired: map[uint64]int32{},
			}
			f.shared[key] = append(f.shared[key], lines)
			f.shared[x.kept.Key] = append(f.shared[x.kept.Key], lines)
		}
	}
	return f
}

// IsRepeat reports whether e should be skipped because another stream has it too.
func (f *RepeatFilter) IsRepeat(e *event.Event) (isRepeat bool) {
	key := Key{e.Source, e.Stream}
	if !e.Loose && f.overlaps.IsRepeat(e) {
		return true
	}

	for _, lines := range f.shared[key] {
		isOutside := e.Time.Before(lines.from) || e.Time.After(lines.to)
		if !e.Loose && (lines.isExact || isOutside) {
			continue
		}

		step := int32(-1)
		if key == lines.kept {
			step = 1
		}
		hash := maphash.String(f.seed, e.Text) + uint64(e.Time.Unix())
		isRepeat = isRepeat || lines.unpaired[hash]*step < 0
		lines.unpaired[hash] += step
	}
	return isRepeat
}
