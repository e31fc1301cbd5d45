package analysis

import (
	"zlog/internal/cluster"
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
	history := sess.History.BuildNamed(sess.network.LogName)
	sess.network.SetNodeNameLookup(history.NodeOf)
	sess.network.UseClocks(history.OffsetOf)
	history.AttachConnections(sess.network.Connections)
	return history
}
