package connection

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

func TestConnected_DuringAPeriod(t *testing.T) {
	minute := func(n int) time.Time { return time.Date(2026, 3, 2, 8, n, 0, 0, time.UTC) }
	type change struct {
		at          int
		peer, state string
	}
	for name, c := range map[string]struct {
		changes []change
		want    string
	}{
		"one is lost":         {[]change{{0, "a", "up"}, {0, "b", "up"}, {5, "b", "down"}}, "[a] [a] true"},
		"one flaps":           {[]change{{0, "a", "up"}, {12, "a", "down"}, {13, "a", "up"}}, "[] [a] true"},
		"all are lost":        {[]change{{0, "a", "up"}, {5, "a", "down"}, {21, "a", "up"}}, "[] [] true"},
		"nothing came before": {[]change{{15, "a", "up"}}, "[] [a] false"},
		"one has no name":     {[]change{{0, "a", "up"}, {0, "", "up"}}, "[] [] false"},
	} {
		var l Log
		for _, e := range c.changes {
			l.Add(&event.Match{Time: minute(e.at), Captures: []event.Field{
				{Key: "connection-type", Value: "edge-router"}, {Key: "remote", Value: e.peer}, {Key: "state", Value: e.state},
			}})
		}
		if got := fmt.Sprint(l.Connected(diagnosis.EdgeRouter, minute(10), minute(20))); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
