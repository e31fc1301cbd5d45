package analysis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/parser"
)

// How many seconds two logs must have begun alike to be one log, and in how many hundredths of those that both have. A log of whole seconds
// proves less: two healthy nodes may write the same for a while.
const (
	leastAlike       = 3
	leastAlikeCoarse = 200
	alikeShare       = 75 // a ticket holds only some of the lines
)

// repeats are lines that are in more than one source: of a log that was saved twice, exported anew with what came since, or copied by zlog.
type repeats struct {
	of      map[string][]repeated // by the source whose lines do not count
	unsure  []diagnosis.Unassessed
	account map[string]diagnosis.Source // of sources that need not be read again
}

// repeated is a span of a source that another has, too.
type repeated struct {
	from, to time.Time
	in       string
	all      bool
}

func boolean(b bool) int {
	if b {
		return 1
	}
	return 0
}

// repeatsAmong finds them by how the seconds of the sources began, nil if there are none. The texts must be the same, but for those of copies
// that zlog made: two nodes may be busy at the same moments.
func (a *Run) repeatsAmong(sources []diagnosis.Source) *repeats {
	r := &repeats{of: map[string][]repeated{}, account: map[string]diagnosis.Source{}}
	order := slices.Clone(sources)
	for i := range order {
		order[i].Copy = order[i].Copy || a.Copy != nil && a.Copy(order[i].Name)
	}
	slices.SortStableFunc(order, func(a, b diagnosis.Source) int { // what is kept comes first
		return cmp.Or(boolean(a.Copy)-boolean(b.Copy), cmp.Compare(b.Events, a.Events), cmp.Compare(strings.Count(a.Name, "/"), strings.Count(b.Name, "/")), cmp.Compare(len(a.Name), len(b.Name)))
	})
	stride := strideOf(sources)
	type first struct {
		source int
		text   uint32
	}
	had := map[int64]first{} // the first source with a second that began at a time
	for i := range order {
		s := &order[i]
		alike, other := map[int]int{}, map[int]int{}
		for _, b := range s.Beats.At {
			if f, ok := had[b.Time]; ok {
				alike[f.source]++
				if f.text != b.Text {
					other[f.source]++
				}
			}
		}
		best := -1
		for j, n := range alike {
			same := other[j] == 0 || s.Copy || order[j].Copy
			if same && sameLog(s, &order[j], n, stride) && (best < 0 || n > alike[best] || n == alike[best] && j < best) {
				best = j
			}
		}
		if best >= 0 {
			r.note(s, &order[best], alike[best])
		}
		if r.whole(s.Name) {
			continue
		}
		for _, b := range s.Beats.At {
			if _, ok := had[b.Time]; !ok && b.Time/1000%stride == 0 {
				had[b.Time] = first{i, b.Text}
			}
		}
	}
	if len(r.of) == 0 && len(r.unsure) == 0 {
		return nil
	}
	return r
}

// mostSeconds bounds how many seconds of all sources are compared.
const mostSeconds = 1 << 18

// strideOf gives which seconds are compared, where sources have many: those that it divides.
func strideOf(sources []diagnosis.Source) int64 {
	all := 0
	for i := range sources {
		all += len(sources[i].Beats.At)
	}
	stride := int64(1)
	for ; all > mostSeconds; all /= 2 {
		stride *= 2
	}
	return stride
}

// sameLog says whether so many seconds that began alike are nearly all that both sources have of their common span.
func sameLog(a, b *diagnosis.Source, alike int, stride int64) bool {
	from := max(a.Beats.At[0].Time, b.Beats.At[0].Time)
	to := min(a.Beats.At[len(a.Beats.At)-1].Time, b.Beats.At[len(b.Beats.At)-1].Time)
	stride = max(stride, a.Beats.Stride, b.Beats.Stride)
	within := func(s *diagnosis.Source) (n int) {
		for _, b := range s.Beats.At {
			if b.Time >= from && b.Time <= to && b.Time/1000%stride == 0 {
				n++
			}
		}
		return n
	}
	least := leastAlike
	if a.Copy { // it may be all of a short log
		least = min(least, len(a.Beats.At))
	}
	return alike >= least && alike*100 >= alikeShare*min(within(a), within(b))
}

// note keeps that a source has lines of one that is kept.
func (r *repeats) note(s, kept *diagnosis.Source, alike int) {
	if s.Beats.Coarse && alike < leastAlikeCoarse {
		r.unsure = append(r.unsure, diagnosis.Unassessed{ID: diagnosis.LinesTwice, Need: "only one of the two files, if they are the same log",
			Reason: fmt.Sprintf("%s and %s match where they overlap, but have only whole-second timestamps, so they may be copies of one log", s.Name, kept.Name)})
		return
	}
	x := repeated{from: kept.First.Time, to: kept.Last.Time, in: kept.Name}
	x.all = !s.First.Before(kept.First.Time) && !s.Last.After(kept.Last.Time)
	r.of[s.Name] = append(r.of[s.Name], x)
	if x.all {
		again := *s
		again.Repeats = kept.Name
		r.account[s.Name] = again
	}
}

// known returns the account of a source that need not be read again.
func (r *repeats) known(source string) (diagnosis.Source, bool) {
	if r == nil {
		return diagnosis.Source{}, false
	}
	account, ok := r.account[source]
	return account, ok
}

// whole says whether all lines of a source are in another.
func (r *repeats) whole(source string) bool {
	return r != nil && len(r.of[source]) > 0 && r.of[source][0].all
}

// covers says whether an event is one that another source has, too.
func (r *repeats) covers(e *event.Event) bool {
	if r == nil {
		return false
	}
	for _, x := range r.of[e.Source] {
		if x.all || !e.Time.Before(x.from) && !e.Time.After(x.to) {
			return true
		}
	}
	return false
}

// amend names in the account of a source that was read again which other has some of its lines.
func (r *repeats) amend(s *diagnosis.Source) {
	if r != nil && len(r.of[s.Name]) > 0 {
		s.Repeats = r.of[s.Name][0].in
	}
}

// limits says where it is not sure whether two sources are one log.
func (r *repeats) limits() []diagnosis.Unassessed {
	if r == nil {
		return nil
	}
	return r.unsure
}

// again says whether sources can be read once more, and makes them ready for it.
func again(sources []*parser.Source) bool {
	return !slices.ContainsFunc(sources, func(s *parser.Source) bool { return !s.Rewind() })
}
