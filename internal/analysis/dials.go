package analysis

import (
	"zlog/internal/cluster"
	"zlog/internal/dial"
	"zlog/internal/event"
)

// buildHistory builds the cluster history. It passes the names in terminator and edge router lists to the dial
// collector, and router and identity names from there to the history, so that a node has one name throughout a report.
func (sess *Session) buildHistory() *cluster.History {
	for _, t := range sess.evidence.Terminators() {
		sess.network.AddTerminator(t.ServiceID, t.ServiceName, t.RouterID, t.RouterName)
	}
	for _, router := range sess.evidence.Routers() {
		sess.network.AddRouter(router.ID, router.Name)
	}
	return sess.History.BuildNamed(sess.network.LogName)
}

// dialFacts returns the facts about dials of Analyzer.Service or, if that is empty, about every service whose dials
// keep failing.
func (sess *Session) dialFacts(history *cluster.History) []*event.Match {
	sess.network.SetNodeNameLookup(history.NodeOf)
	sess.network.UseClocks(history.OffsetOf)
	logs := dial.NodeResolver{Node: history.NodeOf, End: history.EndOf}
	if sess.analyzer.Service == "" {
		return sess.network.Facts(logs)
	}
	if f := sess.network.Fact(sess.network.AnalyzeService(sess.analyzer.Service), logs); f != nil {
		return append(sess.network.LinkOutageFacts(logs), f)
	}
	return nil
}
