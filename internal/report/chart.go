package report

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/netmap"
	"zlog/internal/report/summary"
)

// chartSpec is the content of a timeline chart.
type chartSpec struct {
	clock    summary.Clock
	from, to time.Time
	fold     bool       // long periods without events are compressed
	rows     []chartRow // findings, above the lanes
	shades   []chartRow // incidents, shaded across the whole chart
	lanes    []diagnosis.Lane
	roles    map[string]diagnosis.MapState // by node
	nodes    map[string]*diagnosis.Node    // by name; nil for a node without a log
	steps    []storyStep
	evidence []chartEvidence
}

// chartRow is a finding and the periods in which it was present.
type chartRow struct {
	label, detail, class, tip string
	spans                     []diagnosis.Occurrence
}

type chartEvidence struct {
	node, ref, tip string
	time           time.Time
}

// chart is a timeline that has been laid out for one screen width.
//
//	          Ⓐ  Ⓑ           Ⓒ           the steps of the story
//	Incident     ▇▇▇▇▇▇▇▇▇▇▇▇▇
//	ctrl1
//	▇ leader ▇▇▇▇│▇ no leader │▇▇▇▇▇▇    process state and Raft role
//	             │▂▂▂▂        │          connections that are down
type chart struct {
	Name      string // size class; CSS shows the chart that fits the screen
	W, H      int
	Top       int    // of the first lane
	Title     string // only for a standalone SVG file
	Ticks     []chartText
	Folds     []chartText
	Incidents []chartBar
	Pins      []chartPin
	Lanes     []chartLane
	Texts     []chartText     // labels inside bars; Anchor holds the state
	States    map[string]bool // symbols that occur, for the legend

	spec *chartSpec
	axis *timeAxis
}

type chartLane struct {
	Node, Label, Detail string
	LabelY              int
	BarY, BarHeight     int // the extent of its bars, which lines may cross
	Bars                []chartBar
	Marks               []chartMark
}

// chartBar is a rectangle that represents a time span.
type chartBar struct {
	Class, Tip, Text string
	X, Width         float64
	Y, Height        int
}

type chartText struct {
	Text, Anchor string
	X            float64
	Y            int
}

// chartMark is a line of evidence.
type chartMark struct {
	Ref, Tip string
	X        float64
	Y        int
}

// chartPin is a step of the story. Its head is at HeadX, which differs from X where heads would overlap.
type chartPin struct {
	storyStep
	X, HeadX float64
	Major    bool // its line crosses the bars of all lanes
}

// Chart dimensions, in pixels. The character widths suit the widest common system font.
const (
	wideChartWidth   = netmap.WideWidth
	mediumChartWidth = 700
	narrowChartWidth = netmap.NarrowWidth
	axisHeight       = 22
	foldLabelHeight  = 14
	pinHeight        = 36
	pinSpacing       = 21
	labelHeight      = 19
	barHeight        = 18
	rowBarHeight     = 10
	linkHeight       = 4
	maxLinkRows      = 3 // per lane
	charWidth        = 7.2
	smallCharWidth   = netmap.SmallCharWidth
	labelCharWidth   = 8.4
)

// layoutChart lays out a timeline for the given width in pixels. Its time range must not be empty.
func layoutChart(spec *chartSpec, width int) chart {
	c := chart{
		Name: map[int]string{wideChartWidth: "wide", mediumChartWidth: "middle", narrowChartWidth: "narrow"}[width],
		W:    width, H: axisHeight, States: map[string]bool{}, spec: spec,
	}

	c.axis = newLinearAxis(spec.from, spec.to, 2, float64(width)-2)
	if spec.fold {
		c.axis = newTimeAxis(spec.from, spec.to, spec.eventTimes(), 2, float64(width)-2)
	}

	c.addTicks()
	c.addPins()
	c.Top = c.H

	for i := range spec.rows {
		c.addRow(&spec.rows[i])
	}
	for i := range spec.lanes {
		c.addLane(&spec.lanes[i])
	}

	for _, row := range spec.shades {
		for _, o := range row.spans {
			if b, ok := c.bar("incident", row.tip, o.From, o.Until, c.Top, c.H-c.Top); ok {
				c.Incidents = append(c.Incidents, b)
			}
		}
	}
	return c
}

