package parser

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/parser/format"
)

const testTimeLayout = "2006-01-02T15:04:05.999999999Z"

// formatCases holds a real record in each format, with the expected result of parsing it.
var formatCases = []struct {
	name, text, format string
	level              event.Level
	msg, fn, file      string
	time               string
	clock              event.TimestampKind
	fields             map[string]string
}{
	{
		name:   "pfxlog JSON",
		text:   `{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":5,"level":"warning","msg":"failed to get previous log","previous-index":10,"time":"2026-11-22T19:19:36.376Z"}`,
		format: formatPfxlogJSON, level: event.LevelWarning, msg: "failed to get previous log",
		fn: "github.com/hashicorp/raft.(*Raft).appendEntries", file: "github.com/hashicorp/raft@v1.7.1/raft.go",
		time: "2026-11-22T19:19:36.376Z", clock: event.ClockLocal,
		fields: map[string]string{"error": "log not found", "last-index": "5", "previous-index": "10"},
	},
	{
		name:   "pfxlog JSON with keys after the time, a nil error, an object and an escape",
		text:   `{"_context":"ch{ctrl.mesh}-\u003eu{classic}","error":null,"fields.time":"12.3s","level":"info","msg":"m","peer":{"ID":"ctrl2"},"time":"2026-11-22T19:19:36.376Z","time2":{"a":1},"version":"v0.0.0","version":"second"}`,
		format: formatPfxlogJSON, level: event.LevelInfo, msg: "m", time: "2026-11-22T19:19:36.376Z", clock: event.ClockLocal,
		fields: map[string]string{"_context": "ch{ctrl.mesh}->u{classic}", "fields.time": "12.3s", "peer": `{"ID":"ctrl2"}`, "time2": `{"a":1}`, "version": "v0.0.0"},
	},
	{
		name:   "slog JSON with a source object and a zone",
		text:   `{"time":"2026-11-22T20:19:36.376123456+01:00","level":"WARN","source":{"function":"a.B","file":"b.go","line":7},"msg":"m","channel":"raft"}`,
		format: formatSlogJSON, level: event.LevelWarning, msg: "m", fn: "a.B", file: "b.go:7",
		time: "2026-11-22T19:19:36.376123456Z", clock: event.ClockZoned, fields: map[string]string{"channel": "raft"},
	},
	{
		name:   "slog JSON with sorted keys and no caller",
		text:   `{"channel":"raft","level":"warning","msg":"message drop summary","time":"2026-11-22T19:19:36.376Z"}`,
		format: formatSlogJSON, level: event.LevelWarning, msg: "message drop summary",
		time: "2026-11-22T19:19:36.376Z", clock: event.ClockLocal, fields: map[string]string{"channel": "raft"},
	},
	{
		name:   "logrus text",
		text:   `time="2026-11-22T19:54:49+01:00" level=info msg="say \"hi\"\n" file=github.com/hashicorp/raft@v1.7.1/raft.go follower="Node at tls:127.0.1.1:6262 [Follower]" func="github.com/hashicorp/raft.(*Raft).runFollower" leader-address= backoff time=10ms`,
		format: format.Logrus.Name, level: event.LevelInfo, msg: "say \"hi\"\n", fn: "github.com/hashicorp/raft.(*Raft).runFollower",
		file: "github.com/hashicorp/raft@v1.7.1/raft.go", time: "2026-11-22T18:54:49Z", clock: event.ClockZoned,
		fields: map[string]string{"follower": "Node at tls:127.0.1.1:6262 [Follower]", "leader-address": "", "backoff time": "10ms"},
	},
	{
		name:   "logrus on a terminal",
		text:   `WARN[0012]raft.go:12 raft.(*Raft).Run() entering  leader state                  term=2 leader="a b" id=`,
		format: format.Logrus.Name, level: event.LevelWarning, msg: "entering  leader state", fn: "raft.(*Raft).Run", file: "raft.go:12",
		time: "1970-01-01T00:00:12Z", clock: event.ClockStart, fields: map[string]string{"term": "2", "leader": "a b", "id": ""},
	},
	{
		name:   "slog text, with quoted keys and one that clashes",
		text:   `time=2026-11-22T19:54:49.203Z level=warn msg="failed to contact" file=github.com/hashicorp/raft@v1.7.3/raft.go func=github.com/hashicorp/raft.(*Raft).checkLeaderLease server-id=ctrl3 time=500.408954ms "backoff time"=10ms leader-id=""`,
		format: format.SlogText.Name, level: event.LevelWarning, msg: "failed to contact", fn: "github.com/hashicorp/raft.(*Raft).checkLeaderLease",
		file: "github.com/hashicorp/raft@v1.7.3/raft.go", time: "2026-11-22T19:54:49.203Z", clock: event.ClockZoned,
		fields: map[string]string{"server-id": "ctrl3", "fields.time": "500.408954ms", "backoff time": "10ms", "leader-id": ""},
	},
	{
		name: "slog text with an error and its stack",
		text: `time=2026-11-22T19:54:49.203Z level=warn msg="peer dial attempt failed, will retry with backoff" address=tls:10.99.2.3:6262 ` +
			`error="dial tcp 10.99.2.3:6262: i/o timeout\nerror dialing peer tls:10.99.2.3:6262\ngithub.com/openziti/ziti/v2/controller/raft/mesh.(*impl).DialPeer\n\tgithub.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:656\nruntime.goexit\n\truntime/asm_amd64.s:1771" retryDelay=1s`,
		format: format.SlogText.Name, level: event.LevelWarning, msg: "peer dial attempt failed, will retry with backoff", time: "2026-11-22T19:54:49.203Z", clock: event.ClockZoned,
		fields: map[string]string{"address": "tls:10.99.2.3:6262", "error": "error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: i/o timeout", "retryDelay": "1s"},
	},
	{
		name:   "slog JSON with a key that clashes",
		text:   `{"time":"2026-11-22T19:19:36.376123456Z","level":"warn","msg":"failed to contact","server-id":"ctrl3","time":500408954,"level":7,"msg":"second"}`,
		format: formatSlogJSON, level: event.LevelWarning, msg: "failed to contact",
		time: "2026-11-22T19:19:36.376123456Z", clock: event.ClockZoned,
		fields: map[string]string{"server-id": "ctrl3", "fields.time": "500408954", "fields.level": "7", "fields.msg": "second"},
	},
	{
		name:   "BrowZer",
		text:   `{"controllerHost":"ctrl1.example","controllerPort":8441,"level":"error","message":"timeout attempting to contact specified controller","timestamp":"2026-11-22T19:32:12.976Z","version":"0.80.0"}`,
		format: format.Winston.Name, level: event.LevelError, msg: "timeout attempting to contact specified controller",
		time: "2026-11-22T19:32:12.976Z", clock: event.ClockZoned, fields: map[string]string{"controllerHost": "ctrl1.example", "controllerPort": "8441", "version": "0.80.0"},
	},
	{
		name:   "BrowZer crash",
		text:   "2026-11-22T19:32:13.976Z error: uncaughtException: read ECONNRESET\nError: read ECONNRESET\n    at TLSWrap.onStreamRead (node:internal/stream_base_commons:217:20)",
		format: format.Winston.Name, level: event.LevelError,
		msg:  "uncaughtException: read ECONNRESET\nError: read ECONNRESET\n    at TLSWrap.onStreamRead (node:internal/stream_base_commons:217:20)",
		time: "2026-11-22T19:32:13.976Z", clock: event.ClockZoned,
	},
	{
		name:   "the C SDK, since the program's start, with the wall clock at its end",
		text:   "(7181)[        1.500]    INFO ziti-sdk:utils.c:169 log_init() starting at (2026-11-22T19:32:11.000)",
		format: format.Client.Name, level: event.LevelInfo, msg: "starting at (2026-11-22T19:32:11.000)", fn: "log_init", file: "utils.c:169",
		time: "2026-11-22T19:32:11Z", clock: event.ClockZoned, fields: map[string]string{"@module": "ziti-sdk"},
	},
	{
		name:   "the C SDK with a build path, without a process id",
		text:   "[       10.220]   ERROR /build/library/ctrl.c:21 request_cb() ctrl[c:1280] failed: -3008(unknown node)",
		format: format.Client.Name, level: event.LevelError, msg: "ctrl[c:1280] failed: -3008(unknown node)", fn: "request_cb", file: "/build/library/ctrl.c:21",
		time: "1970-01-01T00:00:10.22Z", clock: event.ClockStart,
	},
	{
		name:   "a message that begins with an object",
		text:   "[2026-11-22T19:32:10.476Z]   ERROR tlsuv:tls_link.c:83 TLS(0x7f3a10) handshake error",
		format: format.Client.Name, level: event.LevelError, msg: "TLS(0x7f3a10) handshake error", file: "tls_link.c:83",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned, fields: map[string]string{"@module": "tlsuv"},
	},
	{
		name:   "a tunneler on Windows",
		text:   "[2026-11-22T19:32:10.476Z]    WARN tlsuv:engine.c:17 no function here",
		format: format.Client.Name, level: event.LevelWarning, msg: "no function here", file: "engine.c:17",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned, fields: map[string]string{"@module": "tlsuv"},
	},
	{
		name:   "a tunneler on macOS",
		text:   "[2026-11-22T19:32:10:476Z]     WTF tunnel:Provider.swift:12 start(options:) no \"way\"",
		format: format.Client.Name, level: event.LevelFatal, msg: "no \"way\"", fn: "start", file: "Provider.swift:12",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned, fields: map[string]string{"@module": "tunnel"},
	},
	{
		name:   "the monitor on Windows",
		text:   "[2026-11-22T19:32:10.476Z]  WARN\tService.Update\tno answer\tSystem.Exception: late",
		format: format.Client.Name, level: event.LevelWarning, msg: "no answer", fn: "Service.Update",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned, fields: map[string]string{"error": "System.Exception: late"},
	},
	{
		name:   "the monitor on Windows, pasted with blanks for tabs",
		text:   "[2026-11-22T19:32:10.476Z] ERROR    ZitiUpdateService.Update    no answer    System.Exception: late",
		format: format.Client.Name, level: event.LevelError, msg: "no answer", fn: "ZitiUpdateService.Update",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned, fields: map[string]string{"error": "System.Exception: late"},
	},
	{
		name:   "the C SDK in the Windows client of 2021",
		text:   "[2026-11-22T19:32:10.476Z] ERROR\tSDKe: _deps/uv/src/link.c:113      read -4077(reset)",
		format: format.Client.Name, level: event.LevelError, msg: "read -4077(reset)", file: "_deps/uv/src/link.c:113",
		time: "2026-11-22T19:32:10.476Z", clock: event.ClockZoned,
	},
	{
		name:   "Android",
		text:   "[       10.220] E ziti-sdk:ziti.c:17: no answer",
		format: format.Client.Name, level: event.LevelError, msg: "no answer", file: "ziti.c:17",
		time: "1970-01-01T00:00:10.22Z", clock: event.ClockStart, fields: map[string]string{"@module": "ziti-sdk"},
	},
	{
		name:   "pfxlog text by the day's seconds",
		text:   `[71611.250]    INFO github.com/hashicorp/raft.(*Raft).runFollower: {leader-address=[] servers=[[[]]] follower=[Node at tls:127.0.3.1:6262 [Follower]]} entering follower state`,
		format: format.Pfxlog.Name, level: event.LevelInfo, msg: "entering follower state", fn: "github.com/hashicorp/raft.(*Raft).runFollower",
		time: "1970-01-01T19:53:31.25Z", clock: event.ClockDay,
		fields: map[string]string{"leader-address": "", "servers": "[[]]", "follower": "Node at tls:127.0.3.1:6262 [Follower]"},
	},
	{
		name:   "pfxlog text by the process's seconds, with channels, context and many lines",
		text:   "[   0.012] WARNING transport/v2/tls.(*sharedListener).runAccept |a, b| [tls:127.0.3.1:1280]: {error=[accept ] tcp: closed]} network = {\n  \"CycleSeconds\": 60,\n}",
		format: format.Pfxlog.Name, level: event.LevelWarning, msg: "network = {\n  \"CycleSeconds\": 60,\n}", fn: "transport/v2/tls.(*sharedListener).runAccept",
		time: "1970-01-01T00:00:00.012Z", clock: event.ClockStart,
		fields: map[string]string{"_channels": "a, b", "_context": "tls:127.0.3.1:1280", "error": "accept ] tcp: closed"},
	},
	{
		name:   "pfxlog text with date and colors",
		text:   "\x1b[0;34m[2024-07-01 17:58:45.816]\x1b[39m \x1b[0;31m  ERROR\x1b[39m \x1b[0;36mziti/x.Y\x1b[39m: \x1b[0;96m{a=[1]} \x1b[39mtext",
		format: format.Pfxlog.Name, level: event.LevelError, msg: "text", fn: "ziti/x.Y",
		time: "2024-07-01T17:58:45.816Z", clock: event.ClockLocal, fields: map[string]string{"a": "1"},
	},
	{
		name:   "hclog text with a key that clashes",
		text:   `2026-11-22T19:22:42.208Z [WARN]  failed to contact: server-id=ctrl3 time=500.408954ms`,
		format: format.Hclog.Name, level: event.LevelWarning, msg: "failed to contact", time: "2026-11-22T19:22:42.208Z", clock: event.ClockZoned,
		fields: map[string]string{"server-id": "ctrl3", "fields.time": "500.408954ms"},
	},
	{
		name:   "hclog text",
		text:   `2026-11-22T14:22:42.208-0500 [ERROR] raft: failed to appendEntries to: peer="{Voter ctrl2 tls:127.0.0.1:1}" backoff time=10ms error="dial tcp: connection refused"`,
		format: format.Hclog.Name, level: event.LevelError, msg: "failed to appendEntries to", time: "2026-11-22T19:22:42.208Z", clock: event.ClockZoned,
		fields: map[string]string{"@module": "raft", "peer": "{Voter ctrl2 tls:127.0.0.1:1}", "backoff time": "10ms", "error": "dial tcp: connection refused"},
	},
	{
		name:   "hclog text without a module",
		text:   `2026-11-22T19:22:42.208Z [INFO]  election won: term=2 tally=1`,
		format: format.Hclog.Name, level: event.LevelInfo, msg: "election won", time: "2026-11-22T19:22:42.208Z", clock: event.ClockZoned,
		fields: map[string]string{"term": "2", "tally": "1"},
	},
	{
		name:   "hclog JSON",
		text:   `{"@level":"warn","@message":"m","@module":"raft","@timestamp":"2026-11-22T19:22:42.208486Z","term":3}`,
		format: format.Hclog.Name, level: event.LevelWarning, msg: "m", time: "2026-11-22T19:22:42.208486Z", clock: event.ClockZoned,
		fields: map[string]string{"@module": "raft", "term": "3"},
	},
	{
		name:   "OpenZiti event",
		text:   `{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208486814Z","eventType":"state.has_leader","leaderId":"ctrl1"}`,
		format: FormatEvents, level: event.LevelInfo, msg: "cluster state.has_leader", time: "2026-11-22T19:22:42.208486814Z", clock: event.ClockZoned,
		fields: map[string]string{"namespace": "cluster", "event_src_id": "ctrl1", "timestamp": "2026-11-22T19:22:42.208486814Z", "eventType": "state.has_leader", "leaderId": "ctrl1"},
	},
	{
		name:   "logcat -v threadtime",
		text:   "11-22 19:32:10.476  7181  7205 W ziti-sdk:channel.c:31 on_close(): ch[2] lost (eof): retry in 3 s",
		format: format.Logcat.Name, level: event.LevelWarning, msg: "ch[2] lost (eof): retry in 3 s", fn: "on_close", file: "channel.c:31",
		time: "1970-11-22T19:32:10.476Z", clock: event.ClockDay, fields: map[string]string{"@module": "ziti-sdk"},
	},
	{
		name:   "logcat -v time, with another tag and a stack",
		text:   "11-22 19:32:10.476 E/ZitiModel( 7181): no tunnel\n11-22 19:32:10.476 E/ZitiModel( 7181): \tat a.Model.start(Model.kt:18)",
		format: format.Logcat.Name, level: event.LevelError, msg: "no tunnel\n\tat a.Model.start(Model.kt:18)",
		time: "1970-11-22T19:32:10.476Z", clock: event.ClockDay, fields: map[string]string{"@module": "ZitiModel"},
	},
	{
		name:   "logcat with year, zone and user, and a whole line behind the tag",
		text:   "2026-11-22 19:32:10.476123 +0100 10140  7181  7205 I stdout  : [       10.220]   ERROR tlsuv:engine.c:17 read_cb() no answer",
		format: format.Logcat.Name, level: event.LevelError, msg: "no answer", fn: "read_cb", file: "engine.c:17",
		time: "2026-11-22T18:32:10.476123Z", clock: event.ClockZoned, fields: map[string]string{"@module": "tlsuv"},
	},
	{
		name:   "Go's standard logger with slog",
		text:   `2026/11/22 19:47:19 ERROR auth request oidc_error.parent="auth request is missing redirect_uri" oidc_error.type=server_error`,
		format: format.Golog.Name, level: event.LevelError, msg: "auth request", time: "2026-11-22T19:47:19Z", clock: event.ClockLocal,
		fields: map[string]string{"oidc_error.parent": "auth request is missing redirect_uri", "oidc_error.type": "server_error"},
	},
	{
		name:   "Go's standard logger with a name of its own",
		text:   "RESTY 2026/11/22 19:47:19 ERROR read /home/ada: is a directory, Attempt 1",
		format: format.Golog.Name, level: event.LevelError, msg: "read /home/ada: is a directory, Attempt 1", time: "2026-11-22T19:47:19Z", clock: event.ClockLocal,
	},
	{
		name: "panic",
		text: "panic: listen tcp 127.0.3.1:6262: bind: address already in use\n\ngoroutine 1 [running]:\n" +
			"github.com/openziti/ziti/controller.(*Controller).Run(0x15f006b64000)\n\tgithub.com/openziti/ziti/controller/controller.go:380 +0xf58\n" +
			"main.main()\n\tgithub.com/openziti/ziti/ziti/main.go:53 +0xf\n\ngoroutine 2 [select]:\nother.fn()\n\tx.go:1\nexit status 2",
		level: event.LevelPanic, msg: "panic: listen tcp 127.0.3.1:6262: bind: address already in use",
		fields: map[string]string{"frames": "github.com/openziti/ziti/controller.(*Controller).Run\nmain.main"},
	},
}

