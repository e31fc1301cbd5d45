package parser

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
)

// A real log, wrapped at random terminal widths, must yield the same records.
func TestUnfold_RejoinsWrappedLines(t *testing.T) {
	text, err := os.ReadFile("../testdata/logs/two-bootstrapped-join/ctrl1.log")
	if err != nil {
		t.Fatal(err)
	}
	want, _ := readText(t, string(text), Options{})
	r := rand.New(rand.NewPCG(3, 5))
	for range 20 {
		width := minTerminalWidth + r.IntN(200)
		var b strings.Builder
		for line := range strings.Lines(string(text)) {
			for line = strings.TrimSuffix(line, "\n"); len(line) > width; line = line[width:] {
				fmt.Fprintln(&b, strings.TrimRight(line[:width], " "))
			}
			fmt.Fprintln(&b, line)
		}
		got, _ := readText(t, b.String(), Options{})
		if what := diffEvents(want, got); what != "" {
			t.Errorf("%d columns: %s", width, what)
		}
	}
}

// Covers word wrapping inside zrok's box, and stray characters after a JSON object.
func TestRead_BoxBordersAndTrailingText(t *testing.T) {
	const framed = "[86045.382]   ERROR a/b.(*c).Close: {error=[timeout waiting for a\n│message] id=[1]} unable to\n│unbind\n│conn\n│[86045.392]    INFO a.b: m\n"
	events, src := readText(t, framed, Options{})
	if len(events) != 2 || events[0].Msg != "unable to unbind conn" || fieldsOf(events[0])["error"] != "timeout waiting for a message" || src.Continuation != 3 {
		t.Errorf("%+v %+v", events, src)
	}
	for _, tail := range []string{",", "'", " |", "\x00", " at night"} {
		events, _ := readText(t, strings.Repeat(`{"index":11.0,"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`+tail+"\n", 2), Options{})
		if len(events) != 2 || events[1].Msg != "m" || fieldsOf(events[1])["index"] != "11" {
			t.Errorf("before %q: %+v", tail, events)
		}
	}
}

// Long messages of equal length in a journal export must not be mistaken for terminal wrapping.
func TestUnfold_IgnoresJournalExport(t *testing.T) {
	var b strings.Builder
	for i := range 4 {
		fmt.Fprintf(&b, "__CURSOR=s=1\n__REALTIME_TIMESTAMP=%d\nMESSAGE=[   0.93%d]    INFO a/b.c: {poolType=[pool.router.messaging]} starting goroutine pool\nSYSLOG_IDENTIFIER=ziti\n\n", 1795375362208486+i, i)
	}
	events, src := readText(t, b.String(), Options{})
	if len(events) != 4 || events[3].Msg != "starting goroutine pool" || src.Unparsed > 0 || src.Lines != 20 {
		t.Errorf("%+v %+v", events, src)
	}
}

// The longest records happen to have equal length, and the first line is not a record.
func TestUnfold_IgnoresEqualLengthRecords(t *testing.T) {
	text := "Attaching to ctrl1\n"
	for _, s := range []string{"the first of all messages", "the other of the messages", "the third of the messages"} {
		text += "2026-11-22T19:22:42.208Z [INFO]  raft: " + s + "\n2026-11-22T19:22:42.209Z [INFO]  raft: short\n"
	}
	if events, src := readText(t, text, Options{}); len(events) != 6 || src.Unparsed != 1 {
		t.Errorf("%+v %+v", events, src)
	}
}
