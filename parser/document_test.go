package parser

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// Another program's JSON may end with a timestamp like logrus's. It must count as unparsed, or its log would pass for a
// healthy controller's.
func TestDocument_UnrelatedJSONIsUnparsed(t *testing.T) {
	for _, line := range []string{
		`{"path":"/x","status":200,"time":"2026-11-22T19:34:25.178Z"}`,
		`{"path":"/x","request":{"level":"info","time":"2026-11-22T19:34:25.178Z"}}`,
		`{"_msg":"GET /x","level":"info","node":"a","time":"2026-11-22T19:34:25.178Z"}`,
	} {
		all, summary := readText(t, strings.Repeat(line+"\n", 3000), Options{})
		if summary.Unparsed != 3000 || summary.Lines != 3000 {
			t.Errorf("%s: %d records, summary %+v", line, len(all), summary)
		}
	}
}

// A record that quotes or embeds another record must not be unwrapped.
func TestDocument_RecordIsNotUnwrapped(t *testing.T) {
	const inner = `{"level":"error","msg":"inner","time":"2026-11-22T19:34:25.178Z"}`
	for _, line := range []string{
		`{"reply":` + quoteJSON(inner) + `,"func":"main.run","level":"info","msg":"outer","time":"2026-11-22T19:34:25.178Z"}`,
		`{"event":` + inner + `,"level":"info","msg":"outer","time":"2026-11-22T19:34:25.178Z"}`,
		`{"time":"2026-11-22T19:34:25.178Z","level":"INFO","msg":"outer","event":` + inner + `}`,
	} {
		all, summary := readText(t, strings.Repeat(line+"\n", 3000), Options{})
		if len(all) != 3000 || summary.Wrapper != "" || all[2999].Msg != "outer" {
			t.Errorf("%s: %d records, summary %+v", line, len(all), summary)
		}
	}
}

// Tailing several files at once mixes records and documents.
func TestDocument_MixedWithRecords(t *testing.T) {
	const record = `{"level":"info","msg":"plain","time":"2026-11-22T19:34:25.178Z"}`
	document := `{"message":` + quoteJSON(`{"level":"error","msg":"inside","time":"2026-11-22T19:34:25.178Z"}`) + `,"pod":"ctrl2","time":"2026-11-22T19:34:25.178Z"}`
	all, summary := readText(t, strings.Repeat(record+"\n"+document+"\n", 500), Options{})
	count := map[string]int{}
	for _, e := range all {
		count[e.Stream+" "+e.Msg]++
	}
	if count[" plain"] != 500 || count["ctrl2 inside"] != 500 || summary.Unparsed != 0 {
		t.Errorf("%v, summary %+v", count, summary)
	}
}

