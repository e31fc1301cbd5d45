package parser

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Lines from systemd, Docker or a shell are emitted if they concern an OpenZiti program, and not otherwise.
func TestUnstructured_EmitsRelevantLines(t *testing.T) {
	text := "Nov 22 19:32:09 gw-east ziti[701]: " + strings.TrimSpace(oneRecord) + "\n" +
		"Nov 22 19:32:10 gw-east systemd[1]: ziti-controller.service: Main process exited, code=killed, status=9/KILL\n" +
		"Nov 22 19:32:10 gw-east systemd[1]: nginx.service: Main process exited, code=killed, status=9/KILL\n" +
		"Nov 22 19:32:11 gw-east systemd-journald[3]: Suppressed 17 messages from ziti-controller.service\n" +
		"container gw-east exited with code 137\n" +
		"Nov 22 19:32:12 gw-east ziti[702]: cp: cannot stat '/etc/x'\n" +
		"Nov 22 19:32:12 gw-east ziti[701]: " + strings.TrimSpace(oneRecord) + "\n"
	events, src := readText(t, text, Options{IncludeUnstructured: true})
	var said []string
	for _, e := range events {
		said = append(said, fmt.Sprint(diagnosis.StreamHost(e.Stream), " ", e.Msg[:strings.IndexByte(e.Msg+" ", ' ')], " ", e.Loose))
	}
	want := "gw-east m false, gw-east ziti-controller.service: true, gw-east Suppressed true,  container true, gw-east cp: true, gw-east m false"
	if got := strings.Join(said, ", "); got != want {
		t.Errorf("got %s", got)
	}
	if src.Events != 2 || src.Continuation != 2 || src.Unparsed != 2 || src.Ignored != 1 || len(src.Gaps) != 1 || !strings.Contains(src.Gaps[0].Reason, "17 lines") {
		t.Errorf("%+v", src)
	}
}

// Lines that mention an OpenZiti program are emitted even past the limit.
func TestUnstructured_CountIsBounded(t *testing.T) {
	events, _ := readText(t, strings.Repeat("GET /\n", maxUnstructuredLines+50)+"ziti: not found\n", Options{IncludeUnstructured: true})
	if n := len(events); n != maxUnstructuredLines+1 || events[n-1].Msg != "ziti: not found" {
		t.Errorf("%d events", n)
	}
}

// The timestamp that docker logs -t adds is not part of the message.
func TestUnstructured_StripsLeadingTimestamp(t *testing.T) {
	events, _ := readText(t, "2026-11-22T19:32:08.417266262Z waiting for https://\n", Options{IncludeUnstructured: true})
	if len(events) != 1 || events[0].Text != "waiting for https://" || events[0].Time.Second() != 8 {
		t.Errorf("%+v", events)
	}
}
