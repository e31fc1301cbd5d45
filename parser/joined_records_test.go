package parser

import (
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

var joinedLines = []string{
	`Dec 08 09:00:00 gw ziti-edge-tunnel[977]: (977)[2026-12-08T09:00:00.1Z] INFO ziti-sdk:a.c:1 f() version v1|amd64`,
	`Dec 08 09:00:01 gw ziti[801]: {"file":"a/b.go:1","func":"a.b","level":"error","msg":"a < b","time":"2026-12-08T09:00:01Z"}`,
	`Dec 08 09:00:02 gw systemd[1]: ziti-router.service: Failed with result 'signal'.`,
}

// messagesIn returns the messages in a log, and whether a list in it was not read.
func messagesIn(t *testing.T, log string) (messages []string, isLost bool) {
	t.Helper()
	sources, _ := Expand([]string{"-"}, strings.NewReader(log), Limits{})
	summaries := sources[0].Read(t.Context(), Options{IncludeUnstructured: true}, func(e *event.Event) {
		messages = append(messages, e.Msg)
	})
	slices.Sort(messages)
	return messages, slices.Contains(summaries[0].Lost, UnsplitList)
}

func joinEach(layout, separator string, escape func(string) string) string {
	format := func(line string) string { return fmt.Sprintf(layout, escape(line)) }
	return strings.Join(generic.Map(joinedLines, format), separator)
}

var escapePython = strings.NewReplacer("'", `\'`).Replace

func TestReshape_JoinedRecordsAndColumns(t *testing.T) {
	want, _ := messagesIn(t, strings.Join(joinedLines, "\n"))
	if len(want) != len(joinedLines) {
		t.Fatalf("the plain log has %q", want)
	}

	for name, log := range map[string]string{
		"a Python list":    "[" + joinEach("'%s'", ", ", escapePython) + "]",
		"XML":              "<log>" + joinEach("<e><n>1</n><m>%s</m></e>", "", html.EscapeString) + "</log>",
		"XML attributes":   "<log>" + joinEach(`<e m="%s"/>`, "", html.EscapeString) + "</log>",
		"escaped newlines": strings.Join(joinedLines, `\n`),
		"spaces":           strings.Join(joinedLines, " "),
		"tabs":             joinEach("EVENTS\t1796720400412\t%s\t1796720400000\n", "", strings.Clone),
		"bars":             joinEach("| 1 | %s | gw |\n", "", strings.Clone),
		"a last time":      joinEach("%s,1796720400000\r\n", "", strings.Clone),
	} {
		if got, _ := messagesIn(t, log); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestReshape_JSONRecordShowsWordsAfterEachLine(t *testing.T) {
	want, _ := messagesIn(t, strings.Join(joinedLines, "\n"))
	for _, layout := range []string{"%s gw\n", "%s,gw\r\n", "%s host=gw source=/var/log/syslog\n"} {
		if got, _ := messagesIn(t, joinEach(layout, "", strings.Clone)); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", layout, got, want)
		}
	}
}

func TestReshape_SeparatedJSONRecords(t *testing.T) {
	const record = `{"file":"a/b.go:1","func":"a.b","level":"error","msg":"%s","time":"2026-12-08T09:00:01Z"}`
	records := []string{fmt.Sprintf(record, "first"), fmt.Sprintf(record, "second"), fmt.Sprintf(record, "third")}
	for _, separator := range []string{", ", `\n`, ";"} {
		got, _ := messagesIn(t, strings.Join(records, separator)+"\n")
		if !slices.Equal(got, []string{"first", "second", "third"}) {
			t.Errorf("%q: got %q", separator, got)
		}
	}
}

func TestReshape_LateJoinedRecordsAreALoss(t *testing.T) {
	log := strings.Repeat(joinedLines[0]+"\n", 200) + "[" + joinEach("'%s'", ", ", escapePython) + "]\n"
	if _, isLost := messagesIn(t, log); !isLost {
		t.Error("the list passed for its first record")
	}
}

func TestUnwrap_QuotedRecordDoesNotReplaceAFailure(t *testing.T) {
	const (
		probe = "Readiness probe failed: "
		row   = "9s   Warning   Unhealthy   pod/ziti-router-0   " + probe
		info  = "[   0.003]    INFO ziti/cmd.run: underlay added"
	)
	for line, records := range map[string]int{
		row + info: 1, row + "[   0.003]   ERROR ziti/cmd.run: no agent": 2, probe + info: 1, probe + `"` + info + `"`: 1,
	} {
		got, _ := messagesIn(t, line+"\n")
		if len(got) != records || !strings.HasPrefix(got[0], probe) {
			t.Errorf("%s: got %q", line, got)
		}
	}
}
