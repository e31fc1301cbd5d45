package parser

import (
	"strings"
	"testing"
)

// In every text format, unrelated lines between records must not be taken as continuations.
func TestContinuation_ExcludesUnrelatedLines(t *testing.T) {
	for _, record := range []string{
		`[70329.476]    INFO a/b.run: {id=[c]} starting`, `time="2026-11-22T19:54:49Z" level=info msg=starting id=c`,
		`2026-11-22T19:22:42.208Z [INFO]  raft: starting: id=c`, `2026/11/22 19:47:19 INFO starting id=c`,
		`(7)[        1.000]    INFO m:a.c:1 f() starting`,
	} {
		events, src := readText(t, strings.Repeat(record+" \nListening on port 80\n  with two workers\n", 3), Options{})
		if len(events) != 3 || src.Unparsed != 6 {
			t.Fatalf("%s: %d events, %d unparsed lines", record, len(events), src.Unparsed)
		}
		for _, e := range events {
			if e.Msg != "starting" || e.Lines != 1 {
				t.Errorf("%s: message %q over %d lines", record, e.Msg, e.Lines)
			}
		}
	}
}

func TestContinuation_MultilineValues(t *testing.T) {
	for _, c := range []struct{ name, text string }{
		{"pfxlog", "[70329.476]   ERROR a/b.run: {index=[11] error=[not found\nname [x] must be unique]} failed"},
		{"hclog", "2026-11-22T19:22:42.208Z [ERROR] raft: failed: index=11\n  error=\n  | not found\n  | name [x] must be unique\n"},
		{"zrok's commands", "2026/11/22 19:47:19 ERRO failed index=11\n  error=\n  │ not found\n  │ name [x] must be unique\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			events, src := readText(t, c.text+"\n", Options{})
			if len(events) != 1 || src.Unparsed > 0 {
				t.Fatalf("%d events, %d unparsed lines", len(events), src.Unparsed)
			}
			f := fieldsOf(events[0])
			if events[0].Msg != "failed" || f["index"] != "11" || f["error"] != "not found\nname [x] must be unique" || events[0].Level.String() != "error" {
				t.Errorf("%q %s %v", events[0].Msg, events[0].Level, f)
			}
		})
	}
}

// A supervisor's output after a crash dump is not part of the dump.
func TestDump_EndsAfterStackTraces(t *testing.T) {
	dump := "runtime: goroutine stack exceeds 1000000000-byte limit\nfatal error: stack overflow\n\nruntime stack:\nruntime.throw({0x3bd4c06?, 0x10?})\n\truntime/panic.go:1229 +0x48\n\n" +
		"goroutine 1 [running]:\nmain.run(0x7)\n\tmain.go:7 +0x1\ncreated by main.main in goroutine 1\n\tmain.go:1 +0x1\n\nrax    0x0\n"
	events, src := readText(t, dump+"The service has stopped\n", Options{})
	if len(events) != 1 || src.Unparsed != 1 || events[0].Msg != "fatal error: stack overflow" || fieldsOf(events[0])["frames"] != "main.run" {
		t.Errorf("%+v\n%+v", src, events)
	}
}

// A goroutine header behind text that cannot be learned as a prefix must not cause endless replays.
func TestPrefixedCrash_ReplaysOnlyOnce(t *testing.T) {
	_, src := readText(t, "x: panic: y\n"+`{"a":"x goroutine 1 [running]:`+"\n{\"a\": goroutine 1 [running]:\nx\n", Options{})
	if src.Unparsed != 4 {
		t.Errorf("%+v", src)
	}
}
