package report

import (
	_ "embed"
	"html/template"
	"io"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

//go:embed page/chart.svg.tmpl
var chartSVG string

// svgTemplate renders the chart as a standalone file with a title and a legend. It has inline styles and no script, so
// that any viewer can show it.
var svgTemplate = template.Must(template.New("svg").Parse(chartSVG))

// stateNames lists the legend's labels in order.
var stateNames = []struct{ state, label string }{
	{string(diagnosis.LaneUp), "running"},
	{string(diagnosis.LaneLeader), "leader"},
	{string(diagnosis.LaneSeeking), "no leader"},
	{string(diagnosis.LaneDown), "down"},
	{string(diagnosis.LaneUnseen), "no log data"},
	{"link", "connection down"},
	{"incident", "incident"},
}

// SVG writes the timeline chart of r as a standalone image, 1,040 pixels wide on a white background.
func SVG(w io.Writer, r *diagnosis.Result) error {
	r = sanitizeResult(r)
	a := summary.ForResult(r)

	c := chart{W: wideChartWidth}
	if spec := wholeLogsChart(r, a); len(spec.lanes) > 0 && !spec.from.IsZero() && spec.to.After(spec.from) {
		c = layoutChart(&spec, wideChartWidth)
	}

	type legend struct {
		chart
		Whole, LegendY int
		Legend         []chartBar
	}

	c.Title = a.Headline
	if s := summary.LogRange(r); s != "" {
		c.Title += " · " + s
	}

	l := legend{chart: c, Whole: c.H + 44 + 30, LegendY: c.H + 20}
	at := 2.0
	for _, s := range stateNames {
		if c.States[s.state] {
			l.Legend = append(l.Legend, chartBar{
				Class: s.state, Text: s.label, X: at, Width: at + 24, Y: c.H + 10, Height: 11,
			})
			at += 24 + float64(len(s.label))*charWidth + 24
		}
	}
	return svgTemplate.Execute(w, l)
}
