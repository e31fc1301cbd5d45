package rules

import (
	"testing"

	"zlog/internal/data/event"
)

func TestInspect_GroupsNearMisses(t *testing.T) {
	set := loadWithBase(t, `signatures: [{id: one, title: One, category: x, severity: info, when: [{msg: failed to get log, error: not found}], unless: [{func: quiet}]}]`)
	in := set.Inspect("one")
	add := func(line int, msg string, fields ...event.Field) {
		in.Add(&event.Event{Source: "x.log", Line: line, Msg: msg, Text: msg, Fields: fields, Func: ""})
	}
	add(1, "failed to get log", event.Field{Key: "error", Value: "log not found"})
	add(2, "failed to get log", event.Field{Key: "error", Value: "closed"})
	add(3, "failed to get log", event.Field{Key: "error", Value: "closed"})
	add(4, "all is well")
	in.Add(&event.Event{Source: "x.log", Line: 5, Msg: "failed to get log", Func: "quiet", Fields: []event.Field{{Key: "error", Value: "not found"}}})
	if in.Hits != 1 || len(in.First) != 1 || len(in.Near) != 2 {
		t.Fatalf("%+v", in)
	}
	excepted, near := in.Near[0], in.Near[1]
	if excepted.Line != 5 || excepted.Unless == "" {
		t.Errorf("%+v", excepted)
	}
	if near.Line != 2 || near.Similar != 2 || len(near.Failed) != 1 || near.Failed[0] != `error contains "not found", but it is "closed"` {
		t.Errorf("%+v", near)
	}
}
