package e2e

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// otherPrograms holds what other programs log, with TIME in place of the time. zlog knows only some of them by name.
var otherPrograms = []struct{ name, lines string }{
	{"ledgerd", `TIME [WARN]  raft: failed to contact quorum of nodes, stepping down
TIME [INFO]  raft: entering candidate state: node="Node at 10.9.0.4:8300 [Candidate]" term=40
TIME [WARN]  raft: failed to get previous log: previous-index=9 last-index=6 error="log not found"`},
	{"vault", `TIME [ERROR] storage.raft: failed to heartbeat to: peer=10.9.0.5:8201 error="connection refused"`},
	{"scraper", `panic: runtime error: invalid memory address or nil pointer dereference

goroutine 7 [running]:
main.scrape(0x0)
	/src/scraper/main.go:12 +0x22`},
	{"blobstore", `2026/03/04 09:00:01 http: TLS handshake error from 10.9.0.7:4100: remote error: tls: bad certificate`},
	{"dockerd", `time="TIME" level=error msg="write failed" error="no space left on device"`},
	{"billing", `{"level":"error","ts":"2026-03-04T09:00:01Z","msg":"query failed","error":"context deadline exceeded"}`},
	{"systemd", `backup.service: Failed with result 'exit-code'.`},
	{"sudo", `opsuser : COMMAND=/usr/bin/redis-cli -a plantedword info`},
}

const otherTime = "2026-03-04T09:00:01.000Z"

var (
	recordTime    = regexp.MustCompile(`20\d\d-\d\d-\d\dT[\d:.]+Z`)
	journalPrefix = regexp.MustCompile(`^(\S+|\w{3} [ \d]\d \S+) (\S+) \S+\[\d+\]: `)
)

// prefixLines puts prefix before each line of text.
func prefixLines(prefix, text string) string {
	return prefix + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+prefix) + "\n"
}

func inJournal(tag, text string) string {
	return prefixLines(otherTime+" gw "+tag+"[71]: ", strings.ReplaceAll(text, "TIME", otherTime))
}

// mixOtherPrograms returns a log as part of a journal or a namespace: alone, and among other programs' lines.
func mixOtherPrograms(random *rand.Rand, host, log string, inPods bool) (alone, mixed string) {
	var own, all strings.Builder
	at, isJournal := recordTime.FindString(log), journalPrefix.MatchString(log)
	inPods = !isJournal && (inPods || at == "")
	prefix := func(program string, pid int) string {
		if inPods {
			return "[pod/" + program + "/main] "
		}
		return fmt.Sprintf("%s %s %s[%d]: ", at, host, program, pid)
	}
	for line := range strings.Lines(log) {
		if found := journalPrefix.FindStringSubmatch(line); found != nil {
			at, host = found[1], found[2]
		} else if !isJournal {
			if found := recordTime.FindAllString(line, -1); found != nil {
				at = found[len(found)-1]
			}
			line = prefix(host, 9) + line
		}
		for all.Len() == 0 || random.IntN(3) == 0 {
			i := random.IntN(len(otherPrograms))
			other := otherPrograms[i]
			all.WriteString(prefixLines(prefix(other.name, 100+i), strings.ReplaceAll(other.lines, "TIME", otherTime)))
		}
		own.WriteString(line)
		all.WriteString(line)
	}
	return own.String(), all.String()
}

func TestOtherPrograms_ChangeNoFinding(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, uint64(crc32.ChecksumIEEE([]byte(filepath.Base(dir))))))
			aloneDir, mixedDir, inPods := t.TempDir(), t.TempDir(), random.IntN(2) == 0
			for _, log := range zlogtest.LogsIn(t, dir) {
				name, data := readLog(t, log)
				host, _, _ := strings.Cut(name, ".")
				alone, mixed := mixOtherPrograms(random, host, string(data), inPods)
				putFile(t, filepath.Join(aloneDir, name), alone)
				putFile(t, filepath.Join(mixedDir, name), mixed)
			}
			got, want := describeDecision(zlogtest.Diagnose(t, "", mixedDir)), describeDecision(zlogtest.Diagnose(t, "", aloneDir))
			if got != want {
				t.Errorf("among other programs:\n%s\nalone:\n%s", got, want)
			}
		})
	}
}

func TestOtherPrograms_AloneAreNeverHealthy(t *testing.T) {
	t.Parallel()
	routine := strings.Repeat(`time="2026-03-04T09:00:01Z" level=info msg="request served"`+"\n", 100)
	for _, input := range []string{
		inJournal("vault", routine), inJournal("billing", routine), prefixLines("[pod/billing-0/main] ", routine),
	} {
		if r := zlogtest.Diagnose(t, input); r.Verdict != diagnosis.NotAssessable {
			t.Errorf("verdict %s for %.60s", r.Verdict, input)
		}
	}
}

