// Package subject holds the record of when a process, a connection, a service or a member failed and worked, and
// derives its condition from that record. docs/design/outages.md states the rule.
package subject

import (
	"cmp"
	"iter"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// A Condition is how a subject is.
type Condition int

// The conditions. Silence proves nothing, so a subject without a sign is Unknown.
const (
	Unknown Condition = iota
	Working
	Failing
	Retired // it was deleted, removed or shut down, so no return is due
)

// A Sign is a line that shows how a subject is. One whose condition is Unknown shows an attempt at a recovery, such as
// a start, that has yet to prove itself.
type Sign struct {
	Condition
	At   time.Time    // of the last failure that Line stands for, or from when the subject worked
	Line *event.Match // nil if no single line shows it. The text of most successes is not kept.
	Says string       // what Line shows, as a sentence without its period
}

// Works returns the sign that a line shows a subject to work.
func Works(line *event.Match, says string) Sign { return Sign{Working, line.At, line, says} }

// Fails returns the sign that a line shows a subject to fail.
func Fails(line *event.Match, says string) Sign { return Sign{Failing, line.LastAt, line, says} }

// Retires returns the sign that a line shows a subject to be gone for good.
func Retires(line *event.Match, says string) Sign { return Sign{Retired, line.At, line, says} }

// Passing is the sign of an event that is no fault, such as a planned restart, so that no return is due.
var Passing = Sign{Condition: Retired}

// IsPending reports whether s shows an attempt at a recovery that has yet to prove itself.
func (s Sign) IsPending() bool { return s.Condition == Unknown && s.Line != nil }

// A Record has the signs of one subject. The zero value has none.
type Record struct {
	signs  []Sign // in order
	worked []int  // the indexes of those that show it to work
}

// NewRecord returns the record of some signs. Those that have the same time keep their order.
func NewRecord(signs ...Sign) Record {
	r := Record{signs: signs}
	slices.SortStableFunc(signs, func(a, b Sign) int { return a.At.Compare(b.At) })
	for i := range signs {
		if signs[i].Condition == Working {
			r.worked = append(r.worked, i)
		}
	}
	return r
}

// After returns what became of a failure at a time: the first sign from then on that the subject works or, if there is
// none, its last sign, unless that shows it to work earlier.
func (r Record) After(failure time.Time) Sign {
	if later := r.workedFrom(failure); len(later) > 0 {
		return r.signs[later[0]]
	}
	if n := len(r.signs); n > 0 && r.signs[n-1].Condition != Working {
		return r.signs[n-1]
	}
	return Sign{}
}

// AtEnd returns how the subject is when the logs end: the first of the signs since its last failure that show it to
// work, or else its last sign. Only the signs after since count.
func (r Record) AtEnd(since time.Time) (last Sign) {
	for _, s := range slices.Backward(r.signs) {
		if !s.At.After(since) || last.Line != nil && (last.Condition != Working || s.Condition != Working) {
			break
		}
		last = s
	}
	return last
}

// Relapse returns the last failure that followed a return, the return after it, if any, and how many such failures
// there were. Those up to a time do not count once the subject has, by the end, worked for longer than before.
func (r Record) Relapse(known, end time.Time) (failed, regained Sign, count int) {
	var back Sign // the return before failed
	for _, s := range r.signs {
		switch {
		case s.Condition == Working && regained.Line == nil:
			regained = s
		case s.Condition == Failing && (regained.Line != nil || count > 0):
			back, failed, regained = cmp.Or(regained, back), s, Sign{}
			count += max(1, s.Line.Count)
		}
	}

	isStable := regained.Line != nil && !failed.At.After(known) && end.Sub(regained.At) > failed.At.Sub(back.At)
	if count == 0 || isStable {
		return Sign{}, Sign{}, 0
	}
	return failed, regained, count
}

// With returns a record that has some more signs.
func (r Record) With(signs ...Sign) Record { return NewRecord(slices.Concat(r.signs, signs)...) }

// Recoveries yields the signs from a time on that show the subject to work, in order.
func (r Record) Recoveries(from time.Time) iter.Seq[Sign] {
	return func(yield func(Sign) bool) {
		for _, i := range r.workedFrom(from) {
			if !yield(r.signs[i]) {
				return
			}
		}
	}
}

func (r Record) workedFrom(at time.Time) []int {
	return r.worked[sort.Search(len(r.worked), func(i int) bool { return !r.signs[r.worked[i]].At.Before(at) }):]
}
