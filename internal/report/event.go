package report

import (
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
)

// WriteIncidentChange writes a change to an incident as exactly one line: time, kind, severity, title, nodes and
// summary. kind is "open", "update" or "resolved". why describes what changed or what resolved the incident.
func WriteIncidentChange(w io.Writer, kind, why string, d *diagnosis.Diagnosis, color bool) error {
	at := d.Last
	if kind == "open" && at.IsZero() {
		at = d.First
	}
	if kind == "resolved" && d.Until.After(at.Time) {
		at = d.Until
	}
	when := "                   -"
	if !at.IsZero() {
		when = at.UTC().Format("2006-01-02T15:04:05Z")
	}
	parts := []string{firstNonEmpty(d.Headline, d.Title)}
	if len(d.Nodes) > 0 {
		parts = append(parts, strings.Join(d.Nodes, ", "))
	}
	if why != "" {
		parts = append(parts, why)
	}
	if kind != "resolved" && d.Summary != "" {
		parts = append(parts, strings.Join(strings.Fields(d.Summary), " "))
	}
	_, st := severitySymbol(d.Severity)
	if kind == "resolved" {
		st = green
	}
	p := termWriter{color: color}
	p.line(span{when + " ", plain}, span{fmt.Sprintf("%-8s %-8s", strings.ToUpper(kind), d.Severity), st},
		span{"  " + strings.Join(parts, " · "), plain})
	_, err := w.Write(p.buf.Bytes())
	return err
}
