package streams

import (
	"hash/maphash"
	"math"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A RepeatFilter finds the repeats among all the lines of some sources, by comparing those of the logs that overlap.
// Overlaps.IsRepeat knows only the lines that the analysis parsed, and one copy of a journal may have lines of other
// programs that a second copy lacks.
type RepeatFilter struct {
	overlaps Overlaps
	copies   map[Key]*logCopy
	seed     maphash.Seed
}

// A logCopy is one of several copies of a log: a stream, or all streams of a host in a source. The lines of other
// programs can cut a source into other streams than the analysis saw.
type logCopy struct {
	number uint16
	lines  map[uint64]lineCount // by hash; all copies share the map
	family *[]*logCopy
}

// A lineCount says how often a line has occurred. A log can have the same line several times in one second.
type lineCount struct {
	most, current uint16 // in any copy, and in the one that had it last
	lastCopy      uint16
}

// NewRepeatFilter returns a filter for one reading of the sources. The first copy of a line is the one that counts.
func (o Overlaps) NewRepeatFilter() *RepeatFilter {
	f := &RepeatFilter{overlaps: o, copies: map[Key]*logCopy{}, seed: maphash.MakeSeed()}
	for key, list := range o.byStream {
		for _, x := range list {
			if key.Source == x.kept.Source {
				f.join(key, x.kept.Key)
			} else {
				f.join(hostKey(key), hostKey(x.kept.Key))
			}
		}
	}
	return f
}

func hostKey(key Key) Key { return Key{key.Source, diagnosis.StreamHost(key.Stream)} }

// join notes that two copies are of one log.
func (f *RepeatFilter) join(a, b Key) {
	for _, key := range []Key{a, b} {
		if f.copies[key] == nil {
			c := &logCopy{number: uint16(len(f.copies)), lines: map[uint64]lineCount{}}
			c.family = &[]*logCopy{c}
			f.copies[key] = c
		}
	}

	from, to := f.copies[a].family, f.copies[b]
	if from == to.family {
		return
	}
	for _, c := range *from {
		c.lines, c.family = to.lines, to.family
		*to.family = append(*to.family, c)
	}
}

// IsRepeat reports whether e should be skipped because another copy of its log has it too.
func (f *RepeatFilter) IsRepeat(e *event.Event) bool {
	key := Key{e.Source, e.Stream}
	hasOtherText := func(x overlap) bool { return x.mirror || x.byTime }
	if slices.ContainsFunc(f.overlaps.byStream[key], hasOtherText) {
		return f.overlaps.IsRepeat(e)
	}

	c := f.copies[key]
	if c == nil {
		c = f.copies[hostKey(key)]
	}
	if c == nil {
		return false
	}

	hash := maphash.String(f.seed, e.Text) + uint64(e.Time.Unix())
	count := c.lines[hash]
	if count.lastCopy != c.number {
		count.current = 0
	}
	count.current = min(count.current, math.MaxUint16-1) + 1
	c.lines[hash] = lineCount{most: max(count.most, count.current), current: count.current, lastCopy: c.number}
	return count.current <= count.most && count.current < math.MaxUint16
}
