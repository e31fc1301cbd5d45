package describe

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
)

// maxQuotedLogLines limits the log lines in the evidence of a failed check.
const maxQuotedLogLines = 3

// describeCheck describes the failures of one evidence check. The steps address the first of them.
func describeCheck(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) {
	logged := quoteLines(c.Scope, nil, c.Supporting)
	logged = logged[:min(len(logged), maxQuotedLogLines)]
	if len(logged) == 0 {
		logged = quoteLines(c.Scope, nil, c.Lines[max(0, len(c.Lines)-maxQuotedLogLines):])
	}

	d.Evidence = quoteLines(c.Scope, nil, event.Logged(c.Best.Evidence...)) // the values, for conditional steps
	first := *c
	first.Nodes = c.Outcome.Nodes[:1]
	describeRule(d, advice, &first, nodes)

	d.Evidence = d.Evidence[:0]
	sentences := []string{d.Summary}
	described := 1
	for _, other := range c.JudgedOthers {
		if other.Rule != nil {
			var next diagnosis.Diagnosis
			describeRule(&next, &finding.Advice{}, finding.NewLinked(other), nodes)
			if !slices.Contains(sentences, next.Summary) {
				sentences = append(sentences, next.Summary)
			}
			described++
		}
	}
	if total := 1 + len(c.Others); total > described {
		sentences = append(sentences, fmt.Sprintf("The same check failed in %d cases in total.", total))
	}
	d.Summary = strings.Join(sentences, " ")

	for _, o := range c.Outcomes() {
		for _, row := range o.Cited {
			cited := citeRow(row)
			if len(d.Evidence) < maxEvidence && !slices.Contains(d.Evidence, cited) {
				d.Evidence = append(d.Evidence, cited)
			}
		}
	}
	d.Evidence = append(d.Evidence, logged...)
}

// ruledOut returns the checks that would have explained an unresolved finding, but passed for all of its nodes and
// failed for no other.
func ruledOut(c *finding.Linked, outcomes []evidence.Outcome) []diagnosis.RuledOut {
	isOpenLogFinding := c.Status() != diagnosis.Resolved && c.Kind != finding.Check
	if len(outcomes) == 0 || !isOpenLogFinding || len(c.Nodes) == 0 {
		return nil
	}

	var out []diagnosis.RuledOut
	for _, name := range evidence.CheckNames {
		rule := c.Scope.Rules.Diagnosis(name)
		if rule == nil || !slices.Contains(rule.Explains, c.ID) && !slices.Contains(rule.Evidence, c.ID) {
			continue
		}

		excluded := diagnosis.RuledOut{ID: rule.ID, Title: rule.Title}
		failed := false
		nodes := map[string]bool{}
		for _, o := range outcomes {
			if string(o.Check) != name {
				continue
			}
			failed = failed || o.Failed
			if !o.Failed && slices.Contains(c.Nodes, o.Nodes[0]) {
				nodes[o.Nodes[0]] = true
				if excluded.Source == "" {
					excluded.Source, excluded.Line = o.Cited[0].Source, o.Cited[0].Line
				}
			}
		}

		excluded.Nodes = textutil.SortedKeys(nodes)
		if !failed && len(nodes) == len(c.Nodes) {
			out = append(out, excluded)
		}
	}
	return out
}
