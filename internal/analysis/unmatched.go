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

func (x *Reading) unmatchedErrors() rules.Unmatched {
	return rules.Unmatched{Rules: x.analyzer.Rules, Unknowns: x.unknown, Read: parseRecord}
}

// addUnmatched adds findings for significant errors that no rule matches, unless a baseline or .zlogignore accepts
// them.
func (x *Reading) addUnmatched(r *diagnosis.Result) {
	visible := diagnosis.Result{Diagnoses: r.Diagnoses, Unrecognised: r.Unrecognised}
	if x.analyzer.Accepted != nil {
		x.analyzer.Accepted.Hide(&visible)
	}
	x.unmatchedErrors().Promote(r, visible.Unrecognised, visible.Hidden.Findings)
}

// addQuotes adds the logged error text to the findings. If the verdict is not-assessable, it also adds the most
// informative unrecognized message to r.Inconclusive: first if it is an error, last if it is a warning.
func (x *Reading) addQuotes(r *diagnosis.Result) {
	for _, list := range [][]diagnosis.Diagnosis{r.Diagnoses, r.Inconclusive} {
		for i := range list {
			x.analyzer.Rules.Quote(&list[i], r.Nodes, parseRecord)
		}
	}
	if len(r.Diagnoses) > 0 {
		x.unmatchedErrors().AddLeadUp(r, &r.Diagnoses[0])
	}
	if r.Verdict != diagnosis.NotAssessable {
		return
	}
	d, ok := x.unmatchedErrors().MostTelling(r)
	switch {
	case !ok || !isSelected(d.ID, x.analyzer.Only, x.analyzer.Skip) || !matchesNodeFilter(d.Nodes, x.analyzer.Node):
	case d.Severity == diagnosis.Warning:
		r.Inconclusive = append(r.Inconclusive, d)
	default:
		r.Inconclusive = slices.Insert(r.Inconclusive, 0, d)
	}
}

// parseRecord parses a line of evidence again, since a match keeps only its text.
func parseRecord(text string, emit func(*event.Event)) {
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text), parser.DefaultLimits())
	for _, s := range sources {
		s.Read(context.Background(), parser.Options{}, emit)
	}
}
