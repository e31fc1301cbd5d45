package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// In every plain-text wrapper, a reversed log must yield the same records as the original.
func TestReverse_EachWrapper(t *testing.T) {
	for _, w := range wrapperCases {
		if !w.text {
			continue
		}
		var lines []string
		for i := range 40 {
			lines = append(lines, w.wrap(fmt.Sprintf(`{"level":"info","msg":"%d","time":"2026-11-22T19:%02d:36.376Z"}`, i, i)))
		}
		if strings.Count(lines[0], "\n") > 1 { // a multi-line wrapper
			continue
		}
		lines = append(lines, w.wrap("panic: no file"), w.wrap(""), w.wrap("goroutine 1 [running]:"), w.wrap("main.main()"))
		want, _ := readText(t, strings.Join(lines, ""), Options{})
		slices.Reverse(lines)
		got, src := readText(t, strings.Join(lines, ""), Options{})
		if what := diffEvents(want, got); what != "" || src.ReversedLines != 44 {
			t.Errorf("%s: %s; summary %+v", w.name, what, src)
		}
	}
}

// Programs take the timestamp before they write, so concurrent lines may be slightly out of order.
func TestReverse_ToleratesReorderedLines(t *testing.T) {
	var lines []string
	for i := range 40 {
		at := 100 * i
		if i%20 == 10 {
			at -= 109 // earlier than the previous line
		}
		lines = append(lines, fmt.Sprintf("[%4d.%03d]    INFO a.b: %d\n", at/1000, at%1000, i))
	}
	slices.Reverse(lines)
	events, src := readText(t, strings.Join(lines, ""), Options{})
	if src.ReversedLines != 40 || events[0].Msg != "0" || events[10].Msg != "10" {
		t.Errorf("%+v", src)
	}
}

// Restarts, concurrent writers and concatenated logs also make timestamps decrease.
func TestReverse_IgnoresOccasionalBackwardJumps(t *testing.T) {
	for name, stamps := range map[string][]string{
		"seconds since the start": {"[ 812.400]", "[   0.003]", "[   0.004]"},
		"concurrent writers":      {"[  12.003]", "[  12.002]", "[  12.001]", "[  12.004]"},
		"two logs":                {"[2026-11-22 19:22:42.391]", "[2026-11-21 19:22:42.391]", "[2026-11-21 19:22:43.391]"},
		"few lines":               {"[2026-11-22 19:22:42.391]", "[2026-11-22 19:22:42.390]"},
	} {
		var b strings.Builder
		for i, s := range stamps {
			fmt.Fprintf(&b, "%s    INFO a.b: %d\n", s, i)
		}
		events, src := readText(t, b.String(), Options{})
		if src.ReversedLines > 0 || events[0].Msg != "0" {
			t.Errorf("%s: %+v", name, src)
		}
	}
}

func TestReshape_CarriageReturnLineEndings(t *testing.T) {
	text := strings.Repeat("[2026-11-22 19:22:42.391]    INFO a.b: m\r", 3)
	if events, src := readText(t, text, Options{}); len(events) != 3 || src.Lines != 3 {
		t.Errorf("%+v", src)
	}
}
