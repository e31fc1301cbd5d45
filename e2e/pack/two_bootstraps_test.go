package pack

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/generic"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// separateClusters is a fixture with two separately bootstrapped controllers.
type separateClusters struct {
	fixture, version string // an empty version leaves that of the local build in the log
	keep, reset      string
	address          string // of the controller to reset
	ending           ending
}

// ending is the state of the controller to reset at the end of the logs.
type ending string

const (
	notMember  ending = "not a member" // it was removed or refused, and both have stopped
	member     ending = "member"       // the logs are cut before its removal, so both are still running
	blocksVote ending = "blocks vote"  // it is a member that denies the survivor its vote, and both have stopped
)

var separateClusterCases = []separateClusters{
	{"two-bootstrapped-join", "", "ctrl1", "ctrl2", "tls:127.0.2.2:6262", notMember},
	{"two-bootstrapped-join", "v1.1.15", "ctrl1", "ctrl2", "tls:127.0.2.2:6262", notMember},
	{"two-bootstrapped-join", "v1.1.15", "ctrl1", "ctrl2", "tls:127.0.2.2:6262", member},
	{"two-bootstrapped-join", "v1.6.20", "ctrl1", "ctrl2", "tls:127.0.2.2:6262", member},
	{"two-bootstrapped-join", "v2.0.3", "ctrl1", "ctrl2", "tls:127.0.2.2:6262", member},
	{"migrated-joins-cluster", "v1.6.8", "prod1-ctrl", "prod2-ctrl", "tls:127.191.119.2:6262", blocksVote},
	{"migrated-joins-cluster", "v2.0.3", "prod1-ctrl", "prod2-ctrl", "tls:127.191.119.2:6262", blocksVote},
	{"cluster-id-mismatch", "", "ctrl1", "ctrl2", "tls:127.0.3.2:6262", notMember},
	{"cluster-id-mismatch", "v1.6.8", "ctrl1", "ctrl2", "tls:127.0.3.2:6262", notMember},
	{"cluster-id-mismatch-v2.0.3", "v2.0.3", "oslo", "lima", "tls:127.125.89.2:6262", notMember},
}

// installedAs describes how an installation logs, and the commands that it needs. NODE stands for a controller's name.
type installedAs struct {
	name, prefix, dataDir    string
	start, stop, agent, move string
	foreign                  string // matches the commands of the other installations
}

var controllerInstallations = []installedAs{
	{"plain", "", "/srv/NODE", `systemctl (start|enable --now) `, `systemctl stop`, `ziti agent`, `^sudo sh .* sh /srv/NODE$`, `docker|kubectl`},
	{"package", "", "/var/lib/ziti-controller/raft", `systemctl (start|enable --now) `, `systemctl stop`, `ziti agent`,
		`^sudo sh .* sh /var/lib/ziti-controller/raft$`, `docker|kubectl`},
	{"compose", "NODE-1  | ", "/ziti-controller/raft", `^docker compose start NODE$`, `^docker compose stop NODE$`,
		`^docker compose exec NODE ziti agent`, `^docker compose run .* sh NODE .* sh /ziti-controller/raft$`, `sudo|systemctl|kubectl`},
	{"cri", "TIME stderr F ", "/persistent/raft", `kubectl .*--replicas=1`, `kubectl .*--replicas=0`, `^kubectl .* -- ziti agent`,
		`^echo \| kubectl .*touch \.\./cluster\.initialized \.\./cluster\.joined`, `sudo|systemctl|docker`},
}

