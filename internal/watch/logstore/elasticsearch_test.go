package logstore

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/base/testscope"
)

// elasticServer is a fake of the documented Elasticsearch and OpenSearch API. It filters, sorts, pages and counts its
// documents.
type elasticServer struct {
	t    *testing.T
	docs []elasticDoc

	mu       sync.Mutex
	requests []string
	queries  []gjson.Result
	fail     func(path string, n int) (status int, body string) // may be nil; n is the number of the request
}

type elasticDoc struct {
	ns     int64
	source map[string]any
}

func (s *elasticServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	data, _ := io.ReadAll(r.Body)
	body := gjson.ParseBytes(data)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = append(s.requests, r.Method+" "+r.URL.Path)
	if s.fail != nil {
		if status, text := s.fail(r.URL.Path, len(s.requests)); status != 0 {
			w.Header().Set("Retry-After", "1")
			w.WriteHeader(status)
			fmt.Fprint(w, text)
			return
		}
	}
	if kind := r.Header.Get("Content-Type"); kind != "application/json" {
		s.t.Errorf("%s: content type %q", r.URL.Path, kind)
	}
	switch {
	case r.URL.Path == "/logs-*/_field_caps":
		if !body.Get("index_filter.range").Exists() {
			s.t.Error("the field request has no time filter")
		}
		fmt.Fprintf(w, `{"fields":{"node":{"text":{"searchable":true,"aggregatable":false}},"node.keyword":{"keyword":{"searchable":true,"aggregatable":true}}}}`)
	case strings.HasSuffix(r.URL.Path, "/_search"):
		s.search(w, body)
	default:
		s.t.Errorf("unexpected request %s %s", r.Method, r.URL)
	}
}

func (s *elasticServer) search(w http.ResponseWriter, body gjson.Result) {
	s.queries = append(s.queries, body)
	var found []int
	for i, d := range s.docs {
		if s.matches(body.Get("query"), d) {
			found = append(found, i)
		}
	}
	slices.SortStableFunc(found, func(a, b int) int { return int(s.docs[a].ns/1e6 - s.docs[b].ns/1e6) })
	if body.Get("aggs.nodes").Exists() {
		s.count(w, body, found)
		return
	}
	if body.Get("sort.0.@timestamp.order").String() == "desc" {
		slices.Reverse(found)
	}
	var hits []any
	for _, i := range found {
		d := s.docs[i]
		if len(hits) == int(body.Get("size").Int()) {
			break
		}
		hits = append(hits, map[string]any{"_index": "logs-1", "_id": strconv.Itoa(i), "_source": d.source, "sort": []int64{d.ns, int64(i)}})
	}
	if err := json.NewEncoder(w).Encode(map[string]any{"timed_out": false, "_shards": map[string]int{"failed": 0}, "hits": map[string]any{"hits": hits}}); err != nil {
		s.t.Error(err)
	}
}

func (s *elasticServer) count(w http.ResponseWriter, body gjson.Result, found []int) {
	if f := body.Get("aggs.nodes.terms.field").String(); f != "node.keyword" {
		s.t.Errorf("counted by %s", f)
	}
	width, _ := time.ParseDuration(body.Get("aggs.nodes.aggs.times.date_histogram.fixed_interval").String())
	nodes := map[string]map[int64][]int64{}
	for _, i := range found {
		d := s.docs[i]
		n := d.source["node"].(string)
		if nodes[n] == nil {
			nodes[n] = map[int64][]int64{}
		}
		at := d.ns / int64(width)
		nodes[n][at] = append(nodes[n][at], d.ns/1e6)
	}
	var list []any
	for n, times := range nodes {
		var buckets []any
		for _, ms := range times {
			buckets = append(buckets, map[string]any{"doc_count": len(ms), "first": map[string]any{"value": float64(slices.Min(ms))}, "last": map[string]any{"value": float64(slices.Max(ms))}})
		}
		list = append(list, map[string]any{"key": n, "times": map[string]any{"buckets": buckets}})
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"aggregations": map[string]any{"nodes": map[string]any{"sum_other_doc_count": 0, "buckets": list}}})
}

