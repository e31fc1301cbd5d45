package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func TestDump_PileUps(t *testing.T) {
	id := 0
	goroutines := func(n int, state, function string) string {
		var dump strings.Builder
		for i := range n {
			id++
			fmt.Fprintf(&dump, "goroutine %d [%s]:\ngithub.com/openziti/ziti/router.(*T).%s(0xc%d)\n\trouter/t.go:40 +0x1a\n\n",
				id, state, function, i)
		}
		return dump.String()
	}

	leak := goroutines(600, "select", "leak")
	idle := goroutines(300, "select", "idle")
	tests := []struct {
		name, dump string
		want       []string // the line and the size of each
	}{
		{"too few", goroutines(minPileUp-1, "select", "leak"), nil},
		{"beyond the kept text", idle + goroutines(700, "select", "leak"), []string{"1201 700"}},
		{"states differ", goroutines(300, "select", "leak") + goroutines(300, "select, 9 minutes", "leak"), []string{"1 600"}},
		{"one for each connection", goroutines(700, "IO wait", "rxer") + goroutines(700, "select", "txer"), nil},
		{"after a signal", "SIGQUIT: quit\n\n" + goroutines(600, "select", "leak"), []string{"3 600"}},
		{"appended dumps", idle + idle, nil},
		{"appended pile-ups", leak + leak, []string{"2401 600"}},
		{"two dumps", idle + "SIGQUIT: quit\n" + idle, nil},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			source := NewSpooledSource("dump", strings.NewReader(test.dump), int64(len(test.dump)), Limits{})
			source.Read(t.Context(), Options{}, func(e *event.Event) {
				for _, f := range e.Fields {
					if f.Key == pileUpField {
						got = append(got, fmt.Sprint(e.Line, " ", f.Value))
					}
				}
			})

			if !slices.Equal(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
