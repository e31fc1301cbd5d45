package e2e

import (
	"compress/gzip"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"zlog/e2e/zlogtest"
)

// partitionLogs returns the logs of a partition that cut off ctrl1 from 19:41 to 19:45, with a prefix on each record.
func partitionLogs(t *testing.T, prefix func(node string, at time.Time) string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, node := range []string{"ctrl1", "ctrl2", "ctrl3", "ctrl4"} {
		f, err := os.Open("testdata/raft/leader-cut-off/" + node + ".log.gz")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = f.Close() })
		r, err := gzip.NewReader(f)
		if err != nil {
			t.Fatal(err)
		}
		data, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}

		var log strings.Builder
		for line := range strings.Lines(string(data)) {
			if i := strings.IndexByte(line, '{'); i >= 0 && gjson.Valid(line[i:]) {
				log.WriteString(prefix(node, gjson.Get(line[i:], "time").Time()) + line[i:])
			}
		}
		files[node+".log"] = log.String()
	}
	return files
}

func TestHostJournal_HasTimesOfItsOwnHost(t *testing.T) {
	t.Parallel()
	for ahead, want := range map[string]string{"ctrl1": "21:4", "ctrl2": "19:4"} {
		files := partitionLogs(t, func(node string, at time.Time) string {
			if node == ahead {
				at = at.Add(2 * time.Hour)
			}
			return at.Format("Jan 02 15:04:05 ") + node + " ziti[123]: "
		})
		zlogtest.CheckText(t, answerToFiles(t, files), "On ctrl1, .*journalctl -S '2026-01-28 "+want, "")
	}
}

func TestHostJournal_SurvivesAssumedInstallation(t *testing.T) {
	t.Parallel()
	files := partitionLogs(t, func(node string, _ time.Time) string {
		if node == "ctrl1" {
			return ""
		}
		return "[pod/" + node + "/ziti-controller] "
	})
	zlogtest.CheckText(t, answerToFiles(t, files), "On ctrl1, .*journalctl -S", "")
}

func TestHostJournal_ContainerTimesStayInUTC(t *testing.T) {
	t.Parallel()
	for prefix, want := range map[string]string{"": `19:4\d' `, "NODE-1  | ": `19:4\d UTC' `} {
		files := partitionLogs(t, func(node string, _ time.Time) string { return strings.ReplaceAll(prefix, "NODE", node) })
		zlogtest.CheckText(t, answerToFiles(t, files), "journalctl -S '2026-01-28 "+want, "")
	}
}
