package analysis

import (
	"context"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/parser"
	"zlog/rules"
)

func (r *Session) unmatchedErrors() rules.Unmatched {
	return rules.Unmatched{Rules: r.analyzer.Rules, Unknowns: r.unknown, Read: parseRecord}
}

// addUnmatchedErrorFindings adds findings for significant errors that no rule matches, unless a baseline or .zlogignore
// accepts them.
func (r *Session) addUnmatchedErrorFindings(res *diagnosis.Result) {
	visible := diagnosis.Result{Diagnoses: res.Diagnoses, Unrecognized: res.Unrecognized}
	if r.analyzer.Accepted != nil {
		r.analyzer.Accepted.Hide(&visible)
	}
	r.unmatchedErrors().PromoteToFindings(res, visible.Unrecognized, visible.Hidden.Findings)
}

// addQuotedErrorText adds the logged error text to the findings. If the verdict is not-assessable, it also adds the
// most informative unrecognized message to res.Inconclusive: first if it is an error, last if it is a warning.
func (r *Session) addQuotedErrorText(res *diagnosis.Result) {
	for _, list := range [][]diagnosis.Diagnosis{res.Diagnoses, res.Inconclusive} {
		for i := range list {
			r.analyzer.Rules.QuoteErrorInFinding(&list[i], res.Nodes, parseRecord)
		}
	}
	if len(res.Diagnoses) > 0 {
		r.unmatchedErrors().AddPrecedingUnknown(res, &res.Diagnoses[0])
	}
	if res.Verdict != diagnosis.NotAssessable {
		return
	}
	d, ok := r.unmatchedErrors().MostRelevant(res)
	switch {
	case !ok || !isSelected(d.ID, r.analyzer.Only, r.analyzer.Skip) || !matchesNodeFilter(d.Nodes, r.analyzer.Node):
	case d.Severity == diagnosis.Warning:
		res.Inconclusive = append(res.Inconclusive, d)
	default:
		res.Inconclusive = slices.Insert(res.Inconclusive, 0, d)
	}
}

// parseRecord parses a line of evidence again, since a match keeps only its text.
func parseRecord(text string, emit func(*event.Event)) {
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text), parser.DefaultLimits())
	for _, s := range sources {
		s.Read(context.Background(), parser.Options{}, emit)
	}
}
