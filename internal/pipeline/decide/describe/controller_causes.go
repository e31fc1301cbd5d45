package describe

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
)

// hasServedRouters reports whether a router connected to the only affected controller.
func (q question) hasServedRouters() bool {
	n := ownNode(q.Linked)
	if n == nil || n.Kind() != diagnosis.Controller {
		return false
	}
	return slices.ContainsFunc(n.ConnectionEvents, isRouterConnected)
}

// isStandalone reports whether the logs have one controller, which started and served routers without any Raft message.
// Its ID may show that too.
func (q question) isStandalone() bool {
	isController := func(n *nodes.Node) bool { return n.Kind() == diagnosis.Controller }
	controllers := generic.Filter(q.Scope.History.Nodes, isController)
	if len(controllers) != 1 || slices.ContainsFunc(q.Scope.IDs(), q.Scope.Rules.IsAboutRaft) {
		return false
	}

	n := controllers[0]
	hasStartup := len(n.Lifetimes) > 0 && n.Lifetimes[0].Start != nil
	return diagnosis.IsRunID(n.ID) || hasStartup && slices.ContainsFunc(n.ConnectionEvents, isRouterConnected)
}

func isRouterConnected(e connection.Event) bool {
	return e.Kind == connection.FromRouter && e.State == connection.Up
}