// Each record must get the number of the line on which it starts, or the next free number.
func TestReshape_ListsOfRecords(t *testing.T) {
	record := func(n int) string {
		return fmt.Sprintf(`{"level":"error","msg":"inside %d","time":"2026-11-22T19:34:25.178Z"}`, n)
	}
	hit := func(n int) string { return `{"_source":{"message":` + quoteJSON(record(n)) + `}}` }
	wide := strings.NewReplacer("{", "{\n  ", ",", ",\n  ", "}", "\n}")

	tests := []struct{ name, text, lines, stream string }{
		{"a list", "[" + record(1) + "," + record(2) + "]", "1 2", ""},
		{"a list over lines", "[\n  " + record(1) + ",\n  {\"a\":\n1},\n" + record(2) + "]\n", "2 5", ""},
		{"objects over lines", wide.Replace(record(1)) + "\n" + wide.Replace(record(2)) + "\n", "1 6", ""},
		{"objects beside each other", record(1) + record(2) + "\n", "1 2", ""},
		{"texts", "[" + quoteJSON(record(1)) + ",\n" + quoteJSON(record(2)) + "]", "1 2", ""},
		{"search response", `{"took":1,"hits":{"total":2,"hits":[` + hit(1) + "," + hit(2) + `]}}`, "1 2", ""},
		{"a list that names the node", `{"entries":[` + record(1) + "," + record(2) + `],"node":"a"}`, "1 2", "a"},
		{"Loki response", `{"data":{"result":[{"stream":{"pod":"a"},"values":[["1795375929476000000",` + quoteJSON(record(1)) + `],["1795375929476000000",` + quoteJSON(record(2)) + `]]}]}}`, "1 2", "a"},
		{"Open Telemetry's batch", `{"resourceLogs":[{"resource":{"attributes":[{"key":"host.name","value":{"stringValue":"a"}}]},"scopeLogs":[{"logRecords":[{"body":{"stringValue":` +
			quoteJSON(record(1)) + `}},{"body":{"stringValue":` + quoteJSON(record(2)) + `}}]}]}]}`, "1 2", "a"},
		{"a table", "\"@timestamp\",\"host\",\"msg\"\n2026,a,\"" + strings.ReplaceAll(record(1), `"`, `""`) + "\"\n2026,a,\"" + strings.ReplaceAll(record(2), `"`, `""`) + "\"\n", "2 3", "a"},
		{"a table of text", "time;pod;line\n2026;a;\"[70329.476]   ERROR a/b.f: inside 1\"\n2026;a;[70329.476]   ERROR a/b.f: inside 2\n", "2 3", "a"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			all, summary := readText(t, c.text, Options{})

			var lines []string
			for i, e := range all {
				lines = append(lines, fmt.Sprint(e.Line))
				if e.Msg != fmt.Sprintf("inside %d", i+1) || e.Stream != c.stream || e.Level != event.LevelError {
					t.Errorf("%+v", e)
				}
			}
			if got := strings.Join(lines, " "); got != c.lines || summary.Error != "" {
				t.Errorf("records in lines %s, want %s; summary %+v", got, c.lines, summary)
			}
		})
	}
}

func TestReshape_SpacingAndLengthDoNotMatter(t *testing.T) {
	record := quoteJSON(`{"level":"error","msg":"inside","time":"2026-11-22T19:34:25.178Z"}`)
	tests := []struct{ name, start, element, end string }{ // ~ stands for optional whitespace
		{"Elasticsearch", `{~"hits"~:~{~"hits"~:~[~`, `{~"_source"~:~{~"message"~:~` + record + `~}~}`, `~]~}~}`},
		{"CloudWatch", `{~"events"~:~[~`, `{~"message"~:~` + record + `~}`, `~]~}`},
		{"Loki", `{~"values"~:~[~`, `[~"1795375929476000000"~,~` + record + `~]`, `~]~}`},
		{"texts", `{~"lines"~:~[~`, record, `~]~}`},
		{"array", `[~`, `{~"message"~:~` + record + `~}`, `~]`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			for _, n := range []int{2, 2 * headBytes / len(record)} {
				text := test.start + strings.Repeat(test.element+"~,~", n-1) + test.element + test.end
				for _, space := range []string{"", " ", "\t "} {
					if all, _ := readText(t, strings.ReplaceAll(text, "~", space), Options{}); len(all) != n {
						t.Errorf("with %q: read %d of %d records", space, len(all), n)
					}
				}
			}
		})
	}
}

func TestReshape_UnsplitListIsUnparsed(t *testing.T) {
	element := `{"message": ` + quoteJSON(`{"level":"info","msg":"inside","time":"2026-11-22T19:34:25.178Z"}`) + `}`
	list := `"events": [` + strings.Repeat(element+", ", 200) + element + `]}`
	for name, text := range map[string]string{
		"truncated":     "{" + list[:len(list)-20],
		"late":          `{"token": "` + strings.Repeat("x", headBytes) + `", ` + list,
		"a second page": `{"events": []}` + "\n{" + list,
	} {
		if _, summary := readText(t, text, Options{}); summary.Events != 0 || summary.Unparsed == 0 {
			t.Errorf("%s: %d records, %d unparsed lines", name, summary.Events, summary.Unparsed)
		}
	}
}

