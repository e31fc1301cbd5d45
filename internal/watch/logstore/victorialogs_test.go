package logstore

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// replayVictoriaLogs serves responses recorded from VictoriaLogs 1.26, chosen by a substring of the query. It records
// the queries.
func replayVictoriaLogs(t *testing.T, files map[string]string) (*victoriaLogs, *[]string) {
	t.Helper()
	var requests []string
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		q := r.FormValue("query")
		requests = append(requests, r.URL.Path+" "+q)
		for text, file := range files {
			if strings.Contains(q, text) {
				data, err := os.ReadFile(filepath.Join("testdata", "victorialogs", file))
				if err != nil {
					t.Error(err)
				}
				_, _ = w.Write(data)
				return
			}
		}
		http.Error(w, "cannot parse query: unexpected pipe", http.StatusBadRequest)
	}))
	t.Cleanup(srv.Close)
	s, err := Open("victorialogs+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	return s.(*victoriaLogs), &requests
}

func TestVictoriaLogsHistogram(t *testing.T) {
	v, requests := replayVictoriaLogs(t, map[string]string{"stats by": "presence.ndjson"})
	sel := firstHour()
	sel.Query = `{case="x"}`
	got, err := v.Histogram(t.Context(), sel, 10*time.Second)
	if err != nil {
		t.Fatal(err)
	}
	n := map[string]int64{}
	for i, b := range got {
		n[b.Node] += b.Count
		if i > 0 && b.First.Before(got[i-1].First) || b.Last.Before(b.First) || b.Bytes == 0 {
			t.Errorf("bucket %d: %+v", i, b)
		}
	}
	if n["ctrl1"] != 118 || n["ctrl2"] != 99 {
		t.Errorf("%v", n)
	}
	want := `/select/logsql/query _time:[2026-11-22T19:00:00Z, 2026-11-22T20:00:00Z) ({case="x"}) "node":* | stats by (_time:10s, "node") count() n, sum_len(_msg) b, min(_time) lo, max(_time) hi`
	if (*requests)[1] != want {
		t.Errorf("requested %s\nwant  %s", (*requests)[1], want)
	}
}

func TestVictoriaLogsLines(t *testing.T) {
	v, requests := replayVictoriaLogs(t, map[string]string{"_time": "lines.ndjson"})
	got, err := v.Lines(t.Context(), firstHour())
	if err != nil || len(got) != 8 {
		t.Fatalf("%d lines, %v", len(got), err)
	}
	for _, l := range got {
		if !strings.HasPrefix(l.Text, `{"`) || !strings.HasSuffix(l.Text, "}") || l.Node != "ctrl1" && l.Node != "ctrl2" || l.Time < testStart.UnixNano() {
			t.Errorf("%+v", l)
		}
	}
	if len(*requests) != 1 || len((*requests)[0]) > 500 {
		t.Errorf("requested %s", *requests)
	}
}

func TestVictoriaLogs_ReportsServerError(t *testing.T) {
	v, _ := replayVictoriaLogs(t, nil)
	_, err := v.Histogram(t.Context(), firstHour(), time.Second)
	if err == nil || !strings.Contains(err.Error(), "status 400: cannot parse query") {
		t.Errorf("%v", err)
	}
}

// linesFromRow returns the lines read from a server that responds to every query with row, and the queries.
func linesFromRow(t *testing.T, row string) (got []Line, requests []string) {
	t.Helper()
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests = append(requests, r.FormValue("query"))
		fmt.Fprintln(w, row)
	}))
	defer srv.Close()
	s, err := Open("victorialogs+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	if got, err = s.Lines(t.Context(), firstHour()); err != nil {
		t.Fatal(err)
	}
	return got, requests
}

func TestVictoriaLogsLines_RebuildsParsedRecord(t *testing.T) {
	got, requests := linesFromRow(t, `{"_time":"2026-11-22T19:00:01.5Z","_stream":"{}","_msg":"hello \"you\"","node":"a","level":"info","file":"x.go:1","term":"2"}`)
	want := `{"file":"x.go:1","level":"info","msg":"hello \"you\"","term":"2","time":"2026-11-22T19:00:01.5Z"}`
	if len(got) != 1 || got[0].Text != want || strings.Contains(requests[0], "other") {
		t.Errorf("%+v, requested %s", got, requests)
	}
}

// VictoriaLogs stores a placeholder if the shipper sets no _msg. This row from version 1.26 has the line in Fluent
// Bit's log field.
func TestVictoriaLogsLines_ReadsShipperField(t *testing.T) {
	got, requests := linesFromRow(t, `{"_time":"2026-11-22T19:42:18.625Z","_stream_id":"0000000000000000a4531e8c74313e45","_stream":"{node=\"ctrl1\"}","_msg":"missing _msg field; see https://docs.victoriametrics.com/victorialogs/keyconcepts/#message-field","kubernetes.pod_name":"ctrl1","node":"ctrl1","stream":"stderr","log":"{\"level\":\"warning\",\"msg\":\"x\"}\n"}`)
	if len(got) != 1 || got[0].Text != `{"level":"warning","msg":"x"}` || strings.Contains(requests[0], "other") || strings.Contains(requests[0], "| fields") {
		t.Errorf("%+v, requested %q", got, requests)
	}
}

// VictoriaLogs adds a level to every journal entry, as in this row that systemd-journal-upload sent to version 1.26. A
// line of a goroutine dump must still be returned as plain text.
func TestVictoriaLogsLines_JournalEntryStaysText(t *testing.T) {
	got, requests := linesFromRow(t, `{"_time":"2026-11-27T12:31:25.929017Z","_stream_id":"000000000000000087d3fb4d2096f5d39cdb5fb9beb4d1fc","_stream":"{_HOSTNAME=\"ctrl2\",_SYSTEMD_UNIT=\"ziti-controller.service\"}","_msg":"goroutine 1 gp=0x2c0e8d2941e0 m=nil [select]:","PRIORITY":"6","SYSLOG_IDENTIFIER":"ziti","_HOSTNAME":"ctrl2","_SYSTEMD_UNIT":"ziti-controller.service","_TRANSPORT":"stdout","level":"info"}`)
	if len(got) != 1 || got[0].Text != "goroutine 1 gp=0x2c0e8d2941e0 m=nil [select]:" {
		t.Errorf("%+v, requested %q", got, requests)
	}
}

func TestVictoriaLogsHistogram_ShortResponseIsAnError(t *testing.T) {
	attempts := 0
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.FormValue("query"), "sum_len") {
			fmt.Fprintln(w, `{"node":"a","n":"5"}`+"\n"+`{"node":"b","n":"1"}`)
			return
		}
		attempts++
		fmt.Fprintln(w, `{"node":"a","n":"6","b":"9","lo":"2026-11-22T19:00:01Z","hi":"2026-11-22T19:00:02Z"}`)
	}))
	defer srv.Close()
	s, err := Open("victorialogs+"+srv.URL, (&fakeClock{}).options())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Histogram(t.Context(), firstHour(), time.Minute); !errors.Is(err, errIncomplete) || attempts != 2 {
		t.Errorf("%v after %d attempts", err, attempts)
	}
}
