package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func dockerLine(text string) string {
	return `{"log":` + quoteJSON(text) + `,"stream":"stderr","time":"2026-11-22T19:34:25.178123456Z"}` + "\n"
}

func TestDocker_JoinsFullSizeFragments(t *testing.T) {
	msg := strings.Repeat("x", 2*dockerFragmentBytes)
	line := `{"level":"error","msg":"` + msg + `","time":"2026-11-22T19:34:25.178Z"}` + "\n"
	var input string
	for fragment := range slices.Chunk([]byte(line), dockerFragmentBytes) {
		input += dockerLine(string(fragment))
	}
	events, src := readText(t, input, Options{})
	if len(events) != 1 || events[0].Msg != msg || len(src.Lost) != 0 {
		t.Errorf("got %d events, lost %q; want the whole record", len(events), src.Lost)
	}
	if _, src = readText(t, dockerLine(line[:dockerFragmentBytes]), Options{}); !slices.Contains(src.Lost, IncompleteLine) {
		t.Errorf("lost = %q, want the incomplete line to be reported", src.Lost)
	}
}

func TestEnvelope_RecordThatQuotesStaysARecord(t *testing.T) {
	const inner = `[70329.476]   ERROR ziti/router.run: inner`
	for _, line := range []string{
		`{"level":"error","msg":"panic: send on closed channel","time":"2026-11-22T19:34:25.178Z"}`,
		`{"error":"` + inner + `","level":"error","msg":"child failed","time":"2026-11-22T19:34:25.178Z"}`,
		`time="2026-11-22T19:34:25Z" level=error msg="` + inner + `" func=main.run`,
		`pod-0 ziti [70329.476]   ERROR ziti/router.run: child said "panic: no such file"`,
	} {
		events, src := readText(t, line+"\n", Options{})
		if len(events) != 1 || events[0].Level != event.LevelError || src.Wrapper == "quoted" {
			t.Errorf("%s: got %+v in wrapper %q", line, events, src.Wrapper)
		}
	}
}

func TestEnvelope_RelayedLinesAndMarkup(t *testing.T) {
	const record = `[70329.476]    INFO ziti/router.run: started`
	for name, form := range map[string]string{
		"Go logger":     "2026/11/22 19:32:09 INFO %s",
		"hclog":         "2026-11-22T19:32:09.476Z [INFO]  task: %s",
		"with a caller": `{"func":"main.pipe","level":"info","msg":%q,"time":"2026-11-22T19:32:09.476Z"}`,
		"XML":           "<Event><Data>%s</Data></Event>",
		"table":         "| 17 | %s |",
		"Python bytes":  "b'%s'",
		"diff":          "+%s",
	} {
		input := fmt.Sprintf(form+"\n"+form+"\n", record, "panic: send on closed channel")
		events, _ := readText(t, input, Options{})
		if len(events) != 2 || events[0].Msg != "started" || events[1].Msg != "panic: send on closed channel" ||
			events[1].Level != event.LevelPanic {
			t.Errorf("%s: got %+v", name, events)
		}
	}
}

func TestDocument_ReassemblesASplitRecord(t *testing.T) {
	const line = `{"timestamp":"2026-11-22T19:34:25.178Z","severity_text":"ERROR","body":"no quorum",` +
		`"attributes":{"func":"raft.run","term":2}}`
	events, _ := readText(t, line+"\n", Options{})
	if len(events) != 1 || events[0].Msg != "no quorum" || events[0].Level != event.LevelError ||
		!slices.Contains(events[0].Fields, event.Field{Key: "term", Value: "2"}) {
		t.Errorf("got %+v", events)
	}
}

func TestPrefix_NothingLeftAfterUnquoting(t *testing.T) {
	for _, line := range []string{`x "{""`, `x "{""level"":""info`, `<a>"{</a>`} {
		if events, src := readText(t, line+"\n", Options{}); len(events) != 0 || src.Unparsed != 1 {
			t.Errorf("%s: got %+v, %d unparsed", line, events, src.Unparsed)
		}
	}
}

func TestLayers_OtherProgramsLinesAreNotCut(t *testing.T) {
	const input = `Nov 22 20:19:36 host1 start.sh[7]: ctrl: {"level":"info","msg":"up","time":"2026-11-22T20:19:36.178Z"}
Nov 22 20:19:37 host1 systemd[1]: ziti-controller.service: Failed with result 'exit-code'.
`
	events, _ := readText(t, input, Options{IncludeUnstructured: true})
	if len(events) != 2 || events[0].Msg != "up" || !strings.HasPrefix(events[1].Msg, "ziti-controller.service: ") {
		t.Errorf("got %+v", events)
	}
}

func TestJSON_RenamedKeys(t *testing.T) {
	const line = `{"@timestamp":"2026-11-22T19:34:25.178Z","log.level":"error","message":"no quorum","func":"raft.run"}`
	events, _ := readText(t, line+"\n", Options{})
	if len(events) != 1 || events[0].Msg != "no quorum" || events[0].Level != event.LevelError || events[0].Time.IsZero() {
		t.Errorf("got %+v", events)
	}
}

func TestText_TimestampIsOptional(t *testing.T) {
	for line, want := range map[string]string{
		`  ERROR ziti/controller/raft.(*BoltDbFsm).Apply: {index=[3]} cannot apply`: "cannot apply",
		`WARNING ziti/router/xgress.run [ch{edge}]: no route`:                       "no route",
		`WARN ziti-sdk:ziti.c:1712 version_cb() no version`:                         "no version",
		`level=error msg="no quorum" term=2`:                                        "no quorum",
		`[WARN]  raft: failed to contact: server-id=ctrl3`:                          "failed to contact",
		`ERROR something else went wrong`:                                           "",
		`ERROR db.example.org:5432 is down`:                                         "",
		`[ERROR] Failed to execute goal`:                                            "",
	} {
		events, _ := readText(t, line+"\n", Options{})
		got := ""
		if len(events) == 1 && events[0].Level >= event.LevelWarning {
			got = events[0].Msg
		}
		if got != want {
			t.Errorf("%s: message = %q, want %q", line, got, want)
		}
	}
}
