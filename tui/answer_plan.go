package tui

import (
	"cmp"
	"fmt"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// stepKeyPrefix begins the item key of each step of the plan.
const stepKeyPrefix = "step "

// addPlan adds the next steps. ignorePattern is what the ignore key hides on them.
func (b *answerBuilder) addPlan(ignorePattern string, plan []summary.Section) {
	for _, s := range plan {
		b.addHeading(s.Title, "s: select, y: copy, m: done")
		b.addText(b.m.styles.plain.Render, s.Preface)
		for i, step := range summary.Procedures(s.Items) {
			u := b.stepItem(b.withMark(step.Item), step.Margin(1))
			u.key = fmt.Sprint(stepKeyPrefix, i)
			u.ignorePattern = ignorePattern
			u.inPlan = true
			u.procedure = step.Steps

			if len(u.procedure) > 0 {
				b.addProcedure(u)
			} else {
				b.add(u)
			}
		}
	}
}

// addPlanNote explains the commands of those steps that are not folded away.
func (b *answerBuilder) addPlanNote(steps []diagnosis.Step) {
	var shown []diagnosis.Step
	for _, u := range b.page.items {
		if u.inPlan {
			shown = append(shown, steps[u.step.Index])
		}
	}
	if len(shown) > 0 {
		b.addText(b.m.styles.dim.Render, summary.CommandNote(shown))
	}
}

// withMark returns a step of the plan with a check mark if the user has done it.
func (b *answerBuilder) withMark(step summary.Item) summary.Item {
	if b.page.isDone(step) {
		step.Text = b.m.symbols.good + " " + step.Text
	}
	return step
}

// addProcedure adds a step that stands for a procedure, and the steps of that if it is unfolded.
func (b *answerBuilder) addProcedure(parent answerItem) {
	parent.folds, parent.open = true, b.unfolded(parent.key)
	indent := strings.Repeat(" ", len(parent.step.Margin(1)))
	label := plural(parent.step.Parts, "step")
	if !parent.open {
		label += " (Enter: expand)"
	}
	parent.lines = append(parent.lines, indent+b.foldSymbol(parent.open)+" "+b.m.styles.dim.Render(label))
	b.add(parent)
	if !parent.open {
		return
	}
	// The bar tells these steps from those of the plan once their parent has scrolled away.
	bar := indent + b.m.styles.dim.Render(b.m.symbols.verticalBar) + " "
	inner := &answerBuilder{m: b.m, w: b.w - width(bar), inset: width(bar)}
	for i, step := range parent.procedure {
		u := inner.stepItem(b.withMark(step), step.PartMargin())
		u.key, u.parent = fmt.Sprint(parent.key, ".", i), parent.key
		u.ignorePattern, u.inPlan = parent.ignorePattern, true
		for k := range u.lines {
			if !u.commandRows[k] {
				u.lines[k] = bar + u.lines[k]
			}
		}
		b.add(u)
	}
}

// addSections adds each section under its title. ignorePattern is what the ignore key hides on its items.
func (b *answerBuilder) addSections(ignorePattern string, sections ...summary.Section) {
	for _, s := range sections {
		b.addHeading(s.Title, "")
		for i, item := range s.Items {
			u := b.stepItem(item, b.m.symbols.missing+" ")
			u.key, u.ignorePattern = fmt.Sprint(cmp.Or(s.Label, s.Title), i), ignorePattern
			if i == len(s.Items)-1 {
				b.appendWrapped(&u, "", s.Note, b.m.styles.plain.Render)
			}
			b.add(u)
		}
	}
}

// stepItem lays out a step after lead. The warning is above the command, so that it is read first.
func (b *answerBuilder) stepItem(step summary.Item, lead string) answerItem {
	u := answerItem{step: step}
	b.appendWrapped(&u, lead, step.Text, b.m.styles.plain.Render)
	u.instructionLines = len(u.lines)
	indent := strings.Repeat(" ", width(lead))
	if step.Warning != "" {
		style := b.m.styles.warning
		if step.LosesData {
			style = b.m.styles.failure
		}
		b.appendWrapped(&u, indent, "Warning: "+step.Warning, style.Render)
	}
	b.appendCommand(&u, indent, step)
	if step.Write != "" {
		b.appendWrapped(&u, indent, "Write:", b.m.styles.plain.Render)
		b.appendFileLines(&u, indent, step.Write)
	}
	b.appendWrapped(&u, indent, step.Check, b.m.styles.plain.Render)
	return u
}

// appendCommand appends the command of a step to u, as whole rows of the screen.
func (b *answerBuilder) appendCommand(u *answerItem, indent string, step summary.Item) {
	const cursorWidth, commandIndent = 1, 2
	wrapper := commandWrapper{
		margin:     cursorWidth + b.inset + len(indent) + commandIndent,
		w:          b.inset + b.w,
		powerShell: step.InPowerShell,
	}

	u.commandRows = map[int]bool{}
	for _, row := range wrapper.wrap(step.Command) {
		text := strings.TrimLeft(row, " ")
		u.commandRows[len(u.lines)] = true
		u.lines = append(u.lines, row[:len(row)-len(text)]+b.m.styles.command.Render(text))
	}
}

// appendFileLines appends the lines of a file to u. It keeps their indentation, and truncates nothing.
func (b *answerBuilder) appendFileLines(u *answerItem, indent, code string) {
	for line := range strings.Lines(code) {
		text := strings.TrimLeft(line, " ")
		margin := indent + "  " + line[:len(line)-len(text)]
		for _, l := range textutil.WrapVerbatim(sanitize(strings.TrimSpace(text)), max(1, b.w-1-len(margin))) {
			u.lines = append(u.lines, margin+b.m.styles.command.Render(l))
		}
	}
}

// roomBeforeStep returns the number of lines that can still be added before the first step leaves the first screen.
// Unfolded rows do not count, so that unfolding never changes the layout.
func (b *answerBuilder) roomBeforeStep(plan []summary.Section) int {
	frame := len(b.m.headlineRows()) + 3 // with the tabs, the "more lines" indicator and the footer
	frame += b.m.stripHeight(b.page.strip)
	trial := &answerBuilder{page: &answerPage{}, m: b.m, w: b.w}
	for _, s := range plan {
		shown := 1
		if len(s.Items) > 1 && s.Items[1].Level == 0 && s.Items[1].Letter() != "" { // the first only heads a choice
			shown++
		}
		for shown < len(s.Items) && s.Items[shown].Level > 0 {
			shown++
		}

		s.Items = s.Items[:shown]
		trial.addPlan("", []summary.Section{s})
	}
	return b.m.h - frame - (b.lineCount() - b.unfoldedLines) - min(trial.lineCount(), b.m.h/3)
}
