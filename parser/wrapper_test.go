package parser

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// wrapperCase is a function that wraps a line, with the wrapper and stream names that the parser should report.
type wrapperCase struct {
	name, wrapper, stream string
	zoned                 bool // the wrapper's time has a zone
	text                  bool // the payload appears verbatim in the raw line
	wrap                  func(line string) string
}

const wrapTime = "2026-11-22T20:19:36"

var wrapperCases = []wrapperCase{
	{"none", "", "", false, true, func(s string) string { return s + "\n" }},
	{"journald short", "journald-short", "host1", false, true, func(s string) string { return "Nov 22 20:19:36 host1 ziti[123]: " + s + "\n" }},
	{"journald short-iso", "journald-iso", "host1", true, true, func(s string) string { return wrapTime + "+0000 host1 ziti[123]: " + s + "\n" }},
	{"journald short-iso-precise", "journald-iso", "host1", true, true, func(s string) string { return wrapTime + ".376123+00:00 host1 ziti[123]: " + s + "\n" }},
	{"journald short-full", "journald-iso", "host1", true, true, func(s string) string { return "Sun 2026-11-22 20:19:36 UTC host1 ziti[123]: " + s + "\n" }},
	{"journald json", "journald-json", "host1", true, true, func(s string) string {
		return `{"_HOSTNAME":"host1","_PID":"7","MESSAGE":` + quoteJSON(s) + `,"__REALTIME_TIMESTAMP":"1795378776376123","SYSLOG_IDENTIFIER":"ziti"}` + "\n"
	}},
	{"journald json of a container, as numbers", "journald-json", "box1", true, false, func(s string) string {
		numbers := strings.Join(strings.Fields(strings.Trim(fmt.Sprint([]byte(s)), "[]")), ",")
		return `{"MESSAGE":[` + numbers + `],"_HOSTNAME":"host1","CONTAINER_NAME":"box1","__REALTIME_TIMESTAMP":"1795378776376123"}` + "\n"
	}},
	{"journald export", "journald-export", "host1", true, true, func(s string) string {
		return "__CURSOR=s=1\n__REALTIME_TIMESTAMP=1795378776376123\n_HOSTNAME=host1\nMESSAGE=" + s + "\n_PID=7\n\n"
	}},
	{"journald export, binary", "journald-export", "host1", true, true, func(s string) string {
		n := binary.LittleEndian.AppendUint64(nil, uint64(len(s)))
		return "__CURSOR=s=1\n__REALTIME_TIMESTAMP=1795378776376123\n_HOSTNAME=host1\nMESSAGE\n" + string(n) + s + "\n_PID=7\n\n"
	}},
	{"docker json-file", "docker-json", "", true, true, func(s string) string {
		return `{"log":` + quoteJSON(s+"\n") + `,"stream":"stderr","time":"` + wrapTime + `.376123456Z"}` + "\n"
	}},
	{"docker json-file without newlines", "docker-json", "", true, true, func(s string) string {
		return `{"log":` + quoteJSON(s) + `,"stream":"stderr","time":"` + wrapTime + `.376123456Z"}` + "\n"
	}},
	{"rsyslog JSON", "quoted", "host1", true, false, func(s string) string {
		return `{"timereported":"` + wrapTime + `.376Z","hostname":"host1","severity":"info","msg":` + quoteJSON(" "+s) + "}\n"
	}},
	{"a shipper's own record", "quoted", "host1", true, false, func(s string) string {
		return `{"host":"host1","level":"info","line":` + quoteJSON(s) + `,"msg":"output","time":"` + wrapTime + `.376Z"}` + "\n"
	}},
	{"logfmt", "quoted", "host1", true, false, func(s string) string {
		return `time="` + wrapTime + `.376Z" level=info msg=` + strconv.Quote(s) + " host=host1\n"
	}},
	{"Python dict", "quoted", "host1", true, false, func(s string) string {
		s = strings.NewReplacer(`\`, `\\`, "'", `\'`, "\t", `\t`).Replace(s)
		return `{'time': '` + wrapTime + `.376Z', 'message': '` + s + `', 'host': {'name': 'host1'}}` + "\n"
	}},
	{"CRI in a store's document", "quoted", "ziti-0", true, false, func(s string) string {
		return `{"labels":{"pod":"ziti-0"},"line":` + quoteJSON(wrapTime+".376123456Z stderr F "+s) + "}\n"
	}},
	{"syslog in a document in a queue", "quoted", "host1", true, false, func(s string) string {
		document := `{"host":"relay","message":` + quoteJSON(wrapTime+".376123+00:00 host1 ziti[123]: "+s) + "}"
		return "topic=logs value=" + strconv.Quote(document) + "\n"
	}},
	{"compose in the journal", "journald-iso", "ctrl1-1", true, false, func(s string) string {
		return wrapTime + ".376123+00:00 host1 docker-compose[123]: ctrl1-1  | " + s + "\n"
	}},
	{"compose", "compose", "ctrl1-1", false, true, func(s string) string { return "ctrl1-1  | " + s + "\n" }},
	{"compose with colors and time", "compose", "ctrl1", true, true, func(s string) string {
		return "\x1b[36mctrl1  |\x1b[0m " + wrapTime + ".376123456Z " + s + "\n"
	}},
	{"compose on a terminal", "compose", "ctrl1-1", false, true, func(s string) string { return "\x1b[36mctrl1-1  | \x1b[0m" + s + "\n" }},
	{"docker's file in journald json", "journald-json", "host1", true, false, func(s string) string {
		inner := `{"log":` + quoteJSON(s+"\n") + `,"stream":"stderr","time":"` + wrapTime + `.376123456Z"}`
		return `{"_HOSTNAME":"host1","MESSAGE":` + quoteJSON(inner) + `,"__REALTIME_TIMESTAMP":"1795378776376123","SYSLOG_IDENTIFIER":"docker"}` + "\n"
	}},
	{"docker's file in syslog", "syslog-5424", "host1", true, false, func(s string) string {
		return "<14>1 " + wrapTime + ".376123Z host1 docker 7 - - {\"log\":" + quoteJSON(s+"\n") + `,"stream":"stderr","time":"` + wrapTime + `.376123456Z"}` + "\n"
	}},
	{"cri", "cri", "", true, true, func(s string) string { return wrapTime + ".376123456Z stderr F " + s + "\n" }},
	{"cri, in fragments", "cri", "", true, false, func(s string) string {
		return wrapTime + ".376123456Z stderr P " + s[:len(s)/2] + "\n" + wrapTime + ".376123456Z stderr F " + s[len(s)/2:] + "\n"
	}},
	{"kubectl --prefix", "kubectl", "ziti-0", false, true, func(s string) string { return "[pod/ziti-0/ctrl] " + s + "\n" }},
	{"kubectl --prefix --timestamps", "kubectl", "ziti-0", true, true, func(s string) string {
		return "[pod/ziti-0/ctrl] " + wrapTime + ".376123456Z " + s + "\n"
	}},
	{"kubectl --timestamps", "kubectl", "", true, true, func(s string) string { return wrapTime + ".376123456Z " + s + "\n" }},
	{"a store's document", "document", "host1", true, false, func(s string) string {
		return `{"_msg":` + quoteJSON(s) + `,"_time":"` + wrapTime + `.376Z","node":"host1","level":"info"}` + "\n"
	}},
	{"a document in a document", "document", "ziti-0", true, false, func(s string) string {
		return `{"_index":"x","_source":{"host":{"name":"worker"},"message":` + quoteJSON(s+"\n") + `,"kubernetes":{"pod":{"name":"ziti-0"}},"@timestamp":"` + wrapTime + `.376Z"}}` + "\n"
	}},
	{"lists of fields", "document", "host1", true, false, func(s string) string {
		return `{"fields":{"@timestamp":["` + wrapTime + `.376Z"],"message":[` + quoteJSON(s) + `],"host.name":["host1"]},"_id":"1"}` + "\n"
	}},
	{"record as a nested object", "document", "ziti-0", true, false, func(s string) string {
		payload := `"textPayload":` + quoteJSON(s)
		if json.Valid([]byte(s)) {
			payload = `"jsonPayload": ` + s
		}
		return `{"insertId":"1",` + payload + `,"resource":{"labels":{"pod_name":"ziti-0","container_name":"c"}},"severity":"INFO","timestamp":"` + wrapTime + `.376123456Z"}` + "\n"
	}},
	{"docker's line with the pod", "document", "ziti-0", true, false, func(s string) string {
		return `{"log":` + quoteJSON(s+"\n") + `,"kubernetes":{"pod_name":"ziti-0"},"time":"` + wrapTime + `.376Z"}` + "\n"
	}},
	{"stern", "stern", "ziti-0", false, true, func(s string) string { return "ziti-0 ctrl " + s + "\n" }},
	{"stern of all namespaces, with times", "stern", "ziti-0", true, true, func(s string) string {
		return "ziti ziti-0 ctrl " + wrapTime + ".376123456Z " + s + "\n"
	}},
	{"pdsh", "named", "host1", false, true, func(s string) string { return "host1: " + s + "\n" }},
	{"grep -n", "named", "logs/host1.log", false, true, func(s string) string { return "logs/host1.log:17:" + s + "\n" }},
	{"logcli", "prefix", "ziti-0", true, true, func(s string) string { return wrapTime + `Z {container="c", pod="ziti-0"} ` + s + "\n" }},
	{"BusyBox", "prefix", "host1", false, true, func(s string) string { return "Nov 22 20:19:36 host1 daemon.info ziti[123]: " + s + "\n" }},
	{"a German journal", "prefix", "host1", false, true, func(s string) string { return "Dez 22 20:19:36 host1 ziti[123]: " + s + "\n" }},
	{"docker's labels", "prefix", "ctrl1", false, true, func(s string) string {
		return "com.docker.compose.project=p,com.docker.compose.service=ctrl1 " + s + "\n"
	}},
	{"quoted email", "prefix", "", false, true, func(s string) string { return "> " + s + "\n" }},
	{"GELF", "document", "box1", true, false, func(s string) string {
		return `{"version":"1.1","host":"host1","short_message":` + quoteJSON(s) + `,"timestamp":1795378776.376,"_container_name":"box1"}` + "\n"
	}},
	{"Open Telemetry", "document", "host1", true, false, func(s string) string {
		return `{"resourceLogs":[{"resource":{"attributes":[{"key":"host.name","value":{"stringValue":"host1"}}]},"scopeLogs":[{"logRecords":[{"timeUnixNano":"1795378776376000000","body":{"stringValue":` + quoteJSON(s) + `}}]}]}]}` + "\n"
	}},
	{"a journal's server-sent events", "prefix", "host1", true, false, func(s string) string {
		return `data: {"_HOSTNAME":"host1","_PID":"7","MESSAGE":` + quoteJSON(s) + `,"__REALTIME_TIMESTAMP":"1795378776376123","SYSLOG_IDENTIFIER":"ziti"}` + "\n"
	}},
	{"syslog 3164", "syslog-3164", "host1", false, true, func(s string) string { return "<13>Nov 22 20:19:36 host1 ziti[123]: " + s + "\n" }},
	{"syslog 5424", "syslog-5424", "host1", true, true, func(s string) string {
		return "<13>1 " + wrapTime + ".376Z host1 ziti 123 - [a@1 b=\"c]\"] \xef\xbb\xbf" + s + "\n"
	}},
}

// wrapAll wraps each line of a text.
func wrapAll(w wrapperCase, text string) string {
	var b strings.Builder
	for line := range strings.SplitSeq(text, "\n") {
		b.WriteString(w.wrap(line))
	}
	return b.String()
}

func TestUnwrap_EachFormatInEachWrapper(t *testing.T) {
	for _, w := range testscope.Sample(t, wrapperCases, 5) {
		for _, c := range formatCases {
			t.Run(w.name+"/"+c.name, func(t *testing.T) {
				plain, _ := readText(t, c.text+"\n", Options{})
				events, summary := readText(t, wrapAll(w, c.text+strings.Repeat("\n"+c.text, 2)), Options{})
				if len(events) != 3 || summary.Unparsed != 0 || summary.Wrapper != w.wrapper || summary.Format != c.format {
					t.Fatalf("%d events, summary %+v", len(events), summary)
				}
				e, p := events[0], plain[0]
				if strings.Contains(c.format, "events") {
					p.Stream = "ctrl1"
				} else if e.Stream != w.stream {
					t.Errorf("stream %q, want %q", e.Stream, w.stream)
				}
				e.Time, e.Clock, e.Lines, e.Stream, e.Source = p.Time, p.Clock, p.Lines, p.Stream, p.Source
				if !reflect.DeepEqual(e, p) {
					t.Errorf("wrapped %+v\nplain   %+v", e, p)
				}
			})
		}
	}
}

func TestUnwrap_WrapperSuppliesZone(t *testing.T) {
	const rec = `{"level":"info","msg":"m","time":"2026-11-22T15:19:36.376Z"}`
	for _, w := range wrapperCases {
		events, _ := readText(t, wrapAll(w, rec), Options{})
		want, clock := "2026-11-22T15:19:36.376Z", event.ClockLocal
		if w.zoned {
			want, clock = "2026-11-22T20:19:36.376Z", event.ClockZoned
		}
		if got := events[0].Time.Format(testTimeLayout); got != want || events[0].Clock != clock {
			t.Errorf("%s: %s %d, want %s %d", w.name, got, events[0].Clock, want, clock)
		}
	}
}

func TestDump_UsesWrapperTime(t *testing.T) {
	for _, w := range wrapperCases {
		events, _ := readText(t, wrapAll(w, "panic: x\n\ngoroutine 1 [running]:"), Options{})
		if w.zoned && (events[0].Clock != event.ClockZoned || events[0].Time.Format("15:04:05") != "20:19:36") {
			t.Errorf("%s: %v %d", w.name, events[0].Time, events[0].Clock)
		}
	}
}

func TestStreams_Interleaved(t *testing.T) {
	text := "a  | [71611.250]    INFO x.y: network = {\nb  | panic: boom\na  |   \"x\": 1\nb  | \nb  | goroutine 1 [running]:\na  | }\nb  | main.main()\n" +
		`a  | {"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}` + "\n"
	events, summary := readText(t, text, Options{})
	if len(events) != 3 || summary.Continuation != 5 || summary.Unparsed != 0 {
		t.Fatalf("summary %+v", summary)
	}
	if events[0].Msg != "network = {\n  \"x\": 1\n}" || events[0].Stream != "a" || events[2].Stream != "b" || fieldsOf(events[2])["frames"] != "main.main" {
		t.Errorf("events %+v", events)
	}
}

func TestContinuation_ExcludesOtherProcesses(t *testing.T) {
	text := "Nov 22 19:22:42 h ziti[1]: [71611.250]    INFO x.y: network = {\nNov 22 19:22:42 h systemd[1]: Started mail\nNov 22 19:22:42 h ziti[1]: }\n"
	events, summary := readText(t, text, Options{})
	if len(events) != 1 || summary.Ignored != 1 || events[0].Msg != "network = {\n}" || events[0].Lines != 2 {
		t.Errorf("%+v\n%+v", summary, events)
	}
}

func TestPrefix_UnknownPrefixBeforeJSON(t *testing.T) {
	events, summary := readText(t, "x\nNODE3> "+oneRecord+`k="`+oneRecord+"x\n", Options{})
	if len(events) != 1 || events[0].Msg != "m" || summary.Unparsed != 3 {
		t.Errorf("%+v\n%+v", summary, events)
	}
}

func TestStreams_EvictionLosesNoRecords(t *testing.T) {
	var b strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&b, "box%d  | [71611.250]    INFO x.y: network = {\n", i)
	}
	events, summary := readText(t, b.String(), Options{})
	if len(events) != 3000 || summary.Events != 3000 {
		t.Errorf("%d events, summary %+v", len(events), summary)
	}
}

