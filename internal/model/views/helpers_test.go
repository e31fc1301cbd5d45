package views

import (
	"zlog/internal/input/record"
	"zlog/internal/model/cluster"
	"zlog/internal/model/cluster/clustertest"
)

func buildHistory(lines ...string) *Views {
	b := cluster.NewBuilder(record.New(nil, record.BatchBudget))
	clustertest.Add(b.Add, lines...)
	return New(b.Build(), nil)
}
