package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/rules/export"
)

// storedSample is a sample in a log store. Its timestamp identifies it.
type storedSample struct {
	sample
	time time.Time
}

func storeSamples(t *testing.T, base, run string, lines []storedSample) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	for _, l := range lines {
		if err := enc.Encode(map[string]string{"app": "samples", "run": run, "node": "ctrl1", "_time": l.time.Format(time.RFC3339Nano), "_msg": l.line}); err != nil {
			t.Fatal(err)
		}
	}
	httpPost(t, base+"/insert/jsonline?_stream_fields=app,run,node", "application/stream+json", &b)
	httpGet(t, base+"/internal/force_flush")
}

// queryTimes returns the timestamps of the lines that a query finds.
func queryTimes(t *testing.T, base, query string, from, to time.Time) []time.Time {
	var times []time.Time
	answer := httpGet(t, base+"/select/logsql/query?"+url.Values{"query": {query}, "start": {from.Format(time.RFC3339Nano)}, "end": {to.Format(time.RFC3339Nano)}}.Encode())
	for line := range strings.Lines(answer) {
		var row struct {
			Time time.Time `json:"_time"`
		}
		if err := json.Unmarshal([]byte(line), &row); err != nil {
			t.Fatalf("%v in %s", err, line)
		}
		times = append(times, row.Time)
	}
	return times
}

// The test loads every sample in the pack into a server on loopback and runs every exportable signature as a query.
// The server must return the lines that zlog matches.
func TestExport_VictoriaLogsMatchesZlog(t *testing.T) {
	base := victoriaLogsURL(t)
	set := zlogtest.Rules(t)
	samples, text := jsonSamples(set)
	start := time.Now().UTC().Add(-time.Hour).Truncate(time.Second)
	var lines []storedSample
	for i, one := range samples {
		lines = append(lines, storedSample{one, start.Add(time.Duration(i) * time.Millisecond)})
	}
	run := strconv.FormatInt(time.Now().UnixNano(), 36)
	selector := fmt.Sprintf(`{app="samples",run=%q}`, run)
	storeSamples(t, base, run, lines)
	from, to := lines[0].time, lines[len(lines)-1].time.Add(time.Millisecond)
	byTime := map[int64]storedSample{}
	for _, l := range lines {
		byTime[l.time.UnixNano()] = l
	}
	equal, asked, unexportable, found := 0, 0, 0, 0
	near := 0 // signatures with texts may differ, because zlog keeps only the best match for a line
	for _, sig := range set.Signatures {
		query := string(exportSignature(t, set, export.Options{To: "logsql", Selector: selector}, sig.ID))
		if query == "" {
			unexportable++
			continue
		}
		asked++
		var want, got []string
		for _, l := range lines {
			if slices.Contains(l.matches, sig.ID) {
				want = append(want, l.line)
			}
		}
		for _, at := range queryTimes(t, base, query, from, to) {
			got = append(got, byTime[at.UnixNano()].line)
		}
		slices.Sort(want)
		slices.Sort(got)
		found += len(got)
		if slices.Equal(want, got) {
			equal++
			continue
		}
		if len(sig.Texts) > 0 {
			near++
			continue
		}
		for _, l := range want {
			if !slices.Contains(got, l) {
				t.Errorf("%s: the store does not match %s\n%s", sig.ID, l, query)
			}
		}
		for _, l := range got {
			if !slices.Contains(want, l) {
				t.Errorf("%s: the store wrongly matches %s\n%s", sig.ID, l, query)
			}
		}
	}
	for _, dg := range set.Diagnoses {
		data, _, err := export.Write(set, export.Options{To: "logsql", Selector: selector, Skip: true}, func(k, i string) bool { return k == "diagnosis" && i == dg.ID })
		if err != nil {
			continue
		}
		for query := range strings.SplitSeq(string(data), "\n\n") {
			if strings.Contains(query, "stats") {
				values := url.Values{"query": {query}, "time": {to.Format(time.RFC3339Nano)}}
				httpGet(t, base+"/select/logsql/stats_query?"+values.Encode())
			} else {
				queryTimes(t, base, query, from, to)
			}
		}
	}
	if near*20 > asked {
		t.Errorf("%d of %d signatures match different lines in the store", near, asked)
	}
	t.Logf("%d lines (%d text samples skipped); %d of %d signatures match the same lines as zlog (%d matches), %d cannot be exported", len(lines), text, equal, asked, found, unexportable)
}

func httpPost(t *testing.T, to, kind string, body io.Reader) []byte {
	t.Helper()
	res, err := http.Post(to, kind, body)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(res.Body, 64<<20))
	if err != nil || res.StatusCode >= 300 {
		t.Fatalf("%s: %v %.500s", res.Status, err, answer)
	}
	return answer
}

func httpGet(t *testing.T, from string) string {
	t.Helper()
	res, err := http.Get(from)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(res.Body, 64<<20))
	if err != nil || res.StatusCode >= 300 {
		asked, _ := url.QueryUnescape(from)
		t.Fatalf("%s: %v %s\n%s", res.Status, err, answer, asked)
	}
	return string(answer)
}
