package analysis

import (
	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/rules/diagnose"
)

// diagnoseClusters diagnoses each cluster separately, as if its logs were the only input.
func (r *Session) diagnoseClusters(history *cluster.History) diagnose.Result {
	var all []diagnose.Result
	a, dials := r.analyzer, r.dialFacts(history)
	for _, p := range history.Parts() {
		c := p.View()
		f := diagnose.Run(a.Rules, &diagnose.Input{
			Matches: c.Matches, Facts: append(c.Facts, dials...), Nodes: c.Nodes,
			Missing: p.IncompleteLogReason, End: p.EndOf, NodeName: p.ResolveName, WarningsOnly: r.onlyWarnings,
			Since: r.from,
		})
		if len(dials) > 0 {
			r.addDialIncidents(f.Diagnoses)
		}
		dials = nil // dial facts apply to the first cluster only
		p.DropCompletedSteps(f.Diagnoses)
		p.AnnotateQuorumRisk(f.Diagnoses)
		for i := range f.Diagnoses {
			f.Diagnoses[i].Cluster = p.Name
		}
		all = append(all, f)
	}
	if facts := history.CrossClusterFacts(); len(facts) > 0 {
		all = append(all, diagnose.Run(a.Rules, &diagnose.Input{
			Facts: facts, Nodes: history.View().Nodes,
			Missing: history.IncompleteLogReason, End: history.EndOf, NodeName: history.ResolveName,
		}))
	}
	return diagnose.Merge(all)
}

// clusterVerdicts returns a verdict for each cluster, or nil if there is only one cluster. If the input is partial, no
// cluster is reported as healthy.
func clusterVerdicts(history *cluster.History, r *diagnosis.Result, partial bool) []diagnosis.Cluster {
	parts := history.Parts()
	found := map[string][]diagnosis.Diagnosis{}
	for _, d := range r.Diagnoses {
		found[d.Cluster] = append(found[d.Cluster], d)
	}
	var out []diagnosis.Cluster
	for _, p := range parts {
		if p.Name == "" { // the only cluster, or the nodes that belong to no cluster
			continue
		}
		c := diagnosis.Cluster{Name: p.Name, ClusterID: p.ID, Nodes: []string{}}
		for _, n := range p.Nodes {
			c.Nodes = append(c.Nodes, n.Name)
		}
		events, failed := 0, false
		for _, s := range p.Sources {
			events += s.UsableEvents()
			failed = failed || s.Error != ""
		}
		c.Verdict = Verdict(found[p.Name], events, failed)
		if c.Verdict == diagnosis.Healthy && (partial || len(p.UnreachableMembers()) > 0) {
			c.Verdict = diagnosis.NotAssessable
		}
		out = append(out, c)
	}
	return out
}
