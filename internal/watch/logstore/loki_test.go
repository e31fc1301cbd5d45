package logstore

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"
	"time"
)

// fakeLoki serves lines as Loki does when it shards queries (pkg/logql/accumulator.go, November 2026). It returns one
// stream per node, or per node and timestamp if the query labels them, and sorts each with an unstable sort. It rejects
// limits above maxLimit.
func fakeLoki(t *testing.T, lines []Line, maxLimit int) (*loki, *int) {
	t.Helper()
	requests := 0
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests++
		from, _ := strconv.ParseInt(r.FormValue("start"), 10, 64)
		to, _ := strconv.ParseInt(r.FormValue("end"), 10, 64)
		limit, _ := strconv.Atoi(r.FormValue("limit"))
		if limit > maxLimit {
			w.WriteHeader(http.StatusBadRequest)
			_, _ = fmt.Fprintf(w, "max entries limit per query exceeded, limit > max_entries_limit_per_query (%d > %d)", limit, maxLimit)
			return
		}
		var found []Line
		for _, l := range lines {
			if l.Time >= from && l.Time < to && (!strings.Contains(r.FormValue("query"), `node="`) || strings.Contains(r.FormValue("query"), `node="`+l.Node+`"`)) {
				found = append(found, l)
			}
		}
		back := r.FormValue("direction") == "backward"
		if back {
			slices.Reverse(found)
		}
		type stream struct {
			Stream map[string]string `json:"stream"`
			Values [][2]string       `json:"values"`
		}
		var names []string
		of := map[string]*stream{}
		for _, l := range found[:min(limit, len(found))] {
			labels := map[string]string{"node": l.Node}
			at := strconv.FormatInt(l.Time, 10)
			if strings.Contains(r.FormValue("query"), "zlog_ts=") {
				labels["zlog_ts"] = at
			}
			name := l.Node + labels["zlog_ts"]
			if of[name] == nil {
				names = append(names, name)
				of[name] = &stream{Stream: labels}
			}
			of[name].Values = append(of[name].Values, [2]string{at, l.Text})
		}
		sort.Strings(names)
		var result []*stream
		for _, name := range names {
			v := of[name].Values
			for range 2 { // Loki sorts in reverse when accumulating, and again when responding
				back = !back
				sort.Slice(v, func(i, j int) bool { return v[i][0] == v[j][0] || (v[i][0] < v[j][0]) != back })
			}
			result = append(result, of[name])
		}
		_ = json.NewEncoder(w).Encode(map[string]any{"status": "success", "data": map[string]any{"resultType": "streams", "result": result}})
	}))
	t.Cleanup(srv.Close)
	s, err := Open("loki+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	return s.(*loki), &requests
}

// Many of the lines share a timestamp, and the pages are small.
func TestLokiFetchPages_ReturnsEachLineOnceInOrder(t *testing.T) {
	var lines []Line
	for i, n := range []int{1, 2, 4, 1, 7, 13, 24, 1, 3, 12} { // lines per timestamp
		for range n {
			lines = append(lines, Line{"a", int64(i + 1), fmt.Sprintf("line %d", len(lines))})
		}
		lines = append(lines, Line{"b", int64(i + 1), fmt.Sprintf("line %d", len(lines))})
	}
	for _, page := range []int{2, 3, 4, 5, 12, 25, 26, 100} {
		k, _ := fakeLoki(t, lines, 1000)
		k.pageSize = page
		var got, want []string
		found, err := k.fetchPages(t.Context(), Selection{Label: "node", Span: Span{time.Unix(0, 1), time.Unix(0, 11)}})
		for _, l := range found {
			got = append(got, l.Node+" "+l.Text)
		}
		for _, l := range lines {
			want = append(want, l.Node+" "+l.Text)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("pages of %d: %v\ngot  %s\nwant %s", page, err, got, want)
		}
	}
}

func TestLokiFetchPages_AdoptsServerLimit(t *testing.T) {
	var lines []Line
	for i := range 1000 {
		lines = append(lines, Line{"a", int64(i + 1), fmt.Sprintf("line %d", i)})
	}
	k, requests := fakeLoki(t, lines, 300)
	got, err := k.fetchPages(t.Context(), Selection{Label: "node", Span: Span{time.Unix(0, 1), time.Unix(0, 2000)}})
	if err != nil || len(got) != 1000 || k.currentPageSize() != 300 || *requests > 6 {
		t.Errorf("%d lines, %v, pages of %d, %d requests", len(got), err, k.currentPageSize(), *requests)
	}
}

// Lines between the first and last page of a timestamp must not be dropped silently.
func TestLokiFetchPages_ReportsTimestampOverflow(t *testing.T) {
	var lines []Line
	for i := range 900 {
		lines = append(lines, Line{"a", 5, fmt.Sprintf("line %d", i)})
	}
	k, _ := fakeLoki(t, lines, 300)
	_, err := k.fetchPages(t.Context(), Selection{Label: "node", Span: Span{time.Unix(0, 1), time.Unix(0, 9)}})
	if err == nil || !strings.Contains(err.Error(), "more than 600 lines at 1970-01-01T00:00:00.000000005Z") {
		t.Errorf("%v", err)
	}
}

func TestLokiLogQuery_AddsNodeMatcher(t *testing.T) {
	k := &loki{}
	for q, want := range map[string]string{
		``:                            `{node=~".+"}`,
		`{app="x"}`:                   `{app="x", node=~".+"}`,
		`{app="}"} |= "y"`:            `{app="}", node=~".+"} |= "y"`,
		"{app=~`a}\\`, b=\"\\\"}\",}": "{app=~`a}\\`, b=\"\\\"}\", node=~\".+\"}",
		`|= "y"`:                      `{node=~".+"} |= "y"`,
	} {
		if got := k.logQuery(Selection{Query: q, Label: "node"}); got != want {
			t.Errorf("%s: %s, want %s", q, got, want)
		}
	}
}

// With OpenTelemetry ingestion, the host name is structured metadata, which neither stream selectors nor the label API
// can see. The responses follow Loki's documentation.
func TestNodeLabel_LokiStructuredMetadata(t *testing.T) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		q := r.FormValue("query")
		switch {
		case strings.Contains(r.URL.Path, "/label/"):
			_, _ = fmt.Fprint(w, `{"status":"success","data":[]}`)
		case strings.Contains(q, `{service_name=~".+"} | host_name=~".+"`):
			_, _ = fmt.Fprintf(w, `{"status":"success","data":{"result":[{"metric":{"host_name":"ctrl1"},"values":[[%d,"7"]]}]}}`, testStart.Unix())
		default:
			_, _ = fmt.Fprint(w, `{"status":"success","data":{"result":[]}}`)
		}
	}))
	defer srv.Close()
	s, err := Open("loki+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	label, values, err := NodeLabel(t.Context(), s, firstHour())
	if label != "host_name" || !slices.Equal(values, []string{"ctrl1"}) || err != nil {
		t.Errorf("%q %v, %v", label, values, err)
	}
	sel := firstHour()
	sel.Label, sel.Node, sel.Query = label, "ctrl1", `{app="ziti"} |= "x"`
	if got, want := s.(*loki).logQuery(sel), `{app="ziti"} | host_name="ctrl1" |= "x"`; got != want {
		t.Errorf("query is %s, want %s", got, want)
	}
}
