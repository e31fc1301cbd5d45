package clock

import (
	"testing"
	"time"
)

func TestInheritOffsetsByID(t *testing.T) {
	ns := []*Log{{ID: "ctrl3", Pairs: 4, Offset: time.Hour}, {ID: "ctrl3"}, {ID: "ctrl4"}}
	inheritOffsetsByID(ns)
	if ns[1].Offset != time.Hour || ns[2].Offset != 0 {
		t.Errorf("offsets %v and %v, want 1h and 0", ns[1].Offset, ns[2].Offset)
	}
}
