package logstore

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
)

// replayLoki serves responses recorded from Loki (main branch of November 2026), without their statistics. answer
// chooses the status and file for each request.
func replayLoki(t *testing.T, answer func(r *http.Request) (status int, file string)) *loki {
	t.Helper()
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, file := answer(r)
		data, err := os.ReadFile(filepath.Join("testdata", "loki", file))
		if err != nil {
			t.Error(err)
		}
		w.WriteHeader(status)
		_, _ = w.Write(data)
	}))
	t.Cleanup(srv.Close)
	s, err := Open("loki+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	return s.(*loki)
}

// recordedLoki replays the response that corresponds to the function in each query, and records the queries.
func recordedLoki(t *testing.T) (*loki, *[]string) {
	t.Helper()
	var requests []string
	return replayLoki(t, func(r *http.Request) (int, string) {
		q := r.FormValue("query")
		requests = append(requests, q+" "+r.FormValue("start")+" "+r.FormValue("end"))
		if r.FormValue("limit") == "50000" {
			return http.StatusBadRequest, "limit.txt"
		}
		for text, file := range map[string]string{"count_over_time": "count.json", "bytes_over_time": "bytes.json", "min_over_time": "min.json", "max_over_time": "max.json"} {
			if strings.Contains(q, text) {
				return http.StatusOK, file
			}
		}
		return http.StatusOK, "lines.json"
	}), &requests
}

// recordedSpan is the time range of the recorded responses.
var recordedSpan = Span{time.Date(2026, 11, 22, 19, 53, 14, 0, time.UTC), time.Date(2026, 11, 22, 19, 53, 39, 0, time.UTC)}

func TestLokiHistogram(t *testing.T) {
	k, requests := recordedLoki(t)
	sel := Selection{Query: `{case="x"}`, Label: "node", Span: Span{recordedSpan.From, recordedSpan.To.Add(time.Second)}}
	got, err := k.Histogram(t.Context(), sel, 10*time.Second)
	if err != nil || len(got) != 9 {
		t.Fatalf("%d buckets, %v", len(got), err)
	}
	n := map[string]int64{}
	for _, b := range got {
		n[b.Node] += b.Count
		if b.Last.Before(b.First) || b.Bytes < b.Count || b.Last.Sub(b.First) > 10*time.Second {
			t.Errorf("%+v", b)
		}
	}
	if n["ctrl1"] != 181 || n["ctrl2"] != 73 || !got[0].First.Equal(time.UnixMilli(1795377194645)) {
		t.Errorf("%v, first %+v", n, got[0])
	}
	// The points are at multiples of ten seconds and cover both ends of the span.
	want := `sum by (node) (count_over_time({case="x", node=~".+"} [10s])) 1795377200000000000 1795377220000000000`
	if (*requests)[0] != want {
		t.Errorf("requested %s\nwant  %s", (*requests)[0], want)
	}
	// A bucket that crosses the end triggers a query for its last line within the span. Here there is none.
	sel.Span = recordedSpan
	within, err := k.Histogram(t.Context(), sel, 10*time.Second)
	if last := (*requests)[len(*requests)-1]; err != nil || len(within) != 8 || !strings.HasPrefix(last, `{case="x", node="ctrl`) || !strings.HasSuffix(last, " 1795377219000000000") {
		t.Errorf("%d buckets, requested %s, %v", len(within), last, err)
	}
	// Only the counts of buckets within the span can be compared with the lines.
	sel.Span = Span{got[0].First.Add(time.Millisecond), sel.Span.To.Add(time.Second)}
	late, err := k.Histogram(t.Context(), sel, 10*time.Second)
	if err != nil || got[0].BeyondSpan || !late[0].BeyondSpan || late[len(late)-1].BeyondSpan {
		t.Errorf("%v, %+v", err, late)
	}
}

func TestLokiLines(t *testing.T) {
	k, requests := recordedLoki(t)
	got, err := k.Lines(t.Context(), Selection{Label: "node", Span: recordedSpan})
	if err != nil || len(got) != 8 {
		t.Fatalf("%d lines, %v", len(got), err)
	}
	for i, l := range got {
		if !strings.HasPrefix(l.Text, `{"`) || !strings.HasPrefix(l.Node, "ctrl") || i > 0 && l.Time < got[i-1].Time {
			t.Errorf("%+v", l)
		}
	}
	// The level label that Loki adds would split a node's lines into several streams.
	if !strings.Contains((*requests)[0], `{node=~".+"} | label_format zlog_ts="{{ __timestamp__ | unixEpochNanos }}" | keep node, zlog_ts `) {
		t.Errorf("requested %s", (*requests)[0])
	}
}

func TestLokiFetchPage_LimitTooHigh(t *testing.T) {
	k, _ := recordedLoki(t)
	_, _, err := k.fetchPage(t.Context(), Selection{Label: "node"}, 1, 2, 50_000, "forward")
	if err == nil || !strings.Contains(err.Error(), "max entries limit per query exceeded") || !shouldSplit(err) {
		t.Errorf("%v", err)
	}
}

// In these recorded responses, Loki shuffled thirteen lines with the same timestamp, but returned the first twelve and
// the last one in order when requests separately. The result must match the original file.
func TestLokiLines_RestoresOrderWithinTimestamp(t *testing.T) {
	var requests []string
	s := replayLoki(t, func(r *http.Request) (int, string) {
		requests = append(requests, r.FormValue("start")+" "+r.FormValue("end")+" "+r.FormValue("limit")+" "+r.FormValue("direction"))
		return http.StatusOK, map[string]string{"forward 5000": "crowd.json", "forward 12": "crowd-first.json", "backward 1": "crowd-last.json"}[r.FormValue("direction")+" "+r.FormValue("limit")]
	})
	from := time.Unix(0, 1795376318378000000)
	got, err := s.Lines(t.Context(), Selection{Query: `{case="x"}`, Label: "node", Span: Span{from, from.Add(2 * time.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	var order []string
	for _, l := range got {
		order = append(order, gjson.Get(l.Text, "msg").String())
	}
	want, err := os.ReadFile(filepath.Join("testdata", "loki", "crowd.txt"))
	if err != nil || strings.Join(order, "\n") != strings.TrimSpace(string(want)) {
		t.Errorf("%v\n%s", err, strings.Join(order, "\n"))
	}
	// Queries start one nanosecond before a whole millisecond. Otherwise Loki skips a chunk that ends on it.
	if strings.Join(requests, "|") != "1795376318377999999 1795376318380000000 5000 forward|1795376318377999999 1795376318378000001 12 forward|1795376318377999999 1795376318378000001 1 backward" {
		t.Errorf("requested %q", requests)
	}
}
