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
	twiceRow  = 24 // distinct repeated lines; the longest run in 69 real clusters' logs has 11
	twiceFew  = 6  // the minimum if the run is all of the node's lines in a chunk
	twiceMost = 9  // the highest number of copies that is recognized
)

// duplicateRange is a time range in which each line of a node is stored the same number of times, more than once.
type twice struct {
	span  Span
	times int
}

// timestampGroup describes the lines in a slice that have the same timestamp.
type moment struct {
	from, to int // range of indexes in the slice
	texts    int // number of distinct lines
	least    int // occurrences of the least frequent line
}

// groupByTimestamp groups the lines of one node, which must be in time order, by timestamp.
func moments(ls []Line) []moment {
	var out []moment
	for i := 0; i < len(ls); {
		n := map[string]int{}
		k := i
		for ; k < len(ls) && ls[k].Time == ls[i].Time; k++ {
			n[ls[k].Text]++
		}
		m := moment{from: i, to: k, texts: len(n), least: k - i}
		for _, c := range n {
			m.least = min(m.least, c)
		}
		out = append(out, m)
		i = k
	}
	return out
}

// findDuplicateRanges returns the ranges in which the lines of one node are stored more than once. ls must be in time
// order.
func stretchesTwice(ls []Line) []twice {
	all := moments(ls)
	var out []twice
	for i := 0; i < len(all); {
		k, texts, least := i, 0, twiceMost
		for ; k < len(all) && all[k].least > 1; k++ {
			texts, least = texts+all[k].texts, min(least, all[k].least)
		}
		if texts >= twiceRow || texts >= twiceFew && k-i == len(all) {
			out = append(out, twice{Span{time.Unix(0, ls[all[i].from].Time), time.Unix(0, ls[all[k-1].from].Time+1)}, least})
		}
		i = max(k, i+1)
	}
	return out
}

// removeDuplicates removes the extra copies within the given ranges from one node's lines, which must be in time order.
// It returns the remaining lines and the number removed. A line that was logged n times still appears n times.
func once(ls []Line, all []twice) ([]Line, int64) {
	if len(all) == 0 {
		return ls, 0
	}
	out := make([]Line, 0, len(ls))
	for _, m := range moments(ls) {
		times := 1
		for _, s := range all {
			if at := time.Unix(0, ls[m.from].Time); !at.Before(s.span.From) && at.Before(s.span.To) {
				times = s.times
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
func (r *run) once(ls []Line) []Line {
	return perNode(ls, func(node string, own []Line) []Line {
		found := stretchesTwice(own)
		own, n := once(own, found)
		if of := r.nodes[node]; of != nil && n > 0 {
			r.twice[node] = append(r.twice[node], found...)
			of.Copies += n
		}
		return own
	})
}

// transformPerNode applies transform to the lines of each node separately, and merges the results in time order.
func perNode(ls []Line, look func(node string, own []Line) []Line) []Line {
	nodes := map[string][]Line{}
	for _, l := range ls {
		nodes[l.Node] = append(nodes[l.Node], l)
	}
	var out []Line
	for _, node := range slices.Sorted(maps.Keys(nodes)) {
		out = append(out, look(node, nodes[node])...)
	}
	order(out)
	return out
}
