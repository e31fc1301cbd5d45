package dial_test

import (
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// The tests inside package dial cannot import package history, which imports dial.
func init() {
	dial.BuildWithHistory = func(lines []*event.Match) *dial.Network {
		c := logtest.NewCollector()
		for _, m := range lines {
			c.Add(m)
		}
		return history.Build(c).Dials
	}
}
