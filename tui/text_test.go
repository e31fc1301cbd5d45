package tui

import (
	"context"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/search/query"
)

func TestSanitize(t *testing.T) {
	for in, want := range map[string]string{
		"plain":                     "plain",
		"\x1b[31mred\x1b[0m":        "\\x1b[31mred\\x1b[0m",
		"a\u202eb":                  "a\\u202eb",
		"zero\u200bwidth\ufeff":     "zero\\u200bwidth\\ufeff",
		"a\r\nb\x07\x00\x7f":        "a\\r ⏎ b\\x07\\x00\\x7f",
		"\u009b2J":                  "\\u009b2J",
		"bad \xff\xfe":              "bad \\xff\\xfe",
		"ünï 日本 é":                  "ünï 日本 é",
		"z\u0301\u0302\u0303\u0304": "z\u0301\u0302\\u0303\\u0304",
		"\U000e0041tag":             "\\U000e0041tag",
		"tab\there":                 "tab    here",
	} {
		if got := sanitize(in); got != want {
			t.Errorf("sanitize(%q) = %q, want %q", in, got, want)
		}
	}
}

func FuzzClean(f *testing.F) {
	for _, s := range []string{"", "\x1b]52;c;aGk=\a", "a\u202eb", "\xff", "日本"} {
		fuzzseed.Add(f, s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		got := sanitize(s)
		if !utf8.ValidString(got) {
			t.Fatalf("%q is not UTF-8", got)
		}
		for _, r := range got {
			if r < 0x20 || r >= 0x7f && r < 0xa0 || textutil.IsHidden(r) {
				t.Fatalf("sanitize(%q) = %q holds %U", s, got, r)
			}
		}
		if again := sanitize(got); again != got {
			t.Fatalf("sanitize is not idempotent: %q then %q", got, again)
		}
	})
}

func TestWrap_KeepsWordsWhole(t *testing.T) {
	got := textutil.WrapVerbatim("the id is c8297388-d397-4580-bc22-6844e5e36efe, really", 40)
	want := []string{"the id is", "c8297388-d397-4580-bc22-6844e5e36efe,", "really"}
	if strings.Join(got, "|") != strings.Join(want, "|") {
		t.Errorf("%q, want %q", got, want)
	}
	for _, l := range textutil.WrapVerbatim(strings.Repeat("x", 100), 30) {
		if width(l) > 30 {
			t.Errorf("%q is too wide", l)
		}
	}
}

func TestFilters(t *testing.T) {
	tests := []struct {
		filter string
		want   int // matching rows of the sample log
		terms  int
	}{
		{"level>=warn", 14, 1},
		{"level=error", 6, 1},
		{"level!=info", 14, 1},
		{"node=ctrl1", 60, 1},
		{"node=ctrl2", 0, 1},
		{"node!=ctrl2 level>=error", 6, 2},
		{"source:ctrl1*", 60, 1},
		{"since:10s", 11, 1},
		{"since:19:36:30 until:19:36:39", 10, 2},
		{"until:2026-11-22T19:36:04Z", 5, 1},
		{"rule:raft-*", 1, 1},
		{"rule:raft-* level>=error", 1, 2},
		{"~ldrshp", 54, 1},
		{`"no quorum"`, 6, 1},
		{"!leadership", 6, 1},
		{"QUORUM", 6, 1},
		{"~qrm", 6, 1},
		{"zzz", 0, 1},
		{"quorum|leadership", 60, 1},
		{"!quorum|leadership", 0, 1},
		{"/line [12] /", 2, 1},
		{"error", 6, 1},
		{"warn", 14, 1},
		{`"error"`, 6, 1},
		{"ctrl1 !error", 54, 2},
		{`"ctrl1"`, 0, 1},
		{"19:36:30-19:36:39", 10, 1},
		{"19:36:30", 1, 1},
		{"19:36", 60, 1},
		{"peer=ctrl2 ctrl1 error 19:36:30-19:36:50", 2, 4},
	}

	for _, test := range tests {
		t.Run(test.filter, func(t *testing.T) {
			s := newTestScreen(t, 80, 24)

			s.press("2", "f")
			for _, r := range test.filter {
				s.press(string(r))
			}
			s.press("enter")

			if s.m.log.query == nil {
				t.Fatalf("no filter is on: %s", s.text())
			}
			if got := len(s.m.log.filterJob.ids); got != test.want || len(s.m.log.query.Terms) != test.terms {
				t.Errorf("%d rows and %d terms, want %d and %d", got, len(s.m.log.query.Terms), test.want, test.terms)
			}
			if !strings.Contains(s.text(), " of 60 lines, ") {
				t.Errorf("the screen does not say how much is kept:\n%s", s.text())
			}

			s.press("esc")
			if s.m.log.query != nil || s.m.log.rowCount(s.m) != 60 {
				t.Error("Esc does not clear the filter")
			}
		})
	}

	for _, bad := range []string{"level>=loud", "since:teatime", `"open`, "level<>warn", "/[/"} {
		if _, err := query.Parse(bad, query.Names{}); err == nil {
			t.Errorf("%s was accepted, want an error", bad)
		}
	}
}

