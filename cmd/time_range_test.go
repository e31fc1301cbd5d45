package cmd

import (
	"fmt"
	"strings"
	"testing"
)

// hourlyLog returns a controller's log with a routine record on each hour, from 6 October 00:00 to 7 October 14:00.
func hourlyLog() string {
	var log strings.Builder
	for hour := range 39 {
		fmt.Fprintf(&log, `{"file":"github.com/openziti/ziti/controller/network/network.go:90","func":"github.com/openziti/ziti/controller/network.(*Network).Run","level":"info","msg":"started","time":"2026-10-%02dT%02d:00:00.000Z"}`+"\n", 6+hour/24, hour%24)
	}
	return log.String()
}

func TestTimeRange_EndFollowsStart(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{
		{"search", "started", "-c", "--since", "12:30", "--until", "15:00"},
		{"search", "since:12:30 until:15:00", "-c"},
		{"search", "since:22:30 until:00:30", "-c"},
	} {
		if out, errOut, _ := zlog(t, hourlyLog(), args...); out != "2\n" {
			t.Errorf("%v: %s%s", args, out, errOut)
		}
	}
}

func TestTimeRange_ReversedIsRejected(t *testing.T) {
	t.Parallel()
	for _, command := range [][]string{{"diagnose"}, {"timeline"}, {"state"}, {"dial"}, {"search", "started"}} {
		for _, ends := range [][2]string{{"13:30", "13:00"}, {"2026-10-07", "2026-10-06"}, {"10m", "2h"}} {
			args := append([]string{"--since", ends[0], "--until", ends[1]}, command[1:]...)
			_, errOut, code := zlog(t, hourlyLog(), append(command[:1:1], args...)...)
			if code != exitError || !strings.Contains(errOut, "before it starts") {
				t.Errorf("%v %v: status %d, %s", command, ends, code, errOut)
			}
		}
	}
}

func TestTimeRange_SilenceIsNotHealthy(t *testing.T) {
	t.Parallel()
	for since, want := range map[string]string{"10:10": "? No log lines", "10:00": "✔"} {
		if out, _, _ := zlog(t, hourlyLog(), "-q", "--since", since, "--until", "10:50"); !strings.HasPrefix(out, want) {
			t.Errorf("since %s: %s", since, out)
		}
	}
}
