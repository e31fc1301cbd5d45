//go:build unix

package collect

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const packageConfig = "/var/lib/ziti-controller/config.yml"

func hasDiagnosis(r *diagnosis.Result, id string) bool {
	return slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == id })
}

func TestRun_RealSSHAndJournal(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	machines := map[string]*machine{"ctrl1": newMachine(t), "ctrl2": newMachine(t), "ctrl3": nil}
	for _, name := range []string{"ctrl1", "ctrl2"} {
		machines[name].journal(name, sampleLog(t, name))
		machines[name].controller(packageConfig, name)
	}
	c := collect(t, Options{Hosts: []string{"ctrl1", "ctrl2", "ctrl3"}, SSHConfig: startSSH(t, machines)})

	c.wantMissed(t, "anything", "Connection refused", true)
	c.wantMissed(t, "pki/both.pem", "private key file", false)
	for _, name := range []string{"config.yml", "members.txt", "edge-routers.json", "_pki/combined.pem",
		"links.json", "policy-advisor.txt", "pki/a b_.pem"} {
		c.file(t, name)
	}
	log := c.file(t, "ctrl2/ziti-controller/ziti-controller.log")
	if got, want := strings.Count(log, "\n"), strings.Count(sampleLog(t, "ctrl2"), "\n"); got != want {
		t.Errorf("the log has %d lines, want %d", got, want)
	}
	if opened := machines["ctrl1"].read("opened"); strings.Contains(opened, "both.pem") ||
		strings.Contains(opened, ".env") {
		t.Errorf("a key or environment file was opened:\n%s", opened)
	}
	if got := c.Manifest.Versions["ctrl1/ziti-controller"]; got != "v1.1.9" {
		t.Errorf("version = %q", got)
	}
	if connections := slices.Compact(strings.Fields(machines["ctrl1"].read("connections"))); len(connections) != 1 {
		t.Errorf("the commands came from the ports %q, want one connection", connections)
	}
	for _, m := range c.Manifest.Missed {
		if m.Required && m.Target != "ctrl3" || strings.Contains(m.Reason, "Unauthorized") {
			t.Errorf("the banner was taken for a failure: %+v", m)
		}
	}
	result := c.diagnose(t)
	if !hasDiagnosis(result, "two-bootstrapped-clusters-joined") {
		t.Errorf("diagnoses = %+v", result.Diagnoses)
	}
	for _, source := range result.Sources {
		if strings.HasSuffix(source.Name, "config.yml") && !strings.Contains(source.Name, "/"+source.Node+"/") {
			t.Errorf("%s was attributed to %s", source.Name, source.Node)
		}
	}
}

func TestQuote_ShellSeesTheSameWords(t *testing.T) {
	words := []string{"", "a b", "it's", "$(x)", "`x`", "a;b", "*", "~", "a!b", `\`, "A=b", "{a,b}", "#", `"`}
	c := newCollector(withDefaults(Options{}))
	out, err := c.output(t.Context(),
		&command{args: []string{require(t, "sh"), "-c", `printf '%s\0' ` + quote(words)}}, 1<<10)
	if got := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"); err != nil || !slices.Equal(got, words) {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestOptions_RejectsUnsafeNames(t *testing.T) {
	for _, opt := range []Options{
		{Hosts: []string{"-oProxyCommand=x"}}, {Hosts: []string{"a;b"}}, {Hosts: []string{"a b"}},
		{Hosts: []string{""}},
		{Kube: true, Namespaces: []string{"--raw"}}, {Kube: true, Context: "a\nb"}, {Namespaces: []string{"ziti"}},
		{AllNamespaces: true}, {Kube: true, AllNamespaces: true, Namespaces: []string{"ziti"}},
		{Logs: []string{"ctrl.log"}}, {Logs: []string{"/etc/ziti/server.key"}}, {Logs: []string{"/opt/bootstrap.env"}},
		{Kube: true, Logs: []string{"/var/log/ctrl.log"}},
		{Configs: []string{"-n.yml"}}, {Configs: []string{"/etc/ziti/server.key"}},
	} {
		if _, err := Plan(t.Context(), withDefaults(opt)); err == nil {
			t.Errorf("%+v was accepted", opt)
		}
	}
}

func TestRun_PermissionDenied(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	m := newMachine(t).local()
	m.journal("ctrl1", sampleLog(t, "ctrl1"))
	m.controller(packageConfig, "ctrl1")
	var unprivileged string
	if os.Geteuid() == 0 {
		unprivileged = require(t, "setpriv") + " --reuid=65534 --regid=65534 --clear-groups "
	}
	m.program("journalctl", "exec "+unprivileged+require(t, "journalctl")+` --file="$ROOT/journal/system.journal" "$@"`)
	m.program("sed", "exec "+unprivileged+require(t, "sed")+` "$1" "$2" "$ROOT$3"`)
	for _, name := range []string{"journal/system.journal", "/var/lib/ziti-controller/.pki/combined.pem"} {
		if err := os.Chmod(m.path(name), 0); err != nil {
			t.Fatal(err)
		}
	}
	c := collect(t, Options{})
	c.wantMissed(t, "the journal", "try --sudo", true)
	c.wantMissed(t, "combined.pem", "try --sudo", false)
	c.file(t, "members.txt")
	result := c.diagnose(t)
	limited := slices.ContainsFunc(result.Limitations,
		func(u diagnosis.Limitation) bool { return u.ID == diagnosis.NotCollected })
	if result.Verdict != diagnosis.NotAssessable || !limited {
		t.Errorf("verdict = %s, limits = %+v", result.Verdict, result.Limitations)
	}
}

func TestRun_JournalHidesOtherUsersMessages(t *testing.T) {
	m := newMachine(t).local()
	m.program("journalctl", `echo "Hint: You are currently not seeing messages from other users and the system." >&2
echo "-- No entries --"`)
	c := collect(t, Options{})
	c.wantMissed(t, "the journal", "try --sudo", true)
	if !c.Empty() {
		t.Errorf("collected %v", c.Manifest.Files)
	}
}

func TestRun_SudoAndPrivateAgentSocket(t *testing.T) {
	m := newMachine(t).local()
	m.controller(packageConfig, "ctrl1")
	m.program("sudo", `[ "$1 $2" = "-n --" ] && shift 2 && exec "$@"`)
	m.program("systemctl", "echo MainPID=77")
	m.program("ziti", `[ "$1" = --version ] || { echo "no processes found matching filter" >&2; exit 1; }`)
	m.program("nsenter", `[ "$2" = 77 ] && show members`)
	c := collect(t, Options{Sudo: true})
	c.file(t, "members.txt")
	c.wantMissed(t, "the terminator list", "no processes", false)
}

func TestRun_HungCommandDoesNotStopTheRest(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for SIGKILL to follow SIGTERM")
	}
	m := newMachine(t).local()
	m.controller(packageConfig, "ctrl1")
	// The command times out only after it has written its output and signaled that by opening a FIFO.
	hung := filepath.Join(m.root, "hung")
	if err := syscall.Mkfifo(hung, 0o600); err != nil {
		t.Fatal(err)
	}
	m.program("journalctl", `case "$1" in *controller*) trap "" TERM; printf 'complete\npartial'; : >"$ROOT/hung"; `+
		require(t, "sleep")+` 1000 ;; esac`)
	c := collect(t, Options{withTimeout: func(ctx context.Context, cmd *command) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancelCause(ctx)
		if slices.Contains(cmd.args, "--unit=ziti-controller.service") {
			go func() {
				_, _ = os.ReadFile(hung)
				cancel(errTimeout)
			}()
		}
		return ctx, func() { cancel(nil) }
	}})
	c.wantMissed(t, "the log", "timed out", true)
	c.file(t, "config.yml")
	if got := c.file(t, "ziti-controller.log"); got != "complete\n" {
		t.Errorf("log = %q", got)
	}
}

