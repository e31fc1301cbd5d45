package views

import "zlog/internal/model/history/historytest"

func buildHistory(lines ...string) *Views {
	return New(historytest.Build(lines...), nil)
}
