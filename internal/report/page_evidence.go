package report

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// pageKeyEvidence is a line of evidence in the header. To is the anchor of the same line in the details. Its message is
// split around the words that name the error.
type pageKeyEvidence struct {
	summary.Quote
	Ref, To               string
	Before, Marked, After string
}

// addKeyEvidence fills in the header's evidence, linking each line to its details.
func (h *htmlPage) addKeyEvidence(a *summary.Answer, cite *summary.Citer) {
	to := map[string]string{}
	for _, d := range h.Findings[:min(len(h.Findings), 1)] {
		for _, e := range slices.Concat(d.Shown, d.More) {
			to[lineKey(e.Source, e.Line)] = e.Ref
		}
	}

	for i, q := range cite.KeyEvidence(a) {
		row := pageKeyEvidence{Quote: q, Ref: fmt.Sprintf("p%d", i+1), To: to[lineKey(q.Source, q.Line)]}
		row.Before = q.Attribute(shortQuote(&q, a.QuoteContext()))
		if at := strings.LastIndex(row.Before, q.Phrase); q.Phrase != "" && at >= 0 {
			message := row.Before
			row.Before = message[:at]
			row.Marked = q.Phrase
			row.After = message[at+len(q.Phrase):]
		}
		h.KeyEvidence = append(h.KeyEvidence, row)
	}

	unknown := cite.UnknownErrors(a)
	h.UnknownErrors = unknown[:min(len(unknown), maxPageUnrecognized)]
}

// addObservations fills in the header's observations. It follows addKeyEvidence.
func (h *htmlPage) addObservations(r *diagnosis.Result, a *summary.Answer, cite *summary.Citer) {
	quoted := append(cite.KeyEvidence(a), h.UnknownErrors...)
	changes, messages, states := observedLists(r, cite, quoted)
	h.Observed = []observedList{changes, messages, states}

	texts := slices.Concat(changes.markdown(), messages.markdown(), []string{a.Headline, a.Explanation})
	for _, q := range quoted {
		texts = append(texts, q.String())
	}
	h.AddressOwners = addressOwners(r, strings.Join(texts, " "))
}

// shortQuote returns the message of a line, with only those fields whose values appear in context.
func shortQuote(q *summary.Quote, context string) string {
	quote := strings.ReplaceAll(q.Message.WithFieldsMentionedIn(context), "\n", " ")
	return summary.FitQuote(quote, q.Phrase, maxQuoteWidth)
}

// withKeyEvidence adds to the first lines of the leading finding those that the header quotes, so that each has details
// to link to. It also returns the note on the lines that remain omitted.
func withKeyEvidence(first []diagnosis.Evidence, a *summary.Answer) (lines []diagnosis.Evidence, note string) {
	all := a.Finding.Evidence
	lines = slices.Clone(first)
	shown := len(first)
	for _, l := range a.Evidence {
		isSame := func(e diagnosis.Evidence) bool { return e.Source == l.Source && e.Line == l.Line }
		if slices.ContainsFunc(lines, isSame) {
			continue
		}

		if i := slices.IndexFunc(all, isSame); i >= 0 {
			lines = append(lines, all[i])
			shown++
		} else if i := slices.IndexFunc(a.Finding.Clues, isSame); i >= 0 {
			lines = append(lines, a.Finding.Clues[i])
		}
	}
	return lines, summary.TruncationNote(len(all), shown, "lines of evidence")
}