// matches reports whether d matches the query q.
func (s *elasticServer) matches(q gjson.Result, d elasticDoc) bool {
	each := func(list gjson.Result, want bool) bool { // reports whether all clauses evaluate to want
		for _, x := range list.Array() {
			if s.matches(x, d) != want {
				return false
			}
		}
		return true
	}
	if b := q.Get("bool"); b.Exists() {
		return each(b.Get("filter"), true) && each(b.Get("must_not"), false) && (!b.Get("should").Exists() || !each(b.Get("should"), false))
	}
	value := func(name string) (string, bool) {
		v, ok := d.source[strings.TrimSuffix(name, ".keyword")]
		return fmt.Sprint(v), ok
	}
	if e := q.Get("exists.field"); e.Exists() {
		_, ok := value(e.String())
		return ok
	}
	if r := q.Get("range.@timestamp"); r.Exists() {
		return d.ns/1e6 >= r.Get("gte").Int() && d.ns/1e6 < r.Get("lt").Int()
	}
	if q.Get("match_all").Exists() {
		return true
	}
	is := false
	for _, kind := range []string{"term", "query_string"} {
		q.Get(kind).ForEach(func(name, arg gjson.Result) bool {
			v, _ := value(name.String())
			text := arg.Get("value").String()
			switch kind {
			case "term":
				is = v == text
			case "query_string":
				is = true
			}
			return true
		})
		if q.Get(kind).Exists() {
			return is
		}
	}
	s.t.Errorf("query %s", q.Raw)
	return false
}

// newElasticFixture starts a server with n JSON records from two nodes, in groups of three with the same time, followed
// by one line of plain text.
func newElasticFixture(t *testing.T, kind string, n int) (*elasticServer, Store, Selection) {
	t.Helper()
	s := &elasticServer{t: t}
	start := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i := range n {
		at := start.Add(time.Duration(i-i%3) * time.Millisecond)
		msg := "quiet"
		if i%10 == 0 {
			msg = "raft was entering leader state"
		}
		text := fmt.Sprintf(`{"level":"info","msg":%q,"n":%d,"time":%q}`, msg, i, at.Format(time.RFC3339Nano))
		s.docs = append(s.docs, elasticDoc{at.UnixNano(), map[string]any{"@timestamp": at.Format(time.RFC3339Nano), "node": "ctrl" + strconv.Itoa(1+i%2), "message": text, "level": "info"}})
	}
	at := start.Add(time.Duration(n) * time.Millisecond)
	s.docs = append(s.docs, elasticDoc{at.UnixNano(), map[string]any{"@timestamp": at.Format(time.RFC3339Nano), "node": "ctrl1", "message": "panic: at the disco"}})
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	got, err := Open(kind+"+"+server.URL, Options{Index: "logs-*", RetryBudget: time.Minute, Jitter: func() float64 { return 0 },
		Sleep: func(context.Context, time.Duration) error { return nil }})
	if err != nil {
		t.Fatal(err)
	}
	return s, got, Selection{Label: "node", Span: Span{start, start.Add(time.Hour)}}
}

func elasticLines(t *testing.T, st Store, sel Selection) []Line {
	t.Helper()
	out, err := st.Lines(t.Context(), sel)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestElasticLines_PagesAcrossEqualTimestamps(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	for _, kind := range []string{"elasticsearch", "opensearch"} {
		t.Run(kind, func(t *testing.T) {
			n := 2*elasticPageSize + 7
			s, st, sel := newElasticFixture(t, kind, n)
			got := elasticLines(t, st, sel)
			if len(got) != n+1 {
				t.Fatalf("%d lines of %d", len(got), n+1)
			}
			for i, l := range got[:n] {
				if gjson.Get(l.Text, "n").Int() != int64(i) || l.Node != "ctrl"+strconv.Itoa(1+i%2) || l.Time != s.docs[i].ns {
					t.Fatalf("line %d is %+v", i, l)
				}
			}
		})
	}
}

func TestElasticHistogram(t *testing.T) {
	_, st, sel := newElasticFixture(t, "opensearch", 3000)
	buckets, err := st.Histogram(t.Context(), sel, 2*time.Second)
	if err != nil {
		t.Fatal(err)
	}
	var n int64
	for _, b := range buckets {
		n += b.Count
		if b.First.After(b.Last) || b.First.Before(sel.Span.From) {
			t.Errorf("bucket %+v", b)
		}
	}
	if n != 3001 || len(buckets) < 4 {
		t.Errorf("%d lines in %d buckets", n, len(buckets))
	}
}

func TestElasticLines_RetriesAndRejectsPartialResults(t *testing.T) {
	t.Run("busy once", func(t *testing.T) {
		s, st, sel := newElasticFixture(t, "elasticsearch", 10)
		s.fail = func(_ string, n int) (int, string) {
			if n%2 == 1 {
				return http.StatusTooManyRequests, "busy"
			}
			return 0, ""
		}
		if got := elasticLines(t, st, sel); len(got) != 11 {
			t.Errorf("%d lines", len(got))
		}
	})
	for name, answer := range map[string]string{"a shard that failed": `{"_shards":{"total":1,"failed":1,"failures":[{"reason":{"reason":"disk gone"}}]},"hits":{"hits":[]}}`, "timed out": `{"timed_out":true}`} {
		t.Run(name, func(t *testing.T) {
			s, st, sel := newElasticFixture(t, "elasticsearch", 10)
			s.fail = func(path string, _ int) (int, string) {
				if strings.HasSuffix(path, "/_search") {
					return http.StatusOK, answer
				}
				return 0, ""
			}
			now := time.Unix(0, 0)
			st.(*elastic).c.opt.Now = func() time.Time { now = now.Add(20 * time.Second); return now }
			_, err := st.Lines(t.Context(), sel)
			if err == nil || !strings.Contains(err.Error(), "incomplete response") {
				t.Errorf("error = %v", err)
			}
		})
	}
	t.Run("a skipped cluster", func(t *testing.T) {
		s, st, sel := newElasticFixture(t, "elasticsearch", 10)
		s.fail = func(string, int) (int, string) {
			return http.StatusOK, `{"_clusters":{"total":2,"skipped":1},"hits":{"hits":[]}}`
		}
		if _, err := st.Lines(t.Context(), sel); err == nil || !strings.Contains(err.Error(), "not all 2 clusters") {
			t.Errorf("error = %v", err)
		}
	})
}

// Dynamic mapping gives a text field a keyword subfield. Indices with conflicting types must be named in the error,
// because their lines would otherwise be missing.
func TestAggregatableName(t *testing.T) {
	text, keyword := map[string][]string{"text": {"a"}}, map[string][]string{"keyword": {}}
	for _, c := range []struct {
		types map[string]map[string][]string
		want  string
	}{
		{map[string]map[string][]string{}, "node"},
		{map[string]map[string][]string{"node": keyword}, "node"},
		{map[string]map[string][]string{"node": text, "node.keyword": keyword}, "node.keyword"},
		{map[string]map[string][]string{"node": text}, "choose another field"},
		{map[string]map[string][]string{"node": {"text": {"a"}, "keyword": {"b"}}, "node.keyword": keyword}, "has type text in a but"},
	} {
		got, err := aggregatableName("node", c.types)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%v: %s, want %s", c.types, got, c.want)
		}
	}
}