func TestRead_EachFormat(t *testing.T) {
	for _, c := range formatCases {
		t.Run(c.name, func(t *testing.T) {
			for _, end := range []string{"", "\n", "\r\n"} {
				events, summary := readText(t, strings.ReplaceAll(c.text, "\n", "\r\n")+end, Options{})
				if len(events) != 1 || summary.Unparsed != 0 || summary.Events != 1 {
					t.Fatalf("%d events, summary %+v", len(events), summary)
				}
				e := events[0]
				lines := strings.Count(c.text, "\n") + 1
				msg := strings.ReplaceAll(e.Msg, "\r", "")
				if e.Level != c.level || msg != c.msg || e.Func != c.fn || e.File != c.file || e.Line != 1 || e.Lines != lines || e.Torn {
					t.Errorf("got %+v", e)
				}
				if got := e.Time.Format(testTimeLayout); c.time != "" && got != c.time || e.Clock != c.clock {
					t.Errorf("time %s %d, want %s %d", got, e.Clock, c.time, c.clock)
				}
				got := fieldsOf(e)
				delete(got, "stack")
				if !maps.Equal(got, c.fields) {
					t.Errorf("fields %q, want %q", got, c.fields)
				}
				if summary.Format != c.format || summary.Wrapper != "" {
					t.Errorf("format %q wrapper %q", summary.Format, summary.Wrapper)
				}
			}
		})
	}
}

