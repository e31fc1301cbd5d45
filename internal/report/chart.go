package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// chart is the laid-out timeline graphic: one lane per node that shows its state, with incidents shaded across all
// lanes.
//
//	             ①───────────┐
//	ctrl1
//	▇ leader ▇▇▇▇│▇ no leader │▇▇▇▇▇▇    process state and Raft role
//	             │▂▂▂▂        │          connections that are down
type chart struct {
	Name      string // size class; CSS shows the chart that fits the screen
	W, H      int
	Title     string // only for a standalone SVG file
	Ticks     []chartText
	Folds     []chartText
	Incidents []chartBar
	Lanes     []chartLane
	Texts     []chartText     // labels inside bars; Anchor holds the state
	States    map[string]bool // states that occur, for the legend
	Notes     []string
}

type chartLane struct {
	Node, Label string
	Top, LabelY int
	Bars        []chartBar
	Marks       []chartMark
}

// chartBar is a rectangle that represents a time span.
type chartBar struct {
	Class, Tip, Text string
	X, Width         float64
	Y, Height        int
	Ref              string // anchor of an incident's details
}

type chartText struct {
	Text, Anchor string
	X            float64
	Y            int
}

type chartMark struct {
	Ref, Tip string
	Severity diagnosis.Severity
	X        float64
	Y        int
}

// Chart dimensions, in pixels.
const (
	wideChartWidth   = 1040
	mediumChartWidth = 700
	narrowChartWidth = 340
	chartTop         = 40
	labelHeight      = 19
	barHeight        = 18
	linkHeight       = 4
	maxLinkRows      = 3 // per lane
	charWidth        = 6.4
)

// layoutChart lays out the timeline of r for the given width in pixels.
func layoutChart(r *diagnosis.Result, a *summary.Answer, width int) chart {
	from, to := r.Timeline.From.Time, r.Timeline.To.Time
	c := chart{
		Name: map[int]string{wideChartWidth: "wide", mediumChartWidth: "middle", narrowChartWidth: "narrow"}[width],
		W:    width, States: map[string]bool{},
	}
	lanes := r.Timeline.Lanes
	if from.IsZero() || !to.After(from) || len(lanes) == 0 {
		return c
	}
	found := summary.Findings(r)
	x := newTimeAxis(from, to, eventTimes(r, found), 2, float64(width)-2)
	if len(lanes) > maxChartLanes {
		c.Notes = append(c.Notes, fmt.Sprintf("Showing %d of %d nodes.", maxChartLanes, len(lanes)))
		lanes = lanes[:maxChartLanes]
	}
	top := chartTop
	for i := range lanes {
		l := c.layoutLane(x, a.Clock, &lanes[i], top)
		top += l.height
		c.Lanes = append(c.Lanes, l.chartLane)
	}
	c.H = top + 2
	c.addIncidents(r, found, x, a.Clock)
	c.addPrecedingEvents(r, found, x, a.Clock)
	c.addEvidenceMarks(r, a, x)
	c.addTicks(x, a.Clock)
	return c
}

// eventTimes returns every time that the chart draws, so that the axis does not fold it away.
func eventTimes(r *diagnosis.Result, found []*diagnosis.Diagnosis) []time.Time {
	var out []time.Time
	for i := range r.Timeline.Lanes {
		l := &r.Timeline.Lanes[i]
		for _, s := range l.Spans {
			out = append(out, s.From.Time, s.To.Time)
		}
		for _, k := range l.Links {
			out = append(out, k.From.Time, k.To.Time)
		}
	}
	for _, d := range found {
		for _, o := range summary.Spans(r, d) {
			out = append(out, o.From.Time, o.Until.Time)
		}
		for _, e := range d.Evidence {
			out = append(out, e.Time.Time)
		}
	}
	return out
}

type sizedLane struct {
	chartLane
	height int
}

