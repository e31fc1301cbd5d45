package pack

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// releaseSeries has one version for each way in which the shared procedures differ.
var releaseSeries = []string{"v1.1.15", "v1.2.0", "v1.3.0", "v1.6.20", "v2.0.2", "v2.0.3", "v2.1.0"}

// procedure is the steps of one rule or recipe, with its recipes expanded.
type procedure struct {
	id    string
	steps []diagnosis.Step
}

// packProcedures returns every list of steps in the pack.
func packProcedures(t *testing.T) []procedure {
	t.Helper()
	pack := zlogtest.Rules(t)
	proceduresOnce.Do(func() {
		for _, l := range packStepLists(pack) {
			cachedProcedures = append(cachedProcedures, procedure{l.id, l.expand(pack, plainValues)})
		}
	})
	return cachedProcedures
}

// The tests share the procedures, and must not modify them.
var (
	proceduresOnce   sync.Once
	cachedProcedures []procedure
)

// stepsForVersion returns the steps that apply to a version.
func stepsForVersion(steps []diagnosis.Step, version string) []diagnosis.Step {
	return slices.DeleteFunc(slices.Clone(steps), func(st diagnosis.Step) bool {
		r, _ := rules.ParseVersionRange(st.Versions)
		return !r.Contains(version)
	})
}

// indexStep returns the index of the first step that matches re, or -1. It matches against "INSTRUCTION $ COMMAND".
func indexStep(steps []diagnosis.Step, re *regexp.Regexp) int {
	return slices.IndexFunc(steps, func(st diagnosis.Step) bool { return re.MatchString(st.Do + " $ " + zlogtest.OneLine(st.Command)) })
}

// checkFollowedBy requires that, in every version, each step that matches first is followed by one that matches then.
func checkFollowedBy(t *testing.T, all []procedure, first, then string) {
	t.Helper()
	firstRE, thenRE, seen := regexp.MustCompile(first), regexp.MustCompile(then), false
	for _, p := range all {
		if indexStep(p.steps, firstRE) < 0 {
			continue
		}
		seen = true
		for _, version := range releaseSeries {
			steps := stepsForVersion(p.steps, version)
			if i := indexStep(steps, firstRE); i >= 0 && indexStep(steps[i+1:], thenRE) < 0 {
				t.Errorf("%s, %s: no step matches %q after %q", p.id, version, then, steps[i].Do)
				break
			}
		}
	}
	if !seen {
		t.Errorf("no step matches %q", first)
	}
}

func TestPackProcedures_TemporaryChangeIsUndone(t *testing.T) {
	t.Parallel()
	all := packProcedures(t)
	changes := map[string]string{
		`(?i)\btemporarily\b|(Create|Assign) \w+ temporary`: `(?i)^(otherwise, )?(restore|remove|delete) `,
		`\$ ziti edge create auth-policy .*expired-allowed`: `\$ ziti edge delete auth-policy`,
		`\$ ziti edge create identity restore-test`:         `\$ ziti edge delete identity restore-test`,
		`\$ .*add-debug-admin`:                              `\$ ziti edge delete identity debug-admin`,
		`\$ .*--allow-downgrades`:                           `Upgrade .*\$ .*apt-get install`,
		`\$ .*set-log-level (fatal|debug|trace)`:            `\$ .*set-log-level info`,
		`\$ .*ethtool -K .* off`:                            `\$ .*ethtool -K .* on`,
		"Set `raft.minClusterSize` to 99":                   "`raft.minClusterSize` back",
		`^Block the controller's ports`:                     `^Unblock`,
	}
	for change, undo := range testscope.SampleMap(t, changes, 2) {
		checkFollowedBy(t, all, change, undo)
	}
}

// Files that root writes must be handed to the service user before the service needs them.
func TestPackProcedures_EnrollmentAsRootRestoresOwnership(t *testing.T) {
	t.Parallel()
	enrolls, seen := regexp.MustCompile(`\$ .*ziti router enroll`), 0
	for _, p := range packProcedures(t) {
		if i := indexStep(p.steps, enrolls); i >= 0 {
			seen++
			zlogtest.CheckText(t, p.id+zlogtest.StepsText(p.steps[i:]), `env -C /var/lib/ziti-router ziti router enroll.*chown .*/var/lib/ziti-router`, "")
		}
	}
	if seen < 5 {
		t.Errorf("only %d procedures enroll a router", seen)
	}
}

