package report

import (
	"html/template"
	"io"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// svgTemplate renders the chart as a standalone file with a title and a legend. It has inline styles and no script, so
// that any viewer can show it.
var svgTemplate = template.Must(template.New("svg").Parse(`<svg xmlns="http://www.w3.org/2000/svg" width="{{.W}}" height="{{.Whole}}" viewBox="0 -44 {{.W}} {{.Whole}}" role="img" aria-label="{{.Title}}">
<style>svg{background:#fff;font:12px system-ui,sans-serif}text{fill:#57606d}.title{fill:#1a1f28;font-size:16px;font-weight:600}.lane{fill:#1a1f28;font-weight:600;font-size:13.5px}.in-leader,.in-seeking{fill:#fff}.in-down{fill:#b3261e}.foldline{stroke:#d9dde3;stroke-dasharray:2 5}.s-up{fill:#b9c7d6}.s-leader{fill:#1f6fa8}.s-seeking{fill:#b45f06}.s-down{fill:none;stroke:#b3261e;stroke-dasharray:4 3}.s-unseen{fill:#c9ced6}.s-event{fill:#1a1f28}.s-link{fill:#8e44ad}.i-critical,.i-error{fill:#a3122b;fill-opacity:.13}.i-warning,.i-info{fill:#8a5300;fill-opacity:.15}</style>
<rect x="0" y="-44" width="{{.W}}" height="{{.Whole}}" fill="#fff"/><text class="title" x="2" y="-24">{{.Title}}</text>
{{$c := .}}{{range .Ticks}}<text x="{{.X}}" y="{{.Y}}" text-anchor="{{.Anchor}}">{{.Text}}</text>
{{end}}{{range .Folds}}<text x="{{.X}}" y="{{.Y}}" text-anchor="middle">⋯ {{.Text}}</text><line class="foldline" x1="{{.X}}" x2="{{.X}}" y1="36" y2="{{$c.H}}"/>
{{end}}{{range .Incidents}}<rect class="i-{{.Class}}" x="{{.X}}" y="{{.Y}}" width="{{.Width}}" height="{{.Height}}"><title>{{.Tip}}</title></rect>
{{end}}{{range .Lanes}}<text class="lane" x="2" y="{{.LabelY}}">{{.Label}}</text>
{{range .Bars}}<rect class="s-{{.Class}}" x="{{.X}}" y="{{.Y}}" width="{{.Width}}" height="{{.Height}}" rx="2"><title>{{.Tip}}</title></rect>
{{end}}{{end}}{{range .Texts}}<text class="in-{{.Anchor}}" x="{{.X}}" y="{{.Y}}">{{.Text}}</text>
{{end}}{{range .Legend}}<rect class="s-{{.Class}}" x="{{.X}}" y="{{.Y}}" width="18" height="{{.Height}}" rx="2"/><text x="{{.Width}}" y="{{$c.LegendY}}">{{.Text}}</text>
{{end}}</svg>
`))

// stateNames lists the legend's labels in order.
var stateNames = []struct{ state, label string }{
	{"up", "running"}, {"leader", "leader"}, {"seeking", "no leader"}, {"down", "down"}, {"unseen", "no log data"},
	{"link", "connection down"}, {"event", "event before an incident"},
}

// SVG writes the timeline chart of r as a standalone image, 1,040 pixels wide on a white background.
func SVG(w io.Writer, r *diagnosis.Result) error {
	r, err := sanitizeResult(r)
	if err != nil {
		return err
	}
	a := summary.Of(r)
	c := layoutChart(r, a, wideChartWidth)
	type legend struct {
		chart
		Whole, LegendY int
		Legend         []chartBar
	}
	c.Title = a.Headline
	if s := formatLogRange(r); s != "" {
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