// layoutLane lays out the state bars and lost connections of one node, starting at y coordinate top.
func (c *chart) layoutLane(x *timeAxis, clock summary.Clock, l *diagnosis.Lane, top int) sizedLane {
	out := sizedLane{chartLane{Node: l.Node, Label: textutil.Clip(l.Node, int(float64(c.W)/8)), Top: top,
		LabelY: top + 14}, labelHeight + barHeight + 14}
	bar := func(class, tip, text string, from, to time.Time, y, h int) {
		a, b := x.position(from), x.position(to)
		c.States[class] = true
		if text != "" && float64(textutil.Width(text))*charWidth+10 <= b-a {
			c.Texts = append(c.Texts, chartText{Text: text, Anchor: class, X: a + 5, Y: y + 13})
		}
		out.Bars = append(out.Bars, chartBar{Class: class, Tip: tip, X: a, Width: max(2, b-a), Y: y, Height: h})
	}
	for _, layer := range []string{"unseen", "down", "up", "leader", "seeking"} {
		for _, s := range l.Spans {
			if s.State == layer {
				tip, text := spanLabels(clock, l.Node, s)
				bar(s.State, tip, text, s.From.Time, s.To.Time, top+labelHeight, barHeight)
			}
		}
	}
	rows := map[string]int{}
	for _, k := range l.Links {
		if _, ok := rows[k.Peer]; !ok {
			rows[k.Peer] = len(rows)
		}
		row := min(rows[k.Peer], maxLinkRows-1)
		tip := fmt.Sprintf("%s lost its connection to %s: %s\n%s for %s",
			l.Node, k.Peer, linkDownReason(k.Why), clock.At(k.From), textutil.Duration(k.To.Sub(k.From.Time)))
		bar("link", tip, "", k.From.Time, k.To.Time, top+labelHeight+barHeight+2+row*(linkHeight+1), linkHeight)
		out.height = max(out.height, labelHeight+barHeight+14+(row+1)*(linkHeight+1))
	}
	return out
}

// addIncidents shades the duration of each finding across all lanes, numbered and linked to its details.
func (c *chart) addIncidents(r *diagnosis.Result, found []*diagnosis.Diagnosis, x *timeAxis, clock summary.Clock) {
	for i, d := range found[:min(len(found), maxPageDiagnoses)] {
		number := ""
		if len(found) > 1 {
			number = fmt.Sprint(i + 1)
		}
		for _, o := range summary.Spans(r, d) {
			a, b := x.position(o.From.Time), x.position(o.Until.Time)
			c.Incidents = append(c.Incidents, chartBar{Class: string(d.Severity),
				Tip: summary.Title(d) + "\n" + clock.When(d), Text: number, X: a, Width: max(3, b-a),
				Y: 34, Height: c.H - 34, Ref: anchorOf(r, d)})
		}
	}
}

// precedingEventWindow is how long before the start of an incident an event is marked on the chart.
const precedingEventWindow = 15 * time.Minute

// addPrecedingEvents marks the timeline events that came shortly before an incident on their nodes' lanes.
func (c *chart) addPrecedingEvents(r *diagnosis.Result, found []*diagnosis.Diagnosis, x *timeAxis,
	clock summary.Clock) {
	var spans []diagnosis.Occurrence
	for _, d := range found {
		spans = append(spans, summary.Spans(r, d)...)
	}
	for _, m := range r.Events {
		precedes := func(o diagnosis.Occurrence) bool {
			return !m.Time.After(o.From.Time) && o.From.Sub(m.Time.Time) <= precedingEventWindow
		}
		if m.Kind == diagnosis.LogBoundary || !slices.ContainsFunc(spans, precedes) {
			continue
		}
		for i := range c.Lanes {
			if l := &c.Lanes[i]; slices.Contains(strings.Split(m.Node, ", "), l.Node) {
				c.States["event"] = true
				l.Bars = append(l.Bars, chartBar{
					Class: "event", Tip: clock.At(m.Time) + " " + l.Node + " " + m.What,
					X: x.position(m.Time.Time), Width: 3, Y: l.Top + labelHeight - 2, Height: 6,
				})
			}
		}
	}
}

