package logstore

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// limitedLoki counts all lines, but returns at most maxRows at a time. As in Loki, a point at T covers (T-step, T],
// whatever the start of the query, and values are floating-point numbers.
func limitedLoki(lines []Line, maxRows int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		number := func(name string) int64 { n, _ := strconv.ParseInt(r.FormValue(name), 10, 64); return n }
		query, step := r.FormValue("query"), number("step")*1e9
		result := []any{}
		for i := range lines {
			l := lines[i]
			if r.FormValue("direction") == "backward" {
				l = lines[len(lines)-1-i]
			}
			selected := !strings.Contains(query, `node="`) || strings.Contains(query, `node="`+l.Node)
			if selected && l.Time >= number("start") && l.Time < number("end") && len(result) < min(maxRows, int(number("limit"))) {
				result = append(result, dict{"stream": dict{"node": l.Node}, "values": [][]string{{fmt.Sprint(l.Time), l.Text}}})
			}
		}
		for at := number("start"); step > 0 && at <= number("end"); at += step {
			times := map[string][]int64{}
			for _, l := range lines {
				if l.Time > at-step && l.Time <= at {
					times[l.Node] = append(times[l.Node], l.Time)
				}
			}
			for node, all := range times {
				value := map[string]int64{"sum": int64(len(all)), "min": all[0], "max": all[len(all)-1]}[query[:3]]
				result = append(result, dict{"metric": dict{"node": node}, "values": [][]any{{at / 1e9, fmt.Sprint(float64(value))}}})
			}
		}
		_ = json.NewEncoder(w).Encode(dict{"status": "success", "data": dict{"result": result}})
	}
}

// limitedElastic counts all lines, but returns at most maxRows at a time.
func limitedElastic(t *testing.T, lines []Line, maxRows int) http.HandlerFunc {
	s := &elasticServer{t: t}
	for _, l := range lines {
		s.docs = append(s.docs, elasticDoc{l.Time, dict{"node": l.Node, "message": l.Text}})
	}
	pageSize := regexp.MustCompile(`"size":` + strconv.Itoa(elasticPageSize))
	return func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(pageSize.ReplaceAll(body, fmt.Appendf(nil, `"size":%d`, maxRows))))
		s.ServeHTTP(w, r)
	}
}

// The span cuts through buckets, and the lines are not on whole microseconds.
func TestFetch_ServersThatLimitRows(t *testing.T) {
	lines := twoNodes().lines
	for i := range lines {
		lines[i].Time += int64(i) * 137
	}
	sel := Selection{Label: "node", Span: Span{testStart.Add(2700 * time.Millisecond), testStart.Add(91200 * time.Millisecond)}}
	for maxRows, want := range map[int]int{1000: 177, 30: 177, 1: 0} {
		for kind, server := range map[string]http.HandlerFunc{
			"loki": limitedLoki(lines, maxRows), "elasticsearch": limitedElastic(t, lines, maxRows), "opensearch": limitedElastic(t, lines, maxRows),
		} {
			srv := httptest.NewServer(server)
			options := (&fakeClock{}).options()
			options.Index = "logs-*"
			store, err := Open(kind+"+"+srv.URL, options)
			if err != nil {
				t.Fatal(err)
			}
			got, _, missing := runFetch(t, &Fetch{Store: store, Sel: sel, ChunkLines: 100})
			if srv.Close(); (len(missing) > 0) != (want == 0) || want > 0 && len(got) != want {
				t.Errorf("%s with %d rows: %d lines, missing %v", kind, maxRows, len(got), missing)
			}
		}
	}
}
