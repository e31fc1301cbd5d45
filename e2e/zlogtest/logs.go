package zlogtest

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/data/event"
	"zlog/parser"
	"zlog/rules"
)

// GoLine returns a line from a controller or router. fields are pairs of keys and values.
func GoLine(clock, level, msg string, fields ...string) string {
	record := map[string]string{"level": level, "msg": msg, "time": "2026-04-02T" + clock + ".000Z"}
	for i := 0; i < len(fields); i += 2 {
		record[fields[i]] = fields[i+1]
	}
	line, _ := json.Marshal(record)
	return string(line) + "\n"
}

// CLine returns a line from ziti-edge-tunnel.
func CLine(clock, level, msg string) string {
	return fmt.Sprintf("[2026-04-02T%s.000Z] %7s ziti-sdk:sdk.c:1 fn() %s\n", clock, level, msg)
}

// JSONLine returns a controller's log line. fields is empty or ends with a comma.
func JSONLine(level, msg, fields string, second int) string {
	return fmt.Sprintf(`{%s"level":%q,"msg":%q,"time":"2026-03-04T09:%02d:%02d.100Z"}`+"\n",
		fields, level, msg, second/60, second%60)
}

// FormatVerb matches a placeholder in the text of a signature.
var FormatVerb = regexp.MustCompile(`%[-+#\d.]*[a-zA-Z]`)

// ExampleOf returns a message with a value for each placeholder of a text.
func ExampleOf(text rules.Text) string { return FormatVerb.ReplaceAllString(text.Text, "x1") }

// LogsIn returns the paths of the logs in a directory.
func LogsIn(t *testing.T, dir string) []string {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(dir, "*.log*"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no logs in %s (%v)", dir, err)
	}
	return logs
}

// ForEachRecord parses text without a prefilter and calls emit for each record.
func ForEachRecord(text string, emit func(*event.Event)) {
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text), parser.DefaultLimits())
	for _, s := range sources {
		s.Read(context.Background(), parser.Options{IncludeUnstructured: true}, emit)
	}
}
