package loader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
	"zlog/rules"
)

func TestLoader_ConcatenatedPipeIsInTimeOrderAndInOneYear(t *testing.T) {
	var journal, controller strings.Builder
	for minute := range 8 {
		fmt.Fprintf(&journal, "Mar 04 10:%02d:30 anna ziti-edge-tunnel[77]: (77)[ %d.000]    INFO ziti-sdk:ziti.c:1 f() tick\n", minute, 60*minute+1)
		fmt.Fprintf(&controller, `{"level":"info","msg":"tock","time":"2023-03-04T10:%02d:00.000Z"}`+"\n", minute)
	}
	stdin := strings.NewReader(journal.String() + controller.String())
	l := Start(t.Context(), Options{Stdin: stdin, Open: func() (*analysis.Analyzer, []*parser.Source, []diagnosis.Source, error) {
		set, err := rules.Load(nil, nil)
		limits := parser.Limits{Calendar: parser.NewCalendar(time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))}
		sources, _ := parser.Expand([]string{"-"}, stdin, limits)
		return &analysis.Analyzer{Rules: set, Limits: limits}, sources, nil, err
	}})
	for range l.Updates() {
	}
	want := time.Date(2023, 3, 4, 10, 0, 0, 0, time.UTC)
	for row := range 16 {
		id := l.index.At(row)
		if got := l.index.CorrectedTime(id); !got.Equal(want) || l.index.Row(id) != row {
			t.Errorf("row %d is at %v and found in row %d, want %v", row, got, l.index.Row(id), want)
		}
		want = want.Add(30 * time.Second)
	}
	if _, err := l.Close(); err != nil {
		t.Fatal(err)
	}
}