func TestOtherPrograms_WhatStillCounts(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	rule := putFile(t, filepath.Join(t.TempDir(), "site.yaml"), `version: 1
signatures:
  - {id: site-sealed, title: Vault is sealed, category: site, severity: error, when: [{msg: vault is sealed}], meaning: No keys.}
`)
	for name, c := range map[string]struct {
		lines   string
		ignored int
	}{
		"a wrapper's lines before the first record": {inJournal("run.sh", "cp: cannot stat 'a'\n"+infoLine), 0},
		"a panic inside an SDK": {inJournal("shop", "panic: boom\n\ngoroutine 1 [running]:\n"+
			"github.com/openziti/sdk-golang/ziti.Dial()"), 0},
		"an SDK's error":    {inJournal("shop", `time="TIME" level=error msg="service db has no terminators"`), 0},
		"a hosting SDK":     {inJournal("shop", `time="TIME" level=error msg="service access lost, closing service listener"`), 0},
		"a custom unit":     {inJournal("edge", infoLine) + inJournal("systemd", "edge.service: Failed.\nmail.service: Succeeded."), 1},
		"the kernel":        {inJournal("kernel", "Out of memory: Killed process 71 (ziti)\neth0: link up"), 1},
		"a user's rule":     {inJournal("vault", "TIME [ERROR] core: vault is sealed\nTIME [ERROR] core: no seal"), 1},
		"an untagged paste": {"2026/03/04 09:00:01 dial failed: connection refused\n", 0},
	} {
		r := zlogtest.Diagnose(t, inJournal("ziti", infoLine)+c.lines, "--rules", rule)
		if got := r.Sources[0].Ignored; got != c.ignored {
			t.Errorf("%s: %d lines ignored, want %d", name, got, c.ignored)
		}
	}
}

func TestOtherPrograms_FilesBesideAHealthyCluster(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "apt"), 0o700); err != nil {
		t.Fatal(err)
	}
	putFile(t, filepath.Join(dir, "apt", "eipp.log.xz"), "\xfd7zXZ\x00")
	putFile(t, filepath.Join(dir, "auth.log"), inJournal("sshd", "Accepted publickey for ops"))
	putFile(t, filepath.Join(dir, "ledgerd.log"),
		strings.Repeat(strings.ReplaceAll(otherPrograms[0].lines, "TIME", otherTime)+"\n", 10))
	const fixture = "testdata/logs/healthy-join"
	r := zlogtest.Diagnose(t, "", dir, fixture)
	if r.Verdict != diagnosis.Healthy || len(r.Nodes) != len(zlogtest.DiagnoseFixture(t, fixture).Nodes) {
		t.Errorf("verdict %s (%s) with %d nodes", r.Verdict, r.Reason, len(r.Nodes))
	}
}

func TestOtherPrograms_StayOutOfBundles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	log := putFile(t, filepath.Join(dir, "journal.log"), inJournal("billing", `time="TIME" level=error msg=plantedword`)+
		inJournal("ziti", diskFullLine)+inJournal("postgres", "Failing row:")+"    (7, plantedword)\n")
	archive := filepath.Join(dir, "bundle.tar.gz")
	zlogtest.Run(t, "", "bundle", "-o", archive, log)
	_, data := readLog(t, archive)
	if text := string(data); strings.Contains(text, "plantedword") || !strings.Contains(text, "no space left") {
		t.Error("the bundle has another program's line, or lacks the evidence")
	}
}

func TestOtherPrograms_SystemctlStatus(t *testing.T) {
	t.Parallel()
	const failed = "     Active: failed (Result: exit-code) since Mon 2026-03-02 09:00:00 UTC; 2s ago\n"
	const running = "● ziti-router.service - Router\n     Active: active (running) since Mon 2026-03-02 09:00:00 UTC\n"
	for input, want := range map[string]string{
		"× nginx.service - Web server\n" + failed: "No OpenZiti logs",
		running:                                 "the unit is running",
		running + "\n× mail.service\n" + failed: "the unit is running",
		"× edge.service - Edge\n" + failed + "    Process: 40 ExecStart=/usr/bin/ziti router run\n": "service-not-running",
	} {
		_, out, errOut := zlogtest.Run(t, input, "diagnose")
		zlogtest.CheckText(t, out+errOut, want, "No log records")
	}
}

func TestOtherPrograms_LogNamedAfterARoleIsNotIgnored(t *testing.T) {
	t.Parallel()
	const line = `{"level":"fatal","msg":"cannot sweep the spool","time":"2026-11-22T20:08:11Z"}` + "\n"
	for name, text := range map[string]string{
		"router9.log": strings.Repeat(line, 31), "compose.log": strings.Repeat("router-1  | "+line, 3), "boot.log": line,
	} {
		dir := t.TempDir()
		putFile(t, filepath.Join(dir, name), text)
		if r := zlogtest.Diagnose(t, "", "testdata/logs/healthy-join", dir); r.Verdict == diagnosis.Healthy {
			t.Errorf("%s was ignored", name)
		}
	}
}
