package report

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/report/summary"
)

// pageKeyEvidence is a line of evidence in the header. To is the anchor of the same line in the details. Its message is
// split around the words that name the error.
type pageKeyEvidence struct {
	Ref, To, At, Time, Node string
	Before, Phrase, After   string
	Note                    string
	Count                   int
}

// maxQuoteWidth is the length beyond which the header drops the middle of an error chain.
const maxQuoteWidth = 160

// addKeyEvidence fills in the header's evidence, linking each line to its details.
func (h *htmlPage) addKeyEvidence(a *summary.Answer, pl *summary.Citer) {
	to := map[string]string{}
	for _, d := range h.Findings[:min(len(h.Findings), 1)] {
		for _, e := range slices.Concat(d.Shown, d.More) {
			to[lineKey(e.Source, e.Line)] = e.Ref
		}
	}
	for i := range a.Evidence {
		l := &a.Evidence[i]
		row := pageKeyEvidence{Ref: fmt.Sprintf("p%d", i+1), Time: l.Qualify(a.Clock.At(l.Time)), Before: l.Description}
		if l.Source != "" {
			row.At, row.To = pl.Location(l.Source, l.Line), to[lineKey(l.Source, l.Line)]
			row.Note, row.Count, row.Before = l.Note, l.Count, shortQuote(l, a.Headline+" "+a.Explanation)
			if at := strings.LastIndex(row.Before, l.Phrase); l.Phrase != "" && at >= 0 {
				row.Before, row.Phrase, row.After = row.Before[:at], l.Phrase, row.Before[at+len(l.Phrase):]
			}
			if len(h.R.Nodes) > 1 && !strings.Contains(row.At, l.Node) {
				row.Node = l.Node
			}
		}
		h.KeyEvidence = append(h.KeyEvidence, row)
	}
}

// shortQuote returns the message of a line, with only those fields whose values appear in context.
func shortQuote(l *summary.EvidenceLine, context string) string {
	quote := strings.ReplaceAll(summary.ParseMessage(l.Text).WithFieldsMentionedIn(context), "\n", " ")
	return ShortenKeeping(quote, l.Phrase, func(s string) []string {
		if s = dropMiddleCauses(s, maxQuoteWidth); textutil.Width(s) > 2*maxQuoteWidth {
			s = clipMiddle(s, 2*maxQuoteWidth)
		}
		return []string{s}
	})[0]
}
