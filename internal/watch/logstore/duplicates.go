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
func groupByTimestamp(lines []Line) []timestampGroup {
	var out []timestampGroup
	for i := 0; i < len(lines); {
		copies := map[string]int{}
		k := i
		for ; k < len(lines) && lines[k].Time == lines[i].Time; k++ {
			copies[lines[k].Text]++
		}

		group := timestampGroup{from: i, to: k, distinct: len(copies), minCopies: k - i}
		for _, c := range copies {
			group.minCopies = min(group.minCopies, c)
		}
		out = append(out, group)
		i = k
	}
	return out
}

// findDuplicateRanges returns the ranges in which the lines of one node are stored more than once. The lines must be in
// time order.
func findDuplicateRanges(lines []Line) []duplicateRange {
	groups := groupByTimestamp(lines)
	var out []duplicateRange
	for i := 0; i < len(groups); {
		k := i
		distinct := 0
		minCopies := maxCopies
		for ; k < len(groups) && groups[k].minCopies > 1; k++ {
			distinct = distinct + groups[k].distinct
			minCopies = min(minCopies, groups[k].minCopies)
		}
		if distinct >= minDuplicateRun || distinct >= minWholeChunkRun && k-i == len(groups) {
			span := Span{time.Unix(0, lines[groups[i].from].Time), time.Unix(0, lines[groups[k-1].from].Time+1)}
			out = append(out, duplicateRange{span, minCopies})
		}
		i = max(k, i+1)
	}
	return out
}

// removeDuplicates removes the extra copies within the given ranges from one node's lines, which must be in time order.
// It returns the remaining lines and the number removed. A line that was logged n times still appears n times.
func removeDuplicates(lines []Line, ranges []duplicateRange) ([]Line, int64) {
	if len(ranges) == 0 {
		return lines, 0
	}

	out := make([]Line, 0, len(lines))
	for _, group := range groupByTimestamp(lines) {
		copies := 1
		for _, s := range ranges {
			if at := time.Unix(0, lines[group.from].Time); !at.Before(s.span.From) && at.Before(s.span.To) {
				copies = s.copies
			}
		}

		seen := map[string]int{}
		for _, l := range lines[group.from:group.to] {
			if seen[l.Text]%copies == 0 {
				out = append(out, l)
			}
			seen[l.Text]++
		}
	}
	return out, int64(len(lines) - len(out))
}

// dedupe removes duplicate lines from a chunk and counts them for each node.
func (r *fetchRun) dedupe(lines []Line) []Line {
	return transformPerNode(lines, func(node string, own []Line) []Line {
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
func transformPerNode(lines []Line, transform func(node string, own []Line) []Line) []Line {
	nodes := map[string][]Line{}
	for _, l := range lines {
		nodes[l.Node] = append(nodes[l.Node], l)
	}
	var out []Line
	for _, node := range slices.Sorted(maps.Keys(nodes)) {
		out = append(out, transform(node, nodes[node])...)
	}
	sortByTime(out)
	return out
}