// A warning inside a document must pass the filter, even if the document has its own level or unusual escapes. Other
// records are only counted.
func TestDocument_WarningPassesFilter(t *testing.T) {
	const quiet = `{"_msg":"{\"level\":\"info\",\"msg\":\"quiet\",\"time\":\"2026-11-22T19:34:25.178Z\"}","level":"info","node":"a"}`
	for name, line := range map[string]string{
		"a level beside it":         `{"level":"info","_msg":"{\"level\":\"error\",\"msg\":\"loud\",\"time\":\"2026-11-22T19:34:25.178Z\"}","node":"a"}`,
		"a level behind it":         `{"_msg":"{\"level\":\"error\",\"msg\":\"loud\",\"time\":\"2026-11-22T19:34:25.178Z\"}","level":"info","node":"a"}`,
		"quotes as Unicode escapes": `{"level":"info","_msg":"{\u0022level\u0022:\u0022error\u0022,\u0022msg\u0022:\u0022loud\u0022,\u0022time\u0022:\u00222026-11-22T19:34:25.178Z\u0022}","node":"a"}`,
		"nested object":             `{"level":"info","jsonPayload":{"level":"error","msg":"loud","time":"2026-11-22T19:34:25.178Z"},"node":"a"}`,
		"nested object with spaces": `{"level": "info", "jsonPayload": {"level": "error", "msg": "loud", "time": "2026-11-22T19:34:25.178Z"}, "node": "a"}`,
		"text":                      `{"level":"info","_msg":"[2026-11-22 19:34:25.178]   ERROR ziti/x.f: loud","node":"a"}`,
	} {
		text := strings.Repeat(quiet+"\n", 400) + line + "\n" + strings.Repeat(quiet+"\n", 10)
		nothing := func([]byte, []event.Mark) []event.Mark { return nil }
		all, summary := readText(t, text, Options{})
		some, summary2 := readText(t, text, Options{Filter: nothing, IncludeWarnings: true, Silence: 1 << 60})
		if len(all) != 411 || all[400].Msg != "loud" || summary.Events != 411 || summary2.Events != 411 {
			t.Fatalf("%s: without a filter %d records, summaries %+v, %+v", name, len(all), summary, summary2)
		}
		if len(some) != 1 || some[0].Msg != "loud" || some[0].Level != event.LevelError || some[0].Line != 401 {
			t.Errorf("%s: with a filter that finds nothing: %+v", name, some)
		}
	}
}

// The unwrapper's caches must stay bounded, whatever the number and length of field names.
func TestDocument_MemoryIsBounded(t *testing.T) {
	var u unwrapper
	for n := range 3 {
		var b strings.Builder
		b.WriteString(`{"n":1.5`) // a float forces the gjson path
		for i := range 2 * maxJSONFields {
			fmt.Fprintf(&b, `,"%d %d":"%s"`, n, i, strings.Repeat(`\"`, 20))
		}
		for i := range 20 {
			fmt.Fprintf(&b, `,"%s%d":{"%d":"x"}`, strings.Repeat("k", 1000), i, i)
		}
		b.WriteString(`,"_msg":"x"}`)

		var w unwrappedLine
		u.unwrapDocument([]byte(b.String()), &w)
		long := `{"` + strings.Repeat("k", 100_000) + `":{"` + strings.Repeat("l", 100_000) + `":"x"},"text":"` + strings.Repeat(`\"`, 300_000) + `"}`
		u.unwrapDocument([]byte(long), &w)
	}

	kept := 0
	for k := range u.roles {
		kept += len(k)
	}
	if len(u.roles) > maxDocumentFields || kept > maxDocumentFields*maxFieldPathBytes {
		t.Errorf("%d names of %d bytes are kept", len(u.roles), kept)
	}

	for i := range u.scanners {
		r := &u.scanners[i]
		r.scanCompactFields("{}")
		if cap(r.fieldBuf) > 2*maxJSONFields || cap(r.text) > maxRetainedTextBytes {
			t.Errorf("depth %d retains capacity for %d keys and %d bytes", i, cap(r.fieldBuf), cap(r.text))
		}
	}
}
