package tui

import (
	"maps"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// setUnfolded unfolds or folds the row under the cursor, and scrolls to show what it contains.
func (p *answerPage) setUnfolded(m *Model, open bool) {
	key := p.currentItem().key
	at := p.cur
	if p.unfolded == nil {
		p.unfolded = map[string]bool{}
	}
	p.unfolded[key] = open

	before := p.n
	p.rebuild(m)
	if key == foldEffects || key == foldIncidents && open { // the row gives way to those that it stood for
		p.cur = min(at, len(p.items)-1)
		p.shareCursorWithPages(m)
	}

	p.atInitialCursor = false
	p.scrolled = false
	p.n = 0
	for i := range p.items {
		p.n += len(p.items[i].lines)
	}
	if first, last := p.cursorLineRange(); p.h > 0 {
		p.top = min(max(p.top, last+p.n-before-p.h), first)
	}
}

// unfold unfolds the row under the cursor or, if it is unfolded, moves into it.
func (p *answerPage) unfold(m *Model) tea.Cmd {
	if p.currentItem().open {
		p.move(m, 1)
	} else {
		p.setUnfolded(m, true)
	}
	return nil
}

// fold folds the row under the cursor or, if it has nothing to fold, moves to the row that contains it.
func (p *answerPage) fold(m *Model) tea.Cmd {
	u := p.currentItem()
	if u.open {
		p.setUnfolded(m, false)
	} else if i := slices.IndexFunc(p.items, func(o answerItem) bool { return o.key == u.parent }); i >= 0 {
		p.cur = i
		p.atInitialCursor = false
		p.scrolled = false
		p.shareCursorWithPages(m)
	}
	return nil
}

// toggleAllEvidence unfolds every effect with all of its evidence, or returns to the first view of the incident.
// The procedures stay as they are, and a selected step stays on its row of the screen.
func (p *answerPage) toggleAllEvidence(m *Model) tea.Cmd {
	p.showAllEvidence = !p.showAllEvidence
	maps.DeleteFunc(p.unfolded, func(key string, _ bool) bool {
		return key != foldIncidents && !strings.HasPrefix(key, stepKeyPrefix)
	})

	before, _ := p.cursorLineRange()
	p.sync(m)
	if after, _ := p.cursorLineRange(); m.isOnStep() {
		p.top = max(0, p.top+after-before)
	}
	return nil
}