// The packages, images and charts act on an empty data directory at startup.
func TestPackProcedures_ResetAccountsForStartup(t *testing.T) {
	t.Parallel()

	move := regexp.MustCompile(`\$ .*mv .*raft\.db`)
	start := regexp.MustCompile(`\$ .*systemctl (start|enable --now) ziti-controller`)

	resets := 0
	for _, p := range packProcedures(t) {
		for _, version := range releaseSeries {
			steps := stepsForVersion(p.steps, version)
			moved := indexStep(steps, move)
			importsDatabase := p.id == "migration-without-database" || p.id == "recipe-migrate-chart" // so the directory does not stay empty
			if moved < 0 || p.id == "recipe-move-data" || importsDatabase {
				continue
			}

			resets++
			steps = steps[moved:]
			started := indexStep(steps, start)
			if started < 0 {
				t.Errorf("%s, %s: the controller is not started after its reset", p.id, version)
				continue
			}

			need := func(among []diagnosis.Step, pattern string) {
				if indexStep(among, regexp.MustCompile(pattern)) < 0 {
					t.Errorf("%s, %s: the reset has no step that matches %q in time", p.id, version, pattern)
				}
			}
			need(steps[:started], "`db:`")
			if version >= "v2" {
				need(steps[:started], `\$ docker .*ZITI_PWD.*docker compose up`)
				continue
			}
			need(steps[:started], `entrypoint.bash check. && sudo systemctl edit`)
			need(steps[:started], `\$ docker .*ZITI_BOOTSTRAP_DATABASE.*docker compose up`)
		}
	}

	if resets < 50 {
		t.Errorf("only %d resets", resets)
	}
}

// The agent's socket has mode 0700, and each start of the 1.x package puts it in a new private /tmp.
func TestPackCommands_AgentIsReachedInPackage(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	in, _ := pack.InstallationDetector().ByID("package")
	for _, c := range plainCommands(t) {
		if !zlogtest.Matches(`@(cluster|controller) `, c.step.Script) {
			continue
		}
		const entered = `sudo nsenter --target "$(systemctl show -p MainPID --value ziti-controller)" --mount --`
		for version, prefix := range map[string]string{"": entered, "v1.6.20": entered, "v2.0.3": "sudo"} {
			command, _ := in.Command(c.step.Script, version)
			if strings.Count(zlogtest.OneLine(command), prefix+" ziti agent c") != strings.Count(c.command, "--app-type controller") {
				t.Errorf("%s, %q: %s", c.ruleID, version, command)
			}
		}
	}
}

func TestPackProcedures_RecipesHaveShortLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	description := regexp.MustCompile(`:\?[^}]*`) // the views move it into the instruction
	check := regexp.MustCompile(`^(: .*?") && `)  // of the variables; the views give it a line of its own
	for _, r := range zlogtest.Rules(t).Recipes() {
		for installation := range linePrefixes {
			for _, st := range slices.Concat(recipeBranch(t, r.ID, "", installation), recipeBranch(t, r.ID, "v1.1.15", installation)) {
				written := check.ReplaceAllString(st.Command, "$1 &&\n")
				both := description.ReplaceAllString(written+"\n"+rules.LayOutCommand(st.Command), ":?")
				for line := range strings.SplitSeq(both, "\n") {
					if len(line) > 160 {
						t.Errorf("%s: %d characters: %s", r.ID, len(line), line)
					}
				}
			}
		}
	}
}

// Without a filter, ziti agent fails on a host that also runs a router.
func TestPackCommands_AgentSelectsTheController(t *testing.T) {
	t.Parallel()
	for _, c := range plainCommands(t) {
		if !strings.Contains(c.command, "ziti agent c") {
			continue
		}
		for _, call := range zlogtest.ShellCalls(t, c.command, zlogtest.AllSet) {
			text := strings.Join(call, " ")
			if strings.Contains(text, "ziti agent c") && !strings.Contains(text, " --app-type controller") &&
				!strings.Contains(text, " --app-addr ") {
				t.Errorf("%s: %s needs --app-type controller", c.ruleID, text)
			}
		}
	}
}

// With the 1.x package, "@agent stack" runs in the controller's mount namespace, where it cannot reach a router.
func TestPackCommands_StackDumpIsOfTheController(t *testing.T) {
	t.Parallel()
	for _, c := range plainCommands(t) {
		if strings.Contains(c.command, "ziti agent stack") && strings.Contains(c.step.Do+c.command, "router") {
			t.Errorf("%s: %q has the command %s", c.ruleID, c.step.Do, c.command)
		}
	}
}

