package cmd

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"reflect"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestParseOutputs(t *testing.T) {
	t.Parallel()

	tests := []struct {
		name   string
		values []string
		want   []output
		err    string
	}{
		{"one to standard output", []string{"text"}, []output{{"text", ""}}, ""},
		{"- is standard output", []string{"json=-"}, []output{{"json", ""}}, ""},
		{"standard output and a file", []string{"text", "json=r.json"}, []output{{"text", ""}, {"json", "r.json"}}, ""},
		{"file name contains =", []string{"json=a=b"}, []output{{"json", "a=b"}}, ""},
		{"two to standard output", []string{"text", "json=-"}, nil, "both write to standard output"},
		{"two to one file", []string{"text=a", "json=./a"}, nil, "same file"},
		{"unknown format", []string{"pdf"}, nil, `unknown format "pdf"`},
		{"no file", []string{"json="}, nil, "missing file name after ="},
		{"nothing", nil, []output{{"text", ""}}, ""},
		{"extension selects the format", []string{"a/b.html", "Report.MD", "x.junit"}, []output{{"html", "a/b.html"}, {"markdown", "Report.MD"}, {"junit", "x.junit"}}, ""},
		{"unknown extension", []string{"report.pdf"}, nil, "use a name such as report.html"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			got, err := (&outputFlags{formats: formatNames(), defaultFormat: "text", values: c.values}).parse()
			if c.err == "" && err != nil || c.err != "" && (err == nil || !strings.Contains(err.Error(), c.err)) {
				t.Fatalf("error %v, want %q", err, c.err)
			}
			if !reflect.DeepEqual(got, c.want) {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

// failingWriter fails every write with err.
type failingWriter struct{ err error }

func (w failingWriter) Write([]byte) (int, error) { return 0, &os.PathError{Op: "write", Err: w.err} }

func TestWriteReports_IgnoresBrokenPipe(t *testing.T) {
	t.Parallel()
	outs := []output{{format: "text"}}
	e := &env{out: failingWriter{syscall.EPIPE}}
	if err := e.writeReports(outs, &diagnosis.Result{}); err != nil {
		t.Errorf("EPIPE: %v", err)
	}
	e.out = failingWriter{syscall.ENOSPC}
	if err := e.writeReports(outs, &diagnosis.Result{}); !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("ENOSPC: %v", err)
	}
}

func TestEnableColor(t *testing.T) {
	for _, c := range []struct {
		name, flag, noColor, force, term string
		want                             bool
	}{
		{"no terminal", "auto", "", "", "xterm", false},
		{"forced by the environment", "auto", "", "1", "xterm", true},
		{"CLICOLOR_FORCE=0 forces nothing", "auto", "", "0", "xterm", false},
		{"NO_COLOR beats CLICOLOR_FORCE", "auto", "1", "1", "xterm", false},
		{"the flag beats NO_COLOR", "always", "1", "", "dumb", true},
		{"the flag beats CLICOLOR_FORCE", "never", "", "1", "xterm", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("NO_COLOR", c.noColor)
			t.Setenv("CLICOLOR_FORCE", c.force)
			t.Setenv("TERM", c.term)
			if got := (&env{color: c.flag}).enableColorIfWanted(io.Discard); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestProgressMeter(t *testing.T) {
	t.Parallel()

	var b bytes.Buffer
	start := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	m := &progressMeter{w: &b, size: 3_000_000_000, width: 60, start: start}

	m.updateAt(start.Add(900*time.Millisecond), "ctrl1.log", 900_000_000)
	if b.Len() > 0 {
		t.Errorf("drawn within the first second: %q", b.String())
	}
	m.stop()
	if b.Len() > 0 {
		t.Errorf("cleared a line that was never drawn: %q", b.String())
	}

	m.updateAt(start.Add(2*time.Second), "ctrl1.log", 1_000_000_000)
	if want := "\rreading 1.0 GB of 3.0 GB  500.0 MB/s  ctrl1.log\x1b[K"; b.String() != want {
		t.Errorf("got %q, want %q", b.String(), want)
	}

	b.Reset()
	m.updateAt(start.Add(2100*time.Millisecond), "ctrl1.log", 1_100_000_000)
	if b.Len() > 0 {
		t.Errorf("redrawn after only 100 ms: %q", b.String())
	}

	m.updateAt(start.Add(4*time.Second), "logs/\x1b[2J/a-name-that-is-much-too-long-for-a-line", 900_000_000)
	if want := "\rreading 2.0 GB of 3.0 GB  500.0 MB/s  logs/\\x1b[2J/a-name-…\x1b[K"; b.String() != want {
		t.Errorf("got %q, want %q", b.String(), want)
	}

	b.Reset()
	m.stop()
	if b.String() != "\r\x1b[K" {
		t.Errorf("stop wrote %q", b.String())
	}

	if (&env{err: &b}).newProgressMeter(nil, nil) != nil {
		t.Error("got a meter for a writer that is not a terminal")
	}
	(*progressMeter)(nil).stop()
}

func TestRun_ReportsInterruption(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	var out, errOut bytes.Buffer
	pack := fstest.MapFS{"rules.yaml": {Data: []byte("version: 1\n")}}
	newEnv(strings.NewReader("{}\n"), &out, &errOut, pack).run(ctx, []string{"diagnose"})
	if errOut.String() != "zlog: interrupted\n" || out.Len() > 0 {
		t.Errorf("stderr: %q and %q", errOut.String(), out.String())
	}
}
