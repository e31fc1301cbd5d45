package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// Tests with real log stores are skipped unless one of these variables is set:
//
//	ZLOG_TEST_VICTORIALOGS=$(go env GOPATH)/bin/victoria-logs    a binary that the test starts on loopback
//	ZLOG_TEST_VICTORIALOGS_URL=http://127.0.0.1:9428             a running server that the test may write to
//	ZLOG_TEST_OPENSEARCH_URL=http://127.0.0.1:9200               likewise; the test creates indices

// victoriaLogsURL returns the URL of a writable VictoriaLogs server, or skips the test.
func victoriaLogsURL(t *testing.T) string {
	t.Helper()
	zlogtest.SkipIfShort(t)
	if base := os.Getenv("ZLOG_TEST_VICTORIALOGS_URL"); base != "" {
		return strings.TrimSuffix(base, "/")
	}
	program := os.Getenv("ZLOG_TEST_VICTORIALOGS")
	if program == "" {
		t.Skip("NOT RUN: set ZLOG_TEST_VICTORIALOGS to the path of victoria-logs")
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	at := free.Addr().String()
	_ = free.Close()
	var output bytes.Buffer
	c := exec.CommandContext(t.Context(), program, "-httpListenAddr="+at, "-storageDataPath="+t.TempDir(), "-retentionPeriod=100y")
	c.Stdout, c.Stderr = &output, &output
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) }
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	t.Cleanup(func() { <-ended }) // the test's context is canceled before cleanup
	for {
		res, err := http.Get("http://" + at + "/health")
		if err == nil {
			_ = res.Body.Close()
			return "http://" + at
		}
		select {
		case <-ended:
			ended <- nil
			t.Fatalf("victoria-logs exited: %s", output.String())
		case <-time.After(20 * time.Millisecond): // poll until it listens; go test -timeout is the limit
		}
	}
}

// shippedLine is a line from a node's log, with the timestamp that a log shipper would assign.
type shippedLine struct {
	node, text string
	ns         int64
}

var timeField = regexp.MustCompile(`"time":"([^"]+)"`)

// readShippedLines returns the lines of the files by node. A line that has no timestamp, or the same one as the
// previous line, is placed one microsecond after the previous line.
func readShippedLines(t *testing.T, files []string) map[string][]shippedLine {
	t.Helper()
	out := map[string][]shippedLine{}
	for _, f := range files {
		data, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		node, ns := strings.TrimSuffix(filepath.Base(f), ".log"), time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC).UnixNano()
		for line := range strings.Lines(string(data)) {
			ns += 1000
			if m := timeField.FindStringSubmatch(line); m != nil {
				if at, err := time.Parse(time.RFC3339Nano, m[1]); err == nil && at.UnixNano()/1e6 != ns/1e6 {
					ns = at.UnixNano()
				}
			}
			if line = strings.TrimRight(line, "\n"); line != "" {
				out[node] = append(out[node], shippedLine{node, line, ns})
			}
		}
	}
	return out
}

// ingestVictoriaLogs stores lines whole, as most shippers do. If parsed is set it uses the Loki endpoint, which splits
// JSON lines into fields.
func ingestVictoriaLogs(t *testing.T, base string, lines []shippedLine, labels map[string]string, parsed bool) {
	t.Helper()
	if parsed {
		var values [][2]string
		stream := map[string]string{"node": lines[0].node}
		maps.Copy(stream, labels)
		for _, l := range lines {
			values = append(values, [2]string{strconv.FormatInt(l.ns, 10), l.text})
		}
		httpPost(t, base+"/insert/loki/api/v1/push", "application/json", encodeJSON(t, map[string]any{"streams": []any{map[string]any{"stream": stream, "values": values}}}))
		return
	}
	var b bytes.Buffer
	names := "node"
	for k := range labels {
		names += "," + k
	}
	for _, l := range lines {
		row := map[string]string{"node": l.node, "_time": strconv.FormatInt(l.ns, 10), "_msg": l.text}
		maps.Copy(row, labels)
		_, _ = io.Copy(&b, encodeJSON(t, row))
	}
	httpPost(t, base+"/insert/jsonline?_stream_fields="+names, "application/stream+json", &b)
}

// ingestOpenSearch stores lines in an index. how is "whole", "parsed" for top-level fields, or "json" for fields under
// the key "json", as Filebeat writes them.
func ingestOpenSearch(t *testing.T, base, index, cluster string, lines []shippedLine, how string) {
	t.Helper()
	var b bytes.Buffer
	for i, l := range lines {
		doc := map[string]any{"message": l.text}
		if fields := jsonFields(l.text); how != "whole" && fields != nil {
			doc = fields
			if how == "json" {
				doc = map[string]any{"json": fields}
			}
		}
		doc["@timestamp"], doc["host"], doc["log"] = time.Unix(0, l.ns).UTC().Format("2006-01-02T15:04:05.000Z"), map[string]string{"name": l.node}, map[string]int{"offset": i}
		doc["labels"] = map[string]string{"cluster": cluster}
		b.WriteString("{\"create\":{}}\n")
		_, _ = io.Copy(&b, encodeJSON(t, doc))
	}
	var answer struct {
		Errors bool
		Items  json.RawMessage
	}
	if err := json.Unmarshal(httpPost(t, base+"/"+index+"/_bulk", "application/x-ndjson", &b), &answer); err != nil || answer.Errors {
		_, why, _ := strings.Cut(string(answer.Items), `"error":`)
		t.Fatalf("%v: refused: %.500s", err, why)
	}
}

// jsonFields returns the fields of a JSON line, or nil if the line is not JSON.
func jsonFields(line string) map[string]any {
	var fields map[string]any
	if json.Unmarshal([]byte(line), &fields) != nil {
		return nil
	}
	return fields
}

func encodeJSON(t *testing.T, v any) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		t.Fatal(err)
	}
	return &b
}

// fixtureLogs returns the paths of the logs in each fixture in testdata/logs.
func fixtureLogs(t *testing.T) map[string][]string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("testdata", "logs", "*", "*.log"))
	if err != nil || len(files) < 50 {
		t.Fatalf("%d logs, %v", len(files), err)
	}
	out := map[string][]string{}
	for _, f := range files {
		name := filepath.Base(filepath.Dir(f))
		out[name] = append(out[name], f)
	}
	return out
}

// summarizeDiagnosis runs diagnose and returns the verdict, followed by the ID, role, severity and nodes of each
// finding.
func summarizeDiagnosis(t *testing.T, args ...string) string {
	t.Helper()
	r := runJSONMap(t, append([]string{"diagnose", "-o", "json"}, args...)...)
	out := fmt.Sprint(r["verdict"])
	for _, d := range r["diagnoses"].([]any) {
		d := d.(map[string]any)
		out += fmt.Sprintf("\n  %v %v %v %v", d["id"], d["role"], d["severity"], d["nodes"])
	}
	return strings.ReplaceAll(out, ".log)", ")") // a node name may be derived from a file name
}

// sendJSON sends a request with a JSON body.
func sendJSON(t *testing.T, method, to, body string) {
	t.Helper()
	r, err := http.NewRequestWithContext(context.WithoutCancel(t.Context()), method, to, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if answer, _ := io.ReadAll(io.LimitReader(res.Body, 1<<20)); res.StatusCode >= 300 {
		t.Fatalf("%s %s: %s %.500s", method, to, res.Status, answer)
	}
}
