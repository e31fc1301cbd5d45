package analysis

import (
	"zlog/internal/cluster"
	"zlog/internal/dial"
	"zlog/internal/event"
)

// buildHistory builds the cluster history. It passes the names in terminator and edge router lists to the dial
// collector, and router and identity names from there to the history, so that a node has one name throughout a report.
func (r *Session) buildHistory() *cluster.History {
	for _, t := range r.evidence.Terminators() {
		r.network.AddTerminator(t.ServiceID, t.ServiceName, t.RouterID, t.RouterName)
	}
	for _, router := range r.evidence.Routers() {
		r.network.AddRouter(router.ID, router.Name)
	}
	return r.History.BuildNamed(r.network.LogName)
}

// dialFacts returns the facts about dials of Analyzer.Service or, if that is empty, about every service whose dials
// keep failing.
func (r *Session) dialFacts(history *cluster.History) []*event.Match {
	r.network.SetNodeNameLookup(history.NodeOf)
	logs := dial.NodeResolver{Node: history.NodeOf, End: history.EndOf}
	if r.analyzer.Service == "" {
		return r.network.Facts(logs)
	}
	if f := r.network.Fact(r.network.AnalyzeService(r.analyzer.Service), logs); f != nil {
		return append(r.network.LinkOutageFacts(logs), f)
	}
	return nil
}
