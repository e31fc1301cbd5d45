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
	at := time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC).Add(elapsed).Format("2006-01-02T15:04:05.000Z")
	backend := fmt.Sprintf("10.1.%d.%d:80", service/250, 1+service%250)
	fmt.Fprintf(log, prefix+" dst_addr[tcp:%s]: incoming connection\n", at, "INFO", service, backend)
	if refused {
		fmt.Fprintf(log, prefix+": connect to %s failed: connection refused\n", at, "ERROR", service, backend)
	}
}
