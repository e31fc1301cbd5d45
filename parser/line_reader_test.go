package parser

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// irregularLog returns a random log with bursts, silences, backward jumps and every kind of line that ends a run of
// skippable lines.
func irregularLog(seed uint64, lines int) string {
	r := rand.New(rand.NewPCG(seed, 1))
	steps := []int{0, 1, 10, 10, 100, 100, 900, 1100, 1900, 2100, 3100, 400_000, -1, -2500, -4_000_000}
	levels := []string{"debug", "info", "info", "info", "warning"}
	at := 8_000_000

	var b strings.Builder
	for i := range lines {
		if at += steps[r.IntN(4)]; r.IntN(20) == 0 {
			at = max(0, at+steps[r.IntN(len(steps))])
		}
		stamp := fmt.Sprintf("2026-11-22T%02d:%02d:%02d.%03dZ", at/3_600_000%24, at/60_000%60, at/1000%60, at%1000)

		switch r.IntN(60) {
		case 0:
			fmt.Fprintf(&b, "[%d.%03d]    INFO some/part.go: pfxlog's text %d\n", at/1000, at%1000, i)
		case 1:
			if b.WriteString("\n"); r.IntN(30) == 0 { // exceed maxSpansPerBatch, so that a batch ends among other lines
				b.WriteString(strings.Repeat("\n", maxSpansPerBatch-r.IntN(500)))
			}
		case 2:
			fmt.Fprintf(&b, `{"level":"info","msg":"weak words %d","peer":{"time":"2020-01-01T00:00:00.000Z"},"time":"%s","token":"Z","zone":"Z"}`+"\n", i, stamp)
		case 3:
			fmt.Fprintf(&b, `{"level":"info","msg":"without a time %d"}`+"\n", i)
		case 4:
			fmt.Fprintf(&b, "{\"level\":\"info\",\"msg\":\"%s\",\"time\":\"%s\"}\r\n", strings.Repeat("long ", r.IntN(300)), stamp)
		default:
			fmt.Fprintf(&b, `{"channel":"raft","level":"%s","msg":"line %d of handling %d","time":"%s"}`+"\n", levels[r.IntN(len(levels))], i, r.IntN(9), stamp)
		}
	}

	return b.String()
}

// Skipping runs of lines must not change the result. The reference reads a byte at a time, so that no runs form.
func TestSkipRecords_SameResult(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	weak := func(block []byte, marks []event.Mark) []event.Mark {
		marks = literalFilter([]string{`level":"warning`, "handling 3", "weak words"})(block, marks)
		for i := range marks {
			marks[i].Weak = marks[i].ID == 2
		}
		return marks
	}
	for seed := range testscope.Choose[uint64](2, 8) { // the race detector needs few
		text := irregularLog(seed, 4000)
		base := Options{Filter: weak, IncludeWarnings: true, FilterMarksWarnings: true, Limits: Limits{Line: 1000}}
		events, summary := readAll(t, iotest.OneByteReader(strings.NewReader(text)), base)
		if len(events) < 500 || len(events) > 3900 || summary[0].Unparsed+summary[0].Blank == 0 || len(summary[0].Streams) < 2 {
			t.Fatalf("%d events: %+v", len(events), summary[0])
		}
		for _, mode := range []struct{ lend, ahead bool }{{}, {lend: true}, {ahead: true}, {lend: true, ahead: true}} {
			opt := base
			opt.ReuseBuffers, opt.ReadAhead = mode.lend, mode.ahead
			for name, in := range map[string]io.Reader{"at once": strings.NewReader(text), "in halves": iotest.HalfReader(strings.NewReader(text))} {
				got, account := readAll(t, in, opt)
				if !reflect.DeepEqual(events, got) || !reflect.DeepEqual(summary, account) {
					t.Errorf("seed %d, %s, %+v: %d events, want %d; summaries\n%+v\n%+v", seed, name, mode, len(got), len(events), account, summary)
				}
			}
		}
	}
}

// A lineSpan is 100 times the size of an empty line, so their number must be bounded.
func TestLineReader_SpanCountIsBounded(t *testing.T) {
	b := block{text: bytes.Repeat([]byte("\n"), 5*maxSpansPerBatch+7)}
	l := lineReader{maxLineBytes: 1000, assembler: newRecordAssembler("x", Options{}.withDefaults(Limits{}), func(*event.Event) {})}
	b.filterAndIndex(&l, &l.classifier)
	l.deliverBlock(&b)
	if len(b.lines) > maxSpansPerBatch || l.assembler.source.Blank != len(b.text) {
		t.Errorf("%d lines at once, and %d of %d in all", len(b.lines), l.assembler.source.Blank, len(b.text))
	}
}
