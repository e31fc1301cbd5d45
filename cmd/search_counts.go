package cmd

import (
	"bufio"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/report"
	"zlog/internal/search/tally"
	"zlog/rules"
)

const (
	maxCountBytes    = 48 << 20 // of memory for the values
	maxBarWidth      = 20
	maxFilledPeriods = 2000 // a longer histogram has no rows for its empty periods
	maxSuggestedKeys = 12
	periodLayout     = "2006-01-02T15:04:05.000Z"
)

// countKey is the value of --count-by.
type countKey struct {
	name   string
	period time.Duration // of a histogram; otherwise 0
}

func parseCountKey(s string) (countKey, error) {
	if s == "" || !strings.ContainsAny(s[:1], "0123456789+-.") {
		return countKey{name: s}, nil
	}
	period, err := textutil.ParseDuration(s)
	if err != nil || period < time.Millisecond {
		return countKey{}, fmt.Errorf(
			"--count-by %s: want a field, node, level, rule, message or a duration such as 5m", s)
	}
	return countKey{name: "time", period: period}, nil
}

// valuesIn returns a function that passes the values of the key in a record to add. A record can match several rules.
func (k countKey) valuesIn(found *foundRecords, add func(value string)) func(*event.Event) {
	addIfSet := func(value string) {
		if value != "" {
			add(value)
		}
	}

	switch {
	case k.period > 0:
		return func(e *event.Event) {
			if !e.Time.IsZero() {
				add(e.Time.Truncate(k.period).Format(periodLayout))
			}
		}
	case k.name == "node":
		return func(e *event.Event) { addIfSet(found.nodeOf(e.Source, e.Stream)) }
	case k.name == "level":
		return func(e *event.Event) { addIfSet(e.Level.String()) }
	case k.name == "message":
		return func(e *event.Event) { addIfSet(rules.Template(e)) }
	case k.name == "rule":
		matcher := found.logs.Rules().Matcher()
		return func(e *event.Event) {
			for _, m := range matcher.Match(e) {
				add(m.Signature)
			}
		}
	}
	return func(e *event.Event) {
		if value, ok := e.Field(k.name); ok {
			add(value)
		}
	}
}

// printCounts prints how many of the records have each value of key, and then says what the counts leave out.
func (e *env) printCounts(
	ctx context.Context, w *bufio.Writer, found *foundRecords, key countKey, format string,
) error {
	counter := tally.New(maxCountBytes)
	hasValue := false
	count := key.valuesIn(found, func(value string) {
		counter.Add(value)
		hasValue = true
	})

	uncounted := 0
	otherKeys := map[string]bool{}
	for record := range found.events(ctx) {
		hasValue = false
		count(record)
		if hasValue {
			continue
		}
		uncounted++
		for _, f := range record.Fields {
			if len(otherKeys) < maxSuggestedKeys {
				otherKeys[strings.Clone(f.Key)] = true
			}
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}

	if err := e.writeCounts(w, counter.Rows(), key, format); err != nil {
		return err
	}
	if uncounted > 0 {
		note := fmt.Sprintf("not counted: %s without %q", textutil.Count(uncounted, "record", "records"), key.name)
		if uncounted == len(found.ids) && len(otherKeys) > 0 {
			note += "; their fields include " + textutil.And(slices.Sorted(maps.Keys(otherKeys)))
		}
		e.warn(note)
	}
	if missed := counter.MaxMissed(); missed > 0 {
		e.warn("the counts are partial, because there are too many values: rare ones are missing, and a count " +
			"may be up to " + textutil.Thousands(missed) + " too low; for exact counts, narrow the filter")
	}
	return nil
}

// writeCounts writes rows, which have the most frequent first, and flushes w. A histogram is written in order of time.
func (e *env) writeCounts(w *bufio.Writer, rows []tally.Row, key countKey, format string) error {
	if len(rows) == 0 {
		return nil
	}
	most := rows[0].Count
	if key.period > 0 {
		slices.SortFunc(rows, func(a, b tally.Row) int { return strings.Compare(a.Value, b.Value) })
	}

	if format == "jsonl" {
		for _, row := range rows {
			if err := report.EncodeJSON(w, row, ""); err != nil {
				return err
			}
		}
		return w.Flush()
	}

	if key.period > 0 {
		rows = histogramRows(rows, key.period)
	}
	if !isTTY(e.out) {
		for _, row := range rows {
			fmt.Fprintf(w, "%*d  %s\n", len(fmt.Sprint(most)), row.Count, textutil.Escape(row.Value))
		}
		return w.Flush()
	}
	writeBars(w, rows, most, terminalWidth(e.out))
	return w.Flush()
}

// histogramRows returns the periods with readable times, and with the empty ones between them.
func histogramRows(rows []tally.Row, period time.Duration) (out []tally.Row) {
	start := func(row tally.Row) time.Time {
		t, _ := time.Parse(periodLayout, row.Value) // valuesIn has formatted it
		return t
	}
	fraction := ""
	if period%time.Second != 0 {
		fraction = ".000"
	}

	next := start(rows[0])
	fills := start(rows[len(rows)-1]).Sub(next)/period < maxFilledPeriods
	for _, row := range rows {
		at := start(row)
		for ; fills && next.Before(at); next = next.Add(period) {
			out = append(out, tally.Row{Value: formatRecordTime(next, fraction)})
		}
		out = append(out, tally.Row{Value: formatRecordTime(at, fraction), Count: row.Count})
		next = at.Add(period)
	}
	return out
}

// writeBars writes each row as its count, a bar that is longest for most, and its value, wrapped to width.
func writeBars(w *bufio.Writer, rows []tally.Row, most, width int) {
	block := "█"
	if asciiLocale() {
		block = "#"
	}
	digits := len(textutil.Thousands(most))
	barWidth := max(1, min(maxBarWidth, width/5))
	margin := digits + 1 + barWidth + 1

	for _, row := range rows {
		bar := strings.Repeat(block, (row.Count*barWidth+most-1)/most)
		value := textutil.Wrap(textutil.Escape(row.Value), max(width-margin, 20))
		fmt.Fprintf(w, "%*s %s %s\n", digits, textutil.Thousands(row.Count), textutil.Pad(bar, barWidth),
			strings.Join(value, "\n"+strings.Repeat(" ", margin)))
	}
}
