package parser

import (
	"bufio"
	"bytes"
	"io"
	"unicode/utf8"
	"zlog/parser/format"
)

// folded is text that was copied from a terminal, which broke its lines where the window ended. They are put together again:
//
//	{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","level":"info","msg":"raft clu
//	ster bootstrap complete","time":"2026-11-22T19:32:10.401Z"}
type folded struct {
	reshaped
	r     *bufio.Reader
	width int    // of the window
	first []byte // how a line begins that is none of the pieces
	line  int    // lines read
	held  []byte // that goes on, perhaps
	from  int
	full  bool // its last piece reaches the window's end
}

// Widths that windows have. Lines of logs may be as long, but hardly several of them alike.
const (
	narrowest = 60
	widest    = 400
	leastCut  = 2 // different lines that end in the midst of a word
)

// windowOf gives the width of the terminal that an input was copied from, 0 if its lines are whole, and how its records begin. In a
// journal's export, the next line is another field of the record.
func windowOf(head []byte) (width int, first []byte) {
	lines := bytes.Split(head, []byte("\n"))
	if len(lines) < 2*leastCut || len(lines[0]) > 0 && exportHead(lines[0]) {
		return 0, nil
	}
	lines = lines[:len(lines)-1] // may be cut
	for _, l := range lines {
		width = max(width, columns(l))
	}
	if width < narrowest || width > widest || !folds(lines, width, lines[0]) {
		return 0, nil
	}
	if first = commonest(lines); !folds(lines, width, first) { // the first line was a remark: Attaching to ctrl1
		return 0, nil
	}
	return width, first
}

// folds says whether lines end where the window did: nearly all that are as long as it is wide go on in the next, many in the midst of a word.
func folds(lines [][]byte, width int, first []byte) bool {
	full, goOn, cut := 0, 0, map[string]bool{}
	for i, l := range lines[:len(lines)-1] {
		if columns(l) != width {
			continue
		}
		full++
		if next := lines[i+1]; !beginsAlike(next, first) {
			goOn++
			if l = bytes.TrimRight(l, "\r"); len(next) > 0 && isNameByte(next[0]) && isNameByte(l[len(l)-1]) {
				cut[string(l)] = true
			}
		}
	}
	return len(cut) >= leastCut && 3*len(cut) >= full && 8*goOn >= 7*full
}

// commonest gives the line that most others begin like.
func commonest(lines [][]byte) (first []byte) {
	most := 0
	lines = lines[:min(len(lines), 64)]
	for _, l := range lines {
		alike := 0
		for _, other := range lines {
			if beginsAlike(other, l) {
				alike++
			}
		}
		if alike > most {
			most, first = alike, l
		}
	}
	return first
}

// columns counts the letters of a line.
func columns(line []byte) int { return utf8.RuneCount(bytes.TrimRight(line, "\r")) }

// beginsAlike says whether two lines begin as lines of one log do: with the same signs, digits where the other has digits, and any name of
// a month or a day.
func beginsAlike(a, b []byte) bool {
	const most = 6
	if len(a) < most || len(b) < most {
		return false
	}
	if object := []byte(`{"`); bytes.HasPrefix(a, object) {
		return bytes.HasPrefix(b, object)
	}
	named := a[3] == ' ' && b[3] == ' '
	for i := range most {
		x, y := a[i], b[i]
		switch {
		case isDigit(x) || isDigit(y):
			if !isDigit(x) && x != ' ' || !isDigit(y) && y != ' ' { // [  7.123] and [71611.203]
				return false
			}
		case named && i < 3 && x|0x20 >= 'a' && x|0x20 <= 'z' && y|0x20 >= 'a' && y|0x20 <= 'z':
		case x != y:
			return false
		}
	}
	return true
}

func newFolded(r io.Reader, width int, first []byte) *folded {
	f := &folded{r: bufio.NewReaderSize(r, 64<<10), width: width, first: bytes.Clone(first[:min(len(first), 16)])}
	f.next = f.whole
	return f
}

// whole hands on the line that is held, once another begins.
func (f *folded) whole() error {
	for {
		line, err := f.r.ReadBytes('\n')
		if len(line) > 0 {
			ended := line[len(line)-1] == '\n'
			line = bytes.TrimRight(line, "\r\n")
			n := columns(line)
			if f.full && !beginsAlike(line, f.first) && len(f.held) < mostJSON {
				f.held = append(f.held, line...)
			} else {
				f.give()
				f.held, f.from = append(f.held[:0], line...), f.line
			}
			f.full = n == f.width
			open := bytes.HasPrefix(f.held, []byte(`{"`)) && !bytes.HasSuffix(line, []byte("}"))
			if missing := f.width - n; missing > 0 && (missing < 3 || open) && ended { // blanks at its end were not copied
				next, _ := f.r.Peek(len(f.first))
				if f.full = !beginsAlike(next, f.first) && bytes.IndexByte(next, '\n') != 0; f.full {
					f.held = append(f.held, bytes.Repeat([]byte(" "), missing)...)
				}
			}
			f.line++
		}
		if err != nil {
			f.give()
			return err
		}
		if len(f.out) > 0 {
			return nil
		}
	}
}

// give hands on what is held.
func (f *folded) give() {
	if f.line > 0 {
		f.put(f.from, f.held)
	}
}

// frame is what zrok draws left of its log.
var frame = []byte("│")

// longLine is how long a line is at least that was broken because of its length.
const longLine = 70

// broken says whether a line is the rest of the record before it, which was broken between two words: it begins in the midst of a sentence,
// and that was long.
func (st *stream) broken(p, ident []byte, m *meta) bool {
	if !st.held || st.ended || st.kind == kindDump || len(ident) > 0 || len(p) == 0 || st.line+st.lines != m.line {
		return false
	}
	return m.framed || st.length >= longLine && p[0] >= 'a' && p[0] <= 'z' && !format.IsFrame(lent(p))
}

// rejoin adds the rest of a broken line.
func (st *stream) rejoin(p []byte, m *meta) {
	from := len(st.text)
	if st.goOn(p, m); len(st.text) > from {
		st.text[from] = ' '
	}
}
