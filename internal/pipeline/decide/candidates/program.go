package candidates

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

// isAboutAnotherProgram reports whether a controller's diagnosis rests only on lines of the CLI or of zrok. Those are
// no kind of node, so their output is tried as a controller's, and errors such as "read-only file system" fit both.
func isAboutAnotherProgram(s *finding.Scope, e solve.Evaluation) bool {
	// The CLI also prints the errors that a controller returns, but not those of its host or its startup.
	isLocalFault := e.Rule.Layer == diagnosis.HostLayer || e.Rule.Layer == diagnosis.ProcessLayer
	if e.Rule.Program == "any" || !isLocalFault || len(e.Subjects) == 0 {
		return false
	}

	lines := map[event.Position]bool{}
	for _, subject := range e.Subjects {
		for _, solution := range subject.Solutions {
			for _, m := range solution.Required {
				if s.Node(m.Node).Kind != diagnosis.UnknownKind {
					return false
				}
				lines[m.Position()] = true
			}
		}
	}

	for _, m := range s.Matches {
		if sig := s.Rules.Signature(m.Signature); sig != nil && slices.Contains([]string{"cli", "zrok"}, sig.Program) {
			delete(lines, m.Position())
		}
	}
	return len(lines) == 0
}
