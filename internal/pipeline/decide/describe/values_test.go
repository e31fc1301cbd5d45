package describe

import (
	"testing"

	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules"
)

func TestValuesForSteps(t *testing.T) {
	inferred := func(name, log string) any {
		c := linked(log, incident())
		c.Incident.Services = entities("s8", "s9")
		return inferredValues(c)(name)
	}
	answered := func(log string, options ...option) any {
		return sharedCauses(linked(log, options...))(rules.PeerErrorUnknown, nil) == logic.No
	}
	assumed := func(text, installation string) any {
		c := linked("failed 0", asRule("plain"), withHistory("started@c1 0s id=c1", "storage-opened@c1 1s"))
		c.Scope.History.Matches[1].Text, c.Scope.Nodes[0].Installation = text, installation
		return plan.Alone(One(c, c.Scope.Nodes), c.Scope.Nodes).Remediation[0].Command
	}
	mixed := []diagnosis.Node{{Name: "c1", Installation: "docker"}, {Name: "c10"}}
	check(t, []row{
		{"the time", inferred("time", "failed 5"), "2026-11-22 19:04 UTC"},
		{"the lead's service", inferred("service", "failed 0 peer=s1"), "s1"},
		{"or any affected one", inferred("service", "failed 0"), "s8"},
		{"the only router", inferred("router", "failed 0 peer=r1"), "r1"},
		{"not one of two", inferred("router", "failed 0 peer=r1; failed 0 peer=r2"), ""},
		{"the only address", inferred("host", "failed 0 1 1 peer=r1 port=1; failed 2 peer=r2"), "r1"},
		{"the peer logged its error", answered("failed 0 peer=r1; notice@r1 0", incident("notice")), true},
		{"or the host did", answered("failed 0 at=host error=x", incident()), true},
		{"a symptom is no reason", answered("failed 0 peer=r1 at=host; vague@r1 0", incident("vague")), false},
		{"a data directory implies the default installation", assumed("dbPath=/data/a.db", ""), "docker restart"},
		{"unless a log shows another", assumed("dbPath=/data/a.db", "package"), "ctl restart"},
		{"no data directory", assumed("", ""), "ctl restart"},
		{"a common installation", commonInstallation(mixed, "c1"), "docker"},
		{"none in common", commonInstallation(mixed, "c1", "c10"), ""},
	})
}
