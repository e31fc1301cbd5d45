package tui

// maxScroll is the most that one step scrolls, so that no text passes by unseen.
func (p *answerPage) maxScroll() int { return max(3, p.h-2) }

// move goes to the next unit, or the one before, and first shows the rest of a long one. More than one row is a way through the text:
// no line is passed over.
func (p *answerPage) move(m *Model, d int) {
	p.sync(m)
	if len(p.units) == 0 {
		return
	}
	p.opened = false
	switch {
	case d != 1 && d != -1:
		p.scroll.move(d)
		p.cur = p.firstSeen()
	case p.reveal(d):
		return
	default:
		p.step(d)
	}
	p.partly = true
	p.moment(m)
}

// step puts the cursor on the next unit, if it can be seen then; else what stands between comes first.
func (p *answerPage) step(d int) {
	at := p.cur + d
	for at >= 0 && at < len(p.units) && p.units[at].key == "" {
		at += d
	}
	if at < 0 || at >= len(p.units) {
		if d < 0 { // what stands above the first unit
			p.scroll.move(-p.maxScroll())
		}
		return
	}
	was := p.cur
	p.cur = at
	if first, last := p.span(); p.h > 0 && max(first+1-p.h-p.top, p.top-last+1) > p.maxScroll() {
		p.cur = was
		p.scroll.move(d * p.maxScroll())
		return
	}
	p.reveal(d)
}

// firstSeen is the first unit that begins in sight, or else the last before it.
func (p *answerPage) firstSeen() int {
	n, best := 0, p.cur
	for i := range p.units {
		if p.units[i].key != "" && n < p.top+p.h-1 {
			if best = i; n >= p.top {
				break
			}
		}
		n += len(p.units[i].lines)
	}
	return best
}

// reveal shows more of the cursor's unit, and says whether there was more.
func (p *answerPage) reveal(d int) bool {
	first, last := p.span()
	by := 0
	if p.h == 0 { // nothing was drawn yet
		return false
	}
	if d > 0 {
		by = max(0, min(last-p.h-p.top, p.maxScroll()))
	} else {
		by = min(0, max(first-p.top, -p.maxScroll()))
	}
	p.top += by
	return by != 0
}

// span gives the first line of the cursor's unit, and the one behind it.
func (p *answerPage) span() (first, last int) {
	n := 0
	for i := range p.units {
		if i == p.cur {
			first, last = n, n+len(p.units[i].lines)
		}
		n += len(p.units[i].lines)
	}
	if last < n {
		last++ // the last row may say how many there are below
	}
	return first, last
}

func (p *answerPage) edge(m *Model, end bool) {
	p.sync(m)
	p.opened, p.partly = false, false
	for i := range p.units {
		if p.units[i].key != "" {
			if p.cur = i; !end {
				break
			}
		}
	}
	if !end {
		p.top = 0
	}
	p.moment(m)
}
