package cluster_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

// The entries of these tests. ctrl1 leads a cluster of one.
const (
	soleLeader = "started@ctrl1 0s id=ctrl1; became-leader@ctrl1 1s; " +
		"configured@ctrl1 1s servers=[[{Suffrage:Voter~ID:ctrl1~Address:tls:ctrl1:6262}]]; "
	ctrl2Waits = "started@ctrl2 0s id=ctrl2; blank@ctrl2 1s; waiting@ctrl2 2s address=tls:ctrl2:6262; "
	ctrl2Added = "members-changed@ctrl1 3 command=0 member=ctrl2 address=tls:ctrl2:6262 " +
		"servers=[[{Suffrage:Voter~ID:ctrl1~Address:tls:ctrl1:6262}~{Suffrage:Voter~ID:ctrl2~Address:tls:ctrl2:6262}]]"
	addFails      = "operation-failed@ctrl1 2 action=add "
	transferFails = "leads@ctrl1 1; operation-failed@ctrl1 2 action=transfer; "
)

// addedAt returns the entry in which ctrl2 is added with another host and port.
func addedAt(endpoint string) string { return strings.ReplaceAll(ctrl2Added, "ctrl2:6262", endpoint) }

// operations returns the given captures of each failed operation in a log.
func operations(log string, captures ...string) string {
	var all []string
	for _, f := range factsNamed(logtest.Build(log), "operation-failed") {
		var values []string
		for _, name := range captures {
			values = append(values, f.Capture(name))
		}
		all = append(all, strings.Join(values, " "))
	}
	return strings.Join(all, ", ")
}

// ending returns the last entry of a log, which is ten minutes long unless it has entries hours later.
func ending(log string) string {
	if i := strings.LastIndex(log, "leads@ctrl1"); i >= 0 {
		return log[i:]
	}
	return "leads@ctrl1 10"
}

func TestOperations_OnlyTheirOwnSuccessEndsThem(t *testing.T) {
	const hoursLater = "; leads@ctrl1 9h"
	tests := []struct{ name, log, want string }{
		{"nothing follows", addFails + "address=tls:ctrl2:6262", "add open"},
		{"the subject is added", addFails + "address=tls:ctrl2:6262; " + ctrl2Added, "add succeeded"},
		{"another controller is added", addFails + "address=tls:ctrl3:6262; " + ctrl2Added, "add open"},
		{"a typo may be corrected", addFails + "address=tls:crtl2:6262 misaddressed=yes; " + ctrl2Added, "add superseded"},
		{"an IP address gives way to a name", addFails + "address=tls:192.0.2.7:6262 misaddressed=yes; " + ctrl2Added, "add superseded"},
		{"another number is no typo", addFails + "address=tls:ctrl3:6262 misaddressed=yes; " + ctrl2Added, "add open"},
		{"another number within the name", addFails + "address=tls:c.dc3:6262 misaddressed=yes; " + addedAt("c.dc2:6262"), "add open"},
		{"the error names nobody", addFails + "; " + ctrl2Added, "add superseded"},
		{"the port is corrected", addFails + "address=tls:c2.example:6226; " + addedAt("c2.example:6262"), "add succeeded"},
		{"controllers share the host", addFails + "address=tls:ctrl1:6263; " + addedAt("ctrl1:6264"), "add open"},
		{"another voter is elected", transferFails + "became-leader@ctrl2 3", "transfer succeeded"},
		{"the leader yields", transferFails + "became-follower@ctrl1 3", "transfer succeeded"},
		{"a follower restarts", transferFails + "started@ctrl2 3; became-follower@ctrl2 3m1s", "transfer open"},
		{"the leader loses quorum", transferFails + "stepped-down@ctrl1 3; became-follower@ctrl1 3", "transfer open"},
		{"the leader is re-elected", transferFails + "became-follower@ctrl1 3; became-leader@ctrl1 3m5s", "transfer open"},
		{"two old failures", "operation-failed@ctrl1 1h 25h 24h action=transfer; leads@ctrl1 40h", "transfer abandoned"},
		{"three irregular failures", transferFails + "operation-failed@ctrl1 9h 49h 40h action=transfer; leads@ctrl1 60h", "transfer abandoned"},
		{"three regular failures", "operation-failed@ctrl1 1h 49h 24h action=transfer; leads@ctrl1 60h", "transfer open"},
		{"a job skips the weekend", "operation-failed@ctrl1 0 24h 24h action=backup; operation-failed@ctrl1 96h action=backup path=b; leads@ctrl1 110h", "backup open"},
		{"restores are no job", "operation-failed@ctrl1 0 48h 24h action=restore; leads@ctrl1 60h", "restore abandoned"},
		{"a backup fails for the second night", "operation-failed@ctrl1 0 24h 24h action=backup; leads@ctrl1 40h", "backup open"},
		{"two backups at other hours", "operation-failed@ctrl1 0 23h 23h action=backup; leads@ctrl1 40h", "backup abandoned"},
		{"it fails after a success", ctrl2Added + "; operation-failed@ctrl1 4 action=add address=tls:ctrl3:6262", "add open"},
		{"it was given up", addFails + "address=tls:ctrl2:6262" + hoursLater, "add abandoned"},
		{
			"the subject still waits",
			ctrl2Waits + addFails + "address=tls:ctrl2:6262; waiting@ctrl2 9h address=tls:ctrl2:6262" + hoursLater, "add open",
		},
		{"a daily job fails", "operation-failed@ctrl1 0 48h 24h action=backup; leads@ctrl1 60h", "backup open"},
		{"a backup succeeds", "operation-failed@ctrl1 2 action=backup; operation-succeeded@ctrl1 3 action=backup", "backup succeeded"},
		{
			"another controller's backup succeeds",
			"operation-failed@ctrl1 2 action=backup; operation-succeeded@ctrl2 3 action=backup", "backup open",
		},
		{
			"a backup fails after it is logged",
			"operation-failed@ctrl1 2 action=backup; operation-succeeded@ctrl1 4 action=backup; operation-failed@ctrl1 4m1s action=backup",
			"backup open",
		},
		{"there was nothing to do", "operation-failed@ctrl1 2 action=init needless=yes", "init needless"},
		{"a request has no effect", "operation-requested@ctrl1 2 action=add member=ctrl2", "add open"},
		{"a request has just arrived", "operation-requested@ctrl1 9m55s action=add member=ctrl2", ""},
		{"a request succeeds", "operation-requested@ctrl1 2m59s action=add member=ctrl2; " + ctrl2Added, ""},
		{"the change was applied despite the error", ctrl2Added + "; operation-failed@ctrl1 3m1s action=add uncommitted=yes", ""},
	}

	for _, x := range tests {
		t.Run(x.name, func(t *testing.T) {
			if got := operations(soleLeader+x.log+"; "+ending(x.log), "action", "outcome"); got != x.want {
				t.Errorf("got %q, want %q", got, x.want)
			}
		})
	}
}

