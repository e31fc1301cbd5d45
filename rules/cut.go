package rules

import (
	"strings"

	"zlog/internal/event"
)

// A line copied from journalctl's pager ends at the edge of the window, with a marker:
//
//	instance-config.c:61 load_config_from_file() The config file No such file or directory cannot be op>

const cutMark = ">"

// The minimum number of literal characters that a truncated line must share with a message. More are needed if the line
// ends inside a variable part, which matches anything.
const (
	leastCut   = 14
	leastWhole = 20
)

// matchTruncated returns the index of the only signature whose message best fits a truncated line, or -1.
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
	if !same { // only the missing part could decide
		return -1
	}
	return best
}

// matchedPrefixLen returns how many literal characters of a message, given as parts, occur in a line that may end
// anywhere within it.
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
