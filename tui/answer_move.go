package tui

// maxScrollStep returns how far one key press may scroll without skipping text.
func (p *answerPage) maxScrollStep() int { return max(3, p.h-2) }

// move moves the cursor by one item if d is 1 or -1, first scrolling through the rest of a long item. Any other d
// scrolls by d lines. No line is skipped.
func (p *answerPage) move(m *Model, d int) {
	p.sync(m)
	if len(p.items) == 0 {
		return
	}

	p.atInitialCursor = false
	switch {
	case d != 1 && d != -1:
		p.scroll.move(d)
		p.cur = p.firstVisibleItem()
	case p.scrollWithinItem(d):
		return
	default:
		p.moveToNextItem(d)
	}

	p.scrolled = true
	p.shareCursorWithPages(m)
}

// moveToNextItem moves the cursor to the next selectable item in direction d. If that item is too far away, step only
// scrolls.
func (p *answerPage) moveToNextItem(d int) {
	at := p.cur + d
	for at >= 0 && at < len(p.items) && p.items[at].key == "" {
		at += d
	}
	if at < 0 || at >= len(p.items) {
		if d < 0 { // show the text above the first item
			p.scroll.move(-p.maxScrollStep())
		}
		return
	}

	was := p.cur
	p.cur = at
	if first, last := p.cursorLineRange(); p.h > 0 && max(first+1-p.h-p.top, p.top-last+1) > p.maxScrollStep() {
		p.cur = was
		p.scroll.move(d * p.maxScrollStep())
		return
	}
	p.scrollWithinItem(d)
}

// firstVisibleItem returns the first selectable item that starts in the viewport, or else the last one above it.
func (p *answerPage) firstVisibleItem() int {
	n, best := 0, p.cur
	for i := range p.items {
		if p.items[i].key != "" && n < p.top+p.h-1 {
			best = i
			if n >= p.top {
				break
			}
		}
		n += len(p.items[i].lines)
	}
	return best
}

// scrollWithinItem scrolls to show more of the current item in direction d and reports whether it scrolled.
func (p *answerPage) scrollWithinItem(d int) bool {
	first, last := p.cursorLineRange()
	by := 0
	if p.h == 0 { // the page has not been drawn yet
		return false
	}
	if d > 0 {
		by = max(0, min(last-p.h-p.top, p.maxScrollStep()))
	} else {
		by = min(0, max(first-p.top, -p.maxScrollStep()))
	}
	p.top += by
	return by != 0
}

// cursorLineRange returns the half-open range of lines that the current item occupies.
func (p *answerPage) cursorLineRange() (first, last int) {
	n := 0
	for i := range p.items {
		if i == p.cur {
			first, last = n, n+len(p.items[i].lines)
		}
		n += len(p.items[i].lines)
	}
	if last < n {
		last++ // leave room for the "more lines" indicator
	}
	return first, last
}

func (p *answerPage) moveToEdge(m *Model, end bool) {
	p.sync(m)
	p.atInitialCursor = false
	p.scrolled = false

	for i := range p.items {
		if p.items[i].key != "" {
			p.cur = i
			if !end {
				break
			}
		}
	}

	if !end {
		p.top = 0
	}
	p.shareCursorWithPages(m)
}
