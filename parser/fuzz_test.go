package parser

import (
	"bytes"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"
	"time"
	"unicode/utf8"

	"zlog/internal/base/fuzzseed"
)

// FuzzRecord checks that every line is counted and that every message is valid UTF-8.
func FuzzRecord(f *testing.F) {
	for _, c := range formatCases {
		fuzzseed.Add(f, c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		events, summary := readAll(t, strings.NewReader(text), Options{})
		for _, a := range summary {
			checkLineCounts(t, a)
			if n := strings.Count(text, "\n"); hasPlainLayout([]byte(text)[:min(len(text), 2*headBytes)]) && a.Error == "" && a.Bytes == int64(len(text)) && a.Lines != n && a.Lines != n+1 {
				t.Errorf("%d lines, %d counted", n, a.Lines)
			}
		}
		for _, e := range events {
			if !utf8.ValidString(e.Msg) || e.Line < 1 || e.Lines < 1 {
				t.Errorf("%+v", e)
			}
		}
	})
}

// FuzzParseTimestamp checks that parseTimestamp agrees with package time, except for one-digit hours.
func FuzzParseTimestamp(f *testing.F) {
	for _, s := range []string{"2026-11-22T19:22:42.208486814Z", "2024-02-29T23:59:59+05:30", "0000-03-01T00:00:00Z", "9999-12-31T23:59:59.999-23:59"} {
		fuzzseed.Add(f, s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		want, err := time.Parse(time.RFC3339Nano, s)
		var c classifier
		got, n, _, z := c.parseTimestamp([]byte(s))
		if err == nil && s[13] == ':' && (n != len(s) || z == zoneNone || !got.time().Equal(want)) {
			t.Errorf("%s: %v, want %v (%d bytes)", s, got.time(), want, n)
		}
	})
}

// FuzzUnwrap checks that unwrapping never panics, modifies its input or expands it more than threefold.
func FuzzUnwrap(f *testing.F) {
	for _, w := range wrapperCases {
		for line := range strings.SplitSeq(strings.TrimSpace(w.wrap(oneRecord[:len(oneRecord)-1])), "\n") {
			fuzzseed.Add(f, []byte(line))
		}
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		if len(line) == 0 || bytes.IndexByte(line, '\n') >= 0 {
			return
		}
		before := bytes.Clone(line)
		var c classifier
		for k := wrapDocker; k <= wrapTimestamp; k++ {
			u := unwrapper{lastKind: k}
			var w unwrappedLine
			if u.unwrap(line, &c, &w) != wrapNone && len(w.payload) > 3*len(line) {
				t.Errorf("%d bytes from %d", len(w.payload), len(line))
			}
		}
		if !bytes.Equal(line, before) {
			t.Error("the line was written to")
		}
	})
}

// FuzzRead checks the reader's invariants: each line is counted once, the summary depends neither on the filter nor on
// the size of reads, and filtered events are an unchanged subset of all events.
func FuzzRead(f *testing.F) {
	for _, w := range wrapperCases {
		var text strings.Builder
		for _, c := range formatCases {
			text.WriteString(wrapAll(w, c.text))
		}
		fuzzseed.Add(f, []byte(text.String()), []byte("warn"), 1000)
	}

	var text strings.Builder // records close in time, some out of order, some with keys after "time"
	for i, stamp := range []string{"42.391", "42.391", "42.400", "42.399", "42.400", "45.100", "45.101", "40.000", "40.001", "45.102", "45.103"} {
		key := []string{"", `,"type":"x"`, `,"type":"\"time\":\"y"`, `,"time":"2026-11-22T19:23:00.000Z"`}[i%4]
		text.WriteString(`{"level":"info","msg":"m","time":"2026-11-22T19:22:` + stamp + `Z"` + key + "}\n")
	}
	fuzzseed.Add(f, []byte(text.String()), []byte("45.1"), 1000)
	fuzzseed.Add(f, []byte("__CURSOR=\nMESSAGE\n\n\x00\x00\x00\x00\x00\x00\x00panic: x\n\n\n"), []byte("p"), 8)

	f.Fuzz(func(t *testing.T, text, word []byte, limit int) {
		if len(text) > 1<<16 || detectContainer(text) != containerNone {
			return
		}

		opt := Options{Limits: Limits{Line: 1 + max(0, limit)%4096}, Silence: 2 * time.Second}
		all, full := readAll(t, bytes.NewReader(text), opt)
		for _, a := range full {
			checkLineCounts(t, a)
			// UTF-16 is counted after conversion to UTF-8
			if a.Error == "" && a.Bytes != int64(len(ToUTF8(text))) {
				t.Errorf("%d bytes of %d", a.Bytes, len(text))
			}
		}

		single, summary := readAll(t, iotest.OneByteReader(bytes.NewReader(text)), opt)
		if !reflect.DeepEqual(single, all) || !reflect.DeepEqual(summary, full) {
			t.Errorf("byte by byte:\n%+v\n%+v\nwhole:\n%+v\n%+v", summary, single, full, all)
		}

		if len(word) == 0 {
			return
		}
		opt.Filter = literalFilter([]string{string(word)})
		some, summary := readAll(t, bytes.NewReader(text), opt)
		if !reflect.DeepEqual(summary, full) {
			t.Errorf("filtered:\n%+v\nall:\n%+v", summary, full)
		}

		i := 0
		for _, e := range some {
			for i < len(all) && !reflect.DeepEqual(all[i], e) {
				if bytes.Contains([]byte(all[i].Text), word) && all[i].Cut == 0 && !bytes.ContainsAny(word, "\n\r\\\"") && strings.Contains(string(text), all[i].Text) {
					t.Errorf("%q was filtered out: %+v", word, all[i])
				}
				i++
			}
			if i == len(all) {
				t.Fatalf("%+v is missing from the unfiltered events", e)
			}
			i++
		}
	})
}
