package history_test

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

func TestBuild_IncrementalMatchesBatch(t *testing.T) {
	once := logtest.NewCollector()
	for _, m := range logtest.ConcatenatedLogMatches() {
		once.Add(m)
	}
	want := logtest.Dump(history.Build(once))
	if again := logtest.Dump(history.Build(once)); again != want {
		t.Errorf("built twice:\n%s\nonce:\n%s", again, want)
	}
	often := logtest.NewCollector()
	var last *history.History
	for _, m := range logtest.ConcatenatedLogMatches() {
		often.Add(m)
		last = history.Build(often)
	}
	if got := logtest.Dump(last); got != want {
		t.Errorf("built after each match:\n%s\nat the end:\n%s", got, want)
	}
	if len(last.Nodes) != 2 {
		t.Errorf("%d nodes, want 2", len(last.Nodes))
	}
	if !reflect.DeepEqual(last.View().Nodes, history.Build(once).View().Nodes) {
		t.Error("the nodes differ")
	}
}

func BenchmarkBuild_ManyBootstrapFiles(b *testing.B) {
	for _, files := range []int{1000, 4000} {
		b.Run(fmt.Sprint(files), func(b *testing.B) {
			for b.Loop() {
				builder := logtest.NewCollector()
				for i := range files {
					at := logtest.Start.Add(time.Duration(i) * time.Second)
					builder.Add(&event.Match{Signature: "bootstrap", Effect: effect.Founded,
						Source: fmt.Sprint("ctrl1.log.", i), Line: 1, LoggedAt: at, LastLoggedAt: at, Count: 1})
				}
				history.Build(builder)
			}
		})
	}
}