// For every format, wrapper and level, all warnings must pass the filter.
func TestUnwrap_EveryWarningPassesFilter(t *testing.T) {
	var records []string
	for _, l := range []string{"trace", "debug", "info", "warning", "warn", "error", "fatal", "panic"} {
		upper := strings.ToUpper(l)
		pad := fmt.Sprintf("%7s", strings.Replace(upper, "WARN", "WARNING", map[bool]int{true: 1}[l == "warn"]))
		records = append(records,
			`{"file":"f","level":"`+l+`","msg":"m","time":"2026-11-22T19:19:36.376Z"}`,
			`{"file":"f","level":"`+upper+`","msg":"m","time":"2026-11-22T19:19:36.376Z"}`,
			`{"file": "f", "level": "`+upper+`+1", "msg": "m","time":"2026-11-22T19:19:36.376Z"}`,
			`{"@level":"`+l+`","@message":"m","time":"2026-11-22T19:19:36.376Z"}`,
			`{"time":"2026-11-22T19:19:36.376Z","level":"`+upper+`","msg":"m"}`,
			`{"time":"2026-11-22T19:19:36.376Z","level":"`+upper+`+2","msg":"m"}`,
			`{"@level":"`+l+`","@message":"m","@timestamp":"2026-11-22T19:22:42.208Z"}`,
			`{"level": "`+l+`", "msg": "m", "time": "2026-11-22T19:22:42.208Z"}`,
			`time="2026-11-22T19:54:49Z" level=`+l+` msg=m`,
			`[71611.250] `+pad+` a.b: m`,
			`(7181)[       71.250] `+pad+` a.c:7 b() m`,
			"\x1b[0;34m[71611.250]\x1b[39m \x1b[0;31m"+pad+"\x1b[39m \x1b[0;36ma.b\x1b[39m: m",
			`2026-11-22T19:22:42.208Z [`+upper+`] raft: m`,
			`2026/11/22 19:47:19 `+upper+` m`,
			`2026/11/22 19:47:19 `+upper+`+1 m`,
		)
	}
	records = append(records, "panic: x", "fatal error: y", "goroutine 7 [running]:", "SIGQUIT: quit", "exit status 2")

	for _, w := range testscope.Sample(t, wrapperCases, 5) {
		t.Run(w.name, func(t *testing.T) {
			var b strings.Builder
			for _, r := range records {
				b.WriteString(w.wrap(r))
			}

			full, summary := readText(t, b.String(), Options{})
			some, summary2 := readText(t, b.String(), Options{Filter: literalFilter(nil), IncludeWarnings: true, Silence: 1 << 60})

			var want, got []event.Event
			for _, e := range full {
				if e.Level >= event.LevelWarning {
					want = append(want, e)
				}
			}
			for _, e := range some {
				if e.Level >= event.LevelWarning {
					got = append(got, e)
				} else if w.text && !e.Torn {
					t.Errorf("passed the filter needlessly: %s", e.Text)
				}
			}
			for i := range want { // silences are disabled only in the filtered read
				want[i].Silence = 0
			}

			if len(want) < 40 || !reflect.DeepEqual(want, got) {
				t.Errorf("%d warnings, %d found", len(want), len(got))
				for i := range want {
					if i >= len(got) || want[i].Text != got[i].Text {
						t.Fatalf("missing %s", want[i].Text)
					}
				}
			}
			if !reflect.DeepEqual(summary, summary2) {
				t.Errorf("summaries differ:\n%+v\n%+v", summary, summary2)
			}

			told, summary3 := readText(t, b.String(), Options{Filter: warningFilter, IncludeWarnings: true, FilterMarksWarnings: true, Silence: 1 << 60})
			got = got[:0]
			for _, e := range told {
				if e.Level >= event.LevelWarning {
					e.Marks, e.Marked = nil, false
					got = append(got, e)
				}
			}
			for i := range want {
				want[i].Marks, want[i].Marked = nil, false
			}

			if !reflect.DeepEqual(want, got) || !reflect.DeepEqual(summary, summary3) {
				t.Errorf("%d warnings, %d found by a filter that marks them; summaries\n%+v\n%+v", len(want), len(got), summary, summary3)
			}
		})
	}
}

