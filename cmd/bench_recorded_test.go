package cmd

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// BenchmarkRecorded runs zlog as a process on recordings of real controllers, extended to 40 MB. For comparison,
// ripgrep counts the lines with the rules' texts, and jq and lnav filter for warnings and errors. All three also repeat
// the search for a phrase, and jq prints the values of a count.
func BenchmarkRecorded(b *testing.B) {
	bin, texts := buildZlog(b), writeLiterals(b, loadBuiltinRules(b))
	commands := []struct {
		name string
		args []string
	}{
		{"zlog", []string{bin, "diagnose", "-q"}},
		{"bundle", []string{bin, "bundle", "-q", "-o", filepath.Join(b.TempDir(), "ticket.tar.gz")}},
		{"rg", []string{"rg", "-F", "-f", texts, "-c", "--no-mmap"}},
		{"jq", []string{"jq", "-c", `select(.level == "warning" or .level == "error")`}},
		{"search", []string{bin, "search", `"entering leader state"`}},
		{"search-absent", []string{bin, "search", `"no such words"`}},
		{"rg-search", []string{"rg", "-iF", "--no-mmap", "entering leader state"}},
		{"lnav-search", []string{"lnav", "-n", "-c", ":filter-in entering leader state"}},
		{"jq-search", []string{"jq", "-cR", `fromjson? | select(.msg | contains("entering leader state"))`}},
		{"count", []string{bin, "search", "level=info", "--count-by", "func"}},
		{"jq-count", []string{"jq", "-cR", `fromjson? | select(.level == "info") | .func`}},
		{"lnav", []string{"lnav", "-n", "-c", `:filter-in "level":"(warning|error)"`}},
	}
	for _, run := range []struct{ name, recording string }{
		{"healthy", "healthy-v1.6.8-long"},
		{"debug", "healthy-v1.1.15-debug"},
		{"flapping", "leadership-flapping-v1.1.15-tiny-timeouts"},
	} {
		b.Run(run.name, func(b *testing.B) {
			files := unpackRecording(b, run.recording)
			extendRecording(b, files, 40e6)
			for _, c := range commands {
				b.Run(c.name, func(b *testing.B) { benchmarkCommand(b, c.args, files...) })
			}
		})
	}
}

// unpackRecording returns temporary copies of the controllers' logs in a recording.
func unpackRecording(b *testing.B, name string) []string {
	dir := b.TempDir()
	tar := exec.Command("tar", "-xf", "../lab/recordings/controllers.tar.xz", "-C", dir, "./"+name)
	if out, err := tar.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	files, err := filepath.Glob(filepath.Join(dir, name, "ctrl*.log"))
	must(b, err)
	return files
}

// extendRecording rewrites the logs of one run so that they have about size bytes together: the startup once, and then
// the middle of the run at ever later times. Raft indexes and transaction IDs keep growing; other values repeat.
func extendRecording(b *testing.B, files []string, size int) {
	logs := make([][]recordedLine, len(files))
	var start, end int64 = 0, math.MaxInt64 // of the middle
	for i, file := range files {
		lines := readRecordedLines(b, file)
		logs[i], start, end = lines, max(start, lines[len(lines)/10].second), min(end, lines[len(lines)*9/10].second)
	}
	step := counterRange(logs, start, end)
	extended := make([][]byte, len(files))
	for repeat := int64(0); size > 0; repeat++ {
		for i, lines := range logs {
			for _, line := range lines {
				repeatsStartup := repeat > 0 && line.second < start
				if repeatsStartup || line.second >= end {
					continue
				}
				text := line.shifted(repeat*(end-start), repeat*step)
				extended[i] = append(extended[i], text...)
				size -= len(text)
			}
		}
	}
	for i, file := range files {
		writeBenchFile(b, file, extended[i])
	}
}

// counterRange returns how far the counters advance from one second to another.
func counterRange(logs [][]recordedLine, start, end int64) int64 {
	var lowest, highest int64 = math.MaxInt64, 0
	for _, lines := range logs {
		for _, line := range lines {
			if line.counter > 0 && start <= line.second && line.second < end {
				lowest, highest = min(lowest, line.counter), max(highest, line.counter)
			}
		}
	}
	return max(0, highest-lowest) + 1
}

// A recordedLine is a JSON record, with the values that change when it is repeated.
type recordedLine struct {
	text       string
	second     int64  // Unix time
	counterKey string // with its quotes and colon; "" if the line has no counter
	counter    int64
}

const recordedTimeLayout = "2006-01-02T15:04:05"

// readRecordedLines returns the lines of a file that have a time.
func readRecordedLines(b *testing.B, file string) (lines []recordedLine) {
	timeField := regexp.MustCompile(`"time":"(.{19})\.\d{3}Z"`)
	counterField := regexp.MustCompile(`("(?:index|txId)":)(\d+)`)
	data, err := os.ReadFile(file)
	must(b, err)
	for text := range strings.Lines(string(data)) {
		stamp := timeField.FindStringSubmatch(text)
		if stamp == nil {
			continue
		}
		at, err := time.Parse(recordedTimeLayout, stamp[1])
		must(b, err)
		line := recordedLine{text: text, second: at.Unix()}
		if field := counterField.FindStringSubmatch(text); field != nil {
			line.counterKey = field[1]
			line.counter, err = strconv.ParseInt(field[2], 10, 64)
			must(b, err)
		}
		lines = append(lines, line)
	}
	return lines
}

// shifted returns the text of l with a later time and a higher counter.
func (l recordedLine) shifted(seconds, count int64) string {
	stamp := func(second int64) string { return time.Unix(second, 0).UTC().Format(recordedTimeLayout) }
	text := strings.ReplaceAll(l.text, stamp(l.second), stamp(l.second+seconds))
	if l.counterKey == "" {
		return text
	}
	return strings.Replace(text, fmt.Sprint(l.counterKey, l.counter), fmt.Sprint(l.counterKey, l.counter+count), 1)
}