// Limiting steps to versions must not remove the step for which a procedure exists.
func TestPackProcedures_KeepTheirPurposeInEveryVersion(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	const restores = `\$ .*(restore-from-db|init-from-db|cluster recover|zlog rules show recipe-)`
	for id, purpose := range map[string]string{
		"recipe-restore-cluster":        restores,
		"recipe-restore-alone":          restores,
		"recipe-recover-without-quorum": `\$ .*(restore-from-db|init-from-db|cluster recover)`,
		"recipe-rejoin-node":            `\$ sudo ziti agent cluster add`,
		"recipe-enrol-router":           `\$ .*ziti router enroll`,
		"recipe-controller-certificate": `\$ sudo ziti pki create client`,
		"recipe-change-ca":              `\$ .*ziti pki create intermediate`,
	} {
		for _, version := range releaseSeries {
			steps := pack.Procedure(pack.Recipe(id), rules.Target{Version: version}).Steps
			if indexStep(steps, regexp.MustCompile(purpose)) < 0 {
				t.Errorf("%s, %s: no step matches %q", id, version, purpose)
			}
		}
	}
}

// Every recipe is complete for every version and installation of a controller, or is known to be withheld.
func TestPackProcedures_CompleteOrWithheld(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	withheld := map[string]bool{"kubernetes preflight-provide-files": true}
	for _, typ := range []string{"package", "docker", "kubernetes"} {
		in, err := pack.InstallationDetector().ByID(typ)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range pack.Recipes() {
			for _, version := range testscope.Sample(t, releaseSeries, 1) {
				want := withheld[typ+" "+r.ID]
				if p := pack.Procedure(r, rules.Target{Version: version, Installation: in}); (len(p.Unavailable) > 0) != want {
					t.Errorf("%s, %s, %s: unavailable steps: %v", r.ID, typ, version, p.Unavailable)
				}
			}
		}
	}
}

// The steps that a reset, a restore or an enrollment depends on must have a command for every installation.
func TestPackProcedures_KeepEssentialCommandsInContainers(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	installations := posixInstallations(pack, "ctrl1")
	restore := []string{`mv .*raft\.db`, `cat > .*restore\.db`, `(restore|init)-from-db`}
	for id, essential := range map[string][]string{
		"recipe-rejoin-node":   {`cluster remove`, `stop|replicas=0`, `mv .*raft\.db`, `start|replicas=1`, `cluster add`},
		"recipe-restore-alone": restore,
	} {
		for name, tool := range map[string]string{"compose": "docker", "kubernetes": "kubectl"} {
			for _, version := range []string{"v1.1.15", "v1.6.20", "v2.0.3"} {
				steps := pack.Procedure(pack.Recipe(id), rules.Target{Version: version, Installation: installations[name]}).Steps
				for _, pattern := range essential {
					i := indexStep(steps, regexp.MustCompile(`\$ .*`+tool+` .*(`+pattern+`)`))
					if i < 0 {
						t.Errorf("%s, %s, %s: %q is missing or out of order", id, name, version, pattern)
					}
					steps = steps[i+1:]
				}
			}
		}
	}
}

// Charts before 1.3.0 have no value that forces an enrollment, and the router's own pod may be down.
func TestPackProcedures_EnrollRouterInContainers(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	installations := posixInstallations(pack, "ctrl1")
	for name, want := range map[string]string{
		"compose":    `docker .*cp .* && .*ziti router enroll.* && .*restart`,
		"kubernetes": `kubectl .* run .*ziti router enroll.* && .*restart`,
	} {
		for _, version := range []string{"v1.1.15", "v1.6.20", "v2.0.3"} {
			target := rules.Target{Version: version, Installation: installations[name]}
			steps := pack.Procedure(pack.Recipe("recipe-enrol-router"), target).Steps
			if indexStep(steps, regexp.MustCompile(`\$ .*`+want)) < 0 {
				t.Errorf("%s, %s: no step matches %q", name, version, want)
			}
		}
	}
}

