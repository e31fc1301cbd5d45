// Package tally counts how often each value occurs, in bounded memory.
package tally

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// entryBytes estimates the memory that a value takes in addition to its text.
const entryBytes = 96

// A Counter counts values. If they outgrow its budget, it forgets the rarer half, so that a frequent value is counted
// however late it first appears.
type Counter struct {
	budget, used int // bytes
	counts       map[string]*int
	maxMissed    int
}

// A Row is a value and how often it was counted.
type Row struct {
	Value string
	Count int
}

// New returns a Counter that uses about budget bytes at most.
func New(budget int) *Counter { return &Counter{budget: budget, counts: map[string]*int{}} }

// Add counts value once. It does not retain value.
func (c *Counter) Add(value string) {
	if n := c.counts[value]; n != nil {
		*n++
		return
	}

	for c.used+len(value)+entryBytes > c.budget && len(c.counts) > 0 {
		c.forgetRarerHalf()
	}
	c.counts[strings.Clone(value)] = new(1)
	c.used += len(value) + entryBytes
}

// MaxMissed returns the most by which any count is too low. It is 0 if the counts are exact and complete.
func (c *Counter) MaxMissed() int { return c.maxMissed }

// Rows returns the values, most frequent first.
func (c *Counter) Rows() []Row {
	rows := make([]Row, 0, len(c.counts))
	for value, n := range c.counts {
		rows = append(rows, Row{value, *n})
	}
	slices.SortFunc(rows, func(a, b Row) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), strings.Compare(a.Value, b.Value))
	})
	return rows
}

func (c *Counter) forgetRarerHalf() {
	counts := make([]int, 0, len(c.counts))
	for _, n := range c.counts {
		counts = append(counts, *n)
	}
	slices.Sort(counts)
	median := counts[(len(counts)-1)/2]

	maps.DeleteFunc(c.counts, func(_ string, n *int) bool { return *n <= median })
	c.maxMissed += median
	c.used = 0
	for value := range c.counts {
		c.used += len(value) + entryBytes
	}
}