func TestOperations_NameWhoDialed(t *testing.T) {
	const request = "operation-requested@ctrl1 2 action=add member=ctrl2 address=tls:ctrl2:6262; "
	for _, x := range []struct{ name, log, want string }{
		{"an add on the leader", addFails + "address=tls:ctrl2:6262", "ctrl2 ctrl1 ctrl2"},
		{"an add on a follower", "operation-failed@ctrl3 2 action=add address=tls:ctrl2:6262", "ctrl2 ctrl1 ctrl2"},
		{"an add on a 1.1 follower", "operation-failed@ctrl3 2 action=add address=tls:ctrl2:6262 direct=yes", "ctrl2 ctrl3 ctrl2"},
		{"a follower's error names nobody", request + "operation-failed@ctrl3 2m5s action=add", "ctrl2 ctrl1 ctrl2"},
		{"a join that times out", request + "operation-failed@ctrl2 2m5s action=join", "ctrl2 ctrl1 ctrl2"},
		{"a join by a sidecar", "operation-failed@ctrl2 2 action=join pasted=yes via=tls:ctrl1:6262 forwarding=yes", "ctrl2 ctrl2 ctrl1"},
		{"a join that reaches no member", "operation-failed@ctrl2 2 action=join via=tls:ctrl1:6262 forwarding=yes", "ctrl2 ctrl2 ctrl1"},
	} {
		if got := operations(soleLeader+ctrl2Waits+x.log, "subject", "dialer", "target"); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestOperations_UnknownIPAddressIsTheNewcomerThatExited(t *testing.T) {
	const byIP = addFails + "address=tls:192.0.2.2:6262"
	for _, x := range []struct{ name, log, want string }{
		{"it exited at startup", "started@ctrl2 5s; crashed@ctrl2 6s; " + byIP, "ctrl2"},
		{"it exited afterward", "started@ctrl2 5s; " + byIP + "; crashed@ctrl2 3", "tls:192.0.2.2:6262"},
		{"two exited", "started@ctrl2 5s; crashed@ctrl2 6s; started@ctrl3 7s; crashed@ctrl3 8s; " + byIP, "tls:192.0.2.2:6262"},
		{"the command names another host", "started@ctrl2 5s; crashed@ctrl2 6s; " + addFails + "address=tls:ctrl3:6262", "ctrl3"},
	} {
		if got := operations(soleLeader+x.log, "subject"); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestOperations_KnowWhetherTheSubjectVotes(t *testing.T) {
	tests := []struct{ name, address, want string }{
		{"a voter", "tls:ctrl2:6262", "yes"},
		{"a voter's host with another port", "tls:ctrl2:6226", "yes"},
		{"another port on the writer's host", "tls:ctrl1:6263", ""},
		{"a new controller", "tls:ctrl3:6262", ""},
	}

	for _, x := range tests {
		log := soleLeader + ctrl2Added + "; operation-failed@ctrl1 4 action=add address=" + x.address
		if got := operations(log, "voter"); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestOperations_JoinerIsInitializedInstead(t *testing.T) {
	const (
		joinFails = "started@ctrl1 0s id=ctrl1; blank@ctrl1 1s; " + ctrl2Waits + "operation-failed@ctrl1 1 action=join "
		request   = "; operation-requested@ctrl2 1 action=add member=ctrl1"
		founded   = "; founded@ctrl1 2; became-leader@ctrl1 2m1s; "
	)
	tests := []struct{ name, log, want string }{
		{"it adds the controller that it asked", "no-cluster=yes" + request + founded + ctrl2Added, "succeeded"},
		{"it adds the controller that it dialed", "via=tls:ctrl2:6262" + founded + ctrl2Added, "succeeded"},
		{"no line shows whom it asked", "no-cluster=yes" + founded + ctrl2Added, "superseded"},
		{"it adds another controller", "via=tls:ctrl3:6262" + founded + ctrl2Added, "open"},
		{"it stays alone", "via=tls:ctrl2:6262" + founded + "leads@ctrl1 5", "open"},
	}

	for _, x := range tests {
		if got := operations(joinFails+x.log, "outcome"); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}
