package rules

import (
	"strings"
	"testing"

	"zlog/internal/data/event"
	"zlog/rules/fill"
)

func TestValuesIn_NamesTheVerbs(t *testing.T) {
	tests := []struct{ name, text, values, msg, want string }{
		{"between literals", "door %s rejected %s: %s", "_ x", "door 3 rejected red card: a: b", "red card"},
		{"the value has the separator", "door [%s/%s] is stuck", "x", "door [/a/b//a/b] is stuck", ""},
		{"in quotes", "door %s is stuck", "x", `door "north" is stuck`, "north"},
		{"a wrapper repeats the start", "door %s is stuck", "x", "cannot open door 1 (door 2 is stuck)", "2"},
		{"at the end", "no door %s", "x", "no door a.b.", "a.b."},
		{"at the end of parentheses", "no door %s", "x", "failed (no door a:1)", "a:1"},
		{"before another error", "no door %s", "x", "no door a: timeout", "a"},
		{"the end is unclear", "no door %s", "x", "no door front desk", ""},
		{"at the start", "%s is stuck", "x", "north is stuck", "north"},
		{"at the start of an inner error", "%s is stuck", "x", "error: north is stuck", "north"},
		{"the start is unclear", "%s is stuck", "x", "front desk is stuck", ""},
		{"on a later line", "no door %s", "x", "failed\nno door a\nbye", "a"},
		{"a shortened value", "no door %s", "x", "no door abc…", ""},
		{"another message", "no door %s", "x", "no window a", ""},
		{"a URL", "no reply from %s.", "endpoint", "no reply from https://a:1280/v1.", "a 1280"},
		{"its default port", "no reply from %s", "endpoint", "no reply from https://a.example/", "a.example 443"},
		{"an address", "no reply from %s", "endpoint", "no reply from tls:[2001:db8::7]:6262", "2001:db8::7 6262"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			sig := Signature{Texts: []Text{{Text: c.text, Values: strings.Fields(c.values)}}}
			wrapped := event.Event{Msg: "failed", Fields: []event.Field{{Key: "error", Value: c.msg}}}

			for _, e := range []event.Event{{Msg: c.msg}, wrapped} {
				value := sig.ValuesIn(&e)
				if got := strings.TrimSpace(value(".x") + value("host") + " " + value(".port")); got != c.want {
					t.Errorf("got %q, want %q", got, c.want)
				}
			}
		})
	}
}

func TestValuesIn_ReadsFields(t *testing.T) {
	for logged, want := range map[string]string{"2500000000": "2.5s", "500.408954ms": "500ms", "soon": "a while"} {
		e := event.Event{Fields: []event.Field{{Key: "server-id", Value: "ctrl3"}, {Key: "wait", Value: logged}}}
		got := fill.Prose("{field.server-id} {field.wait.duration|a while} {field.term|later}", new(Signature).ValuesIn(&e))
		if got != "ctrl3 "+want+" later" {
			t.Errorf("%s: got %q", logged, got)
		}
	}
}

func TestTextValues_NeedAVerbEach(t *testing.T) {
	const text = "version: 1\nsignatures:\n" +
		"  - {id: door, title: Door, severity: error, texts: [{text: door %s is stuck, values: [a, b]}]}\n"
	_, err := Load([]File{{Name: "rules.yaml", Text: text}}, nil)
	if err == nil || !strings.Contains(err.Error(), "more values than verbs") {
		t.Errorf("got %v", err)
	}
}
