package logstore

import (
	"maps"
	"slices"
	"time"
)

// If two shippers read the same log, or one resends a batch, every line in a time range is stored twice with the same
// time and text. A process also logs identical lines occasionally, so only long runs of pairs are treated as
// duplicates:
//
//	logged twice    a  b b  c  d          the surrounding lines appear once
//	shipped twice   a a  b b  c c  d d    no line in the run appears once
const (
	minDuplicateRun  = 24 // distinct repeated lines; the longest run in 69 real clusters' logs has 11
	minWholeChunkRun = 6  // the minimum if the run is all of the node's lines in a chunk
	maxCopies        = 9  // the highest number of copies that is recognized
)

// duplicateRange is a time range in which each line of a node is stored the same number of times, more than once.
type duplicateRange struct {
	span   Span
	copies int
}

// timestampGroup describes the lines in a slice that have the same timestamp.
type timestampGroup struct {
	from, to  int // range of indexes in the slice
	distinct  int // number of distinct lines
	minCopies int // occurrences of the least frequent line
}

// groupByTimestamp groups the lines of one node, which must be in time order, by timestamp.
func groupByTimestamp(ls []Line) []timestampGroup {
	var out []timestampGroup
	for i := 0; i < len(ls); {
		n := map[string]int{}
		k := i
		for ; k < len(ls) && ls[k].Time == ls[i].Time; k++ {
			n[ls[k].Text]++
		}
		m := timestampGroup{from: i, to: k, distinct: len(n), minCopies: k - i}
		for _, c := range n {
			m.minCopies = min(m.minCopies, c)
		}
		out = append(out, m)
		i = k
	}
	return out
}

// findDuplicateRanges returns the ranges in which the lines of one node are stored more than once. ls must be in time
// order.
func findDuplicateRanges(ls []Line) []duplicateRange {
	all := groupByTimestamp(ls)
	var out []duplicateRange
	for i := 0; i < len(all); {
		k, texts, least := i, 0, maxCopies
		for ; k < len(all) && all[k].minCopies > 1; k++ {
			texts, least = texts+all[k].distinct, min(least, all[k].minCopies)
		}
		if texts >= minDuplicateRun || texts >= minWholeChunkRun && k-i == len(all) {
			span := Span{time.Unix(0, ls[all[i].from].Time), time.Unix(0, ls[all[k-1].from].Time+1)}
			out = append(out, duplicateRange{span, least})
		}
		i = max(k, i+1)
	}
	return out
}

// removeDuplicates removes the extra copies within the given ranges from one node's lines, which must be in time order.
// It returns the remaining lines and the number removed. A line that was logged n times still appears n times.
func removeDuplicates(ls []Line, ranges []duplicateRange) ([]Line, int64) {
	if len(ranges) == 0 {
		return ls, 0
	}
	out := make([]Line, 0, len(ls))
	for _, m := range groupByTimestamp(ls) {
		times := 1
		for _, s := range ranges {
			if at := time.Unix(0, ls[m.from].Time); !at.Before(s.span.From) && at.Before(s.span.To) {
				times = s.copies
			}
		}
		had := map[string]int{}
		for _, l := range ls[m.from:m.to] {
			if had[l.Text]%times == 0 {
				out = append(out, l)
			}
			had[l.Text]++
		}
	}
	return out, int64(len(ls) - len(out))
}

// dedupe removes duplicate lines from a chunk and counts them for each node.
func (r *fetchRun) dedupe(ls []Line) []Line {
	return transformPerNode(ls, func(node string, own []Line) []Line {
		found := findDuplicateRanges(own)
		own, n := removeDuplicates(own, found)
		if of := r.nodes[node]; of != nil && n > 0 {
			r.duplicates[node] = append(r.duplicates[node], found...)
			of.Duplicates += n
		}
		return own
	})
}

// transformPerNode applies transform to the lines of each node separately, and merges the results in time order.
func transformPerNode(ls []Line, transform func(node string, own []Line) []Line) []Line {
	nodes := map[string][]Line{}
	for _, l := range ls {
		nodes[l.Node] = append(nodes[l.Node], l)
	}
	var out []Line
	for _, node := range slices.Sorted(maps.Keys(nodes)) {
		out = append(out, transform(node, nodes[node])...)
	}
	sortByTime(out)
	return out
}
