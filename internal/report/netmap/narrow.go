package netmap

import (
	"cmp"
	"math"
	"slices"
)

// Dimensions of the narrow map, in pixels.
const (
	narrowBoxWidth = 236
	narrowLinkGap  = 40 // between two boxes that a line connects
	narrowBoxGap   = 20
)

// layoutNarrowMap lays out a map from top to bottom. Neighbors are connected directly, and all other lines run in lanes
// to the right of the boxes. The boxes that only count come last.
func layoutNarrowMap(g *mapGraph) mapDrawing {
	d := mapDrawing{Name: "narrow", W: NarrowWidth, Boxes: make([]mapBox, len(g.boxes))}
	direct := directEdges(g)
	width := float64(narrowBoxWidth)
	if len(direct) == len(g.edges) {
		width = d.W - 4
	}

	for i := range g.boxes {
		if g.boxes[i].others > 0 {
			continue
		}
		gap := float64(narrowBoxGap)
		if _, connected := direct[i]; connected {
			gap = narrowLinkGap
		}

		d.Boxes[i] = newMapBox(&g.boxes[i], width)
		d.Boxes[i].X, d.Boxes[i].Y = 2, d.H+gap
		d.H += gap + d.Boxes[i].H
	}

	d.H += 8
	column := 0.0
	for i := range g.boxes {
		if g.boxes[i].others == 0 {
			continue
		}
		if column == 0 {
			d.H += 8 + othersHeight
		}

		d.Boxes[i] = newMapBox(&g.boxes[i], d.W/2-6)
		d.Boxes[i].X, d.Boxes[i].Y = 2+column*(d.W/2+2), d.H-othersHeight
		column = 1 - column
	}
	d.H += 2

	d.tagBoxes(g)
	d.addLines(g.edges, narrowRoutes(&d, g, direct))
	return d
}

// directEdges returns, for each box that has one, the most serious edge to the box above it.
func directEdges(g *mapGraph) map[int]int {
	direct := map[int]int{}
	for i, e := range g.edges {
		if !slices.ContainsFunc(g.boxes[e.from+1:e.to], func(b mapGroup) bool { return b.others == 0 }) {
			direct[e.to] = i
		}
	}
	return direct
}

// narrowRoutes returns the route of each edge. Shorter detours get the inner lanes.
func narrowRoutes(d *mapDrawing, g *mapGraph, direct map[int]int) []route {
	routes := make([]route, len(g.edges))
	var detours []int
	for i, e := range g.edges {
		if edge, ok := direct[e.to]; ok && edge == i {
			above := d.Boxes[e.from]
			x := d.Boxes[e.from].X + 70
			routes[i] = polyline(point{x, above.Y + above.H}, point{x, d.Boxes[e.to].Y})
		} else {
			detours = append(detours, i)
		}
	}

	length := func(i int) int { return g.edges[i].to - g.edges[i].from }
	slices.SortStableFunc(detours, func(a, b int) int { return cmp.Compare(length(a), length(b)) })
	var lanes [][]mapEdge
	laneOf := map[int]int{}
	for _, i := range detours {
		e := g.edges[i]
		lane := slices.IndexFunc(lanes, func(taken []mapEdge) bool {
			return !slices.ContainsFunc(taken, func(o mapEdge) bool { return o.from < e.to && e.from < o.to })
		})
		if lane < 0 {
			lane = len(lanes)
			lanes = append(lanes, nil)
		}
		laneOf[i] = lane
		lanes[lane] = append(lanes[lane], e)
	}

	right := 2.0 + narrowBoxWidth
	count := float64(len(lanes))
	step := (d.W - right) / (count + 1)
	for _, i := range detours {
		from, to := d.Boxes[g.edges[i].from], d.Boxes[g.edges[i].to]
		lane := float64(laneOf[i])
		x := math.Round(right + (lane+1)*step)
		inset := 10 + lane*min(8, 16/count)
		p, q := point{right, from.Y + from.H - inset}, point{right, to.Y + 4 + inset}
		routes[i] = polyline(p, point{x, p.Y}, point{x, q.Y}, q)
		routes[i].spots = polyline(point{x, p.Y}, point{x, q.Y}).spots
		routes[i].upright = true
		d.reserved = append(d.reserved, rect{right, p.Y - 1, x - right, 2}, rect{right, q.Y - 1, x - right, 2})
	}
	return routes
}
