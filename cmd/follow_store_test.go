package cmd

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
)

// fakeVictoriaLogs serves one node's lines, and supports the few queries that follow mode sends.
type fakeVictoriaLogs struct {
	mu    sync.Mutex
	lines []string
}

var queryTimeRange = regexp.MustCompile(`_time:\[([^,]+), ([^)]+)\)`)

func (f *fakeVictoriaLogs) put(lines ...string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, l := range lines {
		f.lines = append(f.lines, strings.TrimSpace(l))
	}
}

func (f *fakeVictoriaLogs) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()

	q := r.FormValue("query")
	span := queryTimeRange.FindStringSubmatch(q)
	if span == nil {
		http.Error(w, "no span in "+q, http.StatusBadRequest)
		return
	}
	from, err1 := time.Parse(time.RFC3339Nano, span[1])
	to, err2 := time.Parse(time.RFC3339Nano, span[2])
	if err1 != nil || err2 != nil {
		http.Error(w, "no times in "+q, http.StatusBadRequest)
		return
	}

	out := json.NewEncoder(w)
	count, first, last := 0, "", ""
	for _, l := range f.lines {
		var rec struct{ Time time.Time }
		if json.Unmarshal([]byte(l), &rec) != nil || rec.Time.Before(from) || !rec.Time.Before(to) {
			continue
		}
		at := rec.Time.Format(time.RFC3339Nano)
		if count++; first == "" {
			first = at
		}
		last = at
		if !strings.Contains(q, "| stats by") {
			_ = out.Encode(map[string]string{"_time": at, "_msg": l, "node": "ctrl1"})
		}
	}

	if count > 0 && strings.Contains(q, "| stats by") {
		_ = out.Encode(map[string]string{"node": "ctrl1", "n": fmt.Sprint(count), "b": "1", "lo": first, "hi": last})
	}
}

// A resumed run downloads the lines again, but reports only the events that occurred while it was stopped.
func TestFollow_ResumesLogStore(t *testing.T) {
	t.Parallel()
	log, lost, back := quorumLoss(t)
	s := &fakeVictoriaLogs{}
	server := httptest.NewServer(s)
	defer server.Close()
	state := filepath.Join(t.TempDir(), "state")
	start := func() *followRun {
		return startFollow(t, nil, "-o", "json", "--from", "victorialogs+"+server.URL, "--since", "2026-11-22T00:00:00Z", "--resume", state)
	}
	s.put(log[:lost]...)
	run := start()
	run.out.wait(t, `"event":"open","diagnosis":{"id":"quorum-loss"`)
	run.stop(t)
	first, report := run.events(t)
	if report == nil || !strings.Contains(formatEvents(first), "open quorum-loss") || strings.Contains(formatEvents(first), "resolved quorum-loss") {
		t.Fatalf("events %s, report %v", formatEvents(first), report)
	}

	s.put(log[lost:back]...)
	run = start()
	run.out.wait(t, `"event":"resolved"`)
	run.stop(t)
	second, _ := run.events(t)
	if got := formatEvents(second); strings.Contains(got, "open quorum-loss") || !strings.Contains(got, "resolved quorum-loss") {
		t.Errorf("an event was repeated: %s", got)
	}

	s.put(`{"error":"failed to create snapshot: write /data/snapshots/2-286.tmp/meta.json: no space left on device","level":"error","msg":"failed to install snapshot","peer":"ctrl3","time":"2026-11-22T19:59:00.000Z"}`)
	run = start()
	run.out.wait(t, `"event":"open"`)
	run.stop(t)
	third, _ := run.events(t)
	if len(third) == 0 || strings.Contains(formatEvents(third), "quorum") {
		t.Errorf("want only the new disk finding: %s", formatEvents(third))
	}
}
