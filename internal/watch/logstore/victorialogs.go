package logstore

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// victoriaLogs is the Store for VictoriaLogs. Responses have one JSON object per line. All values are strings, and
// timestamps have a variable number of fractional digits.
//
//	{"_time":"2026-11-22T19:36:11.161Z","_msg":"{\"file\":…}","node":"ctrl1"}
type victoriaLogs struct {
	c *client
}

const victoriaLogsQueryPath = "/select/logsql/query"

// filter returns the LogsQL filter that matches sel.
func (v *victoriaLogs) filter(sel Selection) string {
	from, to := sel.Span.From.UTC().Format(time.RFC3339Nano), sel.Span.To.UTC().Format(time.RFC3339Nano)
	q := "_time:[" + from + ", " + to + ")"
	if sel.Query != "" {
		q += " (" + sel.Query + ")"
	}
	if sel.Node != "" {
		return q + " " + strconv.Quote(sel.Label) + ":=" + strconv.Quote(sel.Node)
	}
	return q + " " + strconv.Quote(sel.Label) + ":*"
}

// Histogram implements Store. A response that ends after a whole row looks complete, so it is compared with the total
// of each node. The totals are requested first, because lines may arrive in between.
func (v *victoriaLogs) Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	totals, err := v.countBy(ctx, v.filter(sel), sel.Label)
	if err != nil {
		return nil, err
	}

	q := fmt.Sprintf(
		"%s | stats by (_time:%ds, %s) count() n, sum_len(_msg) b, min(_time) lo, max(_time) hi",
		v.filter(sel),
		max(1, int64(width/time.Second)),
		strconv.Quote(sel.Label),
	)
	var out []Bucket
	err = v.query(ctx, q, func(r io.Reader) error {
		out = nil
		uncounted := maps.Clone(totals)
		err := scanRows(r, func(row gjson.Result) error {
			b := Bucket{
				Node:  row.Get(escapeGJSON(sel.Label)).String(),
				Count: row.Get("n").Int(),
				Bytes: row.Get("b").Int(),
			}
			var err1, err2 error
			b.First, err1 = time.Parse(time.RFC3339Nano, row.Get("lo").String())
			b.Last, err2 = time.Parse(time.RFC3339Nano, row.Get("hi").String())
			out = append(out, b)
			uncounted[b.Node] -= b.Count
			return wrapIncomplete(err1, err2)
		})

		for _, n := range uncounted {
			if n > 0 && err == nil {
				return fmt.Errorf("%w: the line counts by time add up to less than the total", errIncomplete)
			}
		}
		return err
	})

	slices.SortFunc(out, func(a, b Bucket) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Node, b.Node)) })
	return out, err
}

// Lines implements Store.
func (v *victoriaLogs) Lines(ctx context.Context, sel Selection) ([]Line, error) {
	var out []Line
	q := v.filter(sel) + " | delete _stream, _stream_id"
	err := v.query(ctx, q, func(r io.Reader) error {
		out = nil
		return scanRows(r, func(row gjson.Result) error {
			l, err := v.parseRow(sel, row)
			if err == nil {
				out = append(out, l)
			}
			return err
		})
	})
	return out, err
}

// parseRow converts a row of a response to a Line.
func (v *victoriaLogs) parseRow(sel Selection, row gjson.Result) (Line, error) {
	at := row.Get("_time").String()
	t, err := time.Parse(time.RFC3339Nano, at)
	if err != nil {
		return Line{}, wrapIncomplete(err)
	}
	return Line{
		Node: internNodeName(row.Get(escapeGJSON(sel.Label)).String()),
		Time: t.UnixNano(),
		Text: originalLine(flatten(row, "", nil), []string{sel.Label}, at),
	}, nil
}

// Values implements Store.
func (v *victoriaLogs) Values(ctx context.Context, sel Selection, label string) ([]string, error) {
	counts, err := v.countBy(ctx, v.filter(sel)+" "+strconv.Quote(label)+":*", label)
	return slices.Sorted(maps.Keys(counts)), err
}

// countBy returns the number of lines that match filter, for each value of label.
func (v *victoriaLogs) countBy(ctx context.Context, filter, label string) (map[string]int64, error) {
	counts := map[string]int64{}
	err := v.query(ctx, filter+" | stats by ("+strconv.Quote(label)+") count() n", func(r io.Reader) error {
		clear(counts)
		return scanRows(r, func(row gjson.Result) error {
			counts[row.Get(escapeGJSON(label)).String()] = row.Get("n").Int()
			return nil
		})
	})
	return counts, err
}

// AddFilter implements Store.
func (v *victoriaLogs) AddFilter(query, label, value string) string {
	more := strconv.Quote(label) + ":=" + strconv.Quote(value)
	if query == "" {
		return more
	}
	return "(" + query + ") " + more
}

// Explain implements Store.
func (v *victoriaLogs) Explain(sel Selection) string { return v.filter(sel) }

// query runs a query and passes the response to read, once for each attempt.
func (v *victoriaLogs) query(ctx context.Context, q string, read func(io.Reader) error) error {
	form := url.Values{"query": {q}, "allow_partial_response": {"0"}}
	err := v.c.do(ctx, request{path: victoriaLogsQueryPath, form: form}, read)
	// --query is wrapped in parentheses, inside which the parser reports a pipe as "missing ')'".
	if r, ok := errors.AsType[*statusError](err); ok && strings.Contains(r.text, "missing ')'") {
		return fmt.Errorf("--query accepts only LogsQL filters, without pipes (|): %w", err)
	}
	return err
}

// maxRowBytes is the longest row that is accepted. It fits a line of 1 MiB in which every character is escaped.
const maxRowBytes = 8 << 20

// scanRows calls visit for each row of newline-delimited JSON.
func scanRows(r io.Reader, visit func(gjson.Result) error) error {
	s := bufio.NewScanner(r)
	s.Buffer(make([]byte, 64<<10), maxRowBytes)
	for s.Scan() {
		row := bytes.TrimSpace(s.Bytes())
		if len(row) == 0 {
			continue
		}
		if !event.IsJSONBytes(row) {
			return fmt.Errorf("%w: invalid JSON %q", errIncomplete, sanitize(string(row[:min(len(row), 60)])))
		}
		if err := visit(gjson.Parse(string(row))); err != nil {
			return err
		}
	}

	if errors.Is(s.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("%w: a line of more than %d MiB", errResponseTooLarge, maxRowBytes>>20)
	}
	return s.Err()
}

// wrapIncomplete wraps errs in errIncomplete. It returns nil if all of them are nil.
func wrapIncomplete(errs ...error) error {
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("%w: %s", errIncomplete, sanitize(err.Error()))
	}
	return nil
}

// escapeGJSON escapes a field name for use as a gjson path.
func escapeGJSON(key string) string { return gjsonEscaper.Replace(key) }

var gjsonEscaper = strings.NewReplacer(".", `\.`, "*", `\*`, "?", `\?`, "|", `\|`, "#", `\#`, "@", `\@`)
