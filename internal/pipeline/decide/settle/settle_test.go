package settle

import (
	"testing"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

func TestRun_ServicePolicies(t *testing.T) {
	const client, two, unbound = "denied@t1 0 service=s1", "denied@t1 0 service=s1; denied@t2 0 service=s1", "unbound 0 service=s1"
	check(t, []row{
		{"a client needs Dial", settled(client, access("t1", "N", "Y")), "service-policy-missing t1"},
		{"it has that now", settled(client, access("t1", "Y", "N")), "access-granted-now t1; not no-service-policy"},
		{"the row is another identity's", settled(client, allAdvice(access("t2", "N", "Y"))), ""},
		{"or another service's", settled("denied@t1 0 service=s2", access("t1", "N", "N")), ""},
		{"an identity without any service", settled(client, "ERROR: t1 \n  - Identity does not have access to any services. Adjust service policies.\n"), "service-policy-missing t1"},
		{"all failing clients lack access", settled(two, access("t1", "N", "N")+access("t2", "N", "N")), "service-policy-missing t1 and t2"},
		{"only some do", settled(two, access("t1", "N", "N")+access("t2", "Y", "N")), ""},
		{"a host needs Bind", settled(client+" host=t1", access("t1", "Y", "N")), "service-policy-missing t1"},
		{"whoever logs that none has bound", settled(unbound+" host=t2", access("t2", "Y", "N")), "service-policy-missing t2"},
		{"one host is enough", settled(unbound+" host=t1~t2", access("t1", "N", "N")+access("t2", "N", "Y")), "not no-service-policy"},
		{"the output names the host", settled(unbound, access("t2", "N", "Y")), "not no-service-policy"},
		{"no identity has Bind", settled(unbound, allAdvice(access("t1", "Y", "N"))), "bind-policy-missing"},
		{"the rows may be incomplete", settled(unbound, access("t1", "Y", "N")), ""},
		{"a missing host denies no client", settled("denied@r1 0 service=s1", allAdvice(access("t1", "Y", "N"))), ""},
	})
}

func TestRun_Routers(t *testing.T) {
	const client, named = "no-router@t1 0 service=s1", "unreachable@t1 0 peer=r1"
	const host, stranded = "no-router@t9 0 service=s1 host=t9", "ERROR: t2 (0) -> s1 (1) Common Routers: (0/0) Dial: N Bind: Y \n\n"
	check(t, []row{
		{"the identity has none", settled(client, routerCounts(0, 1, 0, 0)), "edge-router-policy-missing t1"},
		{"that needs no service", settled("no-router@t1 0", routerCounts(0, 1, 0, 0)), "edge-router-policy-missing t1"},
		{"the service has none", settled(client, routerCounts(1, 0, 0, 0)), "service-router-policy-missing"},
		{"they share none", settled(client, routerCounts(1, 1, 0, 0)), "router-policies-disjoint t1"},
		{"those that they share are offline", settled(client, routerCounts(1, 1, 0, 1)), "allowed-routers-offline t1; not no-router-policy"},
		{"one is online now", settled(client, routerCounts(2, 2, 1, 2)), "router-available-now t1; not no-router-policy; not router-offline"},
		{"the only host has none", settled(host, allAdvice(stranded)), "edge-router-policy-missing t2"},
		{"there may be other hosts", settled(host, stranded), ""},
		{"every router is offline", settled(client, routers("r1 false", "r2 false")), "allowed-routers-offline t1"},
		{"the online one may not be the client's", settled(client, routers("r1 false", "r2 true")), ""},
		{"the named router is offline", settled(named, routers("r1 false", "r2 true")), "router-offline"},
		{"it is online", settled(named, routers("r1 true", "r2 false")), "not router-offline"},
		{"it is not listed", settled(named, routers("r2 false")), ""},
		{"one of two is online", settled(named+"~r2", routers("r1 true", "r2 false")), ""},
	})
}

func TestRun_Terminators(t *testing.T) {
	const unhosted, instance = "unhosted@t1 0 service=s1", "no-instance@t1 0 service=s1 instance-id="
	check(t, []row{
		{"a complete list has none", settled(unhosted, terminators("s2 r1")), "terminator-missing"},
		{"the list may be filtered", settled(unhosted, withoutCommand(terminators("s2 r1"))), ""},
		{"one is listed now", settled(unhosted, terminators("s1 r1")), "terminator-listed-now; not no-terminator"},
		{"its router is offline", settled(unhosted, terminators("s1 r1"), routers("r1 false")), "not no-terminator"},
		{"it has an instance ID", settled(unhosted, terminators("s1 r1 a")), "not no-terminator"},
		{"one of two services has none", settled(unhosted+"~s2", terminators("s1 r1")), "terminator-missing"},
		{"or none that is usable", settled(unhosted+"~s2", terminators("s1 r1", "s2 r1 a")), "terminator-still-missing; not no-terminator"},
		{"the dialed instance is bound", settled(instance+"a", terminators("s1 r1 a")), "not no-terminator"},
		{"another one is", settled(instance+"a", terminators("s1 r1 b", "s1 r2")), "instance-not-bound b"},
		{"only the client uses instance IDs", settled(instance+"a", terminators("s1 r1")), "instance-id-unused"},
		{"only the host does", settled(instance, terminators("s1 r1 b")), "instance-id-unused b"},
	})
}

func TestRun_HostConfigs(t *testing.T) {
	const unconfigured, port = "no-config@t1 0 service=s1", "bad-port@t1 0 service=s1 rejected-port=80;"
	const allowed = "port-allowed-now 80; not port-not-allowed"
	check(t, []row{
		{"the service has none", settled(unconfigured, configs("intercept.v1 80")), "host-config-missing"},
		{"it has one", settled(unconfigured, configs("host.v1 80")), "not no-host-config"},
		{"an application hosts it without one", settled(unconfigured, configs("intercept.v1 80"), terminators("s1 r1")), ""},
		{"the port is not allowed", settled(port, configs("host.v1 443")), "intercepted-port-not-allowed 80"},
		{"it is allowed now", settled(port, configs("host.v1 80")), allowed},
		{"a second port is not", settled(port+"bad-port@t1 1 service=s1 rejected-port=22", configs("host.v1 80")), "intercepted-port-not-allowed 22"},
		{"that port is another service's", settled(port+"bad-port@t1 1 service=s2 rejected-port=22", configs("host.v1 80")), allowed},
		{"it was rejected before the incident", settled(port+"bad-port@t1 -9 service=s1 rejected-port=22", configs("host.v1 80")), allowed},
		{"the line names no port", settled("bad-port@t1 0 service=s1", configs("host.v1 80")), ""},
	})
}

func TestRun_Links(t *testing.T) {
	star := links("r1 r3", "r2 r3")
	check(t, []row{
		{"the line names both ends", settled("no-route 0 from=r1 to=r2", star), "link-missing r1 and r2"},
		{"either may have dialed", settled("no-route 0 from=r3 to=r1", star), "not no-link"},
		{"a third router logs it", settled("no-route@r3 0 from=r1 to=r2", star), "link-missing r1 and r2"},
		{"one end logs it", settled("no-route@r1 0 peer=r2 to=r2", star), "link-missing r1 and r2"},
		{"only one end is known", settled("no-route 0 peer=r2", star), ""},
	})
}

func TestRun_OnlyOpenCauses(t *testing.T) {
	isSettled := func(change func(*finding.Linked)) bool {
		c := failing("denied@t1 0 service=s1")
		change(c)
		return len(settlements(c, access("t1", "N", "N"))) > 0
	}
	check(t, []row{
		{"an incident that may be current", isSettled(func(c *finding.Linked) { logtest.SetStatus(&c.Course, diagnosis.UnknownStatus) }), true},
		{"a resolved one", isSettled(func(c *finding.Linked) { logtest.SetStatus(&c.Course, diagnosis.Resolved) }), false},
		{"one whose fault is known", isSettled(func(c *finding.Linked) { c.Incident.Fault = &finding.Fault{} }), false},
		{"a consequence", isSettled(func(c *finding.Linked) { c.Incident = nil }), false},
		{"no step is for that cause", settled("other@t1 0 service=s1", access("t1", "N", "N")), ""},
		{"no output", len(Run([]*finding.Linked{failing("denied 0")}, &evidence.Report{})), 1},
	})
}

func TestRun_Values(t *testing.T) {
	values := func(log, output string, keys ...string) []any {
		first := settlements(failing(log), output)[0]
		return testcase.Each(keys, func(key string) any { return first.Values[key] })
	}
	denied := access("t1", "N", "N") + access("t2", "N", "N")
	check(t, []row{
		{"clients", values("denied@t1 0 service=s1; denied@t2 0", denied, "access", "roles"), "[Dial @t1,@t2]"},
		{"a host", values("unbound 0 service=s1 host=t2", denied, "access", "host"), "[Bind t2]"},
		{"the service that fails", values("unhosted 0 service=s1~s2~s3", terminators("s1 r1"), "service"), "[s2]"},
		{"or else the first", values("unhosted 0 service=s1~s2", terminators("s1 r1", "s2 r1"), "service"), "[s1]"},
		{"captures", values("no-instance 0 service=s1 instance-id=a router=r1", terminators("s1 r1 b"), "instance", "router"), "[a r1]"},
	})
}

func TestRun_DropsChecksThatRepeatACause(t *testing.T) {
	remaining := func(log, output string, explains ...string) int {
		report, found := read(output), []*finding.Linked{failing(log)}
		for _, o := range report.Outcomes {
			if c := (&finding.Linked{Explains: explains}); o.Failed {
				c.Kind, c.Outcome = finding.Check, &o
				found = append(found, c)
			}
		}
		return len(Run(found, report)) - 1
	}
	const client = "denied@t1 0 service=s1"
	check(t, []row{
		{"the same identity", remaining(client, access("t1", "N", "N")), 0},
		{"another identity", remaining(client, access("t1", "N", "N")+access("t2", "N", "N")), 1},
		{"the check explains a finding", remaining(client, access("t1", "N", "N"), "other"), 1},
		{"offline routers are the cause", remaining("no-router@t1 0", routers("r1 false")), 0},
		{"they are a second problem", remaining(client, access("t1", "N", "Y")+routers("r1 false")), 1},
	})
}

func TestRun_NotesOutputWithoutItsCommand(t *testing.T) {
	isNoted := func(log string) bool {
		report := read(withoutCommand(terminators("s1 r1 a")))
		before := len(report.Skipped)
		Run([]*finding.Linked{failing(log)}, report)
		return len(report.Skipped) > before
	}
	check(t, []row{
		{"the cause stays open", isNoted("unhosted 0 service=s2"), true},
		{"a row decides it", isNoted("unhosted 0 service=s1"), false},
		{"no list could decide it", isNoted("other 0 service=s2"), false},
	})
}
