package logstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/tidwall/gjson"
)

// Loki returns a limited number of lines per request, and does not preserve the order of lines with the same timestamp:
//
//	page 1   a@1 b@2 c@3 d@3        (limit 4) timestamp 3 may continue, so it is left to the next page
//	page 2           c@3 d@3 e@3 f@4
//
// When it shards a query, as it does by default, it sorts each stream with an unstable sort (sort.Slice in
// pkg/logql/accumulator.go) that leaves only twelve or fewer equal entries in order. Each timestamp is therefore
// requested as a separate stream. If a timestamp has more than twelve lines, its first and last twelve are requested
// again.

const (
	lokiStableSortLen = 12  // sort.Slice keeps this many equal entries in order
	minPageSize       = 100 // a lower server limit would make paging too slow
)

// streamPerTimestamp returns a LogQL pipeline that puts the lines of each node and timestamp in their own stream. It
// drops the labels that Loki adds, such as detected_level.
func streamPerTimestamp(sel Selection) string {
	return ` | label_format zlog_ts="{{ __timestamp__ | unixEpochNanos }}" | keep ` + sel.Label + `, zlog_ts`
}

// fetchPages returns the lines of sel in time order, using as many requests as needed.
func (lo *loki) fetchPages(ctx context.Context, sel Selection) (out []Line, err error) {
	from, to := sel.Span.From.UnixNano(), sel.Span.To.UnixNano()
	for from < to {
		limit := min(lo.currentPageSize(), linesPerMessage(sel.counted))
		lines, full, err := lo.fetchPage(ctx, sel, from, to, limit, "forward")
		if lo.lowerPageSize(err, limit) {
			continue
		}
		if err != nil {
			return out, err
		}

		next := to
		if full {
			if len(lines) == 0 {
				return out, fmt.Errorf("%w: more than %d lines at %s", errTimestampOverflow, limit, formatNanos(from-1))
			}
			next = lines[len(lines)-1].Time
			if next == from {
				lines, err = lo.fetchLinesAtTimestamp(ctx, sel, from, lines)
				if err != nil {
					return out, err
				}
				next = from + 1
			}
			lines = slices.DeleteFunc(lines, func(l Line) bool { return l.Time >= next })
		}

		if err := lo.restoreOrder(ctx, sel, lines); err != nil {
			return out, err
		}
		out = append(out, lines...)
		from = next
	}
	return out, nil
}

// linesPerMessage returns how many lines fit in a response, even from the buckets with the longest ones.
func linesPerMessage(buckets []Bucket) int {
	const labelBytes = 100 // each timestamp is a stream
	lineBytes := func(b Bucket) int64 { return b.Bytes/max(b.Count, 1) + labelBytes }
	longestFirst := func(a, b Bucket) int { return cmp.Compare(lineBytes(b), lineBytes(a)) }

	var lines int64
	room := int64(lokiPageBytes)
	for _, b := range slices.SortedFunc(slices.Values(buckets), longestFirst) {
		if fit := room / lineBytes(b); fit < b.Count {
			return max(int(lines+fit), lokiStableSortLen)
		}
		lines += b.Count
		room -= b.Count * lineBytes(b)
	}
	return lokiPageSize
}

// fetchLinesAtTimestamp returns all lines at the timestamp at, when they fill a whole page. first is that page. It
// merges first with a page fetched backward or, if the two do not overlap, tries a larger limit. It fails if lines may
// be missing.
func (lo *loki) fetchLinesAtTimestamp(ctx context.Context, sel Selection, at int64, first []Line) ([]Line, error) {
	last, _, err := lo.fetchPage(ctx, sel, at, at+1, len(first), "backward")
	if err != nil {
		return nil, err
	}
	if lines, overlaps := mergeFirstAndLastPage(first, last); overlaps {
		return lines, nil
	}

	lines, full, err := lo.fetchPage(ctx, sel, at, at+1, 20*len(first), "forward")
	if err == nil && !full {
		return lines, nil
	}
	overflow := fmt.Errorf("%w: more than %d lines at %s", errTimestampOverflow, 2*len(first), formatNanos(at))
	return nil, errors.Join(overflow, err)
}

func formatNanos(at int64) string { return time.Unix(0, at).UTC().Format(time.RFC3339Nano) }

// errTimestampOverflow means that one timestamp has more lines than the store returns for a request.
var errTimestampOverflow = errors.New("lines with the same timestamp exceed the page size")

// mergeFirstAndLastPage merges the first and last lines of a timestamp and reports whether they overlap. If they do
// not, there may be more lines between them.
func mergeFirstAndLastPage(first, last []Line) ([]Line, bool) {
	inFirst := map[Line]bool{}
	for _, l := range first {
		inFirst[l] = true
	}
	out := slices.Clone(first)
	overlaps := false
	for _, l := range last {
		if inFirst[l] {
			overlaps = true
		} else {
			out = append(out, l)
		}
	}
	return out, overlaps
}

