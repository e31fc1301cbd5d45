//go:build linux

package cmd

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

// repeatFailedDial writes the logs in testdata/dial/billing to dir, with the first failed dial repeated n times at
// intervals of 10 seconds. It returns their total size.
func repeatFailedDial(b *testing.B, dir string, n int) (size int64) {
	files, _ := filepath.Glob("../testdata/dial/billing/*.log")
	timestamp := regexp.MustCompile(`(2026-04-02T|Apr 02 )\d\d:20:04`)

	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			b.Fatal(err)
		}
		f, err := os.Create(filepath.Join(dir, filepath.Base(file)))
		if err != nil {
			b.Fatal(err)
		}

		w, dial := bufio.NewWriter(f), ""
		for line := range strings.Lines(string(data)) {
			if timestamp.MatchString(line) {
				dial += line
			} else if !strings.Contains(line, ":31:07") {
				fmt.Fprint(w, line)
			}
		}

		stamp, layout := timestamp.FindString(dial), "2006-01-02T15:04:05"
		if strings.HasPrefix(stamp, "Apr") {
			layout = "Jan 02 15:04:05"
		}
		start, err := time.Parse(layout, stamp)
		if err != nil {
			b.Fatal(err)
		}

		for i := range n {
			lines := strings.ReplaceAll(dial, stamp, start.Add(time.Duration(i)*10*time.Second).Format(layout))
			lines = strings.ReplaceAll(lines, "c2", fmt.Sprint("circuit", i))
			lines = strings.ReplaceAll(lines, "conn[0.2/", fmt.Sprintf("conn[0.%d/", i))
			written, _ := w.WriteString(strings.ReplaceAll(lines, `"connId":2`, fmt.Sprintf(`"connId":%d`, i)))
			size += int64(written)
		}
		if err := errors.Join(w.Flush(), f.Close()); err != nil {
			b.Fatal(err)
		}
	}

	return size
}

// BenchmarkDial runs `zlog dial` on 100,000 failed dials, and reports the peak memory of the process.
func BenchmarkDial(b *testing.B) {
	const dials = 100_000
	bin, logs := buildZlog(b), b.TempDir()
	b.SetBytes(repeatFailedDial(b, logs, dials))
	var peakKiB int64
	for b.Loop() {
		c := exec.Command(bin, "dial", "billing", logs, "-o", "json")
		c.Env = append(os.Environ(), "GOGC=", "GOMEMLIMIT=") // measure the defaults
		out, _ := c.Output()                                 // the exit status is 1
		var d diagnosis.Dial
		if err := json.Unmarshal(out, &d); err != nil || d.Failed != dials {
			b.Fatalf("%d failed dials, want %d (error: %v)", d.Failed, dials, err)
		}
		peakKiB = max(peakKiB, int64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)) //nolint:unconvert // int32 on 32-bit systems
	}
	b.ReportMetric(float64(peakKiB)*1024/1e6, "peak-MB")
}
