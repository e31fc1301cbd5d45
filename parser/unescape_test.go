package parser

import (
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"

	"github.com/tidwall/gjson"
)

// FuzzAppendUnescaped checks that appendUnescaped agrees with gjson on every valid JSON string, whatever follows it.
func FuzzAppendUnescaped(f *testing.F) {
	for _, s := range []string{
		"", "plain", `a \"quoted\" text`, `\\`, `\\\\\"`, `1234567\n`, `12345678\t9`, `\u00e9\u003C`, `\ud83d\ude00`, `\ud83d`, `\ud83dx`, `\ud83d\u0041`, `\ud83d\ud83d\ude00`,
		`\ude00\ud83d`, `\b\f\n\r\t\/`, "ä\xff", strings.Repeat(`\"`, 40), strings.Repeat("x", 63) + `\u00e9`, `{\"level\":\"info\",\"msg\":\"a \\\"b\\\" \\u003c\"}`,
	} {
		fuzzseed.Add(f, s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		quoted := `"` + s + `"`
		if !gjson.Valid(quoted) {
			if text, end := appendUnescaped(nil, s); end > len(s) || end < -1 || len(text) > len(s) && !strings.Contains(s, `\u`) {
				t.Fatalf("%q: %q, %d", s, text, end)
			}
			return
		}
		want := "before" + gjson.Parse(quoted).String()
		for _, behind := range []string{"", `"`, `",\"x`} {
			text, end := appendUnescaped([]byte("before"), s+behind)
			bytes, same := appendUnescaped([]byte("before"), []byte(s+behind))
			if string(text) != want || end != len(s) || string(bytes) != want || same != end {
				t.Fatalf("%q before %q: %q to %d, want %q to %d", s, behind, text, end, want, len(s))
			}
		}
	})
}

// An invalid escape stands for the text after its backslash. A trailing backslash is reported.
func TestAppendUnescaped_InvalidEscapes(t *testing.T) {
	for s, want := range map[string]string{`\x41`: "x41", `\u12`: "u12", `\u12g4!`: "u12g4!", `a\u`: "au", `\ud83`: "ud83"} {
		if got, end := appendUnescaped(nil, s); string(got) != want || end != len(s) {
			t.Errorf("%s: %q to %d, want %q", s, got, end, want)
		}
	}
	if _, end := appendUnescaped(nil, `a\`); end != -1 {
		t.Errorf("a backslash at the end: %d", end)
	}
}

// FuzzCompactFields checks that any object that scanCompactFields accepts is valid and has the fields that gjson finds.
func FuzzCompactFields(f *testing.F) {
	for _, s := range []string{
		`{}`, `{"a":1}`, `{"a":1,}`, `{,"a":1}`, `{"a":"b","a":"c"}`, `{"a":"\"","b":[1,{"c":"]"}],"d":{"e":null},"f":null,"g":true,"h":false}`, `{"a":"b"}}`, `{"a":"b"`, `{"a"}`,
		`{"a":-1}`, `{"a":01}`, `{"a":1e5}`, `{"a":"b",}`, `{"a" :1}`, `{"\u0061":1}`, `{"_msg":"{\"level\":\"info\",\"msg\":\"x\"}","node":"ctrl1"}`, "{\"a\":\"\x01\"}", `{"a":"\x"}`,
		`{"` + strings.Repeat("k", 70) + `":"` + strings.Repeat(`\\\"`, 40) + `","b":` + strings.Repeat("[", 20) + strings.Repeat("]", 20) + `}`,
	} {
		fuzzseed.Add(f, s)
	}

	f.Fuzz(func(t *testing.T, s string) {
		var r jsonScanner
		pairs, ok := r.scanCompactFields(s)
		if !ok {
			return
		}
		if !gjson.Valid(s) {
			t.Fatalf("%q is not valid, and is read as %+v", s, pairs)
		}

		i := 0
		gjson.Parse(s).ForEach(func(k, v gjson.Result) bool {
			want := fromGJSON(v)
			if i >= len(pairs) {
				t.Fatalf("%q: the key %q is not found", s, k.Str)
			}
			got := pairs[i]
			got.text, got.escaped = r.stringValue(&got.jsonValue), false
			if got.key != k.Str || got.jsonValue != want {
				t.Fatalf("%q: %q %+v, want %q %+v", s, got.key, got.jsonValue, k.Str, want)
			}
			i++
			return true
		})

		if i != len(pairs) {
			t.Fatalf("%q: %d keys, want %d", s, len(pairs), i)
		}
	})
}

// FuzzAppendByteArray checks that appendByteArray agrees with gjson.
func FuzzAppendByteArray(f *testing.F) {
	for _, s := range []string{"[]", "[27,91,51,52,109]", "[0]", "[256,1000]", "[1, 2]", "[ 1]", "[-1,1.5,null,\"x\",[3]]", "[99999999999999999999]", "[1]"} {
		fuzzseed.Add(f, s)
	}
	f.Fuzz(func(t *testing.T, list string) {
		if !gjson.Valid(list) || !gjson.Parse(list).IsArray() || list[0] != '[' || list[len(list)-1] != ']' || len(list) > 1000 {
			return
		}
		want := []byte("before")
		gjson.Parse(list).ForEach(func(_, v gjson.Result) bool {
			want = append(want, byte(v.Int()))
			return true
		})
		if got := appendByteArray([]byte("before"), list); string(got) != string(want) {
			t.Errorf("%s: %v, want %v", list, got, want)
		}
	})
}
