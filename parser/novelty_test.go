package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func TestNovel_FirstOfEachKindAndHourBypassesTheFilter(t *testing.T) {
	rejectAll := func(_ []byte, marks []event.Mark) []event.Mark { return marks }
	patterns := map[string]string{
		"JSON":   `{"func":"pkg.%[2]s","level":"info","msg":"%[2]s item %[3]d","time":"2026-04-02T%[1]s.000Z"}`,
		"logrus": `time="2026-04-02T%[1]sZ" level=info msg="%[2]s item %[3]d" func=pkg.%[2]s`,
		"C SDK":  `[2026-04-02T%[1]s.000Z]    INFO ziti-sdk:%[2]s.c:12 on_%[2]s() %[2]s item %[3]d`,
	}

	for name, pattern := range patterns {
		t.Run(name, func(t *testing.T) {
			var text strings.Builder
			const lines, rare = 5000, 3001
			for i := range lines {
				second, verb := i/4+3000, "swept" // the hour changes at line 2401
				if i+1 == rare {
					verb = "drained"
				}
				fmt.Fprintf(&text, pattern+"\n", fmt.Sprintf("%02d:%02d:%02d", second/3600, second/60%60, second%60), verb, 1000+i)
			}

			for _, filter := range []Filter{rejectAll, nil} {
				events, _ := readText(t, text.String(), Options{Filter: filter, IncludeNovel: true})

				var novel []int
				for _, e := range events {
					if e.Novel != 0 {
						novel = append(novel, e.Line)
					}
				}
				if want := []int{1, 2401, rare}; !slices.Equal(novel, want) || filter != nil && len(events) > len(want) {
					t.Errorf("%d events, of which %v are novel; want %v", len(events), novel, want)
				}
			}
		})
	}
}

func TestNovel_IDsInOneStatementHideNoOther(t *testing.T) {
	const pattern = `{"file":"pkg/peer.go:%d","func":"pkg.connect","level":"info","msg":"%s","time":"2026-04-02T09:00:00.000Z"}` + "\n"
	var text strings.Builder
	for i := range 100 {
		fmt.Fprintf(&text, pattern, 40, fmt.Sprintf("peer %c%cx7 connected", 'a'+i/10, 'a'+i%10))
	}
	fmt.Fprintf(&text, pattern, 52, "peer aax7 was quarantined")
	fmt.Fprintf(&text, pattern, 40, "another message of an adapter")
	events, _ := readText(t, text.String(), Options{IncludeNovel: true})
	var novel []int
	for _, e := range events {
		if e.Novel != 0 {
			novel = append(novel, e.Line)
		}
	}
	if want := []int{1, 2, 3, 4, 5, 6, 7, 8, 101, 102}; !slices.Equal(novel, want) {
		t.Errorf("lines %v are novel, want %v", novel, want)
	}
}
