package compare

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/report/summary"
)

// isFromEvidence reports whether a finding is a failed check on configurations, certificates or lists. Those describe
// a state and have no time, so they are compared by running the check again.
func isFromEvidence(d *diagnosis.Diagnosis) bool { return slices.Contains(evidence.CheckNames, d.ID) }

// evidenceOutcome returns the status of a failed check from the earlier report.
func (c *comparison) evidenceOutcome(d *diagnosis.Diagnosis) diagnosis.FollowUpFinding {
	out := diagnosis.FollowUpFinding{ID: d.ID, Title: summary.Title(d), Nodes: d.Nodes}
	check := evidence.Check(d.ID)
	if failure := c.current.Evidence.Failure(check); failure != nil {
		out.Status = diagnosis.StillPresent
		out.Line = citedLine(&failure.Cited[0])
	} else if cited := c.current.Evidence.Recovery(check, d.Nodes); cited != nil {
		out.Status = diagnosis.Fixed
		out.Line = citedLine(cited)
	} else if out = c.logOutcome(d); out.Status == diagnosis.TooEarly {
		out.Wait = "Include current copies of the configurations, certificates and lists that the earlier report used."
	}
	return out
}

func citedLine(c *evidence.Citation) *diagnosis.Evidence {
	return &diagnosis.Evidence{
		Source: c.Source, Line: c.Line, Node: c.Node, Signature: "evidence:" + string(c.Kind), Text: c.Text, Count: 1,
	}
}
