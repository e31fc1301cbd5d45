package fleet

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/report/prometheus"
	"zlog/internal/report/summary"
)

// Schema identifies the JSON output.
const Schema = "zlog.fleet/v1"

var symbols = map[summary.Status]string{
	summary.StatusProblem:      "✘",
	summary.StatusResolved:     "●",
	summary.StatusInconclusive: "?",
}

// WriteText writes a headline for each cluster that needs attention, followed by one line for all healthy clusters.
// zone is UTC or Options.Zone.
func WriteText(w io.Writer, clusters []Cluster, zone timefmt.Zone) error {
	var healthy []string
	var problems, unknown, nameWidth int
	for i := range clusters {
		name := textutil.Escape(clusters[i].Name)
		switch rank := clusters[i].rank(); {
		case rank == rankHealthy:
			healthy = append(healthy, name)
			continue
		case rank == rankUnknown:
			unknown++
		case rank < rankUnknown:
			problems++
		}
		nameWidth = max(nameWidth, textutil.Width(name))
	}

	var b bytes.Buffer
	fmt.Fprintln(&b, headline(problems, unknown))
	for i := range clusters {
		if c := &clusters[i]; c.rank() != rankHealthy {
			c.writeText(&b, nameWidth, zone)
		}
	}
	if len(healthy) > 0 {
		fmt.Fprintf(&b, "✔ %d healthy: %s\n", len(healthy), strings.Join(healthy, ", "))
	}
	_, err := w.Write(b.Bytes())
	return err
}

func headline(problems, unknown int) string {
	withProblems := textutil.Count(problems, "cluster has a problem", "clusters have problems")
	switch {
	case problems > 0 && unknown > 0:
		return fmt.Sprintf("%s, and %d could not be assessed", withProblems, unknown)
	case problems > 0:
		return withProblems
	case unknown > 0:
		return textutil.Count(unknown, "cluster", "clusters") + " could not be assessed"
	}
	return "No ongoing problems found"
}

func (c *Cluster) writeText(b *bytes.Buffer, nameWidth int, zone timefmt.Zone) {
	symbol := symbols[summary.StatusInconclusive]
	var lines []string
	if c.Headline != "" && c.mark != summary.StatusHealthy {
		symbol = symbols[c.mark]
		shown := cmp.Or(c.texts[zone], clusterText{c.Headline, c.Status})
		lines = []string{shown.headline, shown.status}
	}
	if c.Silent != nil {
		since := zone.Format(c.Silent.Time, timefmt.DaySecond) + " " + zone.Label(c.Silent.Time)
		lines = append(lines, "No logs since "+since+". Check the nodes and the log collector.")
	}

	name := textutil.Escape(c.Name)
	for _, line := range append(lines, c.Error) {
		if line != "" {
			fmt.Fprintf(b, "%s %s  %s\n", symbol, textutil.Pad(name, nameWidth), textutil.Escape(line))
			symbol = " "
			name = ""
		}
	}
}

// WritePrometheus writes the metrics of all clusters, with a cluster label.
func WritePrometheus(w io.Writer, clusters []Cluster) error {
	metrics := make([]prometheus.Metrics, len(clusters))
	for i := range clusters {
		c := &clusters[i]
		m := &metrics[i]
		*m = c.metrics
		m.Cluster = c.Name
		m.Verdict = c.Verdict
		m.Silent = c.Silent != nil
		if c.Error != "" {
			m.SourceErrors = max(m.SourceErrors, 1)
		}
	}
	return prometheus.Write(w, metrics...)
}
