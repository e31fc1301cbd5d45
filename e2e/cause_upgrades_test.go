package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A versionLog is the log of a controller that is upgraded or downgraded. Each method appends to it.
type versionLog string

func (l versionLog) line(clock, level, msg string, fields ...string) versionLog {
	return l + versionLog(zlogtest.GoLine(clock, level, msg, fields...))
}

func (l versionLog) starts(clock, version string) versionLog {
	return l.line(clock, "info", "starting ziti-controller", "nodeId", "ctrl1", "version", version)
}

func (l versionLog) stops(clock string) versionLog {
	return l.line(clock, "info", "shutting down ziti-controller")
}

func (l versionLog) runsRaft(clock string) versionLog {
	return l.line(clock, "info", "initializing fsm", "dbPath", "/data/raft/ctrl-ha.db")
}

func (l versionLog) copies(clock string) versionLog {
	path := "/data/ctrl.db-20261210-" + strings.ReplaceAll(clock, ":", "")
	return l.line(clock, "info", "snapshotting database to file", "path", path)
}

func (l versionLog) opens(clock string) versionLog {
	return l.line(clock, "info", "edge datastore is up to date at version 44")
}

func (l versionLog) migrates(clock string) versionLog {
	return l.copies(clock).line(clock, "info", "Migrated edge datastore from 41 to 44").opens(clock)
}

func (l versionLog) panics(value string) versionLog {
	return l + versionLog("panic: "+value+"\n\ngoroutine 1 [running]:\n"+
		"github.com/openziti/ziti/controller/network.run()\n\tgithub.com/openziti/ziti/controller/network/run.go:5 +0x1\n")
}

func (l versionLog) refuses(clock, version string) versionLog {
	return l.starts(clock, version).copies(clock).panics("Unsupported edge datastore version: 44")
}

func (l versionLog) startsEmpty(clock, version string) versionLog {
	return l.starts(clock, version).line(clock, "info", "Migrated edge datastore from 0 to 41")
}

// upgradedAndRefused adds a migration at 09:10, and a downgrade at 09:20.
func (l versionLog) upgradedAndRefused() versionLog {
	return l.stops("09:09:58").starts("09:10:00", "v2.0.3").migrates("09:10:00").
		stops("09:19:58").refuses("09:20:00", "v1.6.9")
}

// keepsCrashing ends the running process and three more, from the beginning of an hour.
func (l versionLog) keepsCrashing(hour, version string) versionLog {
	for minute := range 4 {
		clock := fmt.Sprintf("%s:0%d", hour, minute)
		if minute > 0 {
			l = l.starts(clock+":00", version).opens(clock + ":00")
		}
		l = l.line(clock+":50", "info", "working").panics("runtime error: index out of range [3] with length 3")
	}
	return l
}

// repeats logs a line once a minute from 08:10 to 08:30.
func (l versionLog) repeats(level, msg string, fields ...string) versionLog {
	for minute := 10; minute < 30; minute++ {
		l = l.line(fmt.Sprintf("08:%d:00", minute), level, msg, fields...)
	}
	return l
}

// changedAtEight returns a log that ends with the first start of another version.
func changedAtEight(from, to string) versionLog {
	return versionLog("").starts("06:00:00", from).opens("06:00:00").stops("07:59:58").starts("08:00:00", to)
}

// A versionCase has patterns that the default answer for a log must and must not match.
type versionCase struct {
	name      string
	log       versionLog
	want, not string
}

func checkVersionCases(t *testing.T, cases []versionCase, flags ...string) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, string(c.log), append([]string{"diagnose"}, flags...)...)

			answer := zlogtest.Unwrap(out)
			if !zlogtest.Matches(c.want, answer) || c.not != "" && zlogtest.Matches(c.not, answer) {
				t.Errorf("want /%s/ and not /%s/:\n%s", c.want, c.not, out)
			}
		})
	}
}