// Package format must detect each record, also behind a collector's prefix, as redaction requires. Warnings must be
// recognized by mayBeWarning.
func TestFormat_DetectsEachCase(t *testing.T) {
	known := map[*format.Format]bool{
		&format.APIError:     true, // covered by TestRead_APIErrorResponse
		&format.CommandReply: true, // covered by TestRead_CommandReply
		&format.NodeCrash:    true, // has no timestamp; covered by TestNodeCrash_IsOneRecordInEachWrapper
	}
	for _, c := range formatCases {
		line, _, _ := strings.Cut(c.text, "\n")
		f, h := format.Detect(line)
		if f == nil {
			continue // JSON or a crash dump, which package format does not handle
		}
		known[f] = true
		const front = "Nov 22 19:32:09 box ziti[71]: "
		if at, in := format.FindRecord(front + line); f.IsUnambiguous(h) && (at != len(front) || in != h) {
			t.Errorf("%s: found at %d of a collector's line, with the head %+v", c.name, at, in)
		}
		if f.Name != c.format || h.Level >= event.LevelWarning && !mayBeWarning([]byte(front+line)) {
			t.Errorf("%s: wrong format (%s), or its warning was not recognized", c.name, f.Name)
		}
	}
	for _, f := range format.All {
		if !known[f] {
			t.Errorf("no case is %s", f.Name)
		}
	}
}