// addEvidenceMarks marks the summary's evidence lines on their nodes' lanes.
func (c *chart) addEvidenceMarks(r *diagnosis.Result, a *summary.Answer, x *timeAxis) {
	if a.Finding == nil {
		return
	}
	for i := range c.Lanes {
		l := &c.Lanes[i]
		for n, p := range a.Evidence {
			if p.Node != l.Node || p.Time.IsZero() || p.Source == "" {
				continue
			}
			l.Marks = append(l.Marks, chartMark{Ref: fmt.Sprintf("p%d", n+1),
				Tip: a.Clock.At(p.Time) + " " + firstNonEmpty(p.Description, p.Text), Severity: a.Finding.Severity,
				X: x.position(correctClockOffset(p.Time, p.Node, r)), Y: l.Top + labelHeight + barHeight + 4})
		}
	}
}

// addTicks adds the time labels and the duration of each folded gap.
func (c *chart) addTicks(x *timeAxis, clock summary.Clock) {
	for i, s := range x.segments {
		if i > 0 {
			before := x.segments[i-1]
			c.Folds = append(c.Folds, chartText{
				Text: textutil.Duration(s.from.Sub(before.to)), X: (before.right + s.left) / 2, Y: 28,
			})
		}
		text := clock.At(diagnosis.Time{Time: s.from})
		c.Ticks = append(c.Ticks, chartText{Text: text, Anchor: "start", X: s.left, Y: 12})
		taken := s.left + float64(len(text))*charWidth + 24
		step := tickStep(s, 90)
		for t := s.from.Truncate(step).Add(step); t.Before(s.to); t = t.Add(step) {
			text := t.UTC().Format(time.TimeOnly)
			if clock.Days && step >= 24*time.Hour {
				text = clock.Date(diagnosis.Time{Time: t})
			}
			half := float64(len(text)) * charWidth / 2
			if at := x.position(t); at-half >= taken && at+half <= s.right {
				c.Ticks = append(c.Ticks, chartText{Text: text, Anchor: "middle", X: at, Y: 12})
				taken = at + half + 24
			}
		}
	}
}

// tickStep returns the smallest round interval that spans at least the given number of pixels in s.
func tickStep(s axisSegment, pixels float64) time.Duration {
	minStep := time.Duration(float64(s.to.Sub(s.from)) * pixels / (s.right - s.left))
	for _, d := range []time.Duration{time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 15 * time.Second,
		30 * time.Second, time.Minute,
		2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute, time.Hour,
		2 * time.Hour, 3 * time.Hour, 6 * time.Hour,
		12 * time.Hour, 24 * time.Hour, 48 * time.Hour, 168 * time.Hour} {
		if d >= minStep {
			return d
		}
	}
	return max(minStep, 168*time.Hour)
}

// spanLabels returns the tooltip of a span and the short label drawn inside it.
func spanLabels(clock summary.Clock, node string, s diagnosis.Span) (tip, text string) {
	length, label := textutil.Duration(s.To.Sub(s.From.Time)), s.State
	for _, name := range stateNames {
		if name.state == s.State {
			label = name.label
		}
	}
	if s.State == "down" {
		text = label + " " + length
	} else if s.State != "up" {
		text = label
	}
	if s.Term != "" {
		label += " (term " + s.Term + ")"
	}
	tip = fmt.Sprintf("%s: %s\n%s to %s, %s", node, label, clock.At(s.From), clock.At(s.To), length)
	if s.Why != "" && s.State != "seeking" {
		tip += "\n" + s.Why
	}
	return tip, text
}

func linkDownReason(why string) string {
	switch why {
	case "refused":
		return "connection refused"
	case "timeout":
		return "timeout"
	case "closed":
		return "connection closed"
	}
	return "no contact"
}
