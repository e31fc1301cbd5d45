package parser

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// A line over the limit is still one line, and its truncated bytes are counted.
func TestReadRaw_ReportsTruncatedBytes(t *testing.T) {
	for _, limit := range []int{10, 1 << 20} {
		for _, over := range []int{0, 1, 2, 3 << 20} {
			for _, end := range []string{"", "\n", "\nnext", "\nnext\n"} {
				long := strings.Repeat("x", limit+over)
				in := "first\n" + long + end
				sources, errs := Expand([]string{"-"}, strings.NewReader(in), DefaultLimits())
				if len(errs) > 0 {
					t.Fatal(errs)
				}
				lim := DefaultLimits()
				lim.Line = limit

				var got []string
				var back strings.Builder
				sources[0].ReadRaw(context.Background(), lim, func(l RawLine) {
					got = append(got, fmt.Sprintf("%d: %d+%d %v", l.Number, len(l.Text), l.Cut, l.Ended))
					back.Write(l.Text)
					back.WriteString(strings.Repeat("x", l.Cut))
					if l.Ended {
						back.WriteByte('\n')
					}
				})

				if back.String() != in {
					t.Errorf("limit %d, %d over, %q: %q", limit, over, end, got)
				}
				if want := fmt.Sprintf("2: %d+%d %v", limit, over, end != ""); len(got) < 2 || got[1] != want {
					t.Errorf("limit %d, %d over, %q: %q, want %q", limit, over, end, got, want)
				}
			}
		}
	}
}

// Reading must continue after a line that ends exactly at the end of the buffer.
func TestLineReader_LineFillsBuffer(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	const rec = `{"level":"info","msg":"x","time":"2026-11-22T19:32:10.401Z"}`
	for _, limit := range []int{300, 1 << 20} {
		for over := -2; over <= 2; over++ {
			for _, ahead := range []bool{false, true} {
				for _, end := range []string{"", "\n", "\n" + rec, "\n" + rec + "\n"} {
					long := strings.Repeat("x", limit+over)
					sources, _ := Expand([]string{"-"}, strings.NewReader(long+"\n"+long+end), DefaultLimits())
					lim := DefaultLimits()
					lim.Line = limit
					got := sources[0].Read(context.Background(), Options{Limits: lim, ReadAhead: ahead}, func(*event.Event) {})
					lines, events := int64(2), 0
					if len(end) > 1 {
						lines, events = 3, 1
					}
					if len(got) != 1 || int64(got[0].Lines) != lines || got[0].Events != events || got[0].CutBytes != int64(2*max(0, over)) {
						t.Errorf("limit %d, %d over, ahead %v, %q: %+v", limit, over, ahead, end, got)
					}
				}
			}
		}
	}
}

func TestReadRaw_KeepsRowsThatHoldAJournal(t *testing.T) {
	const prefix = "Dec 08 09:00:02 gw systemd[1]: "
	for row, isKept := range map[string]bool{
		"| 1 | " + prefix + "ziti-router.service: Failed with result 'signal'. | gw |": true,
		"| 1 | " + prefix + "│ Ab3x │ payroll │ true │ | gw |":                         false,
		"| 1 | " + prefix + "| Ab3x | payroll | true | | gw |":                         false,
		prefix + "| Ab3x | payroll | true |":                                           false,
	} {
		sources, _ := Expand([]string{"-"}, strings.NewReader(joinedLines[0]+"\n"+row+"\n"), Limits{})
		var last string
		sources[0].ReadRaw(t.Context(), Limits{}, func(l RawLine) { last = string(l.Text) })
		if (last == row) != isKept {
			t.Errorf("%s becomes %q", row, last)
		}
	}
}
