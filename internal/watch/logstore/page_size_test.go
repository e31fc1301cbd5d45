package logstore

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestLinesPerMessage(t *testing.T) {
	bucket := func(lines, each int64) Bucket { return Bucket{Count: lines, Bytes: lines * each} }
	for name, c := range map[string]struct {
		buckets []Bucket
		want    int
	}{
		"no histogram":               {nil, lokiPageSize},
		"short lines":                {[]Bucket{bucket(4000, 300)}, lokiPageSize},
		"one dump among short lines": {[]Bucket{bucket(4000, 300), bucket(1, 200_000)}, lokiPageSize},
		"a burst of long lines":      {[]Bucket{bucket(9000, 100), bucket(1000, 8092)}, 384},
		"huge lines":                 {[]Bucket{bucket(100, 1<<20)}, lokiStableSortLen},
	} {
		if got := linesPerMessage(c.buckets); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestFetchChunk_SizesLokiPagesByBytes(t *testing.T) {
	var lines []Line
	for i := range 50 {
		lines = append(lines, Line{"a", int64(i + 1), "short, but counted as long"})
	}
	store, requests := fakeLoki(t, lines, lokiPageSize)
	run := &fetchRun{Fetch: &Fetch{Store: store, Sel: Selection{Label: "node"}}}

	got := run.fetchChunk(t.Context(), chunk{
		span: Span{time.Unix(0, 1), time.Unix(0, 51)}, lines: 50, buckets: []Bucket{{Node: "a", Count: 50, Bytes: 10 << 20}},
	})
	if got.err != nil || len(got.lines) != 50 || *requests != 4 {
		t.Errorf("got %d lines in %d requests; error: %v", len(got.lines), *requests, got.err)
	}
}

func TestClient_OversizedMessageSplitsWithoutRetry(t *testing.T) {
	clock := &fakeClock{}
	_, err := requestFromHandler(t, clock.options(), func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5066121 vs. 4194304)",
			http.StatusInternalServerError)
	})
	if !shouldSplit(err) || len(clock.slept) > 0 {
		t.Errorf("got %v after %d retries", err, len(clock.slept))
	}
}

func TestElasticLines_AdoptsResultWindow(t *testing.T) {
	s, store, sel := newElasticFixture(t, "opensearch", 250)
	s.fail = func(path string, n int) (int, string) {
		if !strings.HasSuffix(path, "/_search") || n > 3 { // it tries with and without sequence numbers
			return 0, ""
		}
		return http.StatusBadRequest, `{"error":{"reason":"all shards failed","root_cause":[{"reason":` +
			`"Result window is too large, from + size must be less than or equal to: [100] but was [5000]."}]}}`
	}

	if got := elasticLines(t, store, sel); len(got) != 251 {
		t.Errorf("got %d lines, want 251", len(got))
	}
	for _, q := range s.queries {
		if size := q.Get("size").Int(); size != 100 {
			t.Errorf("a page has the size %d", size)
		}
	}
}