func TestRollback_NamesSnapshotFromBeforeMigration(t *testing.T) {
	t.Parallel()
	const noSpace = "failed to create bolt db snapshot: write /data/ctrl.db-20261210-090100: no space left on device"
	upgraded := changedAtEight("v1.6.8", "v2.0.3").migrates("08:00:00").copies("08:30:00").stops("08:59:58")
	refused := upgraded.refuses("09:00:00", "v1.6.8")

	checkVersionCases(t, []versionCase{
		{name: "downgrade", log: refused, want: `reinstall 2\.0\.3.*return to 1\.6\.8.*-080000`, not: `-083000|-090000`},
		{
			name: "several older versions tried",
			log:  upgraded.refuses("09:00:00", "v1.1.15").refuses("09:01:00", "v1.5.4"),
			want: `reinstall 2\.0\.3.*return to 1\.6\.8.*-080000`,
		},
		{
			name: "only an earlier migration is logged",
			log: changedAtEight("v1.1.15", "v1.6.8").migrates("08:00:00").stops("08:29:58").
				starts("08:30:00", "v2.0.3").opens("08:30:00").stops("08:59:58").refuses("09:00:00", "v1.6.8"),
			want: `reinstall 2\.0\.3`, not: `-080000`,
		},
		{
			name: "the logged migration was undone",
			log: upgraded.starts("09:00:00", "v1.6.8").opens("09:00:00").stops("09:59:58").
				starts("10:00:00", "v2.0.3").stops("10:59:58").refuses("11:00:00", "v1.6.8"),
			want: `database-too-new`, not: `-080000`,
		},
		{name: "no upgrade is logged", log: versionLog("").refuses("09:00:00", "v1.6.8"), want: `reinstall the newer`, not: `-090000`},
		{
			name: "the copies fill the disk",
			log:  refused.starts("09:01:00", "v1.6.8").panics(noSpace),
			want: `database-too-new.*free disk space.*-080000`, not: `keep the newest`,
		},
		{
			name: "no space for the upgrade's snapshot",
			log:  changedAtEight("v1.6.8", "v2.0.3").panics(noSpace),
			want: `keep older copies`, not: `keep the newest|roll it back`,
		},
		{
			name: "no permission for the upgrade's snapshot",
			log:  changedAtEight("v1.6.8", "v2.0.3").panics(strings.Replace(noSpace, "no space left on device", "permission denied", 1)),
			want: `stop the service.*namei.*keep older copies.*start the controller`, not: `stop the service.*stop the service`,
		},
	})
}

func TestRollback_FollowsSeveralVersionChanges(t *testing.T) {
	t.Parallel()
	twice := changedAtEight("v1.1.15", "v1.6.9").migrates("08:00:00").stops("08:29:58").
		starts("08:30:00", "v2.0.3").migrates("08:30:00").stops("08:59:58")
	refused := twice.refuses("09:00:00", "v1.6.9")
	emptied := refused.startsEmpty("09:01:00", "v1.6.9")

	checkVersionCases(t, []versionCase{
		{name: "one series back", log: refused, want: `return to 1\.6\.9.*-083000`},
		{name: "to an earlier patch", log: twice.refuses("09:00:00", "v1.6.8"), want: `return to 1\.6\.9.*-083000`},
		{name: "two series back", log: twice.refuses("09:00:00", "v1.1.15"), want: `return to 1\.1\.15.*-080000`},
		{
			name: "after a completed rollback",
			log:  twice.starts("09:00:00", "v1.6.9").opens("09:00:00").stops("09:59:58").refuses("10:00:00", "v1.1.15"),
			want: `reinstall 1\.6\.9.*return to 1\.1\.15.*-080000`, not: `-083000`,
		},
		{
			name: "only the migration into the series is logged",
			log: changedAtEight("v1.1.15", "v1.6.9").migrates("08:00:00").stops("08:29:58").
				starts("08:30:00", "v2.0.3").opens("08:30:00").stops("08:59:58").refuses("09:00:00", "v1.6.8"),
			want: `return to 1\.6\.8`, not: `-080000`,
		},
		{name: "the newer version is back", log: refused.starts("09:01:00", "v2.0.3"), want: `return to 1\.6\.9.*-083000`},
		{
			name: "an empty database",
			log:  emptied.opens("09:01:00"),
			want: `empty database on 2 Apr 09:01.*put back the original.*reinstall 2\.0\.3.*-083000.*data is back`,
		},
		{
			name: "the refused database replaces the empty one",
			log:  emptied.opens("09:01:00").stops("09:09:58").refuses("09:10:00", "v1.6.9"),
			want: `still failing.*-083000.*stays up`, not: `put back`,
		},
		{
			name: "the log begins with the refusal before the empty start",
			log:  versionLog("").refuses("09:00:00", "v1.6.9").startsEmpty("09:01:00", "v1.6.9").upgradedAndRefused(),
			want: `put back.*-091000 if ctrl1 had your data`,
		},
		{
			name: "the empty start is a first installation",
			log:  versionLog("").startsEmpty("09:01:00", "v1.6.9").upgradedAndRefused(),
			want: `migration is \S+-091000`, not: `put back`,
		},
		{
			name: "an upgrade of the empty database",
			log:  emptied.upgradedAndRefused(),
			want: `put back.*return to 1\.6\.9.*-091000 if ctrl1 had your data.*still empty, use \S+-083000.*data is back`,
		},
	})
}

