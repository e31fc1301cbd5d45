package e2e

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/rules/export"
)

// collector describes how a log shipper sends lines to VictoriaLogs, according to the documentation of both. The
// configurations are in docs/stores.md.
type collector struct {
	name        string
	path        string // URL path and query
	contentType string
	node        string // --node-label for exported rules; empty if they are not expected to match
	selector    string // --selector for them
	body        func(t *testing.T, b *bytes.Buffer, l shippedLine)
	finish      func(b *bytes.Buffer, node string) *bytes.Buffer // optional; wraps the body
}

// jsonBody returns a function that writes header followed by a line's JSON document.
func jsonBody(header string, document func(l shippedLine, at string) map[string]any) func(*testing.T, *bytes.Buffer, shippedLine) {
	return func(t *testing.T, b *bytes.Buffer, l shippedLine) {
		b.WriteString(header)
		_, _ = io.Copy(b, encodeJSON(t, document(l, time.Unix(0, l.ns).UTC().Format(time.RFC3339Nano))))
	}
}

var collectors = []collector{
	{name: "journald", path: "/insert/journald/upload", node: "_HOSTNAME", selector: `{_SYSTEMD_UNIT=~"ziti.*|init.scope"}`, contentType: "application/vnd.fdo.journal", body: func(_ *testing.T, b *bytes.Buffer, l shippedLine) {
		fmt.Fprintf(b, "__REALTIME_TIMESTAMP=%d\n_HOSTNAME=%s\n_SYSTEMD_UNIT=ziti.service\nPRIORITY=6\nSYSLOG_IDENTIFIER=ziti\nMESSAGE=%s\n\n", l.ns/1000, l.node, l.text)
	}},
	{name: "vector", path: "/insert/elasticsearch/_bulk?_msg_field=message&_time_field=timestamp&_stream_fields=app,host&extra_fields=app=ziti", node: "host", contentType: "application/json",
		body: jsonBody("{\"create\":{}}\n", func(l shippedLine, at string) map[string]any {
			return map[string]any{"message": l.text, "timestamp": at, "host": l.node, "source_type": "file", "file": "/var/log/ziti/ziti.log"}
		})},
	{name: "fluent-bit", path: "/insert/jsonline?extra_fields=app=ziti&_stream_fields=app,kubernetes.pod_name&_msg_field=log&_time_field=date", node: "kubernetes.pod_name", contentType: "application/stream+json",
		body: jsonBody("", func(l shippedLine, at string) map[string]any {
			return map[string]any{"date": at, "log": l.text + "\n", "stream": "stderr", "kubernetes": map[string]any{"pod_name": l.node, "namespace_name": "ziti", "container_name": "ziti", "host": "worker-1"}}
		})},
	{name: "filebeat", path: "/insert/elasticsearch/_bulk?_msg_field=message&_time_field=@timestamp&_stream_fields=app,host.name&extra_fields=app=ziti", node: "host.name", contentType: "application/json",
		body: jsonBody("{\"create\":{}}\n", func(l shippedLine, at string) map[string]any {
			return map[string]any{"@timestamp": at, "message": l.text, "host": map[string]any{"name": l.node}, "log": map[string]any{"offset": l.ns % 1e9, "file": map[string]any{"path": "/var/log/ziti/ziti.log"}},
				"agent": map[string]any{"type": "filebeat", "name": l.node}, "ecs": map[string]any{"version": "8.0.0"}, "input": map[string]any{"type": "filestream"}}
		})},
	{name: "filebeat with its ndjson parser", path: "/insert/elasticsearch/_bulk?_msg_field=message&_time_field=@timestamp&_stream_fields=host.name", contentType: "application/json",
		body: func(t *testing.T, b *bytes.Buffer, l shippedLine) {
			jsonBody("{\"create\":{}}\n", func(l shippedLine, at string) map[string]any {
				doc := map[string]any{"@timestamp": at, "host": map[string]any{"name": l.node}, "log": map[string]any{"offset": l.ns % 1e9}}
				if fields := jsonFields(l.text); fields != nil {
					doc["json"] = fields
				} else {
					doc["message"] = l.text
				}
				return doc
			})(t, b, l)
		}},
	{name: "alloy", path: "/insert/loki/api/v1/push", contentType: "application/json", body: lokiEntry, finish: func(b *bytes.Buffer, node string) *bytes.Buffer {
		return bytes.NewBufferString(`{"streams":[{"stream":{"job":"ziti","instance":"worker-1","pod":"` + node + `"},"values":[` + b.String() + `]}]}`)
	}},
	{name: "alloy as documented", path: "/insert/loki/api/v1/push?disable_message_parsing=1", node: "node",
		contentType: "application/json", body: lokiEntry, finish: func(b *bytes.Buffer, node string) *bytes.Buffer {
			return bytes.NewBufferString(
				`{"streams":[{"stream":{"app":"ziti","node":"` + node + `"},"values":[` + b.String() + `]}]}`)
		}},
	{name: "opentelemetry", path: "/insert/opentelemetry/v1/logs?extra_fields=app=ziti&_stream_fields=app,host.name", node: "host.name", contentType: "application/x-protobuf", body: func(_ *testing.T, b *bytes.Buffer, l shippedLine) {
		record := binary.LittleEndian.AppendUint64([]byte{1<<3 | 1}, uint64(l.ns))              // time_unix_nano
		b.Write(protoField(2, append(record, protoField(5, protoField(1, []byte(l.text)))...))) // log_records: body
	}, finish: func(b *bytes.Buffer, node string) *bytes.Buffer {
		host := protoField(1, append(protoField(1, []byte("host.name")), protoField(2, protoField(1, []byte(node)))...)) // attributes
		return bytes.NewBuffer(protoField(1, append(protoField(1, host), protoField(2, b.Bytes())...)))                  // resource_logs: resource, scope_logs
	}},
}

