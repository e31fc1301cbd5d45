package rules

import (
	"strings"

	"zlog/internal/data/event"
)

// A line copied from journalctl's pager ends at the edge of the window, with a marker:
//
//	instance-config.c:61 load_config_from_file() The config file No such file or directory cannot be op>

const truncationMarker = ">"

// The minimum number of literal characters that a truncated line must share with a message. More are needed if the line
// ends inside a variable part, which matches anything.
const (
	minTruncatedMatch  = 14
	minTruncatedInVerb = 20
)

// matchTruncated returns the index of the only signature whose message best fits a truncated line, or -1.
func (m *Matcher) matchTruncated(e *event.Event) int {
	msg, cut := strings.CutSuffix(e.Msg, truncationMarker)
	if !cut || e.Loose || !strings.HasSuffix(e.Text, truncationMarker) {
		return -1
	}
	best, longest, same := -1, minTruncatedMatch-1, true
	for i := range m.set.messages().all {
		st := m.pattern(i)
		if st.frames != nil || st.generic || m.set.Signatures[st.signature].Bug != nil ||
			!m.set.canAppearIn(st.program, e.Program) {
			continue
		}
		switch n := matchedPrefixLen(msg, st.parts); {
		case n > longest:
			best, longest, same = st.signature, n, true
		case n == longest:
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
func matchedPrefixLen(line string, parts []string) int {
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
		if n < minTruncatedInVerb {
			return 0
		}
		return n
	}
	return n
}
