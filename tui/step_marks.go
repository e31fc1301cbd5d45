package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/report/summary"
)

// stepMarks records which steps of one plan the user has done.
type stepMarks struct {
	wording string       // of the plan; the marks mean nothing for another
	done    map[int]bool // by summary.Item.Index
}

// useMarksOf returns the marks for the plan of the chosen incident, and forgets them if that plan has changed.
func (p *answerPage) useMarksOf(plan []summary.Section) map[int]bool {
	var wording strings.Builder
	for _, s := range plan {
		for _, step := range s.Items {
			fmt.Fprintln(&wording, step.Text, step.Command)
		}
	}

	if p.marks == nil {
		p.marks = map[incidentKey]stepMarks{}
	}
	key := incidentKey{finding: p.chosen.finding} // its occurrences share the plan
	if p.marks[key].wording != wording.String() {
		p.marks[key] = stepMarks{wording.String(), map[int]bool{}}
	}
	return p.marks[key].done
}

// isOnStep reports whether the cursor is in the plan.
func (m *Model) isOnStep() bool {
	u := m.answer.currentItem()
	return onPage(viewAnswer)(m) && u != nil && u.inPlan
}

func (p *answerPage) isDone(step summary.Item) bool { return !step.HeadsChoice && p.done[step.Index] }

// markStep marks the selected step as done and selects the one to do next, or removes its mark. It enters a choice or a
// procedure instead, so that no key press skips a step unseen.
func (p *answerPage) markStep(m *Model) tea.Cmd {
	u := *p.currentItem()
	if p.isDone(u.step) {
		for _, step := range p.withEnclosingSteps() {
			delete(p.done, step.Index)
		}
		p.rebuild(m)
		return nil
	}

	if u.step.HeadsChoice || u.step.Parts > 0 {
		if u.folds {
			p.setUnfolded(m, true)
		}
		p.selectStep(p.cur + 1)
		return nil
	}

	for _, step := range p.withEnclosingSteps() {
		if step.Successor <= u.step.Successor { // a procedure ends with its last part
			p.done[step.Index] = true
		}
	}
	p.rebuild(m)

	next := slices.IndexFunc(p.items, func(o answerItem) bool { return o.inPlan && o.step.Index >= u.step.Successor })
	if next < 0 {
		m.notify(cmp.Or(m.opt.AfterLastStep, "that was the last step"))
		return nil
	}
	p.selectStep(next)
	return nil
}

// withEnclosingSteps returns the selected step, followed by those that it is a part of.
func (p *answerPage) withEnclosingSteps() []summary.Item {
	steps := []summary.Item{p.currentItem().step}
	for _, u := range slices.Backward(p.items[:p.cur]) {
		if u.inPlan && u.step.Level < steps[len(steps)-1].Level {
			steps = append(steps, u.step)
		}
	}
	return steps
}

// selectStep moves the cursor to item i. It scrolls the previous step to the top, to show its mark and what follows.
func (p *answerPage) selectStep(i int) {
	previous, _ := p.cursorLineRange()
	p.cur = i
	p.atInitialCursor = false
	p.scrolled = false

	first, _ := p.cursorLineRange()
	p.top = max(previous, first-p.h/2)
}

// rebuild lays out the items again. The cursor stays on its item.
func (p *answerPage) rebuild(m *Model) {
	p.builtFor = answerCacheKey{}
	p.sync(m)
}
