package e2e

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// A hostFormat writes the lines of a program that logs each request, and a second line if its backend refuses it.
type hostFormat struct {
	program          string
	arrival, refusal func(at time.Time) string
}

var hostFormats = []hostFormat{
	{
		"ziti-edge-tunnel",
		func(at time.Time) string {
			return "(7)[" + at.Format("2006-01-02T15:04:05.000Z") + "]    INFO tunnel-cbs:ziti_hosting.c:751 " +
				"on_hosted_client_connect() hosted_service[wiki] client[anna] dst_addr[tcp:10.1.1.5:80]: incoming connection\n"
		},
		func(at time.Time) string {
			return "(7)[" + at.Format("2006-01-02T15:04:05.000Z") + "]   ERROR tunnel-cbs:ziti_hosting.c:275 " +
				"on_hosted_tcp_connector_connect() hosted_service[wiki] client[anna]: connect to 10.1.1.5:80 failed: " +
				"connection refused\n"
		},
	},
	{
		"zrok",
		func(at time.Time) string {
			return fmt.Sprintf(`{"func":"main.(*sharePublicCommand).run","level":"info","msg":"[] -> GET /","time":%q}`+"\n",
				at.Format(time.RFC3339))
		},
		func(at time.Time) string {
			return fmt.Sprintf(`{"func":"github.com/openziti/zrok/endpoints/proxy.newReverseProxy.func2","level":"error",`+
				`"msg":"error proxying: dial tcp 10.1.1.5:80: connect: connection refused","time":%q}`+"\n",
				at.Format(time.RFC3339))
		},
	},
}

// log returns a log with one word of requests at each of some irregular times: "a" is an arrival and "r" a refusal.
func (f hostFormat) log(requests string) string {
	var out strings.Builder
	at := time.Date(2026, 4, 2, 0, 0, 0, 0, time.UTC)
	for i, word := range strings.Fields(requests) {
		for _, line := range word {
			if line == 'a' {
				out.WriteString(f.arrival(at))
			} else {
				out.WriteString(f.refusal(at))
			}
		}
		at = at.Add(2*time.Hour + time.Duration(i)*10*time.Minute)
	}
	return out.String()
}

func TestBackendOutage_RareRequests(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ name, requests, want string }{
		{"all fail, then one succeeds", "a ar ar ar ar a a", "over 02:00 09:00"},
		{"all fail to the end", "a ar ar ar ar", "ongoing 02:00"},
		{"concurrent requests", "a aarr aarr aaarrr aarr a a", "over 02:00 09:00"},
		{"successes in between", "a ar a ar a ar a ar a a", ""},
		{"a success in each burst", "a aar aar aar aar a a", ""},
	} {
		for _, format := range hostFormats {
			t.Run(tc.name+"/"+format.program, func(t *testing.T) {
				var got string
				for _, d := range zlogtest.Diagnose(t, format.log(tc.requests)).Diagnoses {
					if got += string(d.Status) + " " + d.From.Format("15:04"); !d.Until.IsZero() {
						got += " " + d.Until.Format("15:04")
					}
				}
				if got != tc.want {
					t.Errorf("got %q, want %q", got, tc.want)
				}
			})
		}
	}
}

func TestBackendOutage_NamesTheNextSuccess(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, hostFormats[0].log("a ar ar ar ar a a"))
	if !strings.Contains(zlogtest.Unwrap(out), "until the next request, which succeeded at 2 Apr 11:40:00") {
		t.Errorf("want the latest possible end:\n%s", out)
	}
}

func TestBackend_PortComesFromTheArrival(t *testing.T) {
	t.Parallel()
	var log string
	for i := range 8 {
		dial := "hosted_service[wiki] client[anna] client_src_addr[tcp:100.64.0.1:" + strconv.Itoa(4000+i) + "]"
		log += zlogtest.CLine(secondsAfterEight(10*i), "INFO", dial+" dst_addr[tcp:wiki.test:8080]: incoming connection") +
			zlogtest.CLine(secondsAfterEight(10*i+3), "ERROR", dial+": connect to wiki.test:5432 failed: host is unreachable")
	}
	r := diagnoseFiles(t, dialLogs{"host.log": workingNetwork()["host.log"] + log})
	if len(r.Diagnoses) == 0 || !strings.Contains(r.Diagnoses[0].Summary, "wiki.test:8080") {
		t.Errorf("the summary must name port 8080: %+v", r.Diagnoses)
	}
}
