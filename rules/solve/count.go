package solve

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// CountLines returns how many lines satisfy the clause that a solution names name, with the node and the values that
// the solution has bound. Only lines in one of the occurrences count, unless there are none. It returns 0 if no clause
// has that name.
func (l *Logs) CountLines(name string, a *Solution, during []diagnosis.Occurrence) (lines int) {
	for i := range a.Variant.Clauses {
		clause := &a.Variant.Clauses[i]
		if clause.As != name {
			continue
		}
		ids := clause.See
		if len(ids) == 0 {
			ids = clause.Maybe
		}
		seen := map[event.Position]bool{} // a line may match several of the clause's signatures
		for _, m := range newSolver(l).candidates(clause, ids, a) {
			if !seen[m.Position()] && (len(during) == 0 || len(diagnosis.Overlapping(during, m.At, m.LastAt)) > 0) {
				seen[m.Position()] = true
				lines += m.Count
			}
		}
	}
	return lines
}
