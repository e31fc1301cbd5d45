package summary

import (
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/base/textutil"
)

func FuzzMessage(f *testing.F) {
	fuzzseed.Add(f, `{"msg":"a","error":"b","n":1}`)
	fuzzseed.Add(f, `time="2026-11-22T19:54:49Z" level=info msg="election \"won\"" tally=1 x`)
	fuzzseed.Add(f, "[71611.203] WARNING ziti/run: starting")
	f.Fuzz(func(t *testing.T, s string) {
		for _, l := range textutil.Wrap(textutil.Escape(ReadableMessage(s)), 20) {
			if textutil.Width(l) > 20 {
				t.Errorf("%q is %d wide", l, textutil.Width(l))
			}
		}
	})
}

func TestMessage(t *testing.T) {
	for _, c := range []struct{ name, in, want string }{
		{"JSON of logrus", `{"file":"a.go:1","func":"f","level":"info","msg":"election won","tally":1,"term":2,"time":"2026-11-22T19:32:10.970Z"}`, "election won (tally=1, term=2)"},
		{"slog's text", `time=2026-11-22T19:32:10.970Z level=info msg="peer connected" file=a.go:1 func=f peerId=ctrl2`, "peer connected (peerId=ctrl2)"},
		{"message and error", `{"level":"error","msg":"failed to heartbeat to","error":"dial tcp: connection refused","peer":"tls:127.0.2.2:6262"}`, "failed to heartbeat to: dial tcp: connection refused (peer=tls:127.0.2.2:6262)"},
		{"error repeated in the message", `{"msg":"no leader: EOF","error":"EOF"}`, "no leader: EOF"},
		{"logrus text", `time="2026-11-22T19:54:49Z" level=info msg="said \"hi\"" func=a.b file="a.go:1" nodeId=ctrl1`, `said "hi" (nodeId=ctrl1)`},
		{"pfxlog", "[71611.203] WARNING ziti/controller.run: [edge.api] defaulted to 30m0s", "[edge.api] defaulted to 30m0s"},
		{"pfxlog in color", "\x1b[33m[   1.203] WARNING\x1b[0m ziti/controller.run: defaulted", "defaulted"},
		{"hclog", "2026-11-22T19:32:10.401Z [WARN]  raft: heartbeat timeout reached", "heartbeat timeout reached"},
		{"pfxlog with date and fields", "[2026-11-22 19:32:10.401]   ERROR ziti/tunnel.DialAndRun: {error=[i/o timeout] service=[billing]} tunnel failed", "tunnel failed: i/o timeout (service=billing)"},
		{"the Windows service", "[2026-11-22T19:32:10.401Z]  WARN\tZitiUpdateService.UpdateService\tstopping it\t", "stopping it"},
		{"logcat", "11-22 19:32:10.476  7181  7205 W ziti-sdk:channel.c:31 on_close(): ch[2] lost", "ch[2] lost"},
		{"logcat by time", "11-22 19:32:10.476 W/ziti-sdk:channel.c:31 on_close()( 7181): ch[2] lost", "ch[2] lost"},
		{"a panic", "panic: yaml: line 3: bad\n\ngoroutine 1 [running]:", "panic: yaml: line 3: bad"},
		{"truncated JSON is unchanged", `{"msg":"a`, `{"msg":"a`},
		{"JSON without a message is unchanged", `{"a":1}`, `{"a":1}`},
		{"a plain line", "something else", "something else"},
		{"nothing", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := ReadableMessage(c.in); got != c.want {
				t.Errorf("Message(%q)\n got %q\nwant %q", c.in, got, c.want)
			}
		})
	}
}
