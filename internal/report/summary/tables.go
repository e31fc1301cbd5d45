package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A Table describes the nodes or the sources. Its texts are not escaped.
type Table struct {
	Title   string
	Caption string   // what all rows share, and therefore leave out
	Columns []Column // the first names the row; the most important of the others come first
	Rows    []Row
	Notes   []string
}

// A Column is the heading of one cell in each row.
type Column struct {
	Name    string
	Numeric bool
	Whole   bool // its cells are never clipped
	Warns   bool // a number other than 0 must stand out
}

// A Row is one node or source. Its warnings and its detail name it, so that they can be shown below the table.
type Row struct {
	Cells    []string // empty where the value is unknown
	Warnings []string
	Detail   string
}

// NewTable returns a table without rows.
func NewTable(title string, columns ...string) Table {
	return Table{Title: title, Columns: generic.Map(columns, func(name string) Column { return Column{Name: name} })}
}

// Add appends a row.
func (t *Table) Add(cells ...string) { t.Rows = append(t.Rows, Row{Cells: cells}) }

// Limit returns t with at most n rows, and with a note if that is fewer than total.
func (t Table) Limit(n, total int) Table {
	t.Rows = t.Rows[:min(len(t.Rows), n)]
	if note := TruncationNote(total, len(t.Rows), strings.ToLower(t.Title)); note != "" {
		t.Notes = append([]string{note}, t.Notes...)
	}
	return t
}

// HasDetails reports whether any row has a detail.
func (t Table) HasDetails() bool {
	return slices.ContainsFunc(t.Rows, func(row Row) bool { return row.Detail != "" })
}

// NodeTable returns a row for each of nodes.
func NodeTable(nodes []diagnosis.Node) Table {
	t := Table{Title: "Nodes", Columns: []Column{
		{Name: "Node"}, {Name: "Last logged state"}, {Name: "Address"}, {Name: "Version"},
		{Name: "Starts", Numeric: true}, {Name: "Clock offset"}, {Name: "Cluster ID"},
	}}
	nodes = diagnosis.WithoutOutputs(nodes)
	for _, n := range nodes {
		state := cmp.Or(n.DescribeState(), "none")
		offset := "not compared"
		if n.HasEstimatedDates() {
			offset = "no dates"
		} else if n.ClockCompared() {
			offset = fmt.Sprintf("%d ms", n.ClockOffsetMS)
		}
		cells := []string{n.Name, state, n.Address, n.Version, textutil.Thousands(n.Starts), offset, n.ClusterID}
		t.Rows = append(t.Rows, Row{Cells: cells})
	}

	if len(nodes) == 0 {
		t.Notes = []string{"No nodes could be identified in the logs."}
	}
	return t
}

// SourceTable returns a row for each source of the result, in the same order, and notes on their clocks.
func (c *Citer) SourceTable() Table {
	t := Table{Title: "Sources", Caption: join("  ", c.commonDir, c.Date), Notes: c.clockNotes(), Columns: []Column{
		{Name: "Source"}, {Name: "Node"}, {Name: "Version"}, {Name: "Format"},
		{Name: "Lines", Numeric: true}, {Name: "Unparsed", Numeric: true, Warns: true}, {Name: "From"}, {Name: "To"},
	}}

	versions := map[string]string{}
	for _, n := range c.r.Nodes {
		versions[n.Name] = n.Version
	}

	clocks := sourceClocksOf(c.r)
	for i := range c.r.Sources {
		s := &c.r.Sources[i]
		first, last := clocks.span(s)
		cells := []string{
			c.Source(s.Name), s.Node, versions[s.Node], join(" in ", s.Format, s.Wrapper),
			textutil.Thousands(s.Lines), textutil.Thousands(s.Unparsed), c.Clock.At(first), c.Clock.At(last),
		}
		t.Rows = append(t.Rows, Row{Cells: cells, Warnings: c.sourceWarnings(s, clocks), Detail: c.accountForLines(s)})
	}
	return t
}

// sourceWarnings describes the parts of s that were unreadable, skipped or never recorded.
func (c *Citer) sourceWarnings(s *diagnosis.Source, clocks sourceClocks) (out []string) {
	name := c.Source(s.Name)
	if s.Error != "" {
		out = append(out, readErrorNote(s, c.commonDir))
	}
	if s.CutBytes > 0 {
		out = append(out, name+": skipped "+textutil.Size(s.CutBytes)+" of overlong lines")
	}
	for _, g := range s.Gaps {
		from, to := clocks.correct(s, g.From), clocks.correct(s, g.To)
		out = append(out, fmt.Sprintf("%s: gap from %s to %s: %s", name, c.Time(from), c.Time(to), g.Reason))
	}
	return out
}

// accountForLines says what became of every line of s, or returns "" if none could be read.
func (c *Citer) accountForLines(s *diagnosis.Source) string {
	if s.Error != "" && s.Lines == 0 {
		return ""
	}

	out := fmt.Sprintf("%s: %s, %s in %s", c.Source(s.Name), FormatBytes(s.Bytes),
		textutil.Count(s.Events, "message", "messages"), textutil.Count(s.Lines, "line", "lines"))
	if s.Blank > 0 {
		out += ", " + textutil.Thousands(s.Blank) + " blank"
	}
	if s.Unparsed > 0 {
		out += ", " + textutil.Thousands(s.Unparsed) + " unparsed"
	}
	if s.Ignored > 0 {
		out += ", " + textutil.Thousands(s.Ignored) + " from other programs ignored"
	}
	if s.Repeats != "" {
		out += ". It overlaps " + c.Source(s.Repeats) + "; duplicate lines were counted once."
	}
	return out
}

// clockNotes says how far the timestamps can be trusted.
func (c *Citer) clockNotes() (out []string) {
	if note := timeZoneNote(c.r); note != "" {
		out = append(out, note)
	}

	for _, n := range c.r.Nodes {
		offset := time.Duration(n.ClockOffsetMS) * time.Millisecond
		direction := "ahead of"
		if offset < 0 {
			direction = "behind"
		}
		if n.HasEstimatedDates() {
			out = append(out, "The log from "+n.Name+" has no dates. Its times were estimated, and the full evidence "+
				"also gives them as logged.")
		} else if offset.Abs() >= 500*time.Millisecond {
			out = append(out, fmt.Sprintf(
				"The clock of %s is %s %s the others. Its times were corrected, and the full evidence also "+
					"gives them as logged.",
				diagnosis.InSentence(c.r.Nodes, n.Name), offset.Abs().Round(10*time.Millisecond), direction))
		}
	}
	return out
}
