package report

import (
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

var hopSymbols = map[diagnosis.StepState]span{
	diagnosis.StepOK: {"✔ ", green}, diagnosis.StepFailed: {"✘ ", red}, diagnosis.StepNotSeen: {"? ", yellow},
}

// HopLabels returns a label for each hop, such as "✔ router er-1". The labels are not escaped.
func HopLabels(hops []diagnosis.Hop) []string {
	labels := make([]string, len(hops))
	for i, h := range hops {
		name := strings.TrimSpace(h.Role + " " + h.Node)
		if strings.HasPrefix(h.Node, h.Role) || h.Role == "controller" && strings.HasPrefix(h.Node, "ctrl") {
			name = h.Node // it already shows the role
		}
		labels[i] = hopSymbols[h.State].text + name
	}
	return labels
}

// failingDial returns the failing dials of d or, if it has none, of one of its consequences. It may return nil.
func failingDial(r *diagnosis.Result, d *diagnosis.Diagnosis) *diagnosis.DialIncident {
	for _, c := range withConsequences(r, d) {
		if c.Dial != nil && len(c.Dial.Path) > 0 {
			return c.Dial
		}
	}
	return nil
}

// dialPathText returns the path of some failing dials as one line, or "" for nil. The text is not escaped.
func dialPathText(dial *diagnosis.DialIncident) string {
	if dial == nil || len(dial.Path) == 0 {
		return ""
	}
	return "Dial path to " + dial.Service + ": " + strings.Join(HopLabels(dial.Path), " → ")
}

// dialPath writes the hops of a dial, wrapping only between hops.
func (tw *termWriter) dialPath(hops []diagnosis.Hop) {
	if len(hops) == 0 {
		return
	}
	tw.blank()
	row, width := []span{indentBy(2)}, 2
	for i, label := range HopLabels(hops) {
		label = textutil.Clip(textutil.Escape(label), tw.width-4)
		if i > 0 {
			arrow := " → "
			if width+3+textutil.Width(label) > tw.width {
				tw.line(row...)
				row, width, arrow = []span{indentBy(2)}, 2, "→ "
			}
			row, width = append(row, span{arrow, dim}), width+textutil.Width(arrow)
		}
		style := plain
		if hops[i].State != diagnosis.StepOK {
			style = hopSymbols[hops[i].State].style
		}
		row, width = append(row, span{label, style}), width+textutil.Width(label)
	}
	tw.line(row...)
}
