package survey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

type oneNode struct{}

func (oneNode) NodeOf(_, _ string) string          { return "n" }
func (oneNode) OffsetOf(_, _ string) time.Duration { return 0 }

var midnight = time.Date(2026, 4, 2, 0, 0, 0, 0, time.UTC)

func TestSurvey_Appearances(t *testing.T) {
	for _, c := range []struct{ name, lines, want string }{
		{"consecutive hours", "a:1 a:2 a:3", "1-3"},
		{"a pause", "a:1 a:3", "1-1 3-3 again"},
		{"the next file", "a:1 a:2 b:3", "1-3"},
		{"files out of order", "b:5 a:1", "1-1 5-5 again"},
		{"time steps back", "a:5 a:1 a:2", "1-2 5-5 again"},
	} {
		var s Survey
		for line := range strings.FieldsSeq(c.lines) {
			at := midnight.Add(time.Duration(line[2]-'0')*time.Hour + time.Minute)
			s.Add(&event.Event{Source: line[:1], Time: at, Level: event.LevelInfo, Msg: "swept the cache", Novel: 1})
		}
		var got []string
		for _, a := range s.ByNode(oneNode{})("n").Appearances {
			if got = append(got, fmt.Sprintf("%d-%d", a.Line.At.Hour(), a.Until.Hour())); a.Previous != nil {
				got = append(got, "again")
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestSurvey_IsBounded(t *testing.T) {
	var s Survey
	add := func(message string, hour int) {
		s.Add(&event.Event{Time: midnight.Add(time.Duration(hour) * time.Hour), Func: message, Msg: "ran", Novel: event.HashText(1, message)})
	}
	for hour := 0; hour < 1000; hour += 3 {
		add("rare", hour)
	}
	for i := range maxTypes + 10 {
		add(fmt.Sprint("f", i), 1000)
	}
	if n := s.ByNode(oneNode{})("n"); len(n.Appearances) != maxAppearances+maxTypes || n.FullAt.IsZero() {
		t.Errorf("%d appearances, full at %v", len(n.Appearances), n.FullAt)
	}
}
