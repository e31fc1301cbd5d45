package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/timespec"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/analysistest"
)

// journalForms print a line as journalctl and syslog do. Those without a zone are two hours ahead of the records.
var journalForms = map[string]func(at time.Time, host, tag, pid, text string) string{
	"short": func(at time.Time, host, tag, pid, text string) string {
		return fmt.Sprintf("%s %s %s[%s]: %s\n", at.Add(2*time.Hour).Format(time.Stamp), host, tag, pid, text)
	},
	"iso": func(at time.Time, host, tag, pid, text string) string {
		return fmt.Sprintf("%s %s %s[%s]: %s\n", at.Format("2006-01-02T15:04:05-0700"), host, tag, pid, text)
	},
	"syslog": func(at time.Time, host, tag, pid, text string) string {
		return fmt.Sprintf("<30>1 %s %s %s %s - - %s\n", at.Format(time.RFC3339), host, tag, pid, text)
	},
	"json": func(at time.Time, host, tag, pid, text string) string {
		return fmt.Sprintf(`{"__REALTIME_TIMESTAMP":"%d","_HOSTNAME":%q,"SYSLOG_IDENTIFIER":%q,"_PID":%q,"MESSAGE":%q}`+"\n",
			at.UnixMicro(), host, tag, pid, text)
	},
	"export": func(at time.Time, host, tag, pid, text string) string {
		return fmt.Sprintf("__REALTIME_TIMESTAMP=%d\n_HOSTNAME=%s\nSYSLOG_IDENTIFIER=%s\n_PID=%s\nMESSAGE=%s\n\n",
			at.UnixMicro(), host, tag, pid, text)
	},
}

func TestJournalEnd_LinesOfOtherProgramsShowHowLongANodeWasWatched(t *testing.T) {
	t.Parallel()
	day := time.Date(2026, 7, 9, 0, 0, 0, 0, time.UTC)
	kinds := map[string][3]string{
		"router": {"ziti", "801", `{"file":"github.com/openziti/ziti/router/router.go:9","level":"info",` +
			`"msg":"starting ziti router","time":"2026-07-09T09:00:00.000Z"}`},
		"start": {"systemd", "1", "Started ziti-router.service - OpenZiti Router."},
		"timer": {"systemd", "1", "Finished logrotate.service - Rotate log files."},
		"cron":  {"CRON", "77", "(root) CMD (true)"},
	}
	for _, c := range []struct {
		name  string
		files []string // each with entries of an hour, a host and a kind
		until int
		want  int
	}{
		{name: "same file", files: []string{"9 gw1 router, 11 gw1 cron"}, want: 11},
		{name: "other host", files: []string{"9 gw1 router, 11 gw2 cron"}, want: 9},
		{name: "only systemd", files: []string{"9 gw1 start, 11 gw1 timer"}, want: 11},
		{name: "other file", files: []string{"9 gw1 router", "8 gw1 timer, 11 gw1 cron"}, want: 11},
		{name: "other file after a gap", files: []string{"9 gw1 router", "10 gw1 timer, 11 gw1 cron"}, want: 9},
		{name: "other file without systemd", files: []string{"9 gw1 router", "8 gw1 cron, 11 gw1 cron"}, want: 9},
		{name: "until", files: []string{"9 gw1 router, 11 gw1 cron"}, until: 10, want: 10},
	} {
		for name, form := range journalForms {
			files := map[string]string{}
			for i, entries := range c.files {
				for entry := range strings.SplitSeq(entries, ", ") {
					var hour int
					var host, kind string
					if _, err := fmt.Sscan(entry, &hour, &host, &kind); err != nil {
						t.Fatal(err)
					}
					k := kinds[kind]
					files[fmt.Sprint("journal", i)] += form(day.Add(time.Duration(hour)*time.Hour), host, k[0], k[1], k[2])
				}
			}

			a := &analysis.Analyzer{}
			if c.until > 0 {
				a.Until = timespec.At(day.Add(time.Duration(c.until) * time.Hour))
			}
			n := analysistest.AnalyzeFiles(t, a, files).History.Nodes[0]
			if got, want := n.WatchedUntil.Sub(n.First), time.Duration(c.want-9)*time.Hour; got != want || n.Last != n.First {
				t.Errorf("%s, %s: watched for %s, want %s; the log is from %s to %s", c.name, name, got, want, n.First, n.Last)
			}
		}
	}
}