// An API error is read on its own, as curl prints it, and after a CLI's message, on one line or several.
func TestRead_APIErrorResponse(t *testing.T) {
	const answer = `{"error":{"causeMessage":"no leader","code":"UNHANDLED","message":"it failed","requestId":"ZKbeZ8mnE"},"meta":{"apiVersion":"0.0.1"}}`
	const command = "$ ziti edge list services\nerror: error listing https://ctrl1:1280/services in Ziti Edge Controller. Status code: 500, Server returned: "
	var indented bytes.Buffer
	if err := json.Indent(&indented, []byte(answer), "", "    "); err != nil {
		t.Fatal(err)
	}
	script := strings.NewReplacer(`":`, `": `, `",`, `", `).Replace(answer) // as Python prints it
	for text, line := range map[string]int{answer: 1, script: 1, command + answer: 2, command + script: 2, command + indented.String() + "\n$ ": 3} {
		events, _ := readText(t, text+"\n", Options{})
		if len(events) != 1 || events[0].Msg != "it failed" || events[0].Level != event.LevelError || fieldsOf(events[0])["error"] != "no leader" ||
			events[0].Line != line || events[0].Stream != "" {
			t.Errorf("%s\n%+v", text, events)
		}
	}
}

func TestRead_LineCounts(t *testing.T) {
	rec := `{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`
	tests := map[string]struct {
		text                                string
		events, more, blank, bad, tornCount int
	}{
		"an object with none of the keys":      {rec + "\n{\"a\":1}\n" + rec, 2, 0, 0, 1, 0},
		"text after JSON is unparsed":          {rec + "\nStarted ziti\n" + rec, 2, 0, 0, 1, 0},
		"text after a text record continues":   {"[71611.250]    INFO a.b: m\n}\n\n}\n" + rec, 2, 2, 1, 0, 0},
		"a blank line in a dump belongs to it": {"panic: x\n\ngoroutine 1 [running]:\nmain.main()\n" + rec, 2, 3, 0, 0, 0},
		"two crashes in a row are two":         {"panic: x\n\ngoroutine 1 [running]:\nmain.main()\npanic: y\n" + rec, 3, 3, 0, 0, 0},
		"broken JSON in the middle":            {rec + "\n{\"level\":\"info\",\"ms\n" + rec, 2, 0, 0, 1, 0},
		"a torn first and last line":           {rec[20:] + "\n" + rec + "\n" + rec[:30], 3, 0, 0, 0, 2},
		"only blank lines":                     {"\n\r\n \n", 0, 0, 3, 0, 0},
		"nothing":                              {"", 0, 0, 0, 0, 0},
		"a byte order mark":                    {"\xef\xbb\xbf" + rec + "\n", 1, 0, 0, 0, 0},
		"leading NULs":                         {strings.Repeat("\x00", 9000) + rec + "\n", 1, 0, 0, 0, 0},
		"NUL inside":                           {rec + "\n" + `{"level":"info","msg":"` + "\x00\xff" + `","time":"2026-11-22T19:19:36.376Z"}` + "\n" + rec, 3, 0, 0, 0, 0},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			events, summary := readText(t, c.text, Options{})

			tornCount := 0
			for _, e := range events {
				if e.Torn {
					tornCount++
				}
			}
			if summary.Events != c.events || summary.Continuation != c.more || summary.Blank != c.blank || summary.Unparsed != c.bad || tornCount != c.tornCount || len(events) != c.events {
				t.Errorf("%d events, %d torn, summary %+v", len(events), tornCount, summary)
			}
		})
	}
}

