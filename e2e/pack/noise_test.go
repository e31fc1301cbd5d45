package pack

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// healthyLogs returns the paths of the logs in the healthy fixtures, and the lines of each.
func healthyLogs(t *testing.T) (names []string, logs map[string][]string) {
	t.Helper()
	dir := cmp.Or(os.Getenv("ZLOG_CORPUS"), filepath.Join("testdata", "logs"))
	files, err := filepath.Glob(filepath.Join(dir, "*healthy*", "*.log"))
	if err != nil || len(files) == 0 {
		t.Skipf("NOT TESTED: no healthy logs in %s; set ZLOG_CORPUS to a directory that has some", dir)
	}
	logs = map[string][]string{}
	for _, f := range files {
		in, err := os.Open(f)
		if err != nil {
			t.Fatal(err)
		}
		sc := bufio.NewScanner(in)
		sc.Buffer(nil, 1<<20)
		for sc.Scan() {
			logs[f] = append(logs[f], sc.Text())
		}
		in.Close()
		if err := sc.Err(); err != nil {
			t.Fatal(err)
		}
		names = append(names, f)
	}
	return names, logs
}

// checkNoAlarm diagnoses lines and fails the test on any finding above info.
func checkNoAlarm(t *testing.T, what string, lines []string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "ctrl1.log")
	if err := os.WriteFile(file, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	code, out, errOut := zlogtest.Run(t, "", "diagnose", "-o", "json", "--no-ignore", file)
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%s: exit %d: %v\n%s", what, code, err, errOut)
	}
	for _, d := range r.Diagnoses {
		if d.Severity.Rank() > diagnosis.Info.Rank() {
			t.Errorf("%s: %s (%s): %s", what, d.ID, d.Severity, d.Summary)
			for _, e := range d.Evidence {
				t.Logf("  line %d: %s", e.Line, e.Text)
			}
		}
	}
}

// Lines are sampled at random and keep their order, as they do after filtering in a log store. zlog must not draw
// conclusions from the missing lines.
func TestPack_SampledHealthyLinesRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	names, logs := healthyLogs(t)
	r := rand.New(rand.NewPCG(3, 2026))
	drawn := 0
	for round := 0; drawn < testscope.Choose(3_000, 10_000); round++ {
		name := names[r.IntN(len(names))]
		all := logs[name]
		some := r.Perm(len(all))[:min(len(all), 300+r.IntN(700))]
		sort.Ints(some)
		var lines []string
		for _, i := range some {
			lines = append(lines, all[i])
		}
		drawn += len(lines)
		checkNoAlarm(t, fmt.Sprintf("draw %d from %s", round, name), lines)
		if round > 1000 {
			t.Fatal("too few healthy lines")
		}
	}
	t.Logf("%d lines", drawn)
}

// Phrases for meaningless sentences that contain alarming words.
var (
	proseSubjects = strings.Split("the leader,a follower,the cluster,our router,the certificate,the old database,nobody,the panic button,"+
		"a goroutine,every peer,the election,the snapshot,the quorum of the board,the connection,a raft of ducks,the disk", ",")
	proseVerbs = strings.Split("lost,refused,expired on,failed,timed out with,panicked at,elected,stepped down from,rejected,restarted,closed,"+
		"could not reach,was shutting down,removed,added,forgot,ran out of memory near,was denied permission by", ",")
	proseObjects = strings.Split("the connection,all contact,a new leader,the log of last winter,peer disconnected signs,no space left on the shelf,"+
		"the heartbeat of the city,an error in the minutes,the vote,its members,a fatal error of judgement,entering leader state capitals,"+
		"not found anywhere,the invalid database of names,i/o and timeout tables,tls: the lost series,x509: a robot", ",")
)

func TestPack_ProseRaisesNoAlarm(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(5, 2026))
	pick := func(words []string) string { return words[r.IntN(len(words))] }
	var lines []string
	for range 1000 {
		s := pick(proseSubjects) + " " + pick(proseVerbs) + " " + pick(proseObjects)
		lines = append(lines, strings.ToUpper(s[:1])+s[1:]+pick([]string{".", "!", "; it was so.", ": error."}))
	}
	checkNoAlarm(t, "prose", lines)
	for i := range lines { // the same sentences as log messages
		lines[i] = fmt.Sprintf(`{"level":"error","msg":%q,"time":"2026-11-22T19:%02d:%02d.000Z"}`, lines[i], i/60%60, i%60)
	}
	checkNoAlarm(t, "prose as messages", lines)
}