func TestRollback_Procedure(t *testing.T) {
	t.Parallel()
	upgraded := changedAtEight("v1.1.15", "v1.6.8").migrates("08:00:00").stops("08:59:58")
	patched := upgraded
	for minute := range 4 {
		patched = patched.starts(fmt.Sprintf("09:0%d:00", minute), "v1.6.9").panics("runtime error: index out of range")
	}
	nameTaken := versionLog("").line("08:00:00", "fatal", "unable to create fabric controller",
		"cause", "config type 'l2.host.v1' already exists with id 'a', but this controller expects id 'b'")

	checkVersionCases(t, []versionCase{
		{
			name: "reinstalls first without a logged migration", log: patched,
			want: `by reinstalling 1\.6\.8.*data that it has.*only if it exits.*upgrade from 1\.6\.8.*restore the snapshot`,
			not:  `with the snapshot|Return each 2\.x router`,
		},
		{
			name: "repeats nothing after a refusal", log: upgraded.refuses("09:00:00", "v1.1.15"),
			want: `still failing.*restore the snapshot`, not: `still failing.*still failing|data that it has`,
		},
		{
			name: "does not stop the leader", log: nameTaken,
			want: `still failing.*another member.*this procedure is for, stop`, not: `[Oo]n that controller`,
		},
		{name: "releases the packages", log: nameTaken, want: `apt-mark unhold.*repeat the upgrade`},
	}, "--verbose")
}

func TestRollback_NamesDockerImage(t *testing.T) {
	t.Parallel()
	crashing := changedAtEight("v1.6.8", "v2.0.3").migrates("08:00:00").keepsCrashing("08", "v2.0.3")
	ahead := versionLog("").repeats("error",
		"controller does not support JWT format legacy sessions, use with controller versions 2.0+")

	checkVersionCases(t, []versionCase{
		{name: "logged version", log: crashing, want: `image: openziti/ziti-controller:1\.6\.8 `},
		{name: "unknown version", log: ahead, want: `image: openziti/ziti-router:<[\w-]+> `},
	}, "--verbose", "--installation", "docker")
}

func TestRollback_OnlyForCrashesThatBeganWithUpgrade(t *testing.T) {
	t.Parallel()
	upgraded := changedAtEight("v1.6.8", "v2.0.3").migrates("08:00:00")

	checkVersionCases(t, []versionCase{
		{
			name: "migrated", log: upgraded.keepsCrashing("08", "v2.0.3"),
			want: `started with v2\.0\.3 instead of v1\.6\.8.*roll it back.*-080000`, not: `by reinstalling|roll it back.*roll it back`,
		},
		{
			name: "patch release", log: changedAtEight("v2.0.2", "v2.0.3").opens("08:00:00").keepsCrashing("08", "v2.0.3"),
			want: `by reinstalling 2\.0\.2`, not: `snapshot`,
		},
		{
			name: "a later patch crashes too",
			log:  upgraded.keepsCrashing("08", "v2.0.3").starts("09:00:00", "v2.0.4").keepsCrashing("09", "v2.0.4"),
			want: `from 2\.0\.4 to 1\.6\.8.*-080000`,
		},
		{
			name: "the migration is not in the log",
			log: changedAtEight("v2.0.3", "v2.1.0").line("08:00:00", "info", "edge datastore is up to date at version 48").
				keepsCrashing("08", "v2.1.0"),
			want: `roll it back`, not: `did not migrate`,
		},
		{
			name: "a full disk",
			log: versionLog(strings.ReplaceAll(string(upgraded.keepsCrashing("08", "v2.0.3")),
				"runtime error: index out of range [3] with length 3", "write /data/ctrl.db: no space left on device")),
			want: `has a full disk`, not: `roll it back`,
		},
		{name: "hours later", log: upgraded.keepsCrashing("12", "v2.0.3"), want: `panicked`, not: `roll it back`},
		{name: "one crash", log: upgraded.panics("boom"), want: `panicked`, not: `roll it back`},
		{
			name: "the older version crashed too",
			log: versionLog("").starts("07:00:00", "v2.0.2").keepsCrashing("07", "v2.0.2").
				starts("08:00:00", "v2.0.3").keepsCrashing("08", "v2.0.3"),
			want: `panicked`, not: `roll it back`,
		},
	})
}

