package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestIncidents_OneMessageWithFaultsInTwoPlaces(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const refused = "-111/connection refused"
	connects := func(minute int, router string) phase {
		return phase{minute, minute, "   INFO ziti-sdk:channel.c:760 hello_reply_cb() ch[" + router[2:] +
			"] connected. EdgeRouter version: v1.6.8|abc|2026-01-01|linux|amd64"}
	}
	outages := []phase{
		routerFails(20, 50, "er1", refused), connects(51, "er1"), routerFails(150, 170, "er2", refused), connects(171, "er2"),
	}
	silent := phase{22, 50, "  ERROR ziti-sdk:channel.c:799 latency_timeout() ch[1] no read/write traffic on channel " +
		"since before latency probe was sent, closing channel"}

	t.Run("each has a finding if another message can lead", func(t *testing.T) {
		phases := append([]phase{silent}, outages...)
		_, out, _ := zlogtest.Run(t, "", writeTunnelers(t, map[string][]phase{"alice": phases, "bob": phases}))
		for _, want := range []string{"2 earlier incidents\n", "router er1 were refused", "router er2 were refused"} {
			if !strings.Contains(out, want) {
				t.Errorf("want %q:\n%s", want, out)
			}
		}
	})
	t.Run("otherwise each occurrence names its own", func(t *testing.T) {
		dir := writeTunnelers(t, map[string][]phase{"alice": outages, "bob": outages})
		if _, out, _ := zlogtest.Run(t, "", dir); !strings.Contains(zlogtest.Unwrap(out), "one of 2 occurrences, which differ") {
			t.Errorf("want no claim that er2 failed twice:\n%s", out)
		}
		if _, out, _ := zlogtest.Run(t, "", "timeline", dir); !strings.Contains(out, "✘ Connections to router er1 were refused for about 31m") {
			t.Errorf("want the first router:\n%s", out)
		}
	})
}

func TestIncidents_OccurrencesInDifferentPlaces(t *testing.T) {
	t.Parallel()
	for second, want := range map[string]string{
		"wiki": "2 times, last",
		"crm":  "Also at 2 Mar 08:10:00: Tunneler alice could not connect to the backend server of wiki for about 15m",
	} {
		phases := []phase{backendFails(10, 25, "wiki", "connection refused"), backendFails(100, 110, second, "connection refused")}
		_, out, _ := zlogtest.Run(t, "", writeTunnelers(t, map[string][]phase{"alice": phases, "bob": nil}))
		if !strings.Contains(zlogtest.Unwrap(out), want) {
			t.Errorf("wiki and then %s: want %q:\n%s", second, want, out)
		}
	}
}

// The outage is short, but with its consequences it has far more lines than the slow refreshes of the next day.
func TestIncidents_GoClientLosesDNS(t *testing.T) {
	t.Parallel()
	const api = `Get \"https://ctrl.test:1280/edge/client/v1/current-api-session\": `
	var log strings.Builder
	add := func(minute int, level, message, key, value string) {
		fmt.Fprintf(&log, `{"func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).run","level":%q,"msg":%q,`+
			`%q:"%s","time":%q}`+"\n", level, message, key, value,
			time.Date(2026, 4, 2, 0, minute, 0, 0, time.UTC).Format(time.RFC3339))
	}
	add(0, "info", "new service session", "service", "wiki")
	for minute := 60; minute <= 80; minute++ {
		add(minute, "info", "unable to refresh apiSession, will retry", "error", api+"dial tcp: lookup ctrl.test: i/o timeout")
		for site := range strings.FieldsSeq("east west north south up down left right") {
			fmt.Fprintf(&log, `{"file":"sdk-golang@v1.1.0/ziti/ziti.go:1432",`+
				`"func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","level":"error",`+
				`"msg":"dial tcp: lookup %s.test: i/o timeout","router":"Site %[1]s","time":%q}`+"\n",
				site, time.Date(2026, 4, 2, 0, minute, 1, 0, time.UTC).Format(time.RFC3339))
		}
	}
	for minute := 1500; minute <= 1630; minute++ {
		add(minute, "error", "failed to check if service list update is available", "error", api+"context deadline exceeded")
	}
	add(3000, "info", "new service session", "service", "wiki")

	found := zlogtest.Diagnose(t, log.String()).Diagnoses
	for _, d := range found {
		for _, e := range d.Evidence {
			if strings.Contains(e.Text, "Site") && e.Count > 21 {
				t.Errorf("%d lines are counted for one router: %s", e.Count, e.Text)
			}
		}
	}
	d := found[0]
	if d.Headline != "DNS resolution failed on the client for about 20m" || !strings.Contains(d.Summary, "routers Site down") {
		t.Errorf("got %s: %s\n%s", d.ID, d.Headline, d.Summary)
	}
}

