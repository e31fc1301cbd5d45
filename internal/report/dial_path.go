package report

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

var hopSymbols = map[diagnosis.StepState]span{
	diagnosis.StepOK: {"✔ ", green}, diagnosis.StepFailed: {"✘ ", red}, diagnosis.StepNotSeen: {"? ", yellow},
}

// HopLabels returns a label for each hop, such as "✔ router er-1". The labels are not escaped.
func HopLabels(hops []diagnosis.Hop) []string {
	labels := make([]string, len(hops))
	for i, h := range hops {
		if h.Nameless {
			h.Node = ""
		}
		name := strings.TrimSpace(h.Role + " " + h.Node)
		if strings.HasPrefix(h.Node, h.Role) || h.Role == "controller" && strings.HasPrefix(h.Node, "ctrl") {
			name = h.Node // it already shows the role
		}
		labels[i] = hopSymbols[h.State].text + name
	}
	return labels
}

// dialPath is the path of some failing dials, with its label.
type dialPath struct {
	Label string
	Hops  []diagnosis.Hop
}

// failingDial returns the path of the failing dials of d or, if it has none, of one of its consequences. It may return
// nil.
func failingDial(r *diagnosis.Result, d *diagnosis.Diagnosis) *dialPath {
	for _, c := range withConsequences(r, d) {
		if p := ownDialPath(c); p != nil {
			if c != d {
				p.Hops = PathToFault(r, d, p.Hops)
			}
			return p
		}
	}
	return nil
}

// PathToFault ends the dial path of a consequence of d at the first node that is at fault. The dials fail further on,
// but their path must not seem to clear that node.
func PathToFault(r *diagnosis.Result, d *diagnosis.Diagnosis, hops []diagnosis.Hop) []diagnosis.Hop {
	m := mapOf(r, d)
	for i := 0; m != nil && i < len(hops); i++ {
		if hop := hops[i]; slices.ContainsFunc(m.Elements,
			func(e diagnosis.MapElement) bool { return e.Name == hop.Node && e.State == diagnosis.MapFailed }) {
			hop.State = diagnosis.StepFailed
			return append(hops[:i:i], hop)
		}
	}
	return hops
}

// ownDialPath returns the path of the failing dials of d, or nil if it has none.
func ownDialPath(d *diagnosis.Diagnosis) *dialPath {
	if d.Dial == nil || len(d.Dial.Path) == 0 {
		return nil
	}
	return &dialPath{"Dial path to " + d.Dial.Service, d.Dial.Path}
}

// String returns the path as one line, or "" for nil. The text is not escaped.
func (p *dialPath) String() string {
	if p == nil {
		return ""
	}
	return p.Label + ": " + strings.Join(HopLabels(p.Hops), " → ")
}

// dialPath writes the hops of a dial, wrapping only between hops.
func (tw *termWriter) dialPath(hops []diagnosis.Hop) {
	if len(hops) == 0 {
		return
	}

	tw.blank()
	row := []span{indentBy(2)}
	width := 2
	for i, label := range HopLabels(hops) {
		label = textutil.Clip(textutil.Escape(label), tw.width-4)
		if i > 0 {
			arrow := " → "
			if width+3+textutil.Width(label) > tw.width {
				tw.line(row...)
				row = []span{indentBy(2)}
				width = 2
				arrow = "→ "
			}
			row = append(row, span{arrow, dim})
			width += textutil.Width(arrow)
		}

		style := plain
		if hops[i].State != diagnosis.StepOK {
			style = hopSymbols[hops[i].State].style
		}
		row = append(row, span{label, style})
		width += textutil.Width(label)
	}
	tw.line(row...)
}