func TestPackProcedures_CommandDoesWhatTheStepSays(t *testing.T) {
	t.Parallel()
	promises := map[*regexp.Regexp]*regexp.Regexp{}
	for instruction, command := range map[string]string{
		`(?:^|, )(?i:install|reinstall|downgrade) `:   `install|modprobe|zlog rules`,
		`(?:^|, )(?i:delete) `:                        `delete|rm |down -v|release|disable|--fix-invalid|zlog rules`,
		`(?:^|, )(?i:restart) `:                       `(?i)restart|start|up -d|delete pod|zlog rules`,
		`(?:^|, )(?i:list) the (edge )?routers\b.*,`:  `edge-routers|list routers`,
		`^List the (edge )?routers (common|that the)`: `edge-routers`,
	} {
		promises[regexp.MustCompile(instruction)] = regexp.MustCompile(command)
	}
	for _, c := range plainCommands(t) {
		first, _, _ := strings.Cut(c.step.Do, ". ")
		for instruction, command := range promises {
			if c.command != "" && instruction.MatchString(first) && !command.MatchString(c.command) {
				t.Errorf("%s: %q has the command %s", c.ruleID, first, c.command)
			}
		}
	}
}

// Ports differ between installations, so a connectivity test must not assume one.
func TestPackCommands_AssumeNoPort(t *testing.T) {
	t.Parallel()
	fixedPort := regexp.MustCompile(`nc -vz .* (1280|3022|6262|8441|10080)\b`)
	for _, c := range plainCommands(t) {
		if fixedPort.MatchString(c.command) {
			t.Errorf("%s: %s", c.ruleID, c.command)
		}
	}
}

// A workaround that needs one particular version must not reach versions that nobody has checked.
func TestPackProcedures_PinnedVersionHasClosedRange(t *testing.T) {
	t.Parallel()
	pins := regexp.MustCompile(`(?i)(install|downgrade to|roll back to) (OpenZiti )?\d+\.\d+\.\d+( |,|\.$)|openziti=\d`)
	seen := 0
	for _, c := range plainCommands(t) {
		if pins.MatchString(c.step.Do+" "+c.command) && !strings.Contains(c.step.Do, "or later") {
			if seen++; !strings.Contains(c.step.Versions, "<") {
				t.Errorf("%s: %q applies to %q", c.ruleID, c.step.Do, c.step.Versions)
			}
		}
	}
	if seen == 0 {
		t.Error("no step pins a version")
	}
}

// The SDKs, the tunnelers and zrok are numbered independently of OpenZiti and of each other.
func TestPack_ClientVersionNamesItsProduct(t *testing.T) {
	t.Parallel()
	version := regexp.MustCompile(`(?:^| )v?\d\.\d+(?:\.\d+)?(?:[ ,]|\.?$)`)
	product := regexp.MustCompile(`(?i)ziti|sdk|controller|router|tunneler|zrok|desktop|TLS|polkit`)
	for _, s := range zlogtest.Rules(t).Signatures {
		if !slices.Contains([]string{"sdk", "sdk-c", "edge-tunnel", "desktop-win", "zrok"}, s.Program) {
			continue
		}
		texts := []string{s.Meaning.Get(), s.HarmlessNote}
		for _, st := range s.Steps.Get() {
			texts = append(texts, st.Do, st.Warning)
		}
		for _, c := range s.Causes.Get() {
			texts = append(texts, c.Cause)
		}
		for _, text := range texts {
			if version.MatchString(text) && !product.MatchString(text) {
				t.Errorf("%s: %q does not say which product the version is of", s.ID, text)
			}
		}
	}
}

// A rule is useless if another one always answers for its messages.
func TestPack_EveryTextReachesItsRule(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	verbs := regexp.MustCompile(`%[sdv]`)
	for _, s := range pack.Signatures {
		if len(s.Frames) > 0 || s.Panic != "" { // the text alone must not suggest a crash
			continue
		}
		for _, text := range s.Texts {
			msg := verbs.ReplaceAllString(text.Text, "7")
			reaches := func(level event.Level) bool {
				e := &event.Event{Msg: msg, Text: msg, Level: level, File: text.File, Line: 1, Lines: 1}
				return slices.ContainsFunc(pack.Match(e), func(m *event.Match) bool { return m.Signature == s.ID })
			}
			levels := []event.Level{event.LevelError, event.LevelWarning}
			if text.Level != "" {
				levels = []event.Level{event.ParseLevel(text.Level)}
			}
			if !text.Generic && !slices.ContainsFunc(levels, reaches) {
				t.Errorf("%s: another rule answers for %q", s.ID, text.Text)
			}
		}
	}
}

// diagnoseMessages returns the findings for a log with one error line per message.
func diagnoseMessages(t *testing.T, messages ...string) []diagnosis.Diagnosis {
	t.Helper()
	var log strings.Builder
	for i, msg := range messages {
		fmt.Fprintf(&log, `{"level":"error","msg":%q,"time":"2026-03-04T03:00:%02dZ"}`+"\n", msg, i)
	}
	_, out, errOut := zlogtest.Run(t, log.String(), "diagnose", "-o", "json", "-")
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%v: %s", err, errOut)
	}
	return r.Diagnoses
}

