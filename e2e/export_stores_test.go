package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"zlog/rules/export"
)

// These tests load every sample in the pack into a log store on loopback and run every exportable signature as a query.
// The store must return the lines that zlog matches.

// storedSample is a sample in a log store. Its timestamp identifies it.
type storedSample struct {
	sample
	time time.Time
}

// testStore is a log store under test.
type testStore struct {
	to   string // the export target
	load func(t *testing.T, run string, lines []storedSample)
	// query returns the timestamps of the lines that a query finds.
	query func(t *testing.T, query string, from, to time.Time) []time.Time
	// count runs an aggregating query and fails the test if the server rejects it.
	count func(t *testing.T, query string, at time.Time)
}

func TestExport_VictoriaLogsMatchesZlog(t *testing.T) {
	base := victoriaLogsURL(t)
	checkStoreMatchesZlog(t, testStore{"logsql",
		func(t *testing.T, run string, lines []storedSample) {
			var b bytes.Buffer
			enc := json.NewEncoder(&b)
			for _, l := range lines {
				if err := enc.Encode(map[string]string{"app": "samples", "run": run, "node": "ctrl1", "_time": l.time.Format(time.RFC3339Nano), "_msg": l.line}); err != nil {
					t.Fatal(err)
				}
			}
			httpPost(t, base+"/insert/jsonline?_stream_fields=app,run,node", "application/stream+json", &b)
			httpGet(t, base+"/internal/force_flush")
		},
		func(t *testing.T, query string, from, to time.Time) []time.Time {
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
		},
		func(t *testing.T, query string, at time.Time) {
			httpGet(t, base+"/select/logsql/stats_query?"+url.Values{"query": {query}, "time": {at.Format(time.RFC3339Nano)}}.Encode())
		},
	})
}

func TestExport_LokiMatchesZlog(t *testing.T) {
	t.Parallel()
	base := os.Getenv("ZLOG_TEST_LOKI_URL")
	if base == "" {
		t.Skip("NOT RUN: set ZLOG_TEST_LOKI_URL to a Loki server that the test may write to")
	}
	checkStoreMatchesZlog(t, testStore{"logql",
		func(t *testing.T, run string, lines []storedSample) {
			var values [][2]string
			for _, l := range lines {
				values = append(values, [2]string{strconv.FormatInt(l.time.UnixNano(), 10), l.line})
			}
			body, err := json.Marshal(map[string]any{"streams": []any{map[string]any{"stream": map[string]string{"app": "samples", "run": run, "node": "ctrl1"}, "values": values}}})
			if err != nil {
				t.Fatal(err)
			}
			httpPost(t, base+"/loki/api/v1/push", "application/json", bytes.NewReader(body))
		},
		func(t *testing.T, query string, from, to time.Time) []time.Time {
			answer := httpGet(t, base+"/loki/api/v1/query_range?"+url.Values{"query": {query}, "limit": {"5000"}, "direction": {"forward"},
				"start": {strconv.FormatInt(from.UnixNano(), 10)}, "end": {strconv.FormatInt(to.UnixNano(), 10)}}.Encode())
			var got struct {
				Data struct {
					Result []struct{ Values [][2]string }
				}
			}
			if err := json.Unmarshal([]byte(answer), &got); err != nil {
				t.Fatal(err)
			}
			var times []time.Time
			for _, r := range got.Data.Result {
				for _, v := range r.Values {
					ns, err := strconv.ParseInt(v[0], 10, 64)
					if err != nil {
						t.Fatal(err)
					}
					times = append(times, time.Unix(0, ns).UTC())
				}
			}
			return times
		},
		func(t *testing.T, query string, at time.Time) {
			httpGet(t, base+"/loki/api/v1/query?"+url.Values{"query": {query}, "time": {strconv.FormatInt(at.UnixNano(), 10)}}.Encode())
		},
	})
}

func checkStoreMatchesZlog(t *testing.T, s testStore) {
	set := builtInPack(t)
	samples, text := jsonSamples(set)
	start := time.Now().UTC().Add(-time.Hour).Truncate(time.Second)
	var lines []storedSample
	for i, one := range samples {
		lines = append(lines, storedSample{one, start.Add(time.Duration(i) * time.Millisecond)})
	}
	run := strconv.FormatInt(time.Now().UnixNano(), 36)
	selector := fmt.Sprintf(`{app="samples",run=%q}`, run)
	s.load(t, run, lines)
	from, to := lines[0].time, lines[len(lines)-1].time.Add(time.Millisecond)
	byTime := map[int64]storedSample{}
	for _, l := range lines {
		byTime[l.time.UnixNano()] = l
	}
	equal, asked, unexportable, found := 0, 0, 0, 0
	near := 0 // signatures with texts may differ, because zlog keeps only the best match for a line
	for _, sig := range set.Signatures {
		query := string(exportSignature(t, set, export.Options{To: s.to, Selector: selector}, sig.ID))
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
		for _, at := range s.query(t, query, from, to) {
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
		data, _, err := export.Write(set, export.Options{To: s.to, Selector: selector, Skip: true}, func(k, i string) bool { return k == "diagnosis" && i == dg.ID })
		if err != nil {
			continue
		}
		for query := range strings.SplitSeq(string(data), "\n\n") {
			if strings.Contains(query, "stats") || strings.Contains(query, "count_over_time") {
				s.count(t, query, to)
			} else {
				s.query(t, query, from, to)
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
