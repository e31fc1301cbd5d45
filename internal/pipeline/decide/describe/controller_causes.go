package describe

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/connection"
)

// hasServedRouters reports whether a router connected to the only affected controller.
func (q question) hasServedRouters() bool {
	n := ownNode(q.Linked)
	if n == nil || n.Kind() != diagnosis.Controller {
		return false
	}
	return slices.ContainsFunc(n.ConnectionEvents, connection.Event.AdmitsRouter)
}

// isStandalone reports whether the logs have one controller, which started and served routers without any Raft message.
// Its ID may show that too.
func (q question) isStandalone() bool {
	controllers := q.Scope.History.Controllers()
	if len(controllers) != 1 || slices.ContainsFunc(q.Scope.IDs(), q.Scope.Rules.IsAboutRaft) {
		return false
	}

	n := controllers[0]
	hasStartup := n.FirstStartup() != nil
	hasRouter := slices.ContainsFunc(n.ConnectionEvents, connection.Event.AdmitsRouter)
	return diagnosis.IsRunID(n.ID) || hasStartup && hasRouter
}
