package parser

import (
	"reflect"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// lastRecord is appended to inputs so that Source.Read does not treat their last line as torn.
const lastRecord = "\n" + `{"level":"info","msg":"the end","time":"2026-11-22T19:22:42.391Z"}` + "\n"

// readLive writes text to a LiveReader in chunks, whose sizes are the bytes of cuts.
func readLive(text string, cuts []byte, opt Options) ([]event.Event, diagnosis.Source) {
	var events []event.Event
	l := NewLiveReader("-", opt, func(e *event.Event) { events = append(events, cloneEvent(e)) })
	for i := 0; len(text) > 0; i++ {
		n := len(text)
		if i < len(cuts) {
			n = min(n, int(cuts[i]))
		}
		if _, err := l.Write([]byte(text[:n])); err != nil {
			return nil, diagnosis.Source{}
		}
		text = text[n:]
	}
	if l.assembler.export.active { // only Source.Read can tell that an unfinished export entry is torn
		return nil, diagnosis.Source{}
	}
	return events, l.End()
}

// FuzzLive checks that a LiveReader fed in chunks gives the same result as Source.Read.
func FuzzLive(f *testing.F) {
	for _, w := range wrapperCases {
		var text strings.Builder
		for _, c := range formatCases {
			text.WriteString(wrapAll(w, c.text))
		}
		fuzzseed.Add(f, text.String(), []byte{1, 7, 100, 3, 250, 0, 9}, 1000)
	}
	fuzzseed.Add(f, strings.Repeat("x", 300)+"\n{}", []byte{100, 100}, 99)

	f.Fuzz(func(t *testing.T, text string, cuts []byte, limit int) {
		text += lastRecord
		head := []byte(text)[:min(len(text), 2*headBytes)]
		// such inputs cannot be followed
		if len(text) > 1<<16 || detectContainer(head) != containerNone || isBinary(head[:min(len(text), headBytes)]) || !hasPlainLayout(head) {
			return
		}
		if len(cuts) > 0 && cuts[0] < 32 { // the input type is detected from the first chunk
			cuts[0] = 255
		}

		opt := Options{Limits: Limits{Line: 100 + max(0, limit)%4096}}
		want, summary := readAll(t, strings.NewReader(text), opt)
		got, src := readLive(text, cuts, opt)
		if src.Name == "" {
			return
		}

		checkLineCounts(t, src)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("in chunks:\n%+v\nat once:\n%+v", got, want)
		}
		for i := range summary {
			summary[i].IgnoredLines = nil // a live source only counts them
		}
		if len(summary) != 1 || !reflect.DeepEqual(src, summary[0]) {
			t.Errorf("in chunks:\n%+v\nat once:\n%+v", src, summary)
		}
	})
}

func TestLiveReader_EmitsAtNewline(t *testing.T) {
	const record = `{"level":"info","msg":"a","time":"2026-11-22T19:22:42.391Z"}`
	var got []string
	l := NewLiveReader("a.log", Options{}, func(e *event.Event) { got = append(got, e.Msg) })
	for _, step := range []struct {
		write, want string
	}{
		{record[:20], ""}, {record[20:], ""}, {"\n", "a"}, {record + "\n" + record + "\n{", "a a a"},
	} {
		if _, err := l.Write([]byte(step.write)); err != nil {
			t.Fatal(err)
		}
		if s := strings.Join(got, " "); s != step.want {
			t.Errorf("after %q: %q, want %q", step.write, s, step.want)
		}
	}
	if l.PendingBytes() != 1 {
		t.Errorf("%d bytes pending, want 1", l.PendingBytes())
	}
}

func TestLiveReader_FlushEmitsOnce(t *testing.T) {
	var got []string
	l := NewLiveReader("a.log", Options{}, func(e *event.Event) { got = append(got, e.Msg) })
	write := func(s string) {
		if _, err := l.Write([]byte(s)); err != nil {
			t.Fatal(err)
		}
	}

	write("time=\"2026-11-22T19:22:42Z\" level=error msg=first\n")
	if len(got) != 0 || !l.HasPendingRecord() {
		t.Fatalf("%q was emitted although more lines may follow", got)
	}

	l.Flush(false)
	l.Flush(false)
	write("  more of the first\ntime=\"2026-11-22T19:22:43Z\" level=error msg=second\n")
	l.Flush(false)
	write("panic: third\n")
	l.Flush(false)
	if s := strings.Join(got, ","); s != "first,second" {
		t.Errorf("%q, want first,second", s)
	}

	l.Flush(true)
	src := l.End()

	if len(got) != 3 {
		t.Errorf("%q: the dump was not emitted exactly once", got)
	}
	checkLineCounts(t, src)
	if src.Continuation != 1 || src.Events != 3 {
		t.Errorf("%+v", src)
	}
}