// restoreOrder repairs the order of lines with the same node and timestamp, which Loki may have shuffled. It is exact
// for up to 24 such lines. Beyond that, the middle ones stay as they were received.
func (lo *loki) restoreOrder(ctx context.Context, sel Selection, lines []Line) error {
	for i := 0; i < len(lines); {
		timeEnd := i
		for timeEnd < len(lines) && lines[timeEnd].Time == lines[i].Time {
			timeEnd++
		}
		slices.SortStableFunc(lines[i:timeEnd], func(a, b Line) int { return cmp.Compare(a.Node, b.Node) })

		for i < timeEnd {
			nodeEnd := i
			for nodeEnd < timeEnd && lines[nodeEnd].Node == lines[i].Node {
				nodeEnd++
			}
			if nodeEnd-i > lokiStableSortLen {
				ofNode := sel
				ofNode.Node = lines[i].Node
				first, _, err := lo.fetchPage(ctx, ofNode, lines[i].Time, lines[i].Time+1, lokiStableSortLen, "forward")
				if err != nil {
					return err
				}
				remaining := min(lokiStableSortLen, nodeEnd-i-lokiStableSortLen)
				last, _, err := lo.fetchPage(ctx, ofNode, lines[i].Time, lines[i].Time+1, remaining, "backward")
				if err != nil {
					return err
				}
				reorderEnds(lines[i:nodeEnd], first, last)
			}
			i = nodeEnd
		}
	}
	return nil
}

// reorderEnds rearranges lines, which share a timestamp, so that they start with first and end with last.
func reorderEnds(lines, first, last []Line) {
	left := map[Line]int{}
	for _, l := range lines {
		left[l]++
	}
	for _, l := range slices.Concat(first, last) {
		left[l]--
		if left[l] < 0 {
			return // the store changed between requests
		}
	}

	middle := make([]Line, 0, len(lines))
	for _, l := range lines {
		if left[l] > 0 {
			left[l]--
			middle = append(middle, l)
		}
	}
	copy(lines, slices.Concat(first, middle, last))
}

func (lo *loki) currentPageSize() int {
	lo.mu.Lock()
	defer lo.mu.Unlock()
	return lo.pageSize
}

// entriesLimitError matches Loki's error for a page size that is too high:
//
//	max entries limit per query exceeded, limit > max_entries_limit_per_query (5000 > 1000)
var entriesLimitError = regexp.MustCompile(`max.entries.limit.*\((\d+) > (\d+)\)`)

// lowerPageSize adopts the page size that the server names in err, if any, and reports whether the request should be
// retried.
func (lo *loki) lowerPageSize(err error, requested int) bool {
	var rejected *statusError
	if !errors.As(err, &rejected) || rejected.status != 400 {
		return false
	}

	m := entriesLimitError.FindStringSubmatch(rejected.text)
	if m == nil {
		return false
	}
	allowed, err := strconv.Atoi(m[2])
	if err != nil || allowed >= requested || allowed < minPageSize {
		return false
	}

	lo.mu.Lock()
	defer lo.mu.Unlock()
	lo.pageSize = allowed
	return true
}

// fetchPage returns up to limit lines between from and to in time order, and reports whether there may be more.
//
// If a query starts exactly on the millisecond of a chunk's last line, Loki skips the chunk. Starting one nanosecond
// earlier avoids that:
//
//	chunk    a@…4.354  b@…4.355
//	start              ├─►        misses b
func (lo *loki) fetchPage(
	ctx context.Context,
	sel Selection,
	from, to int64,
	limit int,
	direction string,
) (lines []Line, full bool, err error) {
	start := from
	if from%int64(time.Millisecond) == 0 {
		start--
	}

	lines, err = lo.queryLines(ctx, sel, start, to, limit, direction)
	full = len(lines) >= limit
	for len(lines) > 0 && lines[0].Time < from {
		lines = lines[1:]
	}
	return lines, full, err
}

// queryLines sends one log query and returns its lines in time order.
func (lo *loki) queryLines(
	ctx context.Context,
	sel Selection,
	from, to int64,
	limit int,
	direction string,
) ([]Line, error) {
	var out []Line
	form := url.Values{
		"query":     {lo.logQuery(sel) + streamPerTimestamp(sel)},
		"start":     {strconv.FormatInt(from, 10)},
		"end":       {strconv.FormatInt(to, 10)},
		"limit":     {strconv.Itoa(limit)},
		"direction": {direction},
	}
	err := lo.queryRange(ctx, sel, form, func() { out = nil }, func(node string, at gjson.Result, text string) error {
		ns, err := strconv.ParseInt(at.String(), 10, 64)
		out = append(out, Line{Node: node, Time: ns, Text: trimNewline(text)})
		return err
	})

	if direction == "backward" {
		slices.Reverse(out)
	}
	sortByTime(out)
	return out, err
}