// When a restart would lose data, the answer about the underlying fault must not advise one first.
func TestPack_NoRestartWhereAnotherRuleForbidsIt(t *testing.T) {
	t.Parallel()
	restart := regexp.MustCompile(`\$ .*systemctl restart`)
	for _, failure := range []string{
		"failed to copy snapshot db to primary db location",
		"failed to restore snapshot 2-7-1",
	} {
		for _, cause := range []string{"no space left on device", "read-only file system", "input/output error"} {
			found := diagnoseMessages(t, "failed to append to logs: write /srv/raft/raft.db: "+cause,
				failure+" (write /srv/raft/ctrl-ha.db.stage: "+cause+")")
			warned := false
			for _, d := range found {
				forbids := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool {
					return strings.Contains(st.Danger, "do not restart")
				})
				warned = warned || forbids >= 0
				if i := indexStep(d.Remediation, restart); i >= 0 && (forbids < 0 || i < forbids) {
					t.Errorf("%s, %s: %s advises a restart", failure, cause, d.ID)
				}
			}
			if !warned {
				t.Errorf("%s, %s: no finding forbids a restart", failure, cause)
			}
		}
	}
	if d := diagnoseMessages(t, "write /srv/raft/raft.db: no space left on device"); indexStep(d[0].Remediation, restart) < 0 {
		t.Error("a full disk alone must still lead to a restart")
	}
}

// Messages that look alike, but need different advice.
func TestPack_AdviceFitsTheMessage(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ message, want, not string }{
		{"E: Unable to locate package openziti-controller", "bash -s openziti-controller", "openziti-router"},
		{"E: Unable to locate package ziti-edge-tunnel", "install-ubuntu.bash", "install.bash"},
		{"The requested operation is rate limited and the rate limit has been exceeded", "snapshot", "authRateLimiter"},
		{"unable to rename current db file [a] to [a.previous] (busy)", "back up the data directory", "cluster remove"},
		{"cannot sync raft to database as cluster has not settled within timeout", "minClusterSize", "unreadable"},
		{"dumping 734003200 bytes of undelivered data", "ziti-tunnel-sdk-c#1378", "routine"},
		{"tunnel failed: context deadline exceeded", "if it is 0", "Dial: N"},
		{"failed to open network interface: failed to open tun device:Operation not permitted", "cap_add", "modprobe"},
		{"could not enable file watching on identity: too many open files", "max_user_instances", "LimitNOFILE"},
		{"failed to parse JWT: token contains an invalid number of segments", "enrol-file-not-usable", "router"},
		{"invalid service bus topic name", "is not a string", "output file"},
		{"dumping 4096 bytes of undelivered data", "routine", "1378"},
	} {
		_, out, _ := zlogtest.Run(t, "", "explain", c.message)
		if out = strings.Join(strings.Fields(out), " "); !strings.Contains(out, c.want) || strings.Contains(out, c.not) {
			t.Errorf("%s: want %q and not %q:\n%s", c.message, c.want, c.not, out)
		}
	}
}

// A file that replaces a database must get the service's owner, whoever owns the backup.
func TestPackCommands_RestoredDatabaseGetsItsOwner(t *testing.T) {
	t.Parallel()
	restores := regexp.MustCompile(`(cp|install) [^&;$]*\$\{?COPY|gzip -dc`)
	seen := 0
	for _, c := range plainCommands(t) {
		if restores.MatchString(c.command) {
			if seen++; !strings.Contains(c.command, "chown --reference") {
				t.Errorf("%s: %s", c.ruleID, c.command)
			}
		}
	}
	if seen < 3 {
		t.Errorf("only %d restores", seen)
	}
}

func TestPack_InotifyLimitIsNotAResourceFault(t *testing.T) {
	t.Parallel()
	for _, cause := range []string{"too many open files", "no space left on device"} {
		line := `{"level":"warning","msg":"could not enable file watching on identity","error":"` + cause +
			`","time":"2026-03-04T03:00:00Z"}`
		_, out, _ := zlogtest.Run(t, line, "diagnose", "-")
		if !strings.Contains(out, "max_user_instances") || strings.Contains(out, "LimitNOFILE") ||
			strings.Contains(out, "df -h") {
			t.Errorf("%s: want advice on inotify only:\n%s", cause, out)
		}
	}
}
