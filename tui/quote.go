package tui

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// maxWordDropped is the length in bytes up to which a partial word is always removed, to cut between words.
const maxWordDropped = 12

// wrapKeeping shortens and wraps a message and its suffix into the given number of lines of w cells. It uses more lines
// if that is the only way to show all of phrase, the words that a rule matched.
func wrapKeeping(s, phrase, suffix string, w, lines int) []string {
	const ellipses = 4 // cells on both sides of the phrase
	if !strings.Contains(s, phrase) {
		phrase = ""
	}
	least := max(width(phrase)+ellipses, 4)
	for ; ; lines++ {
		for cells := w*lines - width(suffix); cells >= least; cells-- {
			if out := wrap(elideKeeping(s, phrase, cells)+suffix, w); len(out) <= lines {
				return out
			}
		}
	}
}

// elideKeeping shortens s to w cells. It keeps phrase, and as much of the start and the end of s as fits. A plain
// sentence loses its end instead, because its two ends together could say something else.
func elideKeeping(s, phrase string, w int) string {
	if phrase == "" && !strings.Contains(s, ": ") {
		return truncateWords(s, w)
	}
	short, at := elideMiddle(s, w), strings.LastIndex(s, phrase)
	if at < 0 || strings.Contains(short, phrase) {
		return short
	}
	before, after := s[:at], s[at+len(phrase):]
	const minPart = 9 // fewer cells, with an ellipsis, say nothing
	room := w - width(phrase)
	switch share := max(room/2, room-width(after)); {
	case width(before) <= max(share, 2):
	case share >= minPart:
		before = firstWords(before, share-3) + " … "
	default:
		before = "… "
	}
	switch room -= width(before); {
	case width(after) <= max(room, 2):
	default: // only whole words, since the end of an ID or a field is noise
		_, words, _ := strings.Cut(skipCells(after, width(after)-max(room-2, 0)), " ")
		after = strings.TrimSuffix(" … "+words, " ")
	}
	return truncate(before+phrase+after, w)
}

// elideMiddle shortens s to w cells, keeping its first third and its end. It cuts between words where it can.
func elideMiddle(s string, w int) string {
	if width(s) <= w || w < 16 {
		return truncate(s, w)
	}
	head := firstWords(s, w/3+1)
	if strings.HasSuffix(head, " to") || strings.HasSuffix(head, " not") { // keep the verb that follows
		if verb := strings.Fields(s[len(head):]); len(verb) > 0 && width(head+verb[0]) < w*2/3 {
			head += " " + verb[0]
		}
	}
	end := skipCells(s, width(s)-(w-width(head)-2))
	if i := strings.IndexByte(end, ' '); i >= 0 && i <= max(maxWordDropped, len(end)/2) {
		end = end[i:]
	}
	return truncate(head+" …"+end, w)
}

// truncateWords shortens s to at most w cells. It cuts between words where it can.
func truncateWords(s string, w int) string {
	if width(s) <= w || w < 16 {
		return truncate(s, w)
	}
	return strings.TrimRight(firstWords(s, w-1), ",:;") + "…"
}

// firstWords returns at most w cells from the start of s. It cuts between words where it can.
func firstWords(s string, w int) string {
	head := ansi.Truncate(s, w, "")
	if i := strings.LastIndexByte(head, ' '); i > 0 && len(head)-i <= maxWordDropped {
		return head[:i]
	}
	return head
}

// matchedPhrase returns an error in message that the evidence of a finding quotes, or "". Of several, it returns the
// one that ends last, because the end of an error chain names the cause, and then the longest.
func (m *Model) matchedPhrase(message string) string {
	if m.cachedPhrases == nil {
		m.cachedPhrases = map[string]bool{}
		for i := range m.result.Diagnoses {
			for _, e := range m.result.Diagnoses[i].Evidence {
				m.cachedPhrases[sanitize(e.Phrase)] = true
			}
		}
	}
	best, bestEnd := "", 0
	for p := range m.cachedPhrases {
		at := strings.LastIndex(message, p)
		if end := at + len(p); at >= 0 && p != "" && (end > bestEnd || end == bestEnd && len(p) > len(best)) {
			best, bestEnd = p, end
		}
	}
	return best
}
