package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// unroutableDials returns a controller's log in which dials fail from 10:00 on, and which also has some lines.
func unroutableDials(lines ...string) string {
	log := zlogtest.GoLine("09:00:00", "info", "starting ziti-controller")
	for minute := range 30 {
		clock := fmt.Sprintf("10:%02d:", minute)
		log += zlogtest.GoLine(clock+"00", "error", "responded with error", "error", "can't route from r1 -> r2")
		for _, line := range lines {
			if strings.Contains(line, "T"+clock) {
				log += line
			}
		}
	}
	return log
}

func TestTicket_OmitsOnlyScanners(t *testing.T) {
	t.Parallel()
	const probe, rejection = "tls: first record does not look like a TLS handshake", "remote error: tls: bad certificate"
	for name, c := range map[string]struct {
		minute           int
		failure, clients string
		isListed         bool
	}{
		"strangers":                    {10, probe, "203.0.113.1 203.0.113.2 203.0.113.3 203.0.113.3", false},
		"one client retries":           {10, probe, "203.0.113.1 203.0.113.1 203.0.113.1 203.0.113.1", true},
		"a private address":            {10, probe, "203.0.113.1 10.0.0.7", true},
		"clients reject a certificate": {10, rejection, "203.0.113.1 203.0.113.2", true},
		"at the onset":                 {0, probe, "203.0.113.1 203.0.113.2", true},
	} {
		var lines []string
		for i, client := range strings.Fields(c.clients) {
			lines = append(lines, zlogtest.GoLine(fmt.Sprintf("10:%02d:10", c.minute+4*i), "error", "handshake failed",
				"error", c.failure, "remote", fmt.Sprintf("%s:4100%d", client, i)))
		}
		_, out, _ := zlogtest.Run(t, unroutableDials(lines...), "report", "-o", "markdown")
		opening, _, _ := strings.Cut(out, "Full report")
		if strings.Contains(opening, c.failure) != c.isListed {
			t.Errorf("%s: want the handshake listed: %v\n%s", name, c.isListed, opening)
		}
	}
}

func TestTicket_OmitsMapWithoutFailure(t *testing.T) {
	t.Parallel()
	_, page, _ := zlogtest.Run(t, unroutableDials(), "report", "-o", "html")
	zlogtest.CheckText(t, page, "dial-no-path-between-routers", `<svg class="map`)
}
