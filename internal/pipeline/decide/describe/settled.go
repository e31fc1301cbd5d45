package describe

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
)

// describeSettled adds what the output of the ziti CLI shows. The text of a confirmed cause replaces the open causes
// and their steps.
func describeSettled(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) {
	isTold := false
	for _, s := range c.Settled {
		text := c.Scope.Rules.FaultText(s.Fault)
		value := func(name string) string { return s.Values[name] }
		switch {
		case isTold:
			continue
		case text == nil:
		case !s.Confirmed:
			d.RuledOut = append(d.RuledOut, diagnosis.RuledOut{ID: text.Label(), Title: fill.Prose(text.Claim, value),
				Nodes: []string{}, Source: s.Cited[0].Source, Line: s.Cited[0].Line})
		case text.Headline != "":
			isTold = true
			d.Fault = text.Label()
			d.Headline = fill.Prose(text.Headline, value)
			d.Cause = ""
			d.Summary = fill.Prose(text.Summary, value)
			d.Quotation = ""
			d.Aside = ""
			d.Alternatives = []diagnosis.AlternativeCause{}
			advice.Settled = &finding.Procedure{Steps: text.Steps.Get(), Value: value, At: evidenceContext(d, c, nodes)}
		}

		for _, row := range s.Cited[:min(len(s.Cited), maxCitedRows)] {
			if cited := citeRow(row); !slices.Contains(d.Evidence, cited) {
				d.Evidence = append(d.Evidence, cited)
			}
		}
	}
}

// maxCitedRows limits the rows that are quoted for one cause.
const maxCitedRows = 2

// citeRow returns a part of an evidence file as evidence.
func citeRow(x evidence.Citation) diagnosis.Evidence {
	return diagnosis.Evidence{
		Source: x.Source, Line: x.Line, Node: x.Node, Text: x.Text, Count: 1, Signature: "evidence:" + string(x.Kind),
	}
}