func TestRead_TruncatesLongLines(t *testing.T) {
	long := `{"level":"error","msg":"m","x":"` + strings.Repeat("x", 700_000) + `","time":"2026-11-22T19:19:36.376Z"}`
	rec := `{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`
	for _, limit := range []int{100, 300_000, 1 << 20} {
		events, summary := readText(t, rec+"\n"+long+"\n"+rec+"\n"+long, Options{Limits: Limits{Line: limit}})
		cut := max(0, len(long)-limit)
		if len(events) != 4 || summary.CutBytes != int64(2*cut) || events[1].Cut != cut || events[1].Level != event.LevelError || len(events[1].Text) != len(long)-cut {
			t.Errorf("limit %d: %d events, cut %d, summary %+v", limit, len(events), events[1].Cut, summary)
		}
	}
}

func TestRead_LeadingNULs(t *testing.T) {
	rec := `{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`
	for _, hole := range []int{1, 99, 100, 101, 300_000, 3 << 20} {
		for _, limit := range []int{len(rec) - 1, len(rec), 100, 1 << 20} {
			before := strings.Repeat(rec+"\n", 200)
			text := before + strings.Repeat("\x00", hole) + rec + "\n" + strings.Repeat("\x00", hole)
			events, summary := readText(t, text, Options{Limits: Limits{Line: limit}})
			cut := max(0, len(rec)-limit)
			if len(events) != 201 || summary.Lines != 202 || summary.Blank != 1 || summary.CutBytes != int64(201*cut) || events[200].Text != rec[:len(rec)-cut] {
				t.Errorf("%d NULs, limit %d: %d events, summary %+v", hole, limit, len(events), summary)
			}
			n := 0
			l := NewLiveReader("a.log", Options{Limits: Limits{Line: limit}}, func(*event.Event) { n++ })
			for p := text; p != ""; p = p[min(len(p), 77):] {
				if _, err := l.Write([]byte(p[:min(len(p), 77)])); err != nil {
					t.Fatal(err)
				}
			}
			if src := l.End(); n != 201 || src.Lines != 202 || src.Blank != 1 || src.CutBytes != int64(201*cut) {
				t.Errorf("live, %d NULs, limit %d: %d events, summary %+v", hole, limit, n, src)
			}
		}
	}
}

