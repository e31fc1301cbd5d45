package views

import (
	"zlog/internal/cluster"
	"zlog/internal/cluster/clustertest"
	"zlog/internal/record"
)

func buildHistory(lines ...string) *Views {
	b := cluster.NewBuilder(record.New(nil, record.BatchBudget))
	clustertest.Add(b.Add, lines...)
	return New(b.Build(), nil)
}
