package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/textutil"
)

// A glanceLog is the lines of one log, in any order.
type glanceLog []string

func (l *glanceLog) add(minute int, level, format string, args ...any) {
	clock := fmt.Sprintf("%02d:%02d:00", 9+minute/60, minute%60)
	*l = append(*l, zlogtest.CLine(clock, level, fmt.Sprintf(format, args...)))
}

// serve adds a successful dial of a service in each minute of a period.
func (l *glanceLog) serve(service, backend string, from, to int) {
	for minute := from; minute <= to; minute++ {
		l.add(minute, "INFO", "hosted_service[%s] client[anna] client_src_addr[tcp:100.64.0.1:%d] dst_addr[tcp:%s]: "+
			"incoming connection", service, 40000+len(*l), backend)
	}
}

func (l *glanceLog) write(t *testing.T, dir, name string) string {
	t.Helper()
	text := strings.Join(slices.Sorted(slices.Values(*l)), "")
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func runUnwrapped(t *testing.T, args ...string) string {
	t.Helper()
	_, out, _ := zlogtest.Run(t, "", args...)
	return zlogtest.Unwrap(out)
}

func TestState_ListsWhatStoppedBeforeWhatWorks(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.serve("wiki", "10.1.1.5:80", 0, 29)
	host.serve("crm", "10.1.1.6:80", 0, 119)
	host.add(0, "INFO", "hosting server_address[tcp:10.1.1.6:80] service[crm]")
	dir := host.write(t, t.TempDir(), "host.log")

	zlogtest.CheckText(t, runUnwrapped(t, "state", dir),
		`✔ wiki 30, last 09:29 0 \S+ no dial for 1h30m, usually one every 1m ✔ crm 120, last 10:59 0`, "")
	zlogtest.CheckText(t, runUnwrapped(t, "timeline", "--around", "09:30", dir), "Dials to wiki stopped", "to crm")
	zlogtest.CheckText(t, runUnwrapped(t, "dial", "wiki", dir), "client anna 30.*destination 10.1.1.5:80 30", "")
	zlogtest.CheckText(t, runUnwrapped(t, dir), "✔ No problems.*If users still complain", "")
	zlogtest.CheckText(t, runUnwrapped(t, "state", "--at", "09:10", dir), "use --until", "✔ crm")
}

func TestAround_LogWithOnlySuccesses(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.serve("wiki", "10.1.1.5:80", 0, 29)
	host.serve("crm", "10.1.1.6:80", 0, 119)
	dir := host.write(t, t.TempDir(), "host.log")

	zlogtest.CheckText(t, runUnwrapped(t, "timeline", "--around", "09:30", dir), "Dials to wiki stopped", "to crm")
}

func TestState_FoldsHealthyServices(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.serve("wiki", "10.1.1.5:80", 0, 29)
	for i := range 30 {
		host.serve(fmt.Sprint("app", i), "10.1.1.6:80", 118, 119)
	}
	dir := host.write(t, t.TempDir(), "host.log")

	_, out, _ := zlogtest.Run(t, "", "state", dir)
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "✔ wiki .*✔ 30 more that worked", "app7")
	for line := range strings.Lines(out) {
		if textutil.Width(strings.TrimSuffix(line, "\n")) > 80 {
			t.Errorf("too wide: %s", line)
		}
	}
	zlogtest.CheckText(t, runUnwrapped(t, "state", "--verbose", dir), "✔ app7 2", "more that worked")
}

func TestDial_ComparesOnlyByWhatSeparatesTheFailures(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.serve("plant", "10.60.1.2:502", 0, 59)
	for minute := 30; minute < 60; minute += 3 {
		host.add(minute, "ERROR", "hosted_service[plant] client[anna] failed to compute destination address: "+
			"requested address '10.60.7.9' is not in allowedAddresses")
	}

	out := runUnwrapped(t, "dial", "plant", host.write(t, t.TempDir(), "host.log"))
	_, table, _ := strings.Cut(out, "What separates")
	zlogtest.CheckText(t, table, `destination 10.60.7.9 0 10, .*destination 10.60.1.2:502 \d+, last \S+ 0`,
		`client anna \d`)
}

