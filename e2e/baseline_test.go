package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

func TestBaseline_AcceptsAnOccurrence(t *testing.T) {
	t.Parallel()
	const (
		refused      = "gw: 09:00..09:20 backend-fails wiki connection_refused"
		refusedLater = "33:40..34:00 backend-fails wiki connection_refused"
		cutOff       = "anna: 07:00 tunneler-starts anna er1, 09:00 edge-lost er1, " +
			"09:01..09:20 edge-fails er1 -110/connection_timed_out"
		cutOffLater = "33:41..34:00 edge-fails er1 -110/connection_timed_out"
		reconnects  = "anna: 33:00 tunneler-starts anna er1, 33:40 edge-lost er1, "
		loop        = "ctrl1: 09:00..09:10 starts-standalone ctrl1, 09:00:05..09:10:05 panics"
		loopLater   = "33:40..33:50 starts-standalone ctrl1, 33:40:05..33:50:05 panics"
		byID        = "ctrl1: 09:00..09:20 circuit-fails wiki"
		tie         = ", 08:00 terminator-added wiki, 08:59 terminator-removed wiki"
		byIDLater   = "ctrl1: 33:00..33:20 circuit-fails wiki"
	)
	write := func(logs string) string {
		files := analysistest.Files(t, logs)
		for name, text := range files {
			files[name] = strings.ReplaceAll(text, "id-wiki", "4fRq8LmZp2")
		}
		return writeLogs(t, files)
	}

	for name, tc := range map[string]struct {
		earlier, later string
		isHidden       bool
	}{
		"dials keep failing":  {refused, "gw: " + refusedLater, true},
		"dials had worked":    {refused, "gw: 33:00..33:39 dial-arrives wiki, " + refusedLater, false},
		"other dials worked":  {refused, "gw: 33:00..33:39 dial-arrives crm, " + refusedLater, true},
		"still cut off":       {cutOff, "anna: " + cutOffLater, true},
		"had reconnected":     {cutOff, reconnects + cutOffLater, false},
		"still crashing":      {loop, "ctrl1: " + loopLater, true},
		"had stayed up":       {loop, "ctrl1: 30:00 starts-standalone ctrl1, 33:39:05 panics, " + loopLater, false},
		"an ID, then a name":  {byID, byIDLater + tie, true},
		"a name, then its ID": {byID + tie, byIDLater, true},
		"another ID":          {byID + tie, "ctrl1: 33:00..33:20 circuit-fails crm", false},
	} {
		_, saved, _ := zlogtest.Run(t, "", write(tc.earlier), "-o", "json")
		later := write(tc.later)

		r := zlogtest.Diagnose(t, "", later, "--baseline", writeLog(t, "report.json", saved))

		if left := listFindings(r); (len(left) == 0) != tc.isHidden || tc.isHidden && r.Hidden.Diagnoses == 0 {
			t.Errorf("%s: hides %d findings, and leaves %q", name, r.Hidden.Diagnoses, left)
		}
	}
}

func TestBaseline_RedactedReportHidesItsOwnLogs(t *testing.T) {
	t.Parallel()
	dials := refusedDials(101, "quokkapay", 9)
	undated := "service 4fRq8LmZp2 has no terminators\n"
	list := `$ ziti edge list edge-routers -j` + "\n" +
		`{"data":[{"id":"Zx4Cv8Bn2M","name":"er-quokka","isOnline":false}],"meta":{"pagination":{"totalCount":1}}}` + "\n"
	for own, other := range map[string]string{
		dials:   refusedDials(101, "wombatcrm", 8),
		list:    strings.Replace(list, "er-quokka", "er-bandicoot", 1),
		undated: strings.Replace(undated, "4fRq8LmZp2", "7hTw3KcYd9Vb", 1),
	} {
		_, saved, _ := zlogtest.Run(t, "", "report", writeLog(t, "gw-quokka.log", own), "-o", "json")
		checkAnswer(t, saved, "!quokkapay", "!er-quokka")
		baseline := writeLog(t, "report.json", saved)

		for log, isHidden := range map[string]bool{own: true, other: false} {
			r := zlogtest.Diagnose(t, "", writeLog(t, "gw-quokka.log", log), "--baseline", baseline)
			if (r.Hidden.Diagnoses > 0) != isHidden || (len(r.Diagnoses) == 0) != isHidden {
				t.Errorf("hides %d findings, and leaves %q in:\n%s", r.Hidden.Diagnoses, listFindings(r), log)
			}
		}
	}
}
