package textutil

import (
	"strings"
	"testing"
	"unicode/utf8"

	"zlog/internal/base/fuzzseed"
)

func TestEscape(t *testing.T) {
	for _, c := range []struct{ name, in, want string }{
		{"plain text stays", "raft: entering leader state [term=2]", "raft: entering leader state [term=2]"},
		{"letters of any script stay", "Zürich, 節点二, café, Ελλάδα, 👍", "Zürich, 節点二, café, Ελλάδα, 👍"},
		{"an escape sequence", "\x1b[31mred\x1b[0m", `\x1b[31mred\x1b[0m`},
		{"a title sequence", "\x1b]0;owned\x07", `\x1b]0;owned\x07`},
		{"a C1 control", "a\u009b2Jb", `a\u009b2Jb`},
		{"line ends and tabs", "a\r\nb\tc", `a\r\nb\tc`},
		{"delete and nul", "\x7f\x00", `\x7f\x00`},
		{"a bidi override", "a\u202eb\u202c\u2066c\u2069", `a\u202eb\u202c\u2066c\u2069`},
		{"zero width", "a\u200bb\u200d\ufeffc\u00ad", `a\u200bb\u200d\ufeffc\u00ad`},
		{"line and paragraph separator", "a\u2028b\u2029", `a\u2028b\u2029`},
		{"tag characters", "a\U000e0041", `a\U000e0041`},
		{"no UTF-8", "a\xff\xc3(", `a\xff\xc3(`},
		{"the replacement character itself stays", "\ufffd", "\ufffd"},
		{"backslashes stay", `C:\x1b`, `C:\x1b`},
		{"nothing", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := Escape(c.in); got != c.want {
				t.Errorf("Escape(%q) = %q, want %q", c.in, got, c.want)
			}
		})
	}
}

func FuzzEscape(f *testing.F) {
	fuzzseed.Add(f, "\x1b[31m\u202e\xff")
	f.Fuzz(func(t *testing.T, s string) {
		got := Escape(s)
		if !utf8.ValidString(got) || strings.ContainsFunc(got, IsHidden) {
			t.Errorf("Escape(%q) = %q", s, got)
		}
		if Escape(got) != got {
			t.Errorf("Escape is not idempotent on %q", s)
		}
	})
}

func TestEscapingWriter(t *testing.T) {
	for _, tt := range []struct {
		name   string
		color  bool
		writes []string
		want   string
	}{
		{"layout is kept", false, []string{"a\tb\n"}, "a\tb\n"},
		{"controls are escaped", false, []string{"\x1b[7m\r\u202e"}, `\x1b[7m\r\u202e`},
		{"character split across writes", false, []string{"a\xe2\x9c", "\x98b"}, "a✘b"},
		{"control split across writes", false, []string{"\xc2", "\x9b2J"}, `\u009b2J`},
		{"only color passes when allowed", true, []string{"\x1b[1;31mx\x1b[2J"}, "\x1b[1;31mx" + `\x1b[2J`},
	} {
		var b strings.Builder
		w := NewEscapingWriter(&b)
		if tt.color {
			w.AllowColor()
		}
		for _, s := range tt.writes {
			if n, err := w.Write([]byte(s)); n != len(s) || err != nil {
				t.Errorf("%s: Write(%q) = %d, %v", tt.name, s, n, err)
			}
		}
		if b.String() != tt.want {
			t.Errorf("%s: got %q, want %q", tt.name, b.String(), tt.want)
		}
	}
}
