package parser

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"

	"zlog/internal/base/panics"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// Reading ahead must not change the events or the summary, even with lines longer than a block, a truncated line, short
// reads or a read error.
func TestReadAhead_SameResult(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)

	var all strings.Builder
	for _, w := range wrapperCases {
		for _, c := range formatCases {
			all.WriteString(wrapAll(w, c.text+"\n"+strings.TrimSpace(oneRecord)))
		}
	}
	long := func(n int) string {
		return `{"level":"error","msg":"` + strings.Repeat("x", n) + `","time":"2026-11-22T19:22:42.391Z"}` + "\n"
	}
	text := string(generateLog(4_000)) + long(300<<10) + all.String() + long(1<<20) + long(2<<20) + string(generateLog(4_000)) + long(blockSize-90) + "half a li"

	readers := map[string]func() io.Reader{
		"at once":   func() io.Reader { return strings.NewReader(text) },
		"in halves": func() io.Reader { return iotest.HalfReader(strings.NewReader(text)) },
		"read error": func() io.Reader {
			return io.MultiReader(strings.NewReader(text), iotest.ErrReader(io.ErrUnexpectedEOF))
		},
		"byte by byte": func() io.Reader { return iotest.OneByteReader(strings.NewReader(all.String())) },
	}

	for name, open := range readers {
		for _, filter := range []Filter{nil, literalFilter([]string{"level\":\"warning", "handling"})} {
			read := func(ahead bool) (events []event.Event, summary any) {
				opt := Options{ReadAhead: ahead, Filter: filter, IncludeWarnings: true}
				return readAll(t, open(), opt)
			}

			events, summary := read(false)
			aheadEvents, aheadSummary := read(true)
			if len(events) < 10 || !reflect.DeepEqual(events, aheadEvents) || !reflect.DeepEqual(summary, aheadSummary) {
				t.Errorf("%s: %d events ahead, %d without; summaries\n%+v\n%+v", name, len(aheadEvents), len(events), aheadSummary, summary)
			}
		}
	}
}

// After cancellation, the records already read are emitted and the reading goroutine stops.
func TestReadAhead_StopsOnCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	n := 0
	s := &Source{Name: "-", stdin: bytes.NewReader(generateLog(20_000)), limit: DefaultLimits()}
	summary := s.Read(ctx, Options{ReadAhead: true}, func(*event.Event) {
		if n++; n == 100 {
			cancel()
		}
	})
	if len(summary) != 1 || n < 100 || n != summary[0].Events || summary[0].Events >= 20_000 || !strings.Contains(summary[0].Error, "canceled") {
		t.Errorf("%d events, summary %v", n, fmt.Sprint(summary))
	}
}

// Borrowed strings must survive the trip through the queue, although the parser has moved on.
func TestReadAhead_SameEventsWithReusedBuffers(t *testing.T) {
	log := generateLog(10_000)
	read := func(ahead bool) (events []string) {
		s := &Source{Name: "-", stdin: bytes.NewReader(log), limit: DefaultLimits()}
		s.Read(t.Context(), Options{ReadAhead: ahead, ReuseBuffers: true}, func(e *event.Event) {
			events = append(events, fmt.Sprint(*e))
		})
		return events
	}
	if ahead, plain := read(true), read(false); len(plain) < 10_000 || !reflect.DeepEqual(ahead, plain) {
		t.Errorf("the events differ: %d ahead, %d without", len(ahead), len(plain))
	}
}

func TestReadAhead_PanicInEmitReachesCaller(t *testing.T) {
	s := &Source{Name: "-", stdin: bytes.NewReader(generateLog(20_000)), limit: DefaultLimits()}
	err := panics.Catch(func() error {
		s.Read(t.Context(), Options{ReadAhead: true}, func(*event.Event) { panic("in emit") })
		return nil
	})
	if err == nil || !strings.Contains(err.Error(), "in emit") {
		t.Errorf("got %v", err)
	}
}
