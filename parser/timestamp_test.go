package parser

import (
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func TestRead_ImplausibleDateIsNoTime(t *testing.T) {
	var text string
	for _, year := range []string{"2026", "0001", "9999"} {
		text += `{"level":"error","msg":"failed","time":"` + year + `-09-20T14:00:00.000Z"}` + "\n"
	}
	sources, _ := Expand([]string{"-"}, strings.NewReader(text), DefaultLimits())
	s := sources[0].Read(t.Context(), Options{}, func(e *event.Event) {
		if e.Time.Year() != 2026 || e.Untimed != (e.Line > 1) {
			t.Errorf("line %d: time %v, untimed %v", e.Line, e.Time, e.Untimed)
		}
	})[0]
	if s.Events != 3 || !s.First.Equal(s.Last.Time) {
		t.Errorf("%d events from %v to %v", s.Events, s.First, s.Last)
	}
}
