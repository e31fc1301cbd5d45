package views

import (
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestLanes_MostFrequentErrorComesFirst(t *testing.T) {
	const noRoute = " unreachable peer=ctrl2 why=timeout error-name=no~route~to~host"
	s := buildHistory(historytest.ConnectedPair("ctrl1 100 unreachable peer=ctrl2 why=refused", "ctrl1 110"+noRoute,
		"ctrl1 120"+noRoute, "ctrl1 131 peer-connected peer=ctrl2")...)
	if links := s.Lanes().Lanes[0].Links; len(links) != 1 || links[0].Errors != "no route to host, connection refused" {
		t.Errorf("got %+v", links)
	}
}
