package query

import (
	"iter"
	"math"
	"slices"
)

// A NeighborLog knows the order of the records within each log. *index.Index is one.
type NeighborLog interface {
	Neighbor(id uint32, step int) (uint32, bool)
}

// A Row is a record to print.
type Row struct {
	ID         uint32
	IsNeighbor bool // it does not match, but is near a record that does
	AfterGap   bool // it does not follow the previous row in their log
}

// Context adds to matches their neighbors in the same log, as grep -B and -A do.
type Context struct {
	Before, After int

	matches, shown, printed idSet
	owed                    []debt
	last                    uint32 // the previous row
	hasRows                 bool
}

// A debt is the neighbors that a match still lacks, because its log ended.
type debt struct {
	after uint32
	count int
}

// Rows yields some matches, which must be in order of time, with their neighbors. Adjacent records of a log stay
// together. It can be called again as the logs grow, and yields no record twice.
func (c *Context) Rows(log NeighborLog, matches []uint32) iter.Seq[Row] {
	for _, id := range matches {
		c.matches.add(id)
		c.shown.add(id)
	}

	var resumed []uint32
	owed := c.owed
	c.owed = nil
	for _, d := range owed {
		c.show(log, d.after, 1, d.count)
		if next, ok := log.Neighbor(d.after, 1); ok {
			resumed = append(resumed, next)
		}
	}
	for _, id := range matches {
		if !c.printed.has(id) {
			c.show(log, id, -1, c.Before)
			c.show(log, id, 1, c.After)
		}
	}

	return func(yield func(Row) bool) {
		for _, id := range slices.Concat(resumed, matches) {
			if !c.printed.has(id) && !c.yieldRun(log, id, yield) {
				return
			}
		}
	}
}

// Renumber gives the records the IDs that index.Index.Trim has returned, and forgets those that it dropped.
func (c *Context) Renumber(newIDs map[uint32]uint32) {
	for _, set := range []*idSet{&c.matches, &c.shown, &c.printed} {
		var renumbered idSet
		for from, to := range newIDs {
			if set.has(from) {
				renumbered.add(to)
			}
		}
		*set = renumbered
	}

	var owed []debt
	for _, d := range c.owed {
		if id, ok := newIDs[d.after]; ok {
			owed = append(owed, debt{id, d.count})
		}
	}
	c.owed = owed

	last, ok := newIDs[c.last]
	if !ok {
		last = math.MaxUint32 // no record has this ID, so the next row comes after a gap
	}
	c.last = last
}

// show marks up to count neighbors of a record in one direction. It stops at a match, which has its own.
func (c *Context) show(log NeighborLog, id uint32, step, count int) {
	for ; count > 0; count-- {
		next, ok := log.Neighbor(id, step)
		if !ok && step > 0 {
			c.owed = append(c.owed, debt{id, count})
		}
		if !ok || c.matches.has(next) {
			return
		}
		c.shown.add(next)
		id = next
	}
}

// yieldRun yields the adjacent records that are to be shown around id, and reports whether to go on.
func (c *Context) yieldRun(log NeighborLog, id uint32, yield func(Row) bool) bool {
	if c.Before == 0 && c.After == 0 {
		c.printed.add(id)
		return yield(Row{ID: id})
	}

	isPending := func(id uint32) bool { return c.shown.has(id) && !c.printed.has(id) }
	previous, hasPrevious := log.Neighbor(id, -1)
	for hasPrevious && isPending(previous) {
		id = previous
		previous, hasPrevious = log.Neighbor(id, -1)
	}

	afterGap := c.hasRows && (!hasPrevious || previous != c.last)
	for ok := true; ok && isPending(id); id, ok = log.Neighbor(id, 1) {
		c.printed.add(id)
		c.last, c.hasRows = id, true
		if !yield(Row{ID: id, IsNeighbor: !c.matches.has(id), AfterGap: afterGap}) {
			return false
		}
		afterGap = false
	}
	return true
}
