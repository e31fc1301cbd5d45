package parser

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// FuzzMayBeWarning checks that no record of level warning or above is rejected, and that a line without a recognizable
// level is accepted exactly if it contains one of the literals.
func FuzzMayBeWarning(f *testing.F) {
	for _, s := range []string{
		`{"level":"warning","msg":"m","time":"2026-11-22T19:22:42.391Z"}`, `time="2026-11-22T19:54:49Z" level=error msg="m"`, `time=2026-11-22T19:54:49.203Z level=warn msg=m`,
		`time=level=info level=error msg="m"`, `[2026-11-22 19:22:42.391]   ERROR f: m`, `[   0.001] WARNING f: m`, "[   0.001] \x1b[33mWARNING\x1b[0m f: m", `[a] [b]   ERROR m`,
		`2026-11-22T19:22:42.208Z [WARN]  raft: m`, `2026/11/22 19:47:19 WARN m`, `2026/11/22 19:47:19 ERROR+2 m`, "panic: m", `[signal SIGSEGV: m]`, `[1.5]    INFO f: an ERROR inside`, "[",
		`11-22 19:32:10.476  7181  7205 W ziti-sdk:ziti.c:17 f(): m`, `a.log:11-22 19:32:10.476 E/ziti-sdk( 7181): m`, `a.log:[       10.220] W ziti-sdk:ziti.c:17: m`,
	} {
		fuzzseed.Add(f, s)
	}

	f.Fuzz(func(t *testing.T, line string) {
		if strings.ContainsAny(line, "\n\x00") || len(line) > 2000 {
			return
		}

		got := mayBeWarning([]byte(line))
		events, _ := readAll(t, strings.NewReader(line), Options{})
		for i := range events {
			// crash dumps bypass the filter
			if e := &events[i]; !got && e.Level >= event.LevelWarning && !e.Torn && !isDumpLine([]byte(line)) {
				t.Errorf("%q has the level %s and was rejected by mayBeWarning", line, e.Level)
			}
		}

		if f, h := format.Detect(line); f != nil && h.Level != event.LevelUnknown || strings.Contains(line, "level") {
			return
		}
		want := hasWarningLetter([]byte(line))
		for _, a := range warningLiterals {
			want = want || bytes.Contains([]byte(line), a.text)
		}
		if got != want {
			t.Errorf("%q: %v, want %v", line, got, want)
		}
	})
}

func TestHasWarningLetter_AgreesWithRegexp(t *testing.T) {
	simple := regexp.MustCompile(`^.{0,124}[\d\]] [WEF][ /]`)
	for _, text := range []string{"1 W m", "] E/tag", "E 7 F ", "a W m", "1 WARN", "1 I m", "1 E", " E m", "1E m", ""} {
		for n := range 130 {
			line := strings.Repeat("E", n) + text
			if got, want := hasWarningLetter([]byte(line)), simple.MatchString(line); got != want {
				t.Errorf("%q: %v, want %v", line, got, want)
			}
		}
	}
}
