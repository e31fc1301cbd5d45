package e2e

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"html"
	"mime/quotedprintable"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// Logs keep their diagnosis after a web console exports them or after mail or chat software alters them.
func TestInput_ConsoleExportsKeepDiagnosis(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	dir := filepath.Join("testdata", "logs", "two-bootstrapped-join")
	want, _ := diagnoseDir(t, dir)
	var all []nodeLine
	for _, node := range []string{"ctrl1", "ctrl2"} {
		text, err := os.ReadFile(filepath.Join(dir, node+".log"))
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			var record struct{ Time string }
			if json.Unmarshal([]byte(line), &record) == nil {
				all = append(all, nodeLine{record.Time, node, strings.TrimSpace(line)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b nodeLine) int { return strings.Compare(a.time, b.time) })
	quotes := strings.NewReplacer(`":"`, `”:“`, `","`, `”,“`, `{"`, `{“`, `"}`, `”}`)
	exports := map[string]func() map[string]string{
		"CalarmWatch Insights": func() map[string]string { return csvExport(all, "@timestamp,@logStream,@message", "") },
		"Papertrail":           func() map[string]string { return csvExport(all, "generated_at,source_name,message", "") },
		"Grafana":              func() map[string]string { return csvExport(all, "Time,labels,Line", `{"pod":%q}`) },
		"Google Calarm, newest first": func() map[string]string {
			var list []any
			for _, e := range slices.Backward(all) {
				list = append(list, map[string]any{"jsonPayload": json.RawMessage(e.line), "timestamp": e.time, "resource": map[string]any{"labels": map[string]string{"pod_name": e.node}}})
			}
			text, _ := json.MarshalIndent(list, "", "  ")
			return map[string]string{"all.json": string(text)}
		},
		"HTML source": func() map[string]string { return logsByNode(all, html.EscapeString) },
		"a chat":      func() map[string]string { return logsByNode(all, quotes.Replace) },
		"rsyslog": func() map[string]string {
			return logsByNode(all, func(line string) string { return "Nov 22 19:32:09 host ziti[7]: #033[0m" + line + "#033[39m" })
		},
		"kubectl and a collector": func() map[string]string {
			return logsByNode(all, func(line string) string {
				return "2026-11-22T19:32:09.476Z 2026-11-22T19:32:09.475Z [pod/ziti/controller] " + line
			})
		},
		"mail": func() map[string]string {
			files := logsByNode(all, strings.Clone)
			for name, text := range files {
				var b strings.Builder
				w := quotedprintable.NewWriter(&b)
				fmt.Fprint(w, text)
				w.Close()
				files[name] = b.String()
			}
			return files
		},
		"split": func() map[string]string {
			files := map[string]string{}
			for name, text := range logsByNode(all, strings.Clone) {
				half := strings.Index(text[len(text)/2:], "\n") + 1 + len(text)/2
				files[name+".aa"], files[name+".ab"] = text[:half], text[half:]
			}
			return files
		},
	}
	for name, write := range testscope.SampleMap(t, exports, 2) {
		out := t.TempDir()
		for file, text := range write() {
			if err := os.WriteFile(filepath.Join(out, file), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if got := zlogtest.Diagnose(t, "", out); !slices.Equal(sortedProblemIDs(got), sortedProblemIDs(want)) {
			t.Errorf("%s: %q, want %q", name, sortedProblemIDs(got), sortedProblemIDs(want))
		}
	}
}

type nodeLine struct{ time, node, line string }

// csvExport returns the lines as one CSV file with the columns time, node and line. nodeFormat, if set, is the format
// string for the node column.
func csvExport(all []nodeLine, header, nodeFormat string) map[string]string {
	var b strings.Builder
	w := csv.NewWriter(&b)
	_ = w.Write(strings.Split(header, ","))
	for _, e := range all {
		node := e.node
		if nodeFormat != "" {
			node = fmt.Sprintf(nodeFormat, node)
		}
		_ = w.Write([]string{strings.NewReplacer("T", " ", "Z", "").Replace(e.time), node, e.line})
	}
	w.Flush()
	return map[string]string{"export.csv": b.String()}
}

// logsByNode returns one log file per node, with transform applied to every line.
func logsByNode(all []nodeLine, transform func(string) string) map[string]string {
	files := map[string]string{}
	for _, e := range all {
		files[e.node+".log"] += transform(e.line) + "\n"
	}
	return files
}

func sortedProblemIDs(r *diagnosis.Result) (out []string) {
	for _, d := range r.Diagnoses {
		if !isInfo(d) {
			out = append(out, d.ID)
		}
	}
	slices.Sort(out)
	return out
}
