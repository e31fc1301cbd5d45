package dial

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"zlog/internal/model/nodes"
)

func TestIndexes_AgreeWithScan(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	log := &processLog{node: &nodes.Node{}}
	second := func(n int) time.Time { return time.Unix(int64(n), 0) }
	var failures []*observation
	for i := range 60 {
		o := &observation{kind: &kind{}}
		o.log, o.time, o.dials = log, second(i+r.IntN(10)), 1
		o.loggedBy = vantagePoints[r.IntN(len(vantagePoints))]
		for range r.IntN(3) {
			o.span += time.Duration(1+r.IntN(5)) * time.Second
			o.repeats, o.dials = append(o.repeats, o.span), o.dials+1
		}
		failures = append(failures, o)
	}
	index, counts := newTimeIndex(failures), newRunningCount(failures)
	for from := range 80 {
		to := from + r.IntN(20)
		want := failedDials(failures, second(from), second(to))
		if got := index.failedDials(second(from), second(to)); !reflect.DeepEqual(got, want) {
			t.Errorf("seconds %d to %d: selected %v, want %v", from, to, got, want)
		}
		if got := counts.between(second(from), second(to)); got != countDials(want) {
			t.Errorf("seconds %d to %d: counted %d dials, want %d", from, to, got, countDials(want))
		}
	}
}
