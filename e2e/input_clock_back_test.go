package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestTimes_StayAsLoggedAfterAStepBack(t *testing.T) {
	t.Parallel()
	const (
		docker  = "2006-01-02T15:04:05.000000000Z (7)"
		journal = "Jan 02 15:04:05 app ziti-edge-tunnel[789]: (789)"
		dial    = "hosted_service[wiki] client[laptop] client_src_addr[tcp:100.64.0.1:%d]"
		arrives = "INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() " + dial +
			" dst_addr[tcp:10.0.0.5:80]: incoming connection"
		fails = "ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() " + dial +
			": connect to 10.0.0.5:80 failed: connection refused"
	)
	type run struct {
		from    string
		minutes int
		fails   bool
	}

	for name, c := range map[string]struct {
		prefix string
		runs   []run // the uptime rises throughout
		status diagnosis.Status
		from   string
	}{
		"an outage before summer time ends": {
			journal, []run{{"00:00", 20, true}, {"00:20", 160, false}, {"02:00", 90, false}}, diagnosis.Resolved, "00:00",
		},
		"an outage in the repeated hour": {
			journal, []run{{"00:00", 180, false}, {"02:00", 5, false}, {"02:05", 20, true}}, diagnosis.Ongoing, "02:05",
		},
		"the first of two containers fails": {
			docker, []run{{"10:00", 10, false}, {"10:10", 10, true}, {"09:50", 20, false}}, diagnosis.UnknownStatus, "10:10",
		},
		"a container's clock may have been set back": {
			docker, []run{{"09:00", 120, false}, {"10:13", 20, true}}, diagnosis.Ongoing, "10:13",
		},
	} {
		var log strings.Builder
		uptime := 9000
		for _, r := range c.runs {
			at, _ := time.Parse("2006-01-02 15:04", "2026-10-25 "+r.from)
			for range 2 * r.minutes {
				fmt.Fprintf(&log, "%s[%9d.000] "+arrives+"\n", at.Format(c.prefix), uptime, uptime)
				if r.fails {
					fmt.Fprintf(&log, "%s[%9d.001] "+fails+"\n", at.Format(c.prefix), uptime, uptime)
				}
				at = at.Add(30 * time.Second)
				uptime += 30
			}
		}

		r := diagnoseFiles(t, map[string]string{"app.log": log.String()})
		found := slices.Concat(r.Incidents())
		if len(found) != 1 || found[0].Status != c.status || found[0].From.Format("15:04") != c.from {
			t.Errorf("%s: want %s from %s, got %q", name, c.status, c.from, listFindings(r))
		}
	}
}
