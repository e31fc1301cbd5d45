package report

import (
	"fmt"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// mdMaxCommandLines is the length of the longest command that a plan shows without a fold.
const mdMaxCommandLines = 3

// otherPlans says where to find the steps of an alternative that zlog does not recommend.
const otherPlans = "which the HTML report and `zlog --verbose` list"

// writePlan writes the steps with their warnings and short commands. A procedure or a long command is folded below its
// step, whole.
func (m *markdownBuilder) writePlan(r *diagnosis.Result, a *summary.Answer) {
	plan := summary.StepList("Next steps", a.Steps)
	if a.Finding != nil {
		plan = summary.ForFinding(r, a.Finding).RecommendedPlan(otherPlans)
	}
	if len(plan) == 0 {
		return
	}

	if steps := plan[0]; steps.Kind == summary.KindSteps {
		m.printf("### %s\n", steps.Title)
		if steps.Preface != "" {
			m.lastPreface = steps.Preface
			m.printf("%s\n\n", escapeProse(steps.Preface))
		}
		for _, p := range summary.Procedures(steps.Items) {
			m.writeProcedure(p)
		}
		m.writeSectionNote(steps)
		plan = plan[1:]
	}
	for _, s := range plan {
		m.writeCollapsed(s.Title, func() {
			m.writeItems(s)
			m.writeSectionNote(s)
		})
	}
	m.writeParagraphs(summary.AliasNote(r))
}

func (m *markdownBuilder) writeProcedure(p summary.Procedure) {
	marker, indent := stepMarker(p.Item)
	m.writeInstruction(p.Item, marker, indent)

	if strings.Count(p.Command, "\n") < mdMaxCommandLines {
		m.writeStepBody(p.Item, indent)
	} else {
		m.writeFoldInList(indent, "Command", func() { m.writeStepBody(p.Item, indent) })
	}

	if len(p.Steps) > 0 {
		m.writeFoldInList(indent, textutil.Count(p.Parts, "step", "steps"), func() {
			for _, part := range p.Steps {
				m.writeStep(part)
			}
		})
	}
}

// writeFoldInList writes a collapsed section inside a list item. Unlike writeCollapsed, it is no place to cut a report.
func (m *markdownBuilder) writeFoldInList(indent, title string, body func()) {
	m.printf("%s<details><summary>%s</summary>\n\n", indent, title)
	body()
	m.printf("%s</details>\n\n", indent)
}

// stepMarker returns what opens the list item of a step, and the indentation of its content. Anything less would end
// the item. Markdown has neither lettered lists nor numbers such as 3.1, so those steps get bullets.
func stepMarker(s summary.Item) (marker, indent string) {
	marker = fmt.Sprintf("%d. ", s.Root().Number)
	indent = strings.Repeat(" ", len(marker))
	if s.Root().Alternative > 0 && (s.Level > 0 || s.Alternative > 0) {
		marker = indent + "- **" + s.Root().Letter() + ".** "
		indent += "  "
	}
	if s.Level > 0 {
		marker = indent + "- **" + s.Position.Label() + "** "
		indent += "  "
	}

	if s.Continues {
		return indent, indent
	}
	return marker, indent
}

func (m *markdownBuilder) writeStep(s summary.Item) {
	marker, indent := stepMarker(s)
	m.writeInstruction(s, marker, indent)
	m.writeStepBody(s, indent)
}

func (m *markdownBuilder) writeInstruction(s summary.Item, marker, indent string) {
	m.printf("%s%s\n\n", marker, escapeProse(s.Text))
	if s.Warning != "" {
		m.printf("%s**Warning:** %s\n\n", indent, escapeProse(s.Warning))
	}
}

// writeStepBody writes what to run, to write and to expect.
func (m *markdownBuilder) writeStepBody(s summary.Item, indent string) {
	if s.Command != "" {
		m.writeCodeBlock(s.Command, indent, "sh")
	}
	if s.Write != "" {
		m.printf("%sWrite:\n\n", indent)
		m.writeCodeBlock(s.Write, indent, "text")
	}
	if s.Check != "" {
		m.printf("%s%s\n\n", indent, escapeProse(s.Check))
	}
}
