package solve

import "time"

// An Absence is a line that a solution requires to be missing from a period.
type Absence struct {
	ID    string    // of a signature or fact
	Node  string    // "" for every node
	NotAt []string  // the nodes that are exempt
	From  time.Time // when the period begins; zero if it has no bound
}

// Absences returns what the absent clauses of a solution assume.
func (s *Solution) Absences() (all []Absence) {
	for i := range s.Variant.Clauses {
		clause := &s.Variant.Clauses[i]
		from, _ := s.window(clause)
		var exempt []string
		for _, variable := range clause.NotAt {
			exempt = append(exempt, s.node(variable))
		}
		for _, id := range clause.Absent {
			all = append(all, Absence{ID: id, Node: s.node(clause.At), NotAt: exempt, From: from})
		}
	}
	return all
}
