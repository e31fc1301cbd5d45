package tui

// list is a cursor over n rows, of which h are visible starting at top.
type list struct{ cur, top, n, h int }

// resize sets the number of rows and the viewport height, keeping the cursor valid and visible.
func (l *list) resize(n, h int) {
	l.n, l.h = n, max(h, 1)
	l.cur = max(0, min(l.cur, n-1))
	l.top = max(min(l.top, l.cur), l.cur-l.h+1)
	l.top = max(0, min(l.top, n-l.h))
}

func (l *list) move(d int) {
	l.cur += d
	l.resize(l.n, l.h)
}

func (l *list) moveTo(row int) {
	l.cur = row
	l.resize(l.n, l.h)
}

// center moves the cursor to row and scrolls it to the middle of the viewport.
func (l *list) center(row int) {
	l.cur = row
	l.top = row - l.h/2
	l.resize(l.n, l.h)
}

// scroll is a viewport of h lines over n lines, without a cursor.
type scroll struct{ top, n, h int }

func (s *scroll) resize(n, h int) {
	s.n, s.h = n, max(h, 1)
	s.top = max(0, min(s.top, n-s.h))
}

func (s *scroll) move(d int) {
	s.top += d
	s.resize(s.n, s.h)
}