func TestClipboard_SequencePerTerminal(t *testing.T) {
	for name, test := range map[string]struct {
		env  map[string]string
		text string
		want string
	}{
		"a terminal":        {map[string]string{"TERM": "xterm-256color"}, "hi", "\x1b]52;c;aGk=\a"},
		"tmux":              {map[string]string{"TERM": "tmux-256color", "TMUX": "/run/tmux"}, "hi", "\x1bPtmux;\x1b\x1b]52;c;aGk=\a\x1b\\\x1b]52;c;aGk=\a"},
		"screen":            {map[string]string{"TERM": "screen"}, "hi", "\x1bP\x1b]52;c;aGk=\a\x1b\\"},
		"a dumb terminal":   {map[string]string{"TERM": "dumb"}, "hi", ""},
		"the Linux console": {map[string]string{"TERM": "linux"}, "hi", ""},
		"too long":          {map[string]string{"TERM": "xterm"}, strings.Repeat("x", 100_000), ""},
	} {
		c := clipboard{env: func(k string) string { return test.env[k] }}
		if seq, _ := c.sequence(test.text); seq != test.want {
			t.Errorf("%s: %q, want %q", name, seq, test.want)
		}
	}
}

func TestPlain_Commands(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	updates := make(chan Update, 1)
	updates <- s.m.latest
	close(updates)
	opt := s.m.opt
	opt.Updates = updates

	in, out := newBlockingReader(), &strings.Builder{}
	done := make(chan error)
	go func() { done <- RunPlain(context.Background(), opt, in, out) }()
	in.lines <- "help\nevidence\nopen 1\nerror\nfilter level>=error\nlog\n/quorum\ntimeline\nnodes\nunrecognised\nsources\n2\nnonsense\n1\ncopy\ncopy 1\ncopy 9\nfilter nod=x\nsave\nquit\n"
	select {
	case err := <-done:
		if err != nil {
			t.Fatal(err)
		}
	case <-time.After(10 * time.Second):
		t.Fatal("quit does not end it")
	}

	for _, want := range []string{"Incident 1 of 2: Quorum is lost.", "Incident 2: The disk is slow.",
		"It led to finding 3: Writes failed.", "ctrl1 had no leader from 19:36:21 to 19:36:30.",
		"Command: ziti agent cluster list", "Warning: data may be lost", "1: 19:36:09.000 no quorum. ctrl1.log:10",
		"6 of 60 lines, 1 term.", "Unknown command “nonsense”", "saved “ziti agent cluster list” to", "Warning: data may be",
		"There is no command 9; the finding has 3 commands.", "did you mean node=ctrl2?", "nothing to save here", "ctrl1: leader; it says so.", "strange 4 ×4 (error, ctrl1.log:10)"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("missing %q in\n%s", want, out)
		}
	}
	if strings.ContainsAny(out.String(), "\x1b─│▌") {
		t.Errorf("unexpected drawing characters in\n%s", out)
	}
}