func TestLiveReader_LongLineMemoryIsBounded(t *testing.T) {
	l := NewLiveReader("a.log", Options{Limits: Limits{Line: 1 << 10}}, func(*event.Event) {})
	piece := []byte(strings.Repeat("x", 64<<10))
	for range 1600 {
		if _, err := l.Write(piece); err != nil {
			t.Fatal(err)
		}
	}
	if cap(l.partial) > 4<<10 {
		t.Errorf("%d bytes are kept of a line of 100 MB with a limit of 1 KB", cap(l.partial))
	}
	src := l.End()
	if src.CutBytes != 1600*64<<10-1<<10 || src.Lines != 1 {
		t.Errorf("%+v", src)
	}
}

func TestLiveReader_ResumeContinuesCounts(t *testing.T) {
	const record = `{"level":"info","msg":"a","time":"2026-11-22T19:22:42.391Z"}` + "\n"
	a := NewLiveReader("a.log", Options{}, func(*event.Event) {})
	_, _ = a.Write([]byte(strings.Repeat(record, 5)))
	var line int
	b := NewLiveReader("a.log", Options{}, func(e *event.Event) { line = e.Line })
	b.Resume(a.Summary())
	_, _ = b.Write([]byte(record))
	src := b.End()
	if line != 6 || src.Lines != 6 || src.Events != 6 || src.Bytes != int64(6*len(record)) || src.Format != formatPfxlogJSON {
		t.Errorf("line %d, %+v", line, src)
	}
}

// Only the first records are inspected to distinguish slog from logrus, so Resume must restore the result.
func TestLiveReader_ResumeKeepsFormat(t *testing.T) {
	for format, head := range map[string]string{formatSlogJSON: `{"channel":"raft",`, formatPfxlogJSON: `{`} {
		lines := []byte(strings.Repeat(head+`"level":"info","msg":"a line","time":"2026-11-22T19:22:42.391Z"}`+"\n", 2*jsonFormatSample))
		a, b := NewLiveReader("x", Options{}, func(*event.Event) {}), NewLiveReader("x", Options{}, func(*event.Event) {})
		if _, err := a.Write(lines); err != nil {
			t.Fatal(err)
		}
		b.Resume(a.Summary())
		for range 3 {
			if _, err := b.Write(lines); err != nil {
				t.Fatal(err)
			}
		}
		if got := b.Summary(); got.Format != format || got.Events != 8*jsonFormatSample {
			t.Errorf("%d events were detected as %s, want %s", got.Events, got.Format, format)
		}
	}
}

// The JSON records that determine the format need not be the first records.
func TestLiveReader_DetectsJSONFormatAfterText(t *testing.T) {
	l := NewLiveReader("x", Options{}, func(*event.Event) {})
	for _, line := range []string{"[   0.001]    INFO some/part.go: a text\n", `{"channel":"raft","level":"info","msg":"a line","time":"2026-11-22T19:22:42.391Z"}` + "\n"} {
		if _, err := l.Write([]byte(strings.Repeat(line, 2*jsonFormatSample))); err != nil {
			t.Fatal(err)
		}
	}
	_, _ = l.Write([]byte(`{"channel":"raft","level":"info","msg":"the last","time":"2026-11-22T19:22:42.391Z"}` + "\n"))
	if got := l.End(); got.Format != formatSlogJSON || got.Events != 4*jsonFormatSample+1 {
		t.Errorf("%d events were detected as %s", got.Events, got.Format)
	}
}

// Leading NULs must not count toward the line limit, however the input is chunked, but they do count as pending bytes.
// NULs that are data, as in the length of an exported value, must be kept.
func TestLiveReader_LeadingNULsInChunks(t *testing.T) {
	hole := strings.Repeat("\x00", 1000)
	export := "__CURSOR=s=1\n__REALTIME_TIMESTAMP=1795378776376123\nMESSAGE\n\n\x00\x00\x00\x00\x00\x00\x00panic: one\n\n"
	for _, text := range []string{hole + lastRecord, "{}\n" + hole + lastRecord[1:], export + lastRecord, export[:len(export)-1] + hole + lastRecord} {
		text = strings.Repeat(lastRecord, 60) + text
		opt := Options{Limits: Limits{Line: 100}}
		want, summary := readAll(t, strings.NewReader(text), opt)
		for size := 1; size < 300; size += 7 {
			var got []event.Event
			l := NewLiveReader("-", opt, func(e *event.Event) { got = append(got, cloneEvent(e)) })
			for rest := text; len(rest) > 0; rest = rest[min(size, len(rest)):] {
				if _, err := l.Write([]byte(rest[:min(size, len(rest))])); err != nil {
					t.Fatal(err)
				}
				given := len(text) - len(rest) + min(size, len(rest))
				if begun := given - strings.LastIndexByte(text[:given], '\n') - 1; l.PendingBytes() != int64(begun) {
					t.Fatalf("%d bytes pending, want %d", l.PendingBytes(), begun)
				}
			}
			if src := l.End(); !reflect.DeepEqual(src, summary[0]) || !reflect.DeepEqual(got, want) {
				t.Errorf("in chunks of %d:\n%+v\n%+v\nat once:\n%+v\n%+v", size, src, got, summary[0], want)
			}
		}
	}
}