// eventTimes returns the times that the axis must not fold away: those of the story or, without one, of the lanes.
func (s *chartSpec) eventTimes() []time.Time {
	var out []time.Time
	for _, row := range slices.Concat(s.rows, s.shades) {
		for _, o := range row.spans {
			out = append(out, o.From.Time, o.Until.Time)
		}
	}
	for _, step := range s.steps {
		out = append(out, step.time)
	}
	for i := 0; i < len(s.lanes) && len(s.steps) == 0; i++ {
		for _, span := range s.lanes[i].Spans {
			out = append(out, span.From.Time, span.To.Time)
		}
		for _, k := range s.lanes[i].Links {
			out = append(out, k.From.Time, k.To.Time)
		}
	}
	return out
}

// bar returns the part of a period that is within the chart, and whether there is one.
func (c *chart) bar(class, tip string, from, to diagnosis.Time, y, height int) (chartBar, bool) {
	if to.Before(c.spec.from) || from.After(c.spec.to) {
		return chartBar{}, false
	}

	const minWidth = 3
	a, b := c.axis.position(from.Time), c.axis.position(to.Time)
	c.States[class] = true
	return chartBar{
		Class: class, Tip: tip, X: min(a, float64(c.W)-minWidth), Width: max(minWidth, math.Round(10*(b-a))/10), Y: y,
		Height: height,
	}, true
}

// newLane returns a lane at the bottom of the chart. Its detail is shortened to the room that its label leaves.
func (c *chart) newLane(label, detail string) chartLane {
	l := chartLane{Node: label, Label: textutil.Clip(label, int(float64(c.W)/labelCharWidth)), LabelY: c.H + 14}
	if room := int((float64(c.W) - float64(textutil.Width(l.Label))*labelCharWidth - 12) / smallCharWidth); room > 8 {
		l.Detail = textutil.Clip(detail, room)
	}
	return l
}

// addRow adds a lane for a finding.
func (c *chart) addRow(row *chartRow) {
	l := c.newLane(row.label, row.detail)
	y := c.H + labelHeight
	l.Bars = []chartBar{{Class: "track", Tip: row.tip, X: 2, Width: float64(c.W) - 4, Y: y, Height: rowBarHeight}}
	for _, o := range row.spans {
		if b, ok := c.bar(row.class, row.tip, o.From, o.Until, y, rowBarHeight); ok {
			l.Bars = append(l.Bars, b)
		}
	}

	l.BarY, l.BarHeight = y-1, rowBarHeight+3
	c.Lanes = append(c.Lanes, l)
	c.H = y + rowBarHeight + 4
}

// drawingOrder lists the states of a lane so that brief spans go on top.
var drawingOrder = []diagnosis.LaneState{
	diagnosis.LaneUnseen, diagnosis.LaneUp, diagnosis.LaneLeader, diagnosis.LaneSeeking, diagnosis.LaneDown,
}

// addLane adds the state bars, the lost connections and the evidence of one node.
func (c *chart) addLane(lane *diagnosis.Lane) {
	var bars []chartBar
	y := c.H + labelHeight
	for _, state := range drawingOrder {
		for _, s := range lane.Spans {
			if s.State != state {
				continue
			}

			tip, text := spanLabels(c.spec.clock, lane.Node, s)
			if n := c.spec.nodes[lane.Node]; s.State == diagnosis.LaneUp && n != nil && n.Starts == 0 {
				tip += "\nThe log has no known startup line, so restarts are not shown."
			}
			if b, ok := c.bar(string(s.State), tip, s.From, s.To, y, barHeight); ok {
				bars = append(bars, b)
				c.labelBar(b, text)
			}
		}
	}

	links, peers := c.linkBars(lane, y+barHeight+2)
	var details []string
	if state := c.spec.roles[lane.Node]; state != "" {
		details = append(details, laneDetail(state, peers))
	}
	if b, ok := c.finalStop(lane, y); ok {
		bars = append(bars, b)
		details = append(details, describeFinalExit(c.spec.nodes[lane.Node]))
	}

	l := c.newLane(lane.Node, strings.TrimPrefix(strings.Join(details, " · "), " · "))
	l.Bars = append(bars, links...)
	l.BarY, l.BarHeight = y-1, barHeight+3
	for _, e := range c.spec.evidence {
		if e.node == lane.Node && !e.time.Before(c.spec.from) && !e.time.After(c.spec.to) {
			x := min(max(c.axis.position(e.time), 7), float64(c.W)-7)
			l.Marks = append(l.Marks, chartMark{e.ref, e.tip, x, y + barHeight + 3})
			c.States["evidence"] = true
		}
	}

	c.Lanes = append(c.Lanes, l)
	c.H = y + barHeight + max(9, 5+min(len(peers), maxLinkRows)*(linkHeight+1))
}