func TestUpgrade_CrossesOnlyLaterBreakingChanges(t *testing.T) {
	t.Parallel()
	controller := func(version string) versionLog { return versionLog("").starts("08:00:00", version).panics("boom") }
	router := func(version string) versionLog {
		return versionLog("").line("08:00:00", "info", "starting ziti router", "routerId", "ra", "version", version,
			"file", "github.com/openziti/ziti/router/router.go:5") +
			"panic: cannot handle unexported field at {*edge_ctrl_pb.DataState_Revocation}.ExpiresAt.state\n\n" +
			"goroutine 1 [running]:\ngithub.com/openziti/ziti/common.(*RouterDataModel).Diff()\n" +
			"\tgithub.com/openziti/ziti/common/router_data_model.go:5 +0x1\n" +
			"github.com/openziti/ziti/router/state.(*ValidateDataStateRequestHandler).HandleReceive()\n" +
			"\tgithub.com/openziti/ziti/router/state/manager.go:5 +0x1\n"
	}

	checkVersionCases(t, []versionCase{
		{name: "controller from 1.1", log: controller("v1.1.15"), want: `snapshot-db.*SANs.*to 1\.6 before`, not: `trustDomain`},
		{name: "controller from 1.6", log: controller("v1.6.8"), want: `snapshot-db.*one controller.*the routers`, not: `SANs include`},
		{name: "controller from 2.0", log: controller("v2.0.3"), want: `upgrade to the latest`, not: `1\.x|snapshot-db`},
		{name: "router from 1.6", log: router("v1.6.8"), want: `2\.0\.9 or a later patch release.*controllers first`},
		{name: "router patch", log: router("v2.0.0"), want: `2\.0\.9 or a later patch release, which includes the fix from 2\.0\.1`, not: `controllers first|snapshot-db`},
	}, "--verbose")
}

func TestUpgrade_WarnsOnceWithoutLogs(t *testing.T) {
	t.Parallel()
	line := zlogtest.GoLine("08:00:00", "error", "unable to connect controller",
		"error", "controller does not support JWT format legacy sessions")

	for _, command := range []string{"explain", "rules show router-cannot-reach-controller"} {
		t.Run(command, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, line, strings.Fields(command)...)

			zlogtest.CheckText(t, zlogtest.Unwrap(out), `2\.x, back up the database`, `then cannot read.*then cannot read`)
		})
	}
}

func TestUpgrade_IncompatibleStates(t *testing.T) {
	t.Parallel()
	member := func(from string) versionLog {
		return versionLog("").starts("06:00:00", from).runsRaft("06:00:00").stops("07:59:58").starts("08:00:00", "v1.6.8")
	}
	upgraded := changedAtEight("v1.6.8", "v2.0.3").migrates("08:00:00")
	standalone := member("v1.1.15").migrates("08:00:00")
	rejectsBinds := func(router string) versionLog {
		return upgraded.line("08:00:05", "info", "accepted new router connection", "routerId", "ra", "version", router).
			repeats("error", "responded with error", "error", "invalid api session", "routerId", "ra", "terminatorId", "t1")
	}
	reconnects := func(times int) (l versionLog) {
		for minute := range times {
			l = l.line(fmt.Sprintf("08:0%d:00", minute), "info", "peer disconnected", "peerId", "ctrl3").
				line(fmt.Sprintf("08:0%d:05", minute), "info",
					"peer ctrl3 has version v2.1.0, not matching local version v2.0.2, entering read-only mode")
		}
		return l
	}

	checkVersionCases(t, []versionCase{
		{name: "left Raft, and nothing fails", log: standalone, want: `^✘[^·]*error ·.*raft-section-ignored`, not: `failures`},
		{
			name: "left Raft, and a router is unknown",
			log: standalone.repeats("error",
				"connection handler error for [tls:192.0.2.20:38244] (unknown/unenrolled router, routerId: ra)"),
			want: `^✘ ctrl1 runs standalone[^·]*critical`,
		},
		{
			name: "left Raft, and peers still dial",
			log: standalone.repeats("warning",
				"incoming request didn't have type header, and no default acceptor defined. closing connection"),
			want: `^✘ ctrl1 runs standalone[^·]*critical`,
		},
		{name: "raft section renamed", log: member("v1.1.15").runsRaft("08:00:00").migrates("08:00:00"), not: `standalone`},
		{name: "left Raft after the rename", log: member("v1.5.4").migrates("08:00:00"), not: `raft-section-ignored`},
		{
			name: "raft section repaired",
			log:  member("v1.1.15").migrates("08:00:00").stops("08:29:58").starts("08:30:00", "v1.6.8").runsRaft("08:30:00"),
			want: `^●.*raft-section-ignored`,
		},
		{name: "router too old", log: rejectsBinds("v1.1.15"), want: `router-older-than-controller`},
		{name: "silence upgrades no router", log: rejectsBinds("v1.1.15").line("23:00:00", "info", "working"), want: `^✘`},
		{name: "router recent enough", log: rejectsBinds("v1.6.8"), not: `too old`},
		{name: "newer member keeps dropping out", log: reconnects(6), want: `keeps disconnecting.*Upgrade`},
		{name: "newer member stays", log: reconnects(1), want: `Upgrade`, not: `keeps disconnecting`},
		{
			name: "no trust domain",
			log:  versionLog("").panics("could not generate default trust domain: no root CA detected"),
			want: `trust-domain-missing.*trustDomain: `,
		},
	})
}