// install returns a directory with the logs of a case as an installation would have written them.
func (c separateClusters) install(t *testing.T, in installedAs) string {
	t.Helper()

	dir := t.TempDir()
	dbPath, version := regexp.MustCompile(`"dbPath":"[^"]*"`), regexp.MustCompile(`"version":"v[\d.]+"`)
	stamp := regexp.MustCompile(`"time":"([^"]*)"`)

	for _, node := range []string{c.keep, c.reset} {
		data, err := os.ReadFile(filepath.Join("testdata/logs", c.fixture, node+".log"))
		if err != nil {
			t.Fatal(err)
		}

		var log strings.Builder
		now := stamp.FindStringSubmatch(string(data))
		for line := range strings.Lines(string(data)) {
			if m := stamp.FindStringSubmatch(line); m != nil {
				now = m
			}
			if c.ending == member && now[1] > "2026-11-22T19:32:32" {
				break
			}
			if c.ending == blocksVote && strings.Contains(line, "SyncSnapshotCommand") { // or its data would be kept
				continue
			}

			if c.ending == blocksVote && node == c.keep && strings.Contains(line, "entering leader state") { // it is in use
				line = `{"level":"info","msg":"accepted new router connection","routerId":"r1","time":"` + now[1] + `"}` + "\n" +
					in.prefix + line
			}
			if c.version != "" {
				line = version.ReplaceAllString(line, `"version":"`+c.version+`"`)
			}
			line = in.prefix + dbPath.ReplaceAllString(line, `"dbPath":"`+in.dataDir+`/ctrl-ha.db"`)
			log.WriteString(strings.NewReplacer("NODE", node, "TIME", now[1]).Replace(line))
		}

		if err := os.WriteFile(filepath.Join(dir, node+".log"), []byte(log.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	return dir
}

// mainPath returns a plan without the parts of its alternatives. The other procedures take the place of their headings.
func mainPath(plan []diagnosis.Step) []diagnosis.Step {
	return generic.Filter(plan, func(st diagnosis.Step) bool {
		root, _, isPart := strings.Cut(st.Number, ".")
		if isAlternative := root[len(root)-1] >= 'a'; isAlternative {
			return !isPart
		}
		return len(zlogtest.PartsOf(plan, st.Number)) == 0
	})
}

// wantedStep is a step on a host, whose instruction and command match patterns.
type wantedStep struct{ host, do, command string }

// procedure returns every step that the repair of a case must have, in order.
func (c separateClusters) procedure(in installedAs) []wantedStep {
	add := in.agent + ` cluster add ` + regexp.QuoteMeta(c.address)
	old, before2 := c.fixture == "two-bootstrapped-join" && c.version < "v1.2", c.version < "v2"
	rejoins := c.ending != blocksVote
	var steps []wantedStep
	step := func(needed bool, host, do, command string) {
		if needed {
			steps = append(steps, wantedStep{host, do, strings.ReplaceAll(command, "NODE", host)})
		}
	}

	step(c.ending != member, c.keep, "has stopped", in.start)
	step(c.ending != member, c.reset, "has stopped", in.start)
	step(true, c.keep, "", in.agent+" controller snapshot-db")
	step(true, c.reset, "", in.agent+" controller snapshot-db")
	step(true, "", "compare their data", `^ziti edge login 127\.[\d.]+\.1:\S+ -i `+c.keep+
		` && ziti edge login 127\.[\d.]+\.2:\S+ -i `+c.reset+` && zlog compare `+c.keep+" "+c.reset+"$")
	step(true, "", "^Weigh the differences", "^$")
	step(true, "", "^To keep "+c.keep+"'s data, continue", "^$")
	step(true, "", "^To keep "+c.reset+"'s data, (restore|reset) ", "^$")

	step(c.ending == member, c.keep, "leader", in.agent+" cluster list")
	step(c.ending == member, c.keep, "", in.agent+" cluster remove "+c.reset+" ")
	step(true, c.keep, "before you reset "+c.reset, in.agent+" cluster list")
	step(true, c.reset, "", in.stop)
	step(true, c.reset, "", in.move)
	step(old, c.reset, "`raft.minClusterSize` to 99", "sed |(sudoedit|edit configmap) .*grep ")
	step(in.name != "cri", c.reset, "`db:`", `(sed|sudoedit .*grep) .*\^db:`)
	step(before2 && in.prefix == "", c.reset, "ExecStartPre=", "grep 'entrypoint.bash check' && sudo systemctl edit")
	step(before2 && in.name == "compose", c.reset, "", "ZITI_BOOTSTRAP_DATABASE.* up --no-start NODE$")
	step(!before2 && in.name == "compose", c.reset, "", "ZITI_PWD.* up --no-start NODE$")
	step(true, c.reset, "uninitialized", in.start)

	step(rejoins, c.reset, "no voters", in.agent+" cluster list")
	step(rejoins, c.keep, "", add+" --voter=false")
	step(rejoins, c.keep, "CONNECTED", in.agent+" cluster list")
	step(old, c.keep, "", " cluster remove "+c.reset+" .*&& .* cluster add "+regexp.QuoteMeta(c.address)+" --app-type")
	step(rejoins && !old, c.keep, "", add+" --app-type")
	step(old, c.reset, "`raft.minClusterSize` back", "sed |(sudoedit|edit configmap) .*grep ")

	step(true, "", "^Repeat the changes .*Re-enroll", "^$")
	step(before2 && in.prefix == "", c.reset, "must renew", "-enddate")
	step(true, "", "", `^zlog new-logs/ --after `)
	step(true, "", "more than one controller", "^$")
	return steps
}

// otherChoice is the alternative that keeps the data of the controller that the plan would reset.
const otherChoice = "2b"

// checkOtherChoice requires that alternative to warn, to reset the other side, and to skip the rest of the repair.
func (c separateClusters) checkOtherChoice(t *testing.T, plan []diagnosis.Step, in installedAs) {
	t.Helper()
	heading := plan[slices.IndexFunc(plan, func(st diagnosis.Step) bool { return st.Number == otherChoice })]
	skip := "Afterward, skip to step " + plan[zlogtest.StepWith(plan, "zlog new-logs/")].Number + "."
	if !strings.Contains(heading.Danger, "will be lost") || heading.Next != skip {
		t.Errorf("want a warning and %q: %+v", skip, heading)
	}

	parts := zlogtest.PartsOf(plan, otherChoice)
	if len(parts) == 0 {
		if c.version != "" || !strings.Contains(heading.Do, "--ziti-version") {
			t.Errorf("the alternative has no steps: %+v", heading)
		}
		return
	}

	resets := func(st diagnosis.Step) bool { return st.Impact == diagnosis.ImpactReset && st.Member == c.keep }
	if !slices.ContainsFunc(parts, resets) || parts[len(parts)-1].Next != skip {
		t.Errorf("want a reset of %s, and then %q:\n%s", c.keep, skip, zlogtest.StepsText(parts))
	}
	for _, st := range parts {
		if zlogtest.Matches(in.foreign, st.Command) || st.Versions != "" {
			t.Errorf("step %s is about another version or installation: %+v", st.Number, st)
		}
	}
}

func TestTwoBootstraps_OneOrderedProcedure(t *testing.T) {
	t.Parallel()
	// Only the API port, a certificate's path and, without labels in the log, the Kubernetes names are left to the reader.
	unknown, allowed := regexp.MustCompile(`\$\{\w+:\?|<[a-z-]+>`), regexp.MustCompile(`(?i)port|namespace|deployment|claim|<cert>`)
	for _, c := range testscope.Sample(t, separateClusterCases, 1) {
		for _, in := range controllerInstallations {
			t.Run(fmt.Sprint(c.fixture, " ", c.version, " ", c.ending, " ", in.name), func(t *testing.T) {
				plan := zlogtest.Remediation(t, c.install(t, in))
				c.checkOtherChoice(t, plan, in)

				got, want := mainPath(plan), c.procedure(in)
				if len(got) != len(want) {
					t.Errorf("%d steps, want %d", len(got), len(want))
				}
				for i, st := range got[:min(len(got), len(want))] {
					host, _, _ := strings.Cut(st.Machine, ", ")
					command := variableCheck.ReplaceAllString(zlogtest.OneLine(st.Command), "")
					if w := want[i]; host != w.host || !zlogtest.Matches(w.do, st.Do+st.Write+st.Expect) || !zlogtest.Matches(w.command, command) {
						t.Fatalf("step %d is %+v, want %+v", i+1, st, w)
					}
					if st.Number == otherChoice { // it leaves this procedure
						continue
					}
					if strings.HasSuffix(st.Do, ":") || st.Versions != "" || zlogtest.Matches(in.foreign, command) ||
						st.Danger != "" && st.Command == "" || zlogtest.Matches(`--voter|cluster\.dataDir`, st.Do+st.Danger) {
						t.Errorf("step %d is a heading, or is about another version, installation or step: %+v", i+1, st)
					}
					for _, value := range unknown.FindAllString(st.Command, -1) {
						if !allowed.MatchString(value) {
							t.Errorf("step %d leaves %s to the reader: %s", i+1, value, st.Command)
						}
					}
				}
			})
		}
	}
}

var variableCheck = regexp.MustCompile(`^(: ("[^"]*" )+&& )+`)

// A cluster with two other voters keeps quorum during the join, and a running controller needs no start.
func TestTwoBootstraps_AddsVoterToLargerCluster(t *testing.T) {
	t.Parallel()
	dir := separateClusterCases[1].install(t, controllerInstallations[1])
	for _, node := range []string{"ctrl1", "ctrl2"} {
		path := filepath.Join(dir, node+".log")
		data, _ := os.ReadFile(path)
		log, _, _ := strings.Cut(string(data), `"msg":"shutting down ziti-controller"`)
		log = strings.ReplaceAll(log[:strings.LastIndexByte(log, '\n')+1], "{Suffrage:Voter ID:ctrl1 ",
			"{Suffrage:Voter ID:ctrl0 Address:tls:127.0.2.9:6262} {Suffrage:Voter ID:ctrl1 ")
		os.WriteFile(path, []byte(log), 0o600)
	}
	steps := mainPath(zlogtest.Remediation(t, dir))
	adds := slices.DeleteFunc(slices.Clone(steps), func(st diagnosis.Step) bool { return !strings.Contains(st.Command, "cluster add") })
	if len(adds) != 1 || strings.Contains(adds[0].Command, "--voter") || !strings.Contains(adds[0].Do, "ctrl0 and ctrl1") {
		t.Errorf("want one plain add, got %+v", adds)
	}
	if !strings.Contains(steps[0].Command, "snapshot-db") {
		t.Errorf("the procedure starts with %+v", steps[0])
	}
}

// The procedure ends by comparing the new logs with a report of the old ones.
func TestTwoBootstraps_LastStepConfirmsRepair(t *testing.T) {
	t.Parallel()
	logs, before := separateClusterCases[0].install(t, controllerInstallations[0]), filepath.Join(t.TempDir(), "before.json")
	zlogtest.Run(t, "", "-o", before, logs)
	if status, out, _ := zlogtest.Run(t, "", "--after", before, logs); status == 0 {
		t.Errorf("confirmed without a repair:\n%s", out)
	}
	data, _ := os.ReadFile(filepath.Join(logs, "ctrl2.log"))
	const rejoined = `{"error":"log not found","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":30,"time":"2026-11-22T19:45:00.395Z"}`
	const applied = `{"file":"github.com/openziti/ziti/controller/raft/fsm.go:147","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":3,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Identity]","time":"2026-11-22T19:45:00.420Z"}`
	os.WriteFile(filepath.Join(logs, "ctrl2.log"), append(data, rejoined+"\n"+applied+"\n"...), 0o600)
	if _, out, _ := zlogtest.Run(t, "", "--after", before, logs); !strings.Contains(out, "1 problem is resolved") {
		t.Errorf("not confirmed after ctrl2 rejoined with an empty Raft log:\n%s", out)
	}
}

// A user's copy of the rule may offer every way to reset a controller, each with all of its branches.
func TestTwoBootstraps_UsersRuleMayIncludeEveryReset(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "mine.yaml")
	os.WriteFile(file, []byte(`version: 1
recipes:
  - id: site-reset
    title: Reset a controller
    steps:
      - {recipe: recipe-compare-clusters, with: {keep: a, node: b, joined: a, refused: b}}
      - {recipe: recipe-rejoin-node}
      - {recipe: recipe-reset-in-place}
      - {recipe: recipe-fresh-data}
      - {recipe: recipe-confirm-repair}
`), 0o600)
	if status, _, errOut := zlogtest.Run(t, "", "rules", "show", "site-reset", "--rules", file); status != 0 {
		t.Error(errOut)
	}
}