// warningFilter marks JSONWarningLiterals, as Options.FilterMarksWarnings requires.
func warningFilter(block []byte, marks []event.Mark) []event.Mark {
	marks = literalFilter(JSONWarningLiterals())(block, marks)
	for i := range marks {
		marks[i].ID = event.WarningLevelMarkID
	}
	return marks
}

func TestClassify_DockerWrapperIsNoRecord(t *testing.T) {
	var c classifier
	line := `{"log":"{\"level\":\"info\",\"msg\":\"started\"}\n","stream":"stderr","time":"2026-11-22T19:32:09.475Z"}`
	if s := c.classify([]byte(line)); s.kind != kindUnknown {
		t.Errorf("the wrapper was taken for a record in the format %q", s.format)
	}
}

func TestUnwrap_DockerEventWithoutActionIsUnparsed(t *testing.T) {
	_, source := readText(t, "2026-11-22T19:40:41.123456789Z container name=ctrl1)\n", Options{})
	if source.Unparsed != 1 {
		t.Errorf("%d unparsed lines, want 1", source.Unparsed)
	}
}

func TestClassify_RecordWhoseFirstKeyIsLog(t *testing.T) {
	var c classifier
	line := `{"log":"app","level":"error","message":"no route","timestamp":"2026-11-22T19:32:01.475Z","version":"0.80.0"}`
	if s := c.classify([]byte(line)); s.kind == kindUnknown {
		t.Error("the record was taken for Docker's wrapper")
	}
}
