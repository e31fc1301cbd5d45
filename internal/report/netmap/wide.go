package netmap

import (
	"cmp"
	"math"
	"slices"
)

// Dimensions of the wide map, in pixels.
const (
	maxBoxWidth  = 200
	minColumnGap = 76
	maxColumnGap = 150
	rowGap       = 34
	bandGap      = 84 // between the controllers and the columns
	mapMargin    = 14
	detourStep   = 22 // between lines that pass above or below the boxes
)

// wideMap lays out a map with the control plane in a band above the data plane, which has a column for each tier.
//
//	                controllers
//	               ╱           ╲
//	clients ─ routers ─────── routers ─ hosts ─ services
type wideMap struct {
	mapDrawing
	g          *mapGraph
	cells      []cell // of each box
	gap        float64
	planeTop   float64
	ports      map[port][]int // the edges that end at each side of a box, in order along that side
	top, below float64        // the height of the next detour above the band, and below the columns
}

// cell is the position of a box. The band has row -1.
type cell struct{ column, row int }

func (c cell) inBand() bool { return c.row < 0 }

type side int

const (
	leftSide side = iota
	rightSide
	topSide
	bottomSide
)

type port struct {
	box  int
	side side
}

func layoutWideMap(g *mapGraph) mapDrawing {
	m := &wideMap{
		Name: "wide", W: WideWidth, Boxes: make([]mapBox, len(g.boxes)),
		g: g, cells: make([]cell, len(g.boxes)), ports: map[port][]int{},
	}
	band, columns := m.assignCells()

	m.top = mapMargin
	for _, e := range g.edges {
		if m.sides(e) == [2]side{topSide, topSide} {
			m.top += detourStep
		}
	}

	m.planeTop = m.top
	if len(band) > 0 {
		m.H = m.placeBand(band)
		m.planeTop = m.H + bandGap
		if !slices.ContainsFunc(g.edges,
			func(e mapEdge) bool { return m.cells[e.from].inBand() != m.cells[e.to].inBand() }) {
			m.planeTop = m.H + rowGap
		}
	}
	m.placeColumns(columns)
	m.tagBoxes(g)

	m.assignPorts()
	m.top -= 4
	m.below = m.H
	routes := make([]route, len(g.edges))
	for i := range g.edges {
		routes[i] = m.route(i)
	}
	m.H = m.below + mapMargin
	m.addLines(g.edges, routes)
	return m.mapDrawing
}

// assignCells returns the boxes of the band and of each column. In a column, the boxes that are connected to the band
// are nearest to it. In a band of three, the box with the most connections is in the middle.
func (m *wideMap) assignCells() (band []int, columns [][]int) {
	boxes := m.g.boxes
	degree := map[int]int{}
	reachesUp := map[int]int{}
	for _, e := range m.g.edges {
		if from, to := boxes[e.from].tier == controlTier, boxes[e.to].tier == controlTier; from && to {
			degree[e.from]++
			degree[e.to]++
		} else if from || to {
			reachesUp[e.from], reachesUp[e.to] = 1, 1
		}
	}

	for i, b := range boxes {
		switch last := len(columns) - 1; {
		case b.tier == controlTier:
			band = append(band, i)
		case last >= 0 && boxes[columns[last][0]].tier == b.tier:
			columns[last] = append(columns[last], i)
		default:
			columns = append(columns, []int{i})
		}
	}

	for _, end := range []int{0, 2} {
		if len(band) >= 3 && degree[band[end]] > max(degree[band[1]], 1) {
			band[1], band[end] = band[end], band[1]
		}
	}

	for column, i := range band {
		m.cells[i] = cell{column, -1}
	}
	for column, list := range columns {
		slices.SortStableFunc(list, func(a, b int) int { return cmp.Compare(reachesUp[b], reachesUp[a]) })
		for row, i := range list {
			m.cells[i] = cell{column, row}
		}
	}
	return band, columns
}

// spread returns the position of the first of n boxes in a centered row, their width, and the gap between them.
func (m *wideMap) spread(n int) (left, width, gap float64) {
	room, gaps := m.W-2*mapMargin, float64(n-1)
	gap = min(minColumnGap, room/float64(2*n))
	width = math.Floor(min(maxBoxWidth, (room-gaps*gap)/float64(n)))
	gap = math.Floor(min(maxColumnGap, (room-float64(n)*width)/max(gaps, 1)))
	return math.Round((m.W - float64(n)*width - gaps*gap) / 2), width, gap
}

// placeBand places the boxes of the band, and returns its bottom.
func (m *wideMap) placeBand(band []int) float64 {
	left, width, gap := m.spread(len(band))
	for column, i := range band {
		m.Boxes[i] = newMapBox(&m.g.boxes[i], width)
		m.Boxes[i].X = left + float64(column)*(width+gap)
	}
	return m.placeRow(band, m.top)
}