func TestIncidents_ConcurrentBackends(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const refused, silent = "connection refused", "connection timed out"
	for _, c := range []struct {
		name string
		logs map[string][]phase
		want string // the services, start and status of each incident
	}{
		{"on two hosts", map[string][]phase{
			"alice": {backendFails(60, 240, "crm", refused)}, "bob": {backendFails(90, 240, "wiki", refused)},
		}, "[crm] 09:00 ongoing; [wiki] 09:30 ongoing"},
		{"on one host, at once", map[string][]phase{
			"alice": {backendFails(60, 240, "crm", refused), backendFails(60, 240, "wiki", refused)},
		}, "[crm] 09:00 ongoing; [wiki] 09:00 ongoing"},
		{"one ends during the other", map[string][]phase{
			"alice": {backendFails(60, 240, "crm", refused), backendFails(90, 120, "wiki", refused)},
		}, "[crm] 09:00 ongoing; [wiki] 09:30 unknown"},
		{"both have ended", map[string][]phase{
			"alice": {backendFails(60, 120, "crm", refused)}, "bob": {backendFails(90, 150, "wiki", refused)},
		}, "[crm] 09:00 unknown; [wiki] 09:30 unknown"},
		{"timeouts on two hosts", map[string][]phase{
			"alice": {backendFails(60, 240, "crm", silent)}, "bob": {backendFails(90, 240, "wiki", silent)},
		}, "[crm] 09:00 ongoing; [wiki] 09:30 ongoing"},
		{"timeouts on one host may be due to its network", map[string][]phase{
			"alice": {backendFails(60, 240, "crm", silent), backendFails(61, 240, "wiki", silent)},
		}, "[crm wiki] 09:00 ongoing"},
	} {
		current, earlier := zlogtest.Diagnose(t, "", writeTunnelers(t, c.logs)).Incidents()
		var got []string
		for _, d := range append(current, earlier...) {
			got = append(got, fmt.Sprint(d.Impact.Services, " ", d.From.Format("15:04"), " ", d.Status))
		}
		if slices.Sort(got); strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestIncidents_AnswerNamesEachBackend(t *testing.T) {
	t.Parallel()
	dir := writeTunnelers(t, map[string][]phase{"alice": {
		backendFails(60, 240, "crm", "connection refused"), backendFails(90, 240, "wiki", "connection refused"),
	}})
	if _, out, _ := zlogtest.Run(t, "", dir); !strings.Contains(out, "crm.test:80") || !strings.Contains(out, "server of wiki") {
		t.Errorf("want both servers:\n%s", out)
	}
	if _, out, _ := zlogtest.Run(t, "", dir, "--finding", "2"); strings.Contains(out, "crm") || !strings.Contains(out, "wiki.test 80") {
		t.Errorf("want the steps for only the second server:\n%s", out)
	}
}

func TestIncidents_ConcurrentRouters(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const refused = "-111/connection refused"
	back := phase{101, 101, "   INFO ziti-sdk:channel.c:760 hello_reply_cb() ch[1] connected. EdgeRouter version: v1.6.8|a|b|linux|amd64"}
	for secondFails, want := range map[int]string{60: "[er1] 08:20 over; [er2] 09:00 ongoing", 21: "[er1 er2] 08:20 ongoing"} {
		phases := []phase{routerFails(20, 100, "er1", refused), back, routerFails(secondFails, 240, "er2", refused)}
		current, earlier := zlogtest.Diagnose(t, "", writeTunnelers(t, map[string][]phase{"alice": phases, "bob": phases})).Incidents()
		var got []string
		for _, d := range append(earlier, current...) {
			got = append(got, fmt.Sprint(d.Place, " ", d.From.Format("15:04"), " ", d.Status))
		}
		if strings.Join(got, "; ") != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
