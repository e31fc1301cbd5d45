package decide

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

func decideLogs(set *rules.Set, in solve.Input) *diagnosis.Result {
	return decideScope(finding.NewScope(set, in))
}

func decideScope(s *finding.Scope) *diagnosis.Result {
	for _, n := range s.Nodes {
		s.Inventory.AddNode(inventory.KindOf(n.Kind), n.Name, n.ID)
	}
	r := &diagnosis.Result{Nodes: s.Nodes}
	Run(Input{
		Clusters: []*finding.Scope{s}, Whole: s, Evidence: &evidence.Set{},
		Complete: func(*diagnosis.Result, *evidence.Report) {}, Selected: func(*diagnosis.Diagnosis) bool { return true },
	}, r)
	return r
}