// protoField encodes a length-delimited protobuf field.
func protoField(field uint64, data []byte) []byte {
	return append(binary.AppendUvarint(binary.AppendUvarint(nil, field<<3|2), uint64(len(data))), data...)
}

// Logs sent by each collector must have the same diagnoses as the files, without any additional flag.
func TestVictoriaLogs_EveryCollector(t *testing.T) {
	base := victoriaLogsURL(t)
	client := putFile(t, filepath.Join(t.TempDir(), "laptop.log"), `(77)[        0.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:1153 run() starting ziti-edge-tunnel
(77)[      120.250]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[0.4/a1B2c3D4/Connecting](billing) failed to connect, reason=service sv1 has no terminators
`)
	cases := fixtureLogs(t)
	for i, files := range [][]string{cases["quorum-loss"], cases["router-of-another-network-v1.3.3"], {client}} {
		want := summarizeDiagnosis(t, files...)
		at := time.Now().Add(-time.Duration(i+1) * 24 * time.Hour)
		for k, c := range collectors {
			at := at.Add(time.Duration(k) * time.Hour) // each collector's lines get their own hour
			first := int64(0)
			logs := readShippedLines(t, files)
			for _, lines := range logs {
				if first == 0 || lines[0].ns < first {
					first = lines[0].ns
				}
			}
			for _, node := range slices.Sorted(maps.Keys(logs)) {
				var b bytes.Buffer
				for _, l := range logs[node] {
					l.ns += at.UnixNano() - first
					c.body(t, &b, l)
				}
				body := &b
				if c.finish != nil {
					body = c.finish(&b, node)
				}
				httpPost(t, base+c.path, c.contentType, body)
			}
			httpGet(t, base+"/internal/force_flush")
			if got := summarizeDiagnosis(t, "--from", "victorialogs+"+base, "--since", at.Add(-time.Second).Format(time.RFC3339), "--until", at.Add(50*time.Minute).Format(time.RFC3339)); got != want {
				t.Errorf("%s: %s\nthe files: %s", c.name, got, want)
			}
			if i == 0 && c.node != "" {
				checkExportedAlertFires(t, base, c, at)
			}
		}
	}
}

// lokiEntry appends a line to the values of a Loki push request.
func lokiEntry(t *testing.T, b *bytes.Buffer, l shippedLine) {
	if b.Len() > 0 {
		b.WriteString(",")
	}
	b.Write(bytes.TrimSpace(encodeJSON(t, [2]string{strconv.FormatInt(l.ns, 10), l.text}).Bytes()))
}

// checkExportedAlertFires checks that an exported alert finds the node that lost quorum in the logs that c sent.
func checkExportedAlertFires(t *testing.T, base string, c collector, at time.Time) {
	t.Helper()
	options := export.Options{To: "vmalert", Node: c.node, Selector: c.selector, Window: 50 * time.Minute}
	var file struct {
		Groups []struct{ Rules []struct{ Expr string } }
	}
	if err := yaml.Unmarshal(exportSignature(t, zlogtest.Rules(t), options, "raft-stepping-down-quorum"), &file); err != nil {
		t.Fatal(err)
	}
	form := url.Values{"query": {file.Groups[0].Rules[0].Expr}, "time": {at.Add(49 * time.Minute).Format(time.RFC3339)}}
	if got := httpGet(t, base+"/select/logsql/stats_query?"+form.Encode()); !strings.Contains(got, `:"ctrl1"`) {
		t.Errorf("%s: %s returns %s", c.name, form.Get("query"), got)
	}
}
