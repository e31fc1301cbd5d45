package compare

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// isFromEvidence reports whether a finding is a failed check on configurations, certificates or lists. Those describe
// a state and have no time, so they are compared by running the check again.
func isFromEvidence(d *diagnosis.Diagnosis) bool { return slices.Contains(evidence.CheckNames, d.ID) }

// checkRanAgain applies to a failed check if the current input has the files that it reads.
func (in *incident) checkRanAgain() *fate {
	if !isFromEvidence(in.was) {
		return nil
	}

	check := evidence.Check(in.was.ID)
	if failure := in.current.Evidence.Failure(check); failure != nil {
		return &fate{Status: diagnosis.StillPresent, Line: citedLine(&failure.Cited[0])}
	}
	if cited := in.current.Evidence.Recovery(check, in.was.Nodes); cited != nil {
		return &fate{Status: diagnosis.Fixed, Line: citedLine(cited)}
	}
	return nil
}

func citedLine(c *evidence.Citation) *diagnosis.Evidence {
	return &diagnosis.Evidence{
		Source: c.Source, Line: c.Line, Node: c.Node, Signature: "evidence:" + string(c.Kind), Text: c.Text, Count: 1,
	}
}
