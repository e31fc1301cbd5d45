package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
)

// A store must yield the same diagnoses as the files, however the lines were ingested. The fleet command must report
// the same verdict for each cluster.
func TestVictoriaLogs_SameDiagnosesAsFiles(t *testing.T) {
	base := victoriaLogsURL(t)
	run := strconv.FormatInt(time.Now().UnixNano(), 36) // identifies this run's lines in a long-running store
	cases := fixtureLogs(t)
	for name, files := range cases {
		for i, lines := range slices.Collect(maps.Values(readShippedLines(t, files))) {
			for how, apart := range map[string]bool{"whole": false, "parsed": true, "mixed": i > 0} {
				ingestVictoriaLogs(t, base, lines, map[string]string{"run": run, "cluster": name, "how": how}, apart)
			}
		}
	}
	httpGet(t, base+"/internal/force_flush")
	from := []string{"--from", "victorialogs+" + base, "--since", "2020-01-01", "--until", "2027-01-01"}
	verdicts := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		want := summarizeDiagnosis(t, cases[name]...)
		verdicts[name], _, _ = strings.Cut(want, "\n")
		for _, how := range []string{"whole", "parsed", "mixed"} {
			if got := summarizeDiagnosis(t, append(from, "--query", fmt.Sprintf(`{run=%q,cluster=%q,how=%q}`, run, name, how))...); got != want {
				t.Errorf("%s, stored %s: %s\nthe files: %s", name, how, got, want)
			}
		}
	}
	rows := runJSONMap(t, append([]string{"fleet", "-o", "json", "--fail-on", "never", "--query", fmt.Sprintf(`{run=%q,how="whole"}`, run)}, from...)...)["clusters"].([]any)
	if len(rows) != len(cases) {
		t.Errorf("%d of %d clusters in the fleet", len(rows), len(cases))
	}
	for _, r := range rows {
		if r := r.(map[string]any); r["verdict"] != verdicts[fmt.Sprint(r["cluster"])] {
			t.Errorf("fleet reports %v for %v, diagnose reports %s", r["verdict"], r["cluster"], verdicts[fmt.Sprint(r["cluster"])])
		}
	}
}

// OpenSearch must yield the same diagnoses as the files when it uses the mapping from docs/stores.md.
func TestOpenSearch_SameDiagnosesAsFiles(t *testing.T) {
	t.Parallel()
	base := strings.TrimSuffix(os.Getenv("ZLOG_TEST_OPENSEARCH_URL"), "/")
	if base == "" {
		t.Skip("NOT RUN: set ZLOG_TEST_OPENSEARCH_URL to an OpenSearch server on loopback that the test may write to")
	}
	manual, err := os.ReadFile("docs/stores.md")
	if err != nil {
		t.Fatal(err)
	}
	_, mapping, _ := strings.Cut(string(manual), "```json\n")
	mapping, _, _ = strings.Cut(mapping, "```")
	sendJSON(t, "PUT", base+"/_index_template/ziti", mapping)
	run := strconv.FormatInt(time.Now().UnixNano(), 36)
	cases := fixtureLogs(t)
	ways := []string{"whole", "parsed", "mixed", "json"}
	for _, how := range ways {
		index := "ziti-" + run + "-" + how
		t.Cleanup(func() { sendJSON(t, "DELETE", base+"/"+index, "") })
		for name, files := range cases {
			for i, lines := range slices.Collect(maps.Values(readShippedLines(t, files))) {
				one := how
				if how == "mixed" {
					one = []string{"whole", "parsed", "json"}[i%3]
				}
				ingestOpenSearch(t, base, index, name, lines, one)
			}
		}
		httpPost(t, base+"/"+index+"/_refresh", "application/json", nil)
	}
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		want := summarizeDiagnosis(t, cases[name]...)
		for _, how := range ways {
			if got := summarizeDiagnosis(t, "--from", "opensearch+"+base, "--index", "ziti-"+run+"-"+how, "--query", "labels.cluster:"+strconv.Quote(name), "--since", "2020-01-01", "--until", "2027-01-01"); got != want {
				t.Errorf("%s, stored %s: %s\nthe files: %s", name, how, got, want)
			}
		}
	}
}

// runJSONMap runs zlog and decodes its JSON output.
func runJSONMap(t *testing.T, args ...string) map[string]any {
	t.Helper()
	var out, errs bytes.Buffer
	code := cmd.Main(args, strings.NewReader(""), &out, &errs, zlogtest.Pack)
	var r map[string]any
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		t.Fatalf("exit status %d, %v, stderr: %s", code, err, errs.String())
	}
	return r
}

func TestVictoriaLogs_FleetReportsNetworkIncidents(t *testing.T) {
	base, run := victoriaLogsURL(t), strconv.FormatInt(time.Now().UnixNano(), 36)
	const refused, timeout = "-111(connection refused)", "-110(connection timed out)"
	want := map[string]string{
		"east": "Connections from a and b to controller ctrl.test are refused",
		"west": "Tunneler a lost the network connection",
	}
	for cluster, logs := range map[string]map[string][]phase{
		"east": {"a": {apiFails(180, 240, refused)}, "b": {apiFails(181, 240, refused)}},
		"west": {"a": {apiFails(180, 240, timeout), routerFails(180, 240, "er1", "-110/connection timed out")}, "b": nil, "c": nil},
	} {
		files, _ := filepath.Glob(filepath.Join(writeTunnelers(t, logs), "*.log"))
		for _, lines := range readShippedLines(t, files) {
			ingestVictoriaLogs(t, base, lines, map[string]string{"run": run, "cluster": cluster}, false)
		}
	}
	httpGet(t, base+"/internal/force_flush")
	got := map[string]string{}
	for _, row := range runJSONMap(t, "fleet", "-o", "json", "--fail-on", "never", "--from", "victorialogs+"+base,
		"--since", "2020-01-01", "--until", "2027-01-01", "--query", fmt.Sprintf(`{run=%q}`, run))["clusters"].([]any) {
		got[fmt.Sprint(row.(map[string]any)["cluster"])] = fmt.Sprint(row.(map[string]any)["says"])
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}
