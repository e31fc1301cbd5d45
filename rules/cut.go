package rules

import (
	"strings"

	"zlog/internal/event"
)

// What is copied from the pager of journalctl ends where the window did, with a mark:
//
//	instance-config.c:61 load_config_from_file() The config file No such file or directory cannot be opened due to /var/lib/ziti/config.json. This is >

const cutMark = ">"

// So many constant letters must be left of a text: more if the line ends in what varies, which could stand in any line.
const (
	leastCut   = 14
	leastWhole = 20
)

// cutShort gives the number of the signature whose text a cut line begins with, -1 for none.
func (m *Matcher) cutShort(e *event.Event) int {
	msg, cut := strings.CutSuffix(e.Msg, cutMark)
	if !cut || e.Loose || !strings.HasSuffix(e.Text, cutMark) {
		return -1
	}
	best, most, same := -1, leastCut-1, true
	for i := range m.set.statements().all {
		st := m.statement(i)
		if st.frames != nil || st.weak || m.set.Signatures[st.signature].Defect != nil || !m.set.writes(st.program, e.Program) {
			continue
		}
		switch n := leftOf(msg, st.parts); {
		case n > most:
			best, most, same = st.signature, n, true
		case n == most:
			same = same && st.signature == best
		}
	}
	if !same { // the rest would tell which
		return -1
	}
	return best
}

// leftOf counts the constant letters of a text that a line has which ends somewhere in it.
func leftOf(line string, parts []string) int {
	n := 0
	for _, part := range parts {
		if i := strings.Index(line, part); i >= 0 {
			n, line = n+len(part), line[i+len(part):]
			continue
		}
		for k := min(len(part), len(line)); k > 0; k-- {
			if strings.HasSuffix(line, part[:k]) {
				return n + k
			}
		}
		if n < leastWhole {
			return 0
		}
		return n
	}
	return n
}
