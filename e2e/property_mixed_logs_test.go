package e2e

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// maxMixedLines limits what a mix takes from one log.
const maxMixedLines = 3000

// The logs of unrelated incidents get mixed in one directory or file. Each seed makes one such mix.
func TestMixedLogs_CauseNoInternalError(t *testing.T) {
	t.Parallel()
	dirs := mixableDirs(t)
	views := [][]string{{"diagnose"}, {"diagnose"}, {"diagnose", "-v"}, {"report", "-o", "html=-"}, {"timeline"}, {"state"}}

	for seed := range testscope.Choose(8, 1000) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(uint64(seed), 0))
			args := append(slices.Clone(views[r.IntN(len(views))]), writeLogs(t, mixLogs(t, r, dirs)))
			code, out, errOut := zlogtest.Run(t, "", args...)
			if strings.Contains(errOut, "internal error") || out+errOut == "" {
				t.Errorf("%v: exit status %d: %s", args, code, errOut)
			}
		})
	}
}

// mixableDirs returns the directories of fixtures with logs, in order.
func mixableDirs(t *testing.T) (dirs []string) {
	t.Helper()
	logs, err := filepath.Glob("testdata/*/*/*.log*")
	if err != nil || len(logs) == 0 {
		t.Fatal("no fixtures", err)
	}
	for _, log := range logs {
		dirs = append(dirs, filepath.Dir(log))
	}
	return slices.Compact(dirs)
}

// mixLogs returns the edited logs of two or three fixtures, by file name. Logs with one name are either appended to each
// other or kept apart, and some are given twice.
func mixLogs(t *testing.T, r *rand.Rand, dirs []string) map[string]string {
	t.Helper()
	chosen := []string{dirs[r.IntN(len(dirs))]}
	if r.IntN(2) == 0 { // fixtures of one kind share the names of their nodes
		dirs = slices.DeleteFunc(slices.Clone(dirs), func(dir string) bool {
			return filepath.Dir(dir) != filepath.Dir(chosen[0])
		})
	}
	for range 1 + r.IntN(2) {
		chosen = append(chosen, dirs[r.IntN(len(dirs))])
	}

	files := map[string]string{}
	isAppended := r.IntN(2) == 0
	for i, dir := range chosen {
		logs, _ := filepath.Glob(filepath.Join(dir, "*.log*"))
		for _, log := range logs {
			name, data := readLog(t, log)
			if r.IntN(10) == 0 {
				files[fmt.Sprintf("copy-%d-%s", i, name)] = sliceLog(r, string(data))
			}
			if !isAppended {
				name = fmt.Sprintf("%d-%s", i, name)
			}
			files[name] += sliceLog(r, string(data))
		}
	}
	return files
}

// sliceLog returns the end of a log, its start, most of its lines or all of them.
func sliceLog(r *rand.Rand, log string) string {
	lines := slices.Collect(strings.Lines(log))
	lines = lines[:min(len(lines), maxMixedLines)]
	switch r.IntN(6) {
	case 0:
		lines = lines[r.IntN(len(lines)+1):]
	case 1:
		lines = lines[:r.IntN(len(lines)+1)]
	case 2:
		lines = slices.DeleteFunc(lines, func(string) bool { return r.IntN(10) < 3 })
	}
	return strings.Join(lines, "")
}

// These mixes crashed zlog. Each is reduced to the lines that it needs.
func TestMixedLogs_FormerCrashes(t *testing.T) {
	t.Parallel()
	for name, files := range map[string]map[string]string{
		"a member has the name of another log": {
			"ctrl1.log": `{"command":0,"level":"info","msg":"updating configuration","server-addr":"tls:127.0.1.3:6262","server-id":"ctrl3","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.1.1:6262} {Suffrage:Voter ID:ctrl2 Address:tls:127.0.1.2:6262} {Suffrage:Voter ID:ctrl3 Address:tls:127.0.1.3:6262}]]","time":"2026-11-22T20:09:47.696Z"}
`,
			"ctrl2.log": `{"error":"log not found","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T20:09:46.316Z"}
{"index":3,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Identity]","time":"2026-11-22T20:09:46.322Z"}
`,
			"ctrl2.txt": `Nov 22 20:09:53 ctrl2 ziti[4102]: {"index":22,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.ServicePolicy]","time":"2026-11-22T20:09:53.396Z"}
`,
		},
		"a later incident comes first": {
			"ctrl3.log": `{"level":"info","msg":"exited","time":"2026-11-22T19:36:48.275Z"}
{"index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:59:12.973Z"}
{"index":131,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.EdgeService]","time":"2026-11-22T19:59:41.033Z"}
{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl3","time":"2026-11-22T19:59:41.443Z","version":"v0.0.0"}
{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}
{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:59.525Z"}
{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl3","time":"2026-11-22T19:39:54.093Z","version":"v0.0.0"}
{"index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:39:54.125Z"}
{"index":250,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.EdgeService]","time":"2026-11-22T19:40:48.370Z"}
{"level":"info","msg":"shutdown complete","time":"2026-11-22T19:41:04.990Z"}
{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl3","time":"2026-11-22T19:41:07.368Z","version":"v0.0.0"}
`,
		},
	} {
		if code, out, errOut := zlogtest.Run(t, "", writeLogs(t, files)); out == "" || errOut != "" {
			t.Errorf("%s: exit status %d: %s", name, code, errOut)
		}
	}
}