// finalStop returns the mark for an exit with which the logs end, and whether the chart has one. No time passes
// after it, so the lane has no span for it.
func (c *chart) finalStop(lane *diagnosis.Lane, y int) (chartBar, bool) {
	for _, s := range slices.Backward(lane.Spans) {
		n := c.spec.nodes[lane.Node]
		if s.State == diagnosis.LaneDown || n == nil || n.LastState != "stopped" {
			break
		}
		if s.State == diagnosis.LaneUp {
			tip := lane.Node + ": " + n.DescribeState() + "\n" + c.spec.clock.At(s.To)
			return c.bar(string(diagnosis.LaneDown), tip, s.To, s.To, y, barHeight)
		}
	}
	return chartBar{}, false
}

// labelBar writes text in the first part of a bar that no line crosses and that is wide enough, if there is one.
func (c *chart) labelBar(b chartBar, text string) {
	const padding = 5
	stops := []float64{b.X + b.Width}
	for _, p := range c.Pins {
		if p.Major {
			stops = append(stops, p.X)
		}
	}
	for _, f := range c.Folds {
		stops = append(stops, f.X)
	}
	slices.Sort(stops)

	left := b.X
	for _, stop := range stops {
		if text != "" && min(stop, b.X+b.Width)-left >= float64(textutil.Width(text))*charWidth+2*padding {
			c.Texts = append(c.Texts, chartText{Text: text, Anchor: b.Class, X: left + padding, Y: b.Y + 13})
			return
		}
		left = max(left, stop)
	}
}

// linkBars returns the bars for the lost connections of a node, starting at y, and the peers that they lead to.
func (c *chart) linkBars(lane *diagnosis.Lane, y int) (bars []chartBar, peers []string) {
	for _, k := range lane.Links {
		tip := lane.Node + " could not reach " + k.Peer
		if k.Errors != "" {
			tip += ": " + k.Errors
		}
		tip += "\n" + c.spec.clock.At(k.From) + " for " + textutil.Duration(k.To.Sub(k.From.Time))
		if k.Unknown {
			tip += " or longer; no reconnect was logged"
		}

		b, ok := c.bar("link", tip, k.From, k.To, y, linkHeight)
		if !ok {
			continue
		}

		if !slices.Contains(peers, k.Peer) {
			peers = append(peers, k.Peer)
		}
		b.Y += min(slices.Index(peers, k.Peer), maxLinkRows-1) * (linkHeight + 1)
		bars = append(bars, b)
	}
	return bars, peers
}

// laneDetail says what part a node has in the incident, and which peers it lost.
func laneDetail(state diagnosis.MapState, peers []string) string {
	detail := map[diagnosis.MapState]string{diagnosis.MapFailed: "fault", diagnosis.MapAffected: "affected"}[state]
	peers = slices.DeleteFunc(slices.Clone(peers), func(p string) bool { return p == "" })
	if len(peers) == 0 {
		return detail
	}
	if detail != "" {
		detail += " · "
	}
	return detail + "lost " + textutil.AndAtMost(peers, maxLinkRows, "more")
}

// addPins adds the steps of the story, and moves their heads apart where they would overlap.
func (c *chart) addPins() {
	if len(c.spec.steps) == 0 {
		return
	}

	next := pinSpacing / 2.0
	for _, s := range c.spec.steps {
		x := c.axis.position(s.time)
		c.Pins = append(c.Pins, chartPin{s, x, max(x, next), s.Phase != phaseDuring && s.Phase != phaseAfter})
		next = max(x, next) + pinSpacing
	}

	limit := float64(c.W) - pinSpacing/2.0
	for i := range slices.Backward(c.Pins) {
		c.Pins[i].HeadX = math.Round(10*min(c.Pins[i].HeadX, limit)) / 10
		limit = c.Pins[i].HeadX - pinSpacing
	}

	c.H += pinHeight
}

// spanLabels returns the tooltip of a span and the short label drawn inside it.
func spanLabels(clock summary.Clock, node string, s diagnosis.Span) (tip, text string) {
	length := textutil.Duration(s.To.Sub(s.From.Time))
	label := string(s.State)
	for _, name := range stateNames {
		if name.state == string(s.State) {
			label = name.label
		}
	}

	if s.State == diagnosis.LaneDown {
		text = label + " " + length
	} else if s.State != diagnosis.LaneUp {
		text = label
	}

	if s.Term != "" {
		label += " (term " + s.Term + ")"
	}
	tip = fmt.Sprintf("%s: %s\n%s to %s, %s", node, label, clock.At(s.From), clock.At(s.To), length)
	if s.Why != "" && s.State != diagnosis.LaneSeeking {
		tip += "\n" + s.Why
	}
	return tip, text
}