func TestAnswer_SaysWhetherDialsEverWorked(t *testing.T) {
	t.Parallel()
	const added = "=============== service event (added) - %s:id%[1]s ==============="
	for name, c := range map[string]struct {
		prepare   func(client, host *glanceLog)
		want, not string
	}{
		"they worked": {
			func(_, host *glanceLog) { host.serve("vault", "10.1.1.7:80", 0, 20) }, "Dials worked until at least 2 Apr 09:20:00", "",
		},
		"a new service": {
			func(client, host *glanceLog) {
				client.add(25, "INFO", added, "vault")
				host.add(25, "INFO", "hosting server_address[tcp:10.1.1.7:80] service[vault]")
			}, "The service appeared at 2 Apr 09:25:00, and no dial has worked", "",
		},
		"a list of services": {
			func(client, host *glanceLog) {
				client.add(24, "INFO", added, "vault")
				client.add(24, "INFO", added, "mail")
				host.add(25, "INFO", "hosting server_address[tcp:10.1.1.7:80] service[vault]")
			}, "No dial to it has worked in these logs", "appeared",
		},
		"no log would show a success": {func(_, _ *glanceLog) {}, "no terminators", "has worked|worked until"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var client, host glanceLog
			client.add(0, "INFO", added, "crm")
			host.serve("crm", "10.1.1.6:80", 0, 59)
			for minute := 30; minute < 60; minute++ {
				client.add(minute, "ERROR", "conn[1.%d/abc/Connecting](vault) failed to connect, "+
					"reason=service idvault has no terminators", minute)
			}
			c.prepare(&client, &host)
			dir := host.write(t, client.write(t, t.TempDir(), "client.log"), "host.log")
			zlogtest.CheckText(t, runUnwrapped(t, dir), c.want, c.not)
		})
	}
}

func TestState_ServiceThatLostItsHost(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.add(0, "INFO", "hosting server_address[tcp:10.1.1.5:80] service[wiki]")
	host.add(20, "INFO", "=============== service event (removed) - wiki:idwiki ===============")
	host.serve("crm", "10.1.1.6:80", 0, 59)
	dir := host.write(t, t.TempDir(), "host.log")

	zlogtest.CheckText(t, runUnwrapped(t, "state", dir), `\? wiki .*lost its last known host at 09:20:00`, "✔ wiki")
	zlogtest.CheckText(t, runUnwrapped(t, dir), "Service wiki lost its last known host or terminator at 09:20:00", "")
}

func TestTimelineAround_RestartIsOneRow(t *testing.T) {
	t.Parallel()
	const api = "starting ApiConfig to listen and serve tls on 127.0.0.1:8441 for server all with APIs: [edge-client]"
	const service = "*command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.EdgeService]"
	ctrl := glanceLog{
		zlogtest.GoLine("09:00:00", "info", "routine work"),
		zlogtest.GoLine("09:30:00", "info", "received signal: terminated"),
		zlogtest.GoLine("09:30:01", "info", "shutdown complete"),
		zlogtest.GoLine("09:30:40", "info", "starting ziti-controller"),
		zlogtest.GoLine("09:30:41", "info", "initializing edge"),
		zlogtest.GoLine("09:30:42", "info", api),
		zlogtest.GoLine("09:32:00", "info", "apply log with type "+service),
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "ctrl.log"), []byte(strings.Join(ctrl, "")), 0o600); err != nil {
		t.Fatal(err)
	}

	zlogtest.CheckText(t, runUnwrapped(t, "timeline", "--around", "09:30", dir),
		"stopped cleanly and restarted.*listening on 127.0.0.1:8441.*A service was created",
		"initializing edge|shutdown complete")
	zlogtest.CheckText(t, runUnwrapped(t, "timeline", "--around", "09:30", "-v", dir), "initializing edge", "")
	zlogtest.CheckText(t, runUnwrapped(t, "state", dir), `LISTENS ON \S+ 127.0.0.1:8441`, "")
}

func TestReport_RedactsTheOverview(t *testing.T) {
	t.Parallel()
	var host glanceLog
	host.serve("registry", "10.1.1.5:80", 0, 29)
	host.add(0, "INFO", "hosting server_address[tcp:10.1.1.7:80] service[backup]")
	router := glanceLog{
		zlogtest.GoLine("09:00:00", "info", "created xgress listener [edge] at [tls:10.44.3.9:3022]"),
		zlogtest.GoLine("09:00:01", "info", "started Xlink listener with binding [transport] advertising [tls:kestrel:3022]"),
		zlogtest.GoLine("09:00:01", "info", "started Xlink listener with binding [transport] advertising [tls:edge:3023]"),
	}
	dir := router.write(t, host.write(t, t.TempDir(), "host.log"), "router.log")

	const private = `registry|[✔·"] ?backup|10\.44\.3\.9|kestrel|edge:3023`
	for _, format := range []string{"markdown", "html", "json", "brief"} {
		zlogtest.CheckText(t, runUnwrapped(t, "report", "-o", format, "--level", "off", dir), "registry.*kestrel", "")
		zlogtest.CheckText(t, runUnwrapped(t, "report", "-o", format, dir), "service-", private)
	}
}

func TestReport_KeepsTheIDOfAService(t *testing.T) {
	t.Parallel()
	const id = "7Kq2WmZr4XbT9vLc1NpHsd"
	router := glanceLog{zlogtest.GoLine("09:00:00", "info", "sending dial request to sdk",
		"circuitId", "c1", "serviceId", id, "func", "github.com/openziti/ziti/router/xgress_edge.(*dialer).Dial")}
	dir := router.write(t, t.TempDir(), "router.log")
	zlogtest.CheckText(t, runUnwrapped(t, "report", "-o", "json", dir), `"service": ?"`+id, "word-")
}
