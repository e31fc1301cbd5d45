package logstore

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestStoreErrors(t *testing.T) {
	for _, c := range []struct {
		name, kind string
		status     int
		body, want string
	}{
		{"unassigned shard", "opensearch", http.StatusOK,
			`{"_shards":{"total":2,"successful":1,"skipped":0,"failed":0},"hits":{"hits":[]}}`, "1 of 2 shards"},
		{"skipped shards", "opensearch", http.StatusOK,
			`{"_shards":{"total":2,"successful":2,"skipped":1,"failed":0},"hits":{"hits":[]}}`, ""},
		{"missing tenant", "loki", http.StatusUnauthorized, "no org id", "--tenant"},
		{"missing credentials", "loki", http.StatusUnauthorized, "Unauthorized", "credentials"},
		{"pipe in query", "victorialogs", http.StatusBadRequest, "cannot parse query: missing ')'", "only LogsQL filters"},
	} {
		t.Run(c.name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch {
				case strings.HasSuffix(r.URL.Path, "/_field_caps"):
					_, _ = io.WriteString(w, "{}")
					return
				case strings.HasSuffix(r.URL.Path, "/_search") && r.FormValue("allow_partial_search_results") != "false":
					t.Error("the search allows partial results")
				}
				w.WriteHeader(c.status)
				_, _ = io.WriteString(w, c.body)
			}))
			defer server.Close()
			noSleep := func(context.Context, time.Duration) error { return nil }
			store, err := Open(c.kind+"+"+server.URL, Options{RetryBudget: time.Nanosecond, Sleep: noSleep})
			if err != nil {
				t.Fatal(err)
			}
			_, err = store.Lines(t.Context(), Selection{Label: "node", Span: Span{time.Unix(1, 0), time.Unix(2, 0)}})
			if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("error = %v, want %q", err, c.want)
			}
		})
	}
}
