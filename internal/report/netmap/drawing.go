package netmap

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// mapDrawing is an incident map that has been laid out for one screen width.
type mapDrawing struct {
	Name  string // size class; CSS shows the drawing that fits the screen
	W, H  float64
	Boxes []mapBox // in the order of mapGraph.boxes
	Lines []mapLine
	Tags  []mapTag

	reserved []rect // parts of lines that a label must not cover
}

type point struct{ X, Y float64 }

type rect struct{ X, Y, W, H float64 }

func (r rect) center() point { return point{r.X + r.W/2, r.Y + r.H/2} }

func (r rect) overlaps(o rect) bool {
	return r.X < o.X+o.W && o.X < r.X+r.W && r.Y < o.Y+o.H && o.Y < r.Y+r.H
}

type mapBox struct {
	rect
	Class, Icon, Tip string
	Texts            []mapText // relative to the box
}

type mapText struct {
	Class, Text string
	Y           float64
}

type mapLine struct{ Class, Path string }

// mapTag is a small label on the border of a box or on a line.
type mapTag struct {
	rect
	Class, Text string
	Upright     bool // its text runs from bottom to top
}

// Middle returns the center of the tag, around which its text is placed.
func (t mapTag) Middle() point { return t.center() }

// Dimensions of a map, in pixels. The character widths suit the widest common system font.
const (
	boxPadding     = 11
	nameCharWidth  = 8.6
	SmallCharWidth = 6.6
	nameLineHeight = 18
	noteLineHeight = 15
	othersHeight   = 34
	tagHeight      = 18
	maxBoxNames    = 4
	maxNoteLines   = 3
)

// roleIcons are outlines on a grid of 16 by 16 pixels.
var roleIcons = map[diagnosis.MapRole]string{
	diagnosis.MapNode:             "M2 2h12v12H2z",
	diagnosis.MapClient:           "M3 3h10v8H3zM1 13.5h14",
	diagnosis.MapRouter:           "M2 5h12l-3-3M14 11H2l3 3",
	diagnosis.MapController:       "M8 1l6 3.5v7L8 15l-6-3.5v-7zM8 6.5a1.5 1.5 0 100 3 1.5 1.5 0 000-3",
	diagnosis.MapIdentityProvider: "M8 2a3 3 0 100 6 3 3 0 000-6M2 14.5c0-5.5 12-5.5 12 0",
	diagnosis.MapHost:             "M2 2.5h12V7H2zM2 9h12v4.5H2z",
	diagnosis.MapService:          "M8 1.5a6.5 6.5 0 100 13 6.5 6.5 0 000-13c-4 4-4 9 0 13 4-4 4-9 0-13M2 8h12",
	diagnosis.MapBackend:          "M3 4c0-3 10-3 10 0v8c0 3-10 3-10 0zc0 3 10 3 10 0",
}

// newMapBox returns a box of the given width at the origin, as high as its text needs.
func newMapBox(g *mapGroup, width float64) mapBox {
	box := mapBox{W: width, H: othersHeight, Class: "others", Icon: roleIcons[g.role], Tip: g.caption()}
	fits := func(charWidth, indent float64) int { return max(4, int((width-2*boxPadding-indent)/charWidth)) }
	caption := g.caption()
	if len(caption) > fits(SmallCharWidth, 10) && g.more {
		caption = "+" + strings.Replace(caption, " other", "", 1)
	}
	box.Texts = []mapText{{"role", textutil.Clip(caption, fits(SmallCharWidth, 10)), 21.5}}
	if g.others > 0 {
		return box
	}

	box.Class = string(g.state)
	box.Tip = g.caption() + ": " + textutil.AndAtMost(g.names, maxListedNames, "more")
	y := 24.0
	add := func(class string, height float64, lines ...string) {
		for _, l := range lines {
			y += height
			box.Texts = append(box.Texts, mapText{class, l, y})
		}
	}

	names := g.names
	room := fits(nameCharWidth, 0)
	if len(names) > maxBoxNames {
		names = names[:maxBoxNames-1]
	}
	if len(names) > 1 {
		names = textutil.ShortenDistinct(names, room)
	}
	for _, name := range names {
		if len(g.names) == 1 && textutil.Width(name) > room { // it may take two lines
			head := firstLineOfName(name, room)
			add("name", nameLineHeight, head)
			name = strings.TrimPrefix(name, head)
		}
		add("name", nameLineHeight, textutil.ClipMiddle(name, room))
	}
	if more := len(g.names) - len(names); more > 0 {
		add("remark", nameLineHeight, "and "+textutil.Thousands(more)+" more")
	}

	room = fits(SmallCharWidth, 0)
	if g.note != "" {
		lines := textutil.Wrap(g.note, room)
		if len(lines) > maxNoteLines {
			lines = append(lines[:maxNoteLines-1], textutil.Clip(strings.Join(lines[maxNoteLines-1:], " "), room))
		}
		add("remark error", noteLineHeight, lines...)
	}
	if g.noLog {
		box.Class += " no-log"
		add("remark", noteLineHeight, "no log")
	}

	box.H = y + 12
	return box
}