func TestElasticParseHit_OpenTelemetryMapping(t *testing.T) {
	const line = `{"level":"error","msg":"a b","time":"2026-11-22T19:00:00Z"}`
	for _, body := range []string{`{"text":` + strconv.Quote(line) + `}`, `{"structured":` + line + `}`} {
		hit := gjson.Parse(`{"sort":[1000000],"_source":{"@timestamp":"1795374000000.5","body":` + body + `,
			"attributes":{"log.file.name":"ziti.log"},"resource":{"attributes":{"host.name":"ctrl1"}}}}`)
		for _, label := range []string{"host.name", "resource.attributes.host.name"} {
			got, err := (&elastic{}).parseHit(Selection{Label: label}, hit)
			if err != nil || got.Node != "ctrl1" || got.Text != line {
				t.Errorf("label %s, body %s: got %+v, %v", label, body, got, err)
			}
		}
	}
}

func TestElasticLines_WithoutSequenceNumbers(t *testing.T) {
	s, st, sel := newElasticFixture(t, "elasticsearch", 10)
	s.fail = func(_ string, n int) (int, string) {
		if n == 2 { // the first search
			return http.StatusBadRequest, `{"error":{"reason":"all shards failed"}}`
		}
		return 0, ""
	}
	for range 2 {
		if got := elasticLines(t, st, sel); len(got) != 11 {
			t.Fatalf("%d lines, want 11", len(got))
		}
	}
	for _, q := range s.queries {
		if strings.Contains(q.Raw, "_seq_no") {
			t.Errorf("still sorted by _seq_no: %s", q.Raw)
		}
	}
}

func TestHistogram_BucketLimitSplitsWithoutRetry(t *testing.T) {
	const cause = `{"type":"too_many_buckets_exception","reason":"Trying to create too many buckets."}`
	for kind, status := range map[string]int{"opensearch": 503, "elasticsearch": 400} {
		for _, body := range []string{
			cause,
			`{"type":"search_phase_execution_exception","reason":"all shards failed","root_cause":[` + cause + `]}`,
			`{"type":"search_phase_execution_exception","reason":"","root_cause":[],"caused_by":` + cause + `}`,
		} {
			s, st, sel := newElasticFixture(t, kind, 10)
			s.fail = func(_ string, n int) (int, string) {
				if n == 2 { // the first search, so a retry would succeed
					return status, `{"error":` + body + `}`
				}
				return 0, ""
			}
			buckets, err := Histogram(t.Context(), st, sel, time.Minute)
			if err != nil || len(buckets) != 2 || len(s.queries) != 2 {
				t.Errorf("%s, %s: %d buckets from %d queries: %v", kind, body, len(buckets), len(s.queries), err)
			}
		}
	}
}
