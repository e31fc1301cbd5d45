package views

import "zlog/internal/pipeline/logtest"

func buildHistory(lines ...string) *Views {
	return New(logtest.Build(lines...), nil)
}