// firstLineOfName returns the part of a name that goes on the first of two lines. It ends at a separator if the rest
// then fits, because half of a port or an address reads as a different one.
func firstLineOfName(name string, width int) string {
	head := textutil.Truncate(name, width, "")
	if end := strings.LastIndexAny(head, ".:-_/ ") + 1; end > 0 && textutil.Width(name[end:]) <= width {
		return head[:end]
	}
	return head
}

func tagWidth(text string) float64 {
	return math.Round(float64(textutil.Width(text))*SmallCharWidth) + 14
}

var stateTags = map[diagnosis.MapState]string{diagnosis.MapFailed: "✕ fault", diagnosis.MapAffected: "affected"}

// tagBoxes labels the failed and the affected boxes, so that color is not their only mark.
func (d *mapDrawing) tagBoxes(g *mapGraph) {
	for i, b := range d.Boxes {
		if state := g.boxes[i].state; stateTags[state] != "" {
			w := tagWidth(stateTags[state])
			at := rect{b.X + b.W - w - 6, b.Y - 11, w, tagHeight}
			d.Tags = append(d.Tags, mapTag{rect: at, Class: string(state), Text: stateTags[state]})
		}
	}
}

// A route is the course of a line: its SVG path, and the points at which it can have a label, the best first.
type route struct {
	path    string
	spots   []point
	upright bool // its label runs along a vertical line, because other lines are close beside it
}

// addLine draws an edge. Its label takes the first free spot, or is reduced to its symbol, or is left out.
func (d *mapDrawing) addLine(e mapEdge, r route) {
	d.Lines = append(d.Lines, mapLine{string(e.state), r.path})

	labels := []string{connectionNames[e.kind].short}
	switch e.state {
	case diagnosis.MapFailed:
		labels = []string{"✕ " + labels[0], "✕"}
	case diagnosis.MapWorking:
		labels = []string{"✓ " + labels[0], "✓"}
	}

	for _, text := range labels {
		for _, at := range r.spots {
			w, h := tagWidth(text), float64(tagHeight)
			if r.upright {
				w, h = h, w
			}
			tag := mapTag{rect{math.Round(at.X - w/2), math.Round(at.Y - h/2), w, h}, "on-line " + string(e.state),
				text, r.upright}
			if tag.X >= 0 && tag.X+w <= d.W && d.isFree(tag.rect) {
				d.Tags = append(d.Tags, tag)
				return
			}
		}
	}
}

// addLines draws the edges. Those that fail are on top, and have the first choice of a spot for their labels.
func (d *mapDrawing) addLines(edges []mapEdge, routes []route) {
	for i, e := range slices.Backward(edges) {
		d.addLine(e, routes[i])
	}
	slices.Reverse(d.Lines)
}

func (d *mapDrawing) isFree(r rect) bool {
	return !slices.ContainsFunc(d.reserved, r.overlaps) &&
		!slices.ContainsFunc(d.Boxes, func(b mapBox) bool { return b.overlaps(r) }) &&
		!slices.ContainsFunc(d.Tags, func(t mapTag) bool { return t.overlaps(r) })
}

// curve returns an S-shaped route from p to q, which starts and ends either vertically or horizontally.
func curve(p, q point, vertical bool) route {
	a, b := point{(p.X + q.X) / 2, p.Y}, point{(p.X + q.X) / 2, q.Y}
	if vertical {
		a, b = point{p.X, (p.Y + q.Y) / 2}, point{q.X, (p.Y + q.Y) / 2}
	}

	r := route{path: fmt.Sprintf("M%sC%s %s %s", p, a, b, q)}
	for _, t := range []float64{.5, .4, .6, .3, .7, .22, .78} {
		u := 1 - t
		at := func(p, a, b, q float64) float64 { return u*u*u*p + 3*u*u*t*a + 3*u*t*t*b + t*t*t*q }
		r.spots = append(r.spots, point{at(p.X, a.X, b.X, q.X), at(p.Y, a.Y, b.Y, q.Y)})
	}
	return r
}

// polyline returns a route of straight segments with rounded corners. Labels go on its longest segment.
func polyline(points ...point) route {
	const radius = 9
	length := func(p, q point) float64 { return math.Hypot(q.X-p.X, q.Y-p.Y) }
	along := func(p, q point, share float64) point { return point{p.X + (q.X-p.X)*share, p.Y + (q.Y-p.Y)*share} }
	near := func(p, q point) point { return along(p, q, min(.5, radius/max(1, length(p, q)))) }

	r := route{path: "M" + points[0].String()}
	longest := 1
	for i := 1; i < len(points); i++ {
		if length(points[i-1], points[i]) > length(points[longest-1], points[longest]) {
			longest = i
		}
		if corner := points[i]; i < len(points)-1 {
			r.path += fmt.Sprintf("L%sQ%s %s", near(corner, points[i-1]), corner, near(corner, points[i+1]))
		}
	}
	r.path += "L" + points[len(points)-1].String()

	for _, share := range []float64{.5, .35, .65, .2, .8} {
		r.spots = append(r.spots, along(points[longest-1], points[longest], share))
	}
	return r
}

func (p point) String() string { return fmt.Sprintf("%.0f %.0f", p.X, p.Y) }