func TestCollectorOutput_AppliesTimeout(t *testing.T) {
	c := newCollector(Options{Timeout: time.Millisecond})
	sleep := &command{args: []string{require(t, "sleep"), "1000"}}
	if _, err := c.output(t.Context(), sleep, 1); !errors.Is(err, errTimeout) {
		t.Errorf("error = %v, want a timeout", err)
	}
}

func TestRun_LargeLogKeepsTheLatestLines(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	m := newMachine(t).local()
	var log strings.Builder
	for i := range 500 {
		fmt.Fprintf(&log, `{"level":"info","msg":"line %03d","time":"2026-11-22T19:00:00.000Z"}`+"\n", i)
	}
	m.journal("ctrl1", log.String())
	c := collect(t, Options{MaxLogBytes: 10_000})
	c.wantMissed(t, "the log", "--max-log", true)
	if got := c.file(t, "ziti-controller.log"); len(got) > 10_000 || len(got) < 5_000 ||
		!strings.Contains(got, "line 499") {
		t.Errorf("kept %d bytes:\n%s", len(got), got)
	}
}

func TestRun_ConfigFlagReplacesThePackagePath(t *testing.T) {
	m := newMachine(t).local()
	m.controller("/srv/ziti/ctrl.yaml", "ctrl1")
	c := collect(t, Options{Configs: []string{"/srv/ziti/ctrl.yaml", "/srv/missing.yml"}})
	c.file(t, "/ziti-controller/ctrl.yaml")
	c.wantMissed(t, "the configuration", "/srv/missing.yml", false)
}

func TestRun_UnparsableConfigurationIsLeftOut(t *testing.T) {
	m := newMachine(t).local()
	m.write(packageConfig, "v: 3\npassword: *hush\n")
	collect(t, Options{}).wantMissed(t, "the configuration", "invalid YAML", false)
}

func TestWriteArchive_FullDisk(t *testing.T) {
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	if err != nil {
		t.Skip("NOT TESTED: there is no /dev/full")
	}
	defer full.Close()
	kubeMachine(t)
	if err := collect(t, kubeOptions).WriteArchive(t.Context(), full); !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("error = %v", err)
	}
}

func TestParseSince(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	for text, want := range map[string]time.Duration{
		"90m": 90 * time.Minute, "2d": 48 * time.Hour, "2026-03-02 11:30": 30 * time.Minute,
		"2026-03-02T12:00:00+01:00": time.Hour,
		"yesterday":                 0,
	} {
		if got, err := ParseSince(text, now, time.UTC); got != want || (err != nil) != (want == 0) {
			t.Errorf("%s: got %v, %v", text, got, err)
		}
	}
}

func TestPlan_ListsEachRemoteCommandOnce(t *testing.T) {
	lines, err := Plan(t.Context(), withDefaults(Options{Hosts: []string{"ctrl1", "ctrl2"}}))
	plan := strings.Join(lines, "\n")
	if err != nil || !strings.Contains(lines[0], "ctrl1 or ctrl2") || strings.Count(plan, "ssh -T") != 3 ||
		strings.Count(plan, "\n    journalctl '--unit=ziti-controller.service") != 1 {
		t.Errorf("%v\n%s", err, plan)
	}
}
