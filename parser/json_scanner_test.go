package parser

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// parseBothWays parses text with the fast scanner and with gjson.
func parseBothWays(text string) (quick, slow event.Event) {
	quick, slow = event.Event{Text: text}, event.Event{Text: text}
	new(jsonScanner).parseRecord(&quick)
	parseRecordSlow(&slow)
	slow.Msg = strings.ToValidUTF8(slow.Msg, "\uFFFD")
	if len(quick.Fields) == 0 {
		quick.Fields = nil
	}
	if len(slow.Fields) == 0 {
		slow.Fields = nil
	}
	return quick, slow
}

func FuzzParseRecord(f *testing.F) {
	for _, s := range []string{
		`{"file":"a.go:1","func":"f","index":12,"level":"info","msg":"a \"quoted\" \u00e9 text","ok":true,"no":null,"time":"2026-11-22T19:22:42.391Z"}`,
		`{"level":7,"msg":true,"msg":"twice","error":null,"n":-1,"big":12345678901234567890,"f":1.50,"z":01}`,
		`{"time":"x","source":{"function":"f","file":"a.go","line":7},"msg":"m","time":"again"}`,
		`{"source":{"function":"f\"\u00e9","file":"a\n.go","line":"7"},"msg":"m"}`, `{"source":{"function":"f","file":"a.go"}}`, `{"source":{"function":null,"file":7,"line":null}}`, `{"source":{"file":"a.go"}}`, `{"source":{"function":"f","function":"g","file":"","line":7}}`, `{"file":"b.go","source":{"function":{"a":1},"file":"a.go","line":[1]}}`,
		`{"time":"x","a":1,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":{"b":1,"time":"2026-11-22T19:22:42.391Z"}}`, `{"a":{"b":1,"time":"2026-11-22T19:22:42.391Z"}`,
		`{"a":"b,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":"b\,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":1,,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":1,"time":"2026-11-22T19:22:4\"391Z"}`,
		`{,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":1,"time":"2026-11-22T19:22:42\u00e9Z"}`, `{"a":"\\","time":"2026-11-22T19:22:42.391Z"}`, `{"a":12,"time":"2026-11-22T19:22:42.391Z"}`,
		`{"a":tru,"time":"2026-11-22T19:22:42.391Z"}`, `{"a":,"time":"2026-11-22T19:22:42.391Z"}`, `{"a","time":"2026-11-22T19:22:42.391Z"}`, `{"a":[1,"time":"2026-11-22T19:22:42.391Z"}`,
		`{"namespace":"cluster","eventType":"peer.connected","timestamp":5}`, `{}`, `{"a":1,}`, `{"a":1}x}`, `{"a" :1}`, `{"":""}`,
		`{"a":"\x"}`, `{"a":"\u12"}`, `{"\u0061":"b"}`, "{\"a\":\"\x01\"}", "{\"a\":\"\xff\"}", `{"a":tru}`, `{"a":"b"`, `{"a":"b}`, `{"a":0}`, `{"msg":-0}`,
		`{"a":"\ud83d\ude00 \ud83d \ud83dx \ud83d\u0041 \b\f\n\r\t\/\\\u00e9\u003E","b":{"c":[1,"}"]},"d":[{},"\"]"]}`,
	} {
		fuzzseed.Add(f, s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if quick, slow := parseBothWays(text); !reflect.DeepEqual(quick, slow) {
			t.Errorf("one pass %+v\ngjson    %+v", quick, slow)
		}
	})
}

// Places every byte value at each position of a word, next to every kind of neighbor, at several offsets in a chunk.
func TestIndexQuotes_EveryPosition(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	var r jsonScanner
	for _, around := range []byte{'a', ' ', '!', '#', '[', ']', 0x7f, 0x80, 0xa2, 0xdc, 0xff} {
		for _, from := range []int{1, 2, 57, 66} {
			s := append(bytes.Repeat([]byte{around}, from+100), '"')
			for c := range 256 {
				for at := range 8 {
					for _, next := range []byte{around, '"', '\\', 'n', 0, 0x1f} {
						s[0], s[from+at], s[from+at+1] = '"', byte(c), next
						want, ascii, ok := indexQuotesSlow(s)
						if got := r.indexQuotes(string(s)); got != ok || ok && (!slices.Equal(r.quotes, want) || r.ascii != ascii) {
							t.Fatalf("%q: %v %v %v, want %v %v %v", s, got, r.quotes, r.ascii, ok, want, ascii)
						}
						s[from+at], s[from+at+1] = around, around
					}
				}
			}
		}
	}
}

// indexQuotesSlow is a byte-by-byte reference implementation of indexQuotes.
func indexQuotesSlow(s []byte) (all []quotePos, ascii, ok bool) {
	ascii = true
	inside, escapes := false, quotePos(0)
	for i := 0; i < len(s); i++ {
		switch {
		case s[i] == '"':
			all, inside, escapes = append(all, quotePos(i)<<1|escapes), !inside, 0
		case s[i] == '\\' && (!inside || i+1 == len(s) || bytes.IndexByte([]byte(`"\/bfnrt`), s[i+1]) < 0), s[i] < ' ':
			return nil, false, false // the test does not generate \u escapes
		case s[i] == '\\':
			escapes = 1
			i++
		}
		ascii = ascii && s[i] < 0x80
	}
	return all, ascii, !inside
}

// An object with too many strings falls back to gjson and does not leave a large index behind.
func TestIndexQuotes_MemoryIsBounded(t *testing.T) {
	text := `{"msg":"many"` + strings.Repeat(`,"":"x"`, maxQuotes) + `}`
	var r jsonScanner
	got, want := event.Event{Text: text}, event.Event{Text: text}
	r.parseRecord(&got)
	parseRecordSlow(&want)
	if !reflect.DeepEqual(got, want) || got.Msg != "many" || len(got.Fields) != 1 {
		t.Errorf("%q and %d fields", got.Msg, len(got.Fields))
	}
	if r.indexQuotes(text); cap(r.quotes) > 4*maxQuotes {
		t.Errorf("capacity for %d quotes is retained", cap(r.quotes))
	}
}