// diagnoseVersionLogs returns the unwrapped answer for the logs of some nodes, which are all written as ctrl1.
func diagnoseVersionLogs(t *testing.T, logs map[string]versionLog, flags ...string) string {
	t.Helper()
	dir := t.TempDir()
	for name, log := range logs {
		text := strings.ReplaceAll(string(log), `"ctrl1"`, `"`+name+`"`)
		if err := os.WriteFile(filepath.Join(dir, name+".log"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	_, out, _ := zlogtest.Run(t, "", append(flags, dir)...)
	return zlogtest.Unwrap(out)
}

func TestRollback_RestoresOnlyOneMember(t *testing.T) {
	t.Parallel()
	member := func(second string) versionLog {
		up, down := "08:00:"+second, "09:00:"+second
		return versionLog("").starts(up, "v2.0.3").runsRaft(up).migrates(up).stops("08:59:"+second).refuses(down, "v1.6.8")
	}

	answer := diagnoseVersionLogs(t, map[string]versionLog{"ctrl1": member("00"), "ctrl2": member("20")}, "--verbose")

	zlogtest.CheckText(t, answer, `ctrl1 and ctrl2, check.*ctrl1 and ctrl2, reinstall 2\.0\.3.*check the cluster.*snapshot, on ctrl\d only`,
		`repeat these steps|If the controller is standalone`)
}

func TestUpgrade_MoreLogsKeepTheCause(t *testing.T) {
	t.Parallel()
	const malformed = "token is malformed: token contains an invalid number of segments"
	var client versionLog
	for minute := 10; minute < 30; minute++ {
		client += versionLog(zlogtest.CLine(fmt.Sprintf("08:%d:00", minute), "ERROR",
			"conn[0.48/BLl0pK0s/Connecting](wiki) failed to connect, reason="+malformed))
	}

	cases := []struct {
		name string
		logs map[string]versionLog
		want string
	}{
		{
			name: "a client relays the controller's bug",
			logs: map[string]versionLog{
				"ctrl1":  changedAtEight("v1.6.8", "v2.0.2").repeats("error", "responded with error", "error", malformed),
				"laptop": client,
			},
			want: `^✘ Pre-upgrade sessions are rejected`,
		},
		{
			name: "the controller was rolled back without its router",
			logs: map[string]versionLog{
				"ctrl1": changedAtEight("v2.0.3", "v1.6.8").repeats("warning",
					"incoming request didn't have type header, and no default acceptor defined. closing connection"),
				"er1": versionLog("").repeats("error",
					"controller does not support JWT format legacy sessions, use with controller versions 2.0+"),
			},
			want: `^✘ Version mismatch between a 2\.x router`,
		},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { zlogtest.CheckText(t, diagnoseVersionLogs(t, c.logs), c.want, "") })
	}
}

func TestRollback_StrictRedactionHidesPaths(t *testing.T) {
	t.Parallel()
	log := changedAtEight("v1.6.8", "v2.0.3").migrates("08:00:00").stops("08:59:58").refuses("09:00:00", "v1.6.8")

	for _, directory := range []string{"/srv/acmebank/", "acmebank/", "/srv/the acmebank/"} {
		input := strings.ReplaceAll(string(log), "/data/", directory)
		_, out, _ := zlogtest.Run(t, input, "report", "--level", "strict", "-o", "json", "-")

		zlogtest.CheckText(t, out, "database-too-new", "acmebank")
	}
}