// placeRow gives some boxes the same top and height, and returns their bottom. Boxes that only count stay small.
func (m *wideMap) placeRow(row []int, top float64) float64 {
	height := 0.0
	for _, i := range row {
		height = max(height, m.Boxes[i].H)
	}

	for _, i := range row {
		m.Boxes[i].Y = top
		if m.g.boxes[i].others == 0 {
			m.Boxes[i].H = height
		} else if cell := m.cells[i]; cell.row <= 0 {
			m.Boxes[i].Y += math.Round((height - othersHeight) / 2)
		}
	}
	return top + height
}

func (m *wideMap) placeColumns(columns [][]int) {
	if len(columns) == 0 {
		return
	}

	left, width, gap := m.spread(len(columns))
	m.gap = gap
	var rows [][]int
	for column, list := range columns {
		for row, i := range list {
			m.Boxes[i] = newMapBox(&m.g.boxes[i], width)
			m.Boxes[i].X = left + float64(column)*(width+gap)
			if row == len(rows) {
				rows = append(rows, nil)
			}
			rows[row] = append(rows[row], i)
		}
	}

	top := m.planeTop
	for _, row := range rows {
		m.H = m.placeRow(row, top)
		top = m.H + rowGap
	}
}

// sides returns the sides at which an edge leaves its first box and enters its second.
func (m *wideMap) sides(e mapEdge) [2]side {
	a, b := m.cells[e.from], m.cells[e.to]
	upward := func(c cell) side { // the boxes above it are in the way
		if c.row > 0 {
			return rightSide
		}
		return topSide
	}

	switch distance := b.column - a.column; {
	case a.inBand() && !b.inBand():
		return [2]side{bottomSide, map[side]side{topSide: topSide, rightSide: leftSide}[upward(b)]}
	case b.inBand() && !a.inBand():
		return [2]side{upward(a), bottomSide}
	case a.inBand() && distance*distance > 1:
		return [2]side{topSide, topSide}
	case distance < 0:
		return [2]side{leftSide, rightSide}
	case distance > 0:
		return [2]side{rightSide, leftSide}
	}
	return [2]side{rightSide, rightSide}
}

// assignPorts orders the edges at each side of a box by the position of their other ends, so that they do not cross.
func (m *wideMap) assignPorts() {
	for i, e := range m.g.edges {
		for end, s := range m.sides(e) {
			p := port{[]int{e.from, e.to}[end], s}
			m.ports[p] = append(m.ports[p], i)
		}
	}

	for p, edges := range m.ports {
		position := func(i int) float64 {
			other := m.Boxes[m.g.edges[i].from+m.g.edges[i].to-p.box].center()
			if p.side == topSide || p.side == bottomSide {
				return other.X
			}
			return other.Y
		}
		slices.SortStableFunc(edges, func(a, b int) int { return cmp.Compare(position(a), position(b)) })
	}
}

// endOf returns the point at which an edge meets a box.
func (m *wideMap) endOf(edge int, p port) point {
	b, edges := m.Boxes[p.box], m.ports[p]
	offset := func(length, step float64) float64 {
		n := float64(len(edges))
		return length/2 + (float64(slices.Index(edges, edge))-(n-1)/2)*min(step, (length-16)/n)
	}

	switch p.side {
	case leftSide:
		return point{b.X, b.Y + offset(b.H, 22)}
	case rightSide:
		return point{b.X + b.W, b.Y + offset(b.H, 22)}
	case topSide:
		return point{b.X + offset(max(b.W-76, 40), 22), b.Y} // clear of the tag
	}
	return point{b.X + offset(b.W, 34), b.Y + b.H}
}

// route finds the course of an edge. One that cannot go straight follows the gaps between the columns.
func (m *wideMap) route(edge int) route {
	e := m.g.edges[edge]
	a, b := m.cells[e.from], m.cells[e.to]
	sides := m.sides(e)
	p, q := m.endOf(edge, port{e.from, sides[0]}), m.endOf(edge, port{e.to, sides[1]})

	beside := func(at point, s side, c cell) point {
		distance := min(10+7*float64(c.row), m.gap/2)
		if s == leftSide {
			distance = -distance
		}
		return point{min(max(at.X+distance, 2), m.W-2), at.Y}
	}

	switch {
	case sides == [2]side{topSide, topSide}:
		m.top -= detourStep
		y := m.top + 4
		return polyline(p, point{p.X, y}, point{q.X, y}, q)
	case a.inBand() != b.inBand():
		s, c := sides[0], a
		if a.inBand() {
			p, q = q, p
			s, c = sides[1], b
		}
		if s == topSide {
			return curve(p, q, true)
		}

		corner := beside(p, s, c)
		r := curve(point{corner.X, m.planeTop}, q, true)
		r.path = polyline(p, corner, point{corner.X, m.planeTop}).path + r.path
		return r
	case a.column == b.column:
		corner := beside(p, rightSide, cell{row: a.row + b.row})
		return polyline(p, corner, point{corner.X, q.Y}, q)
	case b.column-a.column > 1:
		m.below += detourStep
		out, in := beside(p, rightSide, a), beside(q, leftSide, b)
		return polyline(p, out, point{out.X, m.below}, point{in.X, m.below}, in, q)
	}
	return curve(p, q, false)
}
