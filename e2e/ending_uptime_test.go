package e2e

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// uptimeLine returns a line of a tunneler that has been up for some milliseconds.
func uptimeLine(pid, ms int, text string) string {
	return fmt.Sprintf("(%d)[%9d.%03d] %s\n", pid, ms/1000, ms%1000, text)
}

func hostedDial(service string, port int) string {
	return fmt.Sprintf("   INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[%s] client[anna] "+
		"client_src_addr[tcp:100.64.0.1:%d] dst_addr[tcp:%[1]s.test:80]: incoming connection", service, port)
}

// resettingLog returns the log of some tunnelers whose server resets every 16th connection after a delay between two
// numbers of milliseconds, both as they print it and as a journal with whole seconds does.
func resettingLog(dials, processes, from, to int) (plain, journal string) {
	var bare, wrapped strings.Builder
	add := func(process, ms int, text string) {
		line := uptimeLine(3134+process, 90_000_000+process*777_700+ms, text)
		at := time.Date(2026, 12, 1, 10, 0, 0, 0, time.UTC).Add(time.Duration(ms) * time.Millisecond)
		bare.WriteString(line)
		fmt.Fprintf(&wrapped, "%s gw ziti-edge-tunnel[%d]: %s", at.Format(time.RFC3339), 3134+process, line)
	}

	random := rand.New(rand.NewPCG(1, 2))
	ms := 0
	for i := range dials {
		ms += 3000 + random.IntN(20_000)
		process := random.IntN(processes)
		add(process, ms, hostedDial("wiki", 20_000+i))
		if i%16 == 0 {
			add(process, ms+from+random.IntN(to-from), "   WARN ziti-sdk:conn_bridge.c:522 on_input() br[1.25] err = -104")
		}
	}
	return bare.String(), wrapped.String()
}

func TestEndings_UptimeTimesResetsInAJournal(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		dials, processes, from, to int
		want, lack                 string
	}{
		"a fast server":          {320, 1, 22, 70, "^✔.*reset 20 of one host's 320 connections", "✘"},
		"two tunnelers":          {320, 2, 22, 70, "^✔.*reset 20 of one host's 320 connections", "✘"},
		"beyond the recent ones": {24_000, 1, 22, 70, "^✔.*reset 1,500 of one host's 24,000 connections", "✘"},
		"slow requests":          {320, 1, 300, 2000, "^✔", "reset"},
		"a broken server":        {320, 1, 2, 10, "^✘.*within a second", "No problems"},
		"a short timeout":        {320, 1, 1490, 1520, "^✘.*by about", "No problems"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			plain, journal := resettingLog(c.dials, c.processes, c.from, c.to)
			logs := []string{journal}
			if c.processes == 1 { // two uptimes are no common clock
				logs = append(logs, plain)
			}
			for _, log := range logs {
				_, out, _ := zlogtest.Run(t, log, "diagnose")
				zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.lack)
			}
		})
	}
}

func TestEndings_UndatedSuccessesAreStated(t *testing.T) {
	t.Parallel()
	start := func(pid, hour int) string {
		return uptimeLine(pid, 0, fmt.Sprintf("   INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 "+
			"@gabc(HEAD) starting at (2026-12-08T%02d:00:00.000)", hour))
	}
	repeat := func(pid, from, count int, texts func(port int) []string) (log string) {
		for at := from; at < from+30*count; at += 30 {
			for i, text := range texts(30_000 + at) {
				log += uptimeLine(pid, at*1000+i, text)
			}
		}
		return log
	}
	works := func(port int) []string { return []string{hostedDial("wiki", port)} }
	otherWorks := func(port int) []string { return []string{hostedDial("db", port)} }
	fails := func(port int) []string {
		return append(works(port), fmt.Sprintf("  ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() "+
			"hosted_service[wiki] client[anna] client_src_addr[tcp:100.64.0.1:%d]: connect to wiki.test:80 failed: "+
			"connection refused", port))
	}
	areReset := func(port int) []string {
		return append(works(port), "   WARN ziti-sdk:conn_bridge.c:357 on_input() br[1.23] err = -104")
	}
	findsNoHost := func(port int) []string {
		return []string{fmt.Sprintf("  ERROR ziti-sdk:connect.c:1066 connect_reply_cb() conn[1.%d/lb_6THGZ/Connecting](wiki) "+
			"failed to connect, reason=service 5WqOLJxjCu7gbBVlDQdrsW has no terminators", port)}
	}

	const stated, restart = "end with 40 successful dials to wiki. ", "This is a recovery if that process is .* after a restart"
	host, client := start(977, 9)+repeat(977, 600, 30, fails), start(977, 9)+repeat(977, 600, 30, findsNoHost)
	timedOut := strings.ReplaceAll(host, "connection refused", "connection timed out")
	for name, c := range map[string]struct{ log, want, lack string }{
		"a host":                    {host + repeat(990, 400, 40, works), stated + restart, "resolved"},
		"a late repair":             {host + repeat(990, 400, 10, fails) + repeat(990, 900, 40, works), stated + restart, "resolved"},
		"below a client":            {client + repeat(990, 400, 40, works), stated + "Those lines may be older", restart},
		"another service":           {host + repeat(990, 400, 40, otherWorks), "", "undated"},
		"a relapse":                 {host + repeat(990, 400, 40, works) + repeat(990, 1800, 10, fails), "", "undated"},
		"a lucky dial":              {host + repeat(990, 400, 10, fails) + repeat(990, 900, 1, works), "", "undated"},
		"a dated relapse":           {host + repeat(990, 400, 40, works) + start(1100, 12) + repeat(1100, 30, 30, fails), "", "undated"},
		"a few dials":               {host + repeat(990, 400, 5, works), "end with 5 successful dials", "resolved"},
		"dials that may be pending": {timedOut + repeat(990, 400, 5, works), "", "undated"},
		"a refusal after timeouts":  {timedOut + repeat(977, 1500, 1, fails) + repeat(990, 400, 5, works), "", "undated"},
		"dials that are reset":      {host + repeat(990, 400, 40, areReset), "", "successful dials"},
		"above the outage":          {repeat(990, 400, 40, works) + host, "", "undated"},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log, "diagnose")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), "^✘.*ongoing.*"+c.want, c.lack)
		})
	}
}