func TestRead_NULsAfterTornLine(t *testing.T) {
	rec := `{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`
	for _, hole := range []int{16, 4096, 3 << 20} {
		text := rec + "\n" + rec[:30] + strings.Repeat("\x00", hole) + rec + "\n" + rec + "\n"
		events, summary := readText(t, text, Options{})
		if len(events) != 3 || events[1].Text != rec || events[2].Line != 3 || summary.Unparsed > 0 {
			t.Errorf("%d NULs: %d events, summary %+v", hole, len(events), summary)
		}

		n := 0
		l := NewLiveReader("a.log", Options{}, func(*event.Event) { n++ })
		for p := range slices.Chunk([]byte(text), 5000) {
			if _, err := l.Write(p); err != nil {
				t.Fatal(err)
			}
		}
		if src := l.End(); n != 3 || src.Unparsed > 0 {
			t.Errorf("live, %d NULs: %d events, summary %+v", hole, n, src)
		}
	}
}

func TestStreamClock_RelativeTimestamps(t *testing.T) {
	lines := func(s ...string) string { return strings.Join(s, "\n") }
	for name, c := range map[string]struct{ text, last string }{
		"past midnight":               {lines("[86399.900]    INFO a.b: m", "[   0.100]    INFO a.b: m"), "1970-01-02T00:00:00.1Z"},
		"a new process":               {lines("[   0.900]    INFO a.b: m", "[ 812.400]    INFO a.b: m", "[   0.003]    INFO a.b: m", "[   1.003]    INFO a.b: m"), "1970-01-01T00:13:33.4Z"},
		"a date from a record before": {lines("[2024-07-01 23:58:45.816]    INFO a.b: m", "[86399.000]    INFO a.b: m", "[   1.000]    INFO a.b: m"), "2024-07-02T00:00:01Z"},
		"a panic has the time before": {lines(`{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}`, "panic: x"), "2026-11-22T19:19:36.376Z"},
	} {
		t.Run(name, func(t *testing.T) {
			events, _ := readText(t, c.text, Options{})
			if got := events[len(events)-1].Time.Format(testTimeLayout); got != c.last {
				t.Errorf("got %s, want %s", got, c.last)
			}
		})
	}
}

