package cmd

import (
	"bytes"
	"fmt"
	"path/filepath"
	"testing"
	"time"
)

// BenchmarkOutages runs zlog diagnose as a process on many outages of one service, and on one outage each of many
// services. If the time is linear in their number, cpu-s/GB does not grow with it.
func BenchmarkOutages(b *testing.B) {
	bin := buildZlog(b)
	for _, c := range []struct {
		name     string
		generate func(int) []byte
	}{
		{"relapses", func(n int) []byte { return relapsesLog(n, 24) }},         // one incident
		{"distant-relapses", func(n int) []byte { return relapsesLog(n, 72) }}, // an incident each
		{"backends", failingBackendsLog},
	} {
		for _, n := range []int{600, 1800} {
			b.Run(fmt.Sprintf("%s-%d", c.name, n), func(b *testing.B) {
				file := filepath.Join(b.TempDir(), "host.log")
				writeBenchFile(b, file, c.generate(n))
				benchmarkCommand(b, []string{bin, "diagnose", "-q"}, file)
			})
		}
	}
}

// BenchmarkBroken runs zlog as a process on 20 MB of the logs of an outage, and of a healthy host. For comparison, lnav
// filters for warnings and errors, and so does jq where the lines are JSON.
func BenchmarkBroken(b *testing.B) {
	bin := buildZlog(b)
	commands := []struct {
		name string
		args []string
	}{
		{"zlog", []string{bin, "diagnose", "-q"}},
		{"report", []string{bin, "report", "-o", filepath.Join(b.TempDir(), "report.html")}},
		{"lnav", []string{"lnav", "-n", "-c", `:filter-in ERROR|"level":"(warning|error|fatal)"`}},
		{"jq", []string{"jq", "-c", `select(.level == "warning" or .level == "error")`}},
	}
	hosted := func(interval time.Duration, fails func(dial, service int) bool) func(*bytes.Buffer, int) {
		return func(log *bytes.Buffer, i int) { writeHostedDial(log, time.Duration(i)*interval, i%20, fails(i, i%20)) }
	}
	for _, input := range []struct {
		name  string
		write func(log *bytes.Buffer, i int)
	}{
		{"healthy", hosted(time.Second/2, func(int, int) bool { return false })},
		{"refused", hosted(time.Second/20, func(int, int) bool { return true })},
		{"flapping", hosted(2*time.Second, func(dial, service int) bool { return (dial/300+service)%4 == 0 })},
		{"no-terminators", writeUnhostedDial},
		{"crash-loop", writeFailedStart},
	} {
		b.Run(input.name, func(b *testing.B) {
			var log bytes.Buffer
			for i := 0; log.Len() < 20e6; i++ {
				input.write(&log, i)
			}
			file := filepath.Join(b.TempDir(), "node.log")
			writeBenchFile(b, file, log.Bytes())
			for _, c := range commands {
				if c.name != "jq" || log.Bytes()[0] == '{' {
					b.Run(c.name, func(b *testing.B) { benchmarkCommand(b, c.args, file) })
				}
			}
		})
	}
}

// writeUnhostedDial writes what a router logs about its ith dial of a service without terminators.
func writeUnhostedDial(log *bytes.Buffer, i int) {
	fmt.Fprintf(log, `{"connId":%d,"error":"service sZhAcfX0fOUeYb7BVxu6OO has no terminators",`+
		`"file":"github.com/openziti/ziti/router/xgress_edge/listener.go:199",`+
		`"func":"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect","level":"warning",`+
		`"msg":"failed to dial fabric","time":%q}`+"\n", i, benchTime(time.Duration(i)*time.Second/20))
}

// writeFailedStart writes the journal of the ith start of a router whose port is in use.
func writeFailedStart(log *bytes.Buffer, i int) {
	const (
		systemd = "%[1]s+00:00 edge01 systemd[1]: "
		router  = `%[1]s+00:00 edge01 ziti[%[2]d]: {"func":"github.com/openziti/ziti/ziti/router.run","time":"%[1]s.000Z",`
		unit    = systemd + "ziti-router.service: "
	)
	second := func(n int) string { return benchTime(time.Duration(5*i+n) * time.Second)[:len(time.DateTime)] }
	fmt.Fprintf(log, systemd+"Started ziti-router.service - OpenZiti Router.\n"+
		router+`"level":"info","msg":"starting ziti router","routerId":"Ka8sQ2mLx1","version":"v1.6.8"}`+"\n",
		second(0), 1000+i)
	fmt.Fprintf(log, router+`"error":"listen tcp 0.0.0.0:3022: bind: address already in use",`+
		`"level":"fatal","msg":"error starting"}`+"\n"+
		unit+"Main process exited, code=exited, status=1/FAILURE\n"+unit+"Failed with result 'exit-code'.\n",
		second(1), 1000+i)
	fmt.Fprintf(log, unit+"Scheduled restart job, restart counter is at %d.\n", second(4), i+1)
}

// benchTime returns the timestamp of a line, some time after its log began.
func benchTime(elapsed time.Duration) string {
	return time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC).Add(elapsed).Format("2006-01-02T15:04:05.000Z")
}

// relapsesLog returns the log of a hosting tunneler whose backend goes down n times, at irregular intervals of at
// least so many minutes.
func relapsesLog(n, minutes int) []byte {
	var log bytes.Buffer
	var elapsed time.Duration
	for relapse := range n {
		for dial := range minutes + relapse*relapse%23 {
			elapsed += time.Minute
			writeHostedDial(&log, elapsed, 0, dial < 8)
		}
	}
	return log.Bytes()
}

// failingBackendsLog returns the log of a hosting tunneler whose n backends go down in turn, and stay down.
func failingBackendsLog(n int) []byte {
	var log bytes.Buffer
	var elapsed time.Duration
	for service := range n {
		for dial := range 12 {
			elapsed += time.Minute
			writeHostedDial(&log, elapsed, service, dial >= 4)
		}
	}
	return log.Bytes()
}

// writeHostedDial writes what a hosting tunneler logs about one dial. Each service has a backend of its own.
func writeHostedDial(log *bytes.Buffer, elapsed time.Duration, service int, refused bool) {
	const prefix = "[%s] %7s tunnel-cbs:ziti_hosting.c:275 on_hosted() hosted_service[app%d] client[laptop]"
	at := benchTime(elapsed)
	backend := fmt.Sprintf("10.1.%d.%d:80", service/250, 1+service%250)
	fmt.Fprintf(log, prefix+" dst_addr[tcp:%s]: incoming connection\n", at, "INFO", service, backend)
	if refused {
		fmt.Fprintf(log, prefix+": connect to %s failed: connection refused\n", at, "ERROR", service, backend)
	}
}
