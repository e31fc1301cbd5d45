package report

import (
	"fmt"
	"io"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

const stampWidth = len("15:04:05.000")

// leastColumn is the width below which a column cannot be read.
const leastColumn = 14

// Timeline writes moments as a table: the time, then one column a node. A node that says nothing shows │, one whose
// process is known to be down a blank. width bounds the whole line; where the columns would be too narrow, each moment takes
// a line with its node's name before it.
func Timeline(w io.Writer, all []diagnosis.Node, moments []diagnosis.Moment, width int) error {
	if len(all) == 0 || len(moments) == 0 {
		_, err := fmt.Fprintln(w, "nothing to tell: no line with a meaning for the cluster was read")
		return err
	}
	t := &table{w: w}
	for _, n := range all {
		t.nodes = append(t.nodes, n.Name)
	}
	t.column = min((width-stampWidth-2*len(all))/len(all), 46)
	if t.column < leastColumn {
		t.rows(moments, width)
	} else {
		t.columns(moments)
	}
	for _, n := range all {
		if n.ClockOffsetMS != 0 || strings.HasPrefix(n.Clock, "not compared") && len(all) > 1 {
			hang(w, "", fmt.Sprintf("clock of %s: %s", Safe(n.Name), n.Clock), width)
		}
	}
	return nil
}

// table is a timeline being written.
type table struct {
	w      io.Writer
	nodes  []string
	column int // cells of a node's
	day    string
}

// date writes the day, if it is another than that of the moment before.
func (t *table) date(m *diagnosis.Moment) {
	if d := m.Time.UTC().Format(time.DateOnly); d != t.day && !m.Time.IsZero() && m.Time.UTC().Year() > 1970 {
		t.day = d
		fmt.Fprintln(t.w, d)
	}
}

func momentSays(m *diagnosis.Moment) string {
	if m.Count > 1 {
		return fmt.Sprintf("%s (×%d)", m.What, m.Count)
	}
	return m.What
}

func (t *table) rows(moments []diagnosis.Moment, width int) {
	for i := range moments {
		m := &moments[i]
		t.date(m)
		hang(t.w, pad(timeText(m.Time, "15:04:05.000"), stampWidth)+"  ", Safe(m.Node)+": "+Safe(momentSays(m)), width)
	}
}

func (t *table) columns(moments []diagnosis.Moment) {
	head := pad("time", stampWidth)
	for _, n := range distinct(t.nodes, t.column) {
		head += "  " + pad(n, t.column)
	}
	fmt.Fprintln(t.w, strings.TrimRight(head, " "))
	down := map[string]bool{}
	for i := range moments {
		m := &moments[i]
		t.date(m)
		at := map[string]bool{}
		for _, n := range strings.Split(m.Node, ", ") {
			at[n] = true
		}
		for i, text := range wrap(Safe(momentSays(m)), t.column) {
			line := pad("", stampWidth)
			if i == 0 {
				line = pad(timeText(m.Time, "15:04:05.000"), stampWidth)
			}
			for _, n := range t.nodes {
				cell := "│"
				switch {
				case at[n]:
					cell = text
				case down[n]:
					cell = ""
				}
				line += "  " + pad(cell, t.column)
			}
			fmt.Fprintln(t.w, strings.TrimRight(line, " "))
		}
		for n := range at {
			switch m.Kind {
			case diagnosis.ProcessStarted:
				down[n] = false
			case diagnosis.ProcessExited:
				down[n] = true
			}
		}
	}
}

// distinct shortens names to so many cells so that they still differ: at their end, their beginning, or in the middle.
func distinct(names []string, width int) []string {
	cuts := []func(string) string{
		func(s string) string { return Clip(s, width) },
		func(s string) string { return clipLeft(s, width) },
		func(s string) string {
			if Width(s) <= width {
				return s
			}
			return truncate(s, width/2, "") + clipLeft(s, width-width/2)
		},
	}
	var out []string
	for _, cut := range cuts {
		out = out[:0]
		seen := map[string]bool{}
		for _, n := range names {
			out = append(out, cut(Safe(n)))
			seen[out[len(out)-1]] = true
		}
		if len(seen) == len(names) {
			break
		}
	}
	return out
}

// States writes the cluster at a moment as a table that reads like "ziti agent cluster list", with reasons below. begin
// and end are those of the logs; width bounds the reasons.
func States(w io.Writer, states []diagnosis.State, at, begin, end time.Time, width int) error {
	rows := [][]string{{"ID", "ADDRESS", "VOTER", "ROLE", "TERM", "VERSION", "INDEX", "SURE"}}
	for _, s := range states {
		index := ""
		if s.Index > 0 {
			index = fmt.Sprint(s.Index)
		}
		rows = append(rows, []string{Safe(s.Node), Safe(s.Address), s.Voter, s.Role, Safe(s.Term), Safe(s.Version), index, s.Sure})
	}
	moment := func(t time.Time) string {
		if summary.Dated(diagnosis.Time{Time: t}) {
			return t.UTC().Format("2006-01-02 15:04:05.000")
		}
		return t.UTC().Format("15:04:05.000")
	}
	fmt.Fprintf(w, "the cluster at %s UTC\n", moment(at))
	switch {
	case len(states) == 0:
		_, err := fmt.Fprintln(w, "\nnothing to show: no line with a meaning for the cluster was read")
		return err
	case at.After(end):
		fmt.Fprintf(w, "The logs end before that, at %s: this is how they left it.\n", moment(end))
	case at.Before(begin):
		fmt.Fprintf(w, "The logs begin after that, at %s.\n", moment(begin))
	}
	fmt.Fprintln(w)
	columns(w, rows, width)
	fmt.Fprintln(w)
	for _, s := range states {
		line := fmt.Sprintf("%s: %s", Safe(s.Node), Safe(s.Why))
		if s.Source != "" {
			line += fmt.Sprintf(" (%s:%d)", Safe(s.Source), s.Line)
		}
		hang(w, "", line, width)
		for _, l := range s.Links {
			hang(w, "  ", fmt.Sprintf("link to %s: %s, %s", Safe(l.Peer), map[string]string{"yes": "up", "no": "down", "unknown": "not known"}[l.Up], Safe(l.Why)), width)
		}
	}
	return nil
}

// columns writes a table, without its last columns where they do not fit; the rows below it say the same.
func columns(w io.Writer, rows [][]string, width int) {
	widths, total, fit := make([]int, len(rows[0])), 0, 0
	for c := range widths {
		for _, r := range rows {
			widths[c] = max(widths[c], Width(r[c]))
		}
		if total += widths[c] + 2; total-2 <= width || c < 1 {
			fit = c + 1
		}
	}
	for _, r := range rows {
		var b strings.Builder
		for i, c := range r[:fit] {
			b.WriteString(pad(c, widths[i]) + "  ")
		}
		fmt.Fprintln(w, strings.TrimRight(b.String(), " "))
	}
}

// hang writes a text behind a lead, with what does not fit into width below it.
func hang(w io.Writer, lead, text string, width int) {
	for i, line := range wrap(text, max(width-Width(lead), 24)) {
		if i == 1 {
			lead = pad("", Width(lead))
		}
		fmt.Fprintln(w, lead+line)
	}
}
