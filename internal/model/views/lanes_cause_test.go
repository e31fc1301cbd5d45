package views

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestLanes_MostFrequentErrorComesFirst(t *testing.T) {
	const noRoute = " peer=ctrl2 why=timeout error-name=no~route~to~host"
	s := buildHistory(logtest.ConnectedPair("unreachable@ctrl1 100s peer=ctrl2 why=refused", "unreachable@ctrl1 110s"+noRoute,
		"unreachable@ctrl1 120s"+noRoute, "peer-connected@ctrl1 131s peer=ctrl2")...)
	if links := s.Lanes().Lanes[0].Links; len(links) != 1 || links[0].Errors != "no route to host, connection refused" {
		t.Errorf("got %+v", links)
	}
}