// blockingReader returns the strings sent to lines, and blocks instead of returning EOF.
type blockingReader struct {
	lines chan string
	left  string
}

func newBlockingReader() *blockingReader { return &blockingReader{lines: make(chan string, 1)} }

func (r *blockingReader) Read(b []byte) (int, error) {
	if r.left == "" {
		r.left = <-r.lines
	}
	n := copy(b, r.left)
	r.left = r.left[n:]
	return n, nil
}

func TestFitErrorChain_KeepsTheStartAndTheCause(t *testing.T) {
	const chain = "tunnel failed  error=unable to dial service 'wiki' (dial failed: service wiki has no online terminators)"
	for _, c := range []struct {
		text  string
		width int
		want  string
	}{
		{chain, 100, "tunnel failed … unable to dial service 'wiki' (dial failed: service wiki has no online terminators)"},
		{chain, 60, "tunnel failed … service wiki has no online terminators)"},
		{chain, 40, "tunnel failed … service wiki has no onl…"},
		{"rx error: read tcp 10.0.0.7:41022->10.0.1.4:3022: read: connection timed out", 56, "rx error … 10.0.1.4:3022: read: connection timed out"},
		{"unable to get or connect raft peer channel  error=dial tcp: connection refused", 50, "unable to get or connect raft … connection refused"},
		{"heartbeat not received in time, closing the control channel", 30, "heartbeat not received in tim…"},
		{"could not read the hello message of the peer: EOF", 30, "could not read the hello … EOF"},
	} {
		if got := fitErrorChain(c.text, c.width); got != c.want {
			t.Errorf("in %d cells: got %q, want %q", c.width, got, c.want)
		}
	}
}

func TestFitMessage_KeepsThePeerOfAFailure(t *testing.T) {
	const dial = "unable to get or connect raft peer channel"
	m := newTestScreen(t, 80, 24).m
	for _, c := range []struct {
		message, err, peer string
		width              int
		want               string
	}{
		{dial, "error dialing peer tls:10.0.2.2:6262: dial tcp 10.0.2.2:6262: connect: connection refused", "", 61,
			"unable to get or connect … 10.0.2.2:6262 … connection refused"},
		{dial, "error dialing peer tls:ctrl2.prod.eu-west.example.com:6262: dial tcp: i/o timeout", "", 56,
			"unable to get or connect raft peer … ctrl2 … i/o timeout"},
		{"the controller has not been initialized. Add it with 'ziti agent cluster add tls:10.0.2.1:6262'", "", "", 40,
			"the controller has not been initialized…"},
		{"hosted_service[wiki] client_src_addr[tcp:100.64.0.1:36452]: connect to db.internal:5432 failed: connection refused", "", "", 61,
			"hosted_service[wiki] … db.internal:5432 … connection refused"},
		{"failed to appendEntries to", "connection closed", `{"ID":"ctrl2","Address":"tls:10.0.2.2:6262"}`, 63,
			"failed to appendEntries to … 10.0.2.2:6262 … connection closed"},
		{"rx error. closed peer and starting reconnection process", "read tcp 10.0.0.7:41022->10.0.1.4:3022: read: connection reset by peer", "", 61,
			"rx error. closed … 10.0.1.4:3022 … connection reset by peer"},
		{dial, "at mesh.go:412: the time 2026-11-22T19:46:26Z is too late: expired", "", 50,
			"unable to get or connect raft peer … expired"},
		{dial, "dial tcp 10.0.2.2:6262: connect: connection refused", "", 36, "unable to get … connection refused"},
	} {
		e := &event.Event{Level: event.LevelError, Msg: c.message, Fields: []event.Field{{Key: "error", Value: c.err}}}
		if c.peer != "" {
			e.Fields = append(e.Fields, event.Field{Key: "peer", Value: c.peer})
		}
		if got := m.fitMessage(e, c.width); got != c.want {
			t.Errorf("in %d cells: got %q, want %q", c.width, got, c.want)
		}
		for w := 1; w < 160; w++ {
			if got := m.fitMessage(e, w); width(got) > w {
				t.Errorf("%q does not fit in %d cells", got, w)
			}
		}
	}
}