func TestSilence_BypassesFilterAndIsNoGap(t *testing.T) {
	var b strings.Builder
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i := range 100 {
		switch i {
		case 50:
			at = at.Add(12*time.Minute + 3*time.Second)
		case 80:
			at = at.Add(-2 * time.Hour)
		}
		at = at.Add(time.Second)
		b.WriteString(`{"level":"info","msg":"m","time":"` + at.Format("2006-01-02T15:04:05.000Z") + "\"}\n")
	}
	events, summary := readText(t, b.String(), Options{Filter: func(_ []byte, marks []event.Mark) []event.Mark { return marks }})
	if len(events) != 1 || events[0].Silence != 12*time.Minute+4*time.Second || events[0].Line != 51 {
		t.Errorf("events %+v", events)
	}
	if len(summary.Gaps) != 0 || len(summary.Streams) != 2 {
		t.Errorf("gaps %+v in %d streams", summary.Gaps, len(summary.Streams))
	}
}

// A relative timestamp that resolves to the past, between two dated records, must not create a silence or hide a real
// one.
func TestSilence_IgnoresForeignRelativeTimestamps(t *testing.T) {
	dated := func(at string) string { return `{"level":"info","msg":"m","time":"2026-11-22T` + at + `Z"}` + "\n" }
	const seconds = "[1307.650]    INFO ziti/controller/network.(*Network).Run: {routerId=[abc]} started\n"
	for name, c := range map[string]struct {
		text string
		want time.Duration
	}{
		"a line of seconds between":           {dated("10:46:31.431") + seconds + dated("10:46:31.451"), 0},
		"two of them":                         {dated("10:46:31.431") + seconds + seconds + dated("10:46:31.451"), 0},
		"and a silence":                       {dated("10:46:31.431") + seconds + dated("10:46:41.431"), 10 * time.Second},
		"backward jump, then silence":         {dated("10:46:31.431") + dated("09:46:31.451") + dated("09:46:41.451"), 10 * time.Second},
		"seconds that continue from the date": {dated("00:21:40.000") + seconds + dated("00:21:57.650"), 10 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			events, _ := readText(t, c.text, Options{})
			if got := events[len(events)-1].Silence; got != c.want {
				t.Errorf("a silence of %s, want %s", got, c.want)
			}
		})
	}
	// The record before the relative timestamp is skipped by the filter, but its time still counts.
	text := dated("10:46:31.000") + dated("10:46:31.999") + seconds + dated("10:46:34.500")
	if events, _ := readText(t, text, Options{Filter: func(_ []byte, marks []event.Mark) []event.Mark { return marks }}); len(events) != 0 {
		t.Errorf("a pause of 2.5s was reported as a silence: %+v", events)
	}
}

func TestRead_CommandReply(t *testing.T) {
	for _, text := range []string{
		`{"Success":false,"Error":"ip dump failed","Code":500}`,
		"$ ziti-edge-tunnel refresh\n{\n  \"Success\": false,\n  \"Error\": \"ip dump failed\",\n  \"Code\": 500\n}",
	} {
		events, _ := readText(t, text+"\n", Options{})
		if len(events) != 1 || events[0].Msg != "ip dump failed" || events[0].Program != "edge-tunnel" {
			t.Errorf("%s: %+v", text, events)
		}
	}
}
