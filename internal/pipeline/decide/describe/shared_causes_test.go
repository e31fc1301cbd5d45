package describe

import (
	"testing"

	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// The cases follow the table of shared causes in docs/design/pack.md.
func TestSharedCauses(t *testing.T) {
	const yes, no, open = logic.Yes, logic.No, logic.Unknown
	shows := func(cause rules.SharedCause, log string, options ...option) logic.Truth {
		c := linked(log, append(list(inNetwork(log)), options...)...)
		if c.Incident != nil {
			c.Incident.Services = entities("s1")
		}
		return sharedCauses(c)(cause, list("c2"))
	}
	listed := func(isConfirmed bool) option {
		return func(c *finding.Linked) {
			c.Settled = list(finding.Settlement{Cause: rules.RouterOffline, Confirmed: isConfirmed})
		}
	}
	const peer = "failed 5 10 5; started@c2 0 id=c2;"
	const backend = "; dial@t1 0 10 1 at=host went=failed why=server~refused service=s1 server=b1:80;"
	accepts := func(host string) string {
		return backend + "dial@" + host + " 8.5 at=host went=ok service=s2 server=b1:80; up@" + host + " 20"
	}
	workingHost := func(log string) string {
		c := linked(log, inNetwork(log), incident())
		c.Incident.Services = entities("s1")
		return hostThatSucceeds(c)
	}
	const refused = "failed 0 | connection refused"
	intercept := func(address, host string) logic.Truth {
		return shows(rules.Intercepted, "failed 1 port=80 peer="+host+"; dial-name 0 service=s1 addresses="+address, fault("gone", "c2"))
	}
	const edge = " connection-type=" + string(diagnosis.EdgeRouter) + " remote=r1 state="
	const sharedRouter = "failed@t1 5 10 5; dial-name@t1 0" + edge + "up; dial-name@t2 0" + edge + "up;"
	const linkLost = "failed 25 30 5; up@r1 0 30 5; dial-name@r1 25 connection-type=link state=down remote=c1;"
	const controlLost = "dial-name@r1 25 state=down remote=c2 connection-type=" + string(diagnosis.ControlChannel)
	address := func(log string) logic.Truth {
		return shows(rules.AddressWrong, log, fault("gone", "r1"), func(c *finding.Linked) { c.Incident.Fault.Others = entities("c1") })
	}
	check(t, []row{
		{"the incident is over", shows(rules.Resolved, "failed 0", resolved), yes},
		{"it is not", shows(rules.Resolved, "failed 0"), no},
		{"failures for over a minute", shows(rules.JustBegan, "failed 0 2 1"), no},
		{"for a minute", shows(rules.JustBegan, "failed 0 1 1"), open},

		{"the host's log ends with a shutdown", shows(rules.Stopped, peer+"stopping@c2 9.5; stopped@c2 9.5"), yes},
		{"it logs until the last failure", shows(rules.Stopped, peer+"up@c2 10"), no},
		{"it crashes afterward", shows(rules.Stopped, peer+"up@c2 10; panicked@c2 11"), open},
		{"its log ends earlier", shows(rules.Stopped, peer+"up@c2 4"), open},
		{"it logs for ten minutes of a longer outage", shows(rules.Stopped, "failed 5 30 5; started@c2 0 id=c2; up@c2 16"), no},
		{"it shuts down afterward", shows(rules.Stopped, peer+"stopping@c2 11; stopped@c2 11"), yes},
		{"so does the observer", shows(rules.Stopped, peer+"stopping@c2 11; stopped@c2 11; stopping 11; stopped 11"), no},
		{"the step has no host", sharedCauses(linked("failed 0"))(rules.Stopped, nil), open},

		{"over ten minutes without a start", shows(rules.Restarted, "failed 0 11 11"), no},
		{"less", shows(rules.Restarted, "failed 0 9 9"), open},
		{"with a start", shows(rules.Restarted, "failed 0 11 11; started 5 id=c1"), open},

		{"the log's dates are far from the others", shows(rules.ClockWrong, "failed 0", incident(), func(c *finding.Linked) { c.Incident.Lead().Displaced = true }), yes},
		{"two nodes reject the certificate", shows(rules.ClockWrong, "failed 0; notice@r1 0 | has expired", incident("notice")), no},
		{"the second has another error", shows(rules.ClockWrong, "failed 0; notice@r1 0", incident("notice")), open},

		{"a loopback address", shows(rules.Loopback, "failed 0 | tcp localhost:80", incident()), yes},
		{"that of the fault's connections", shows(rules.Loopback, "failed 0 peer=localhost port=80", fault("gone", "c1")), yes},
		{"another address", shows(rules.Loopback, "failed 0 | tcp b1:80"), no},

		{"a wildcard covers the name", intercept("*.corp", "ctrl.corp"), open},
		{"a block covers the address", intercept("10.0.0.0/8", "10.1.1.1"), open},
		{"the intercept is for another domain", intercept("*.corp", "ctrl.megacorp"), no},

		{"another tunneler keeps the router", shows(rules.OwnRouterDown, sharedRouter+"up@t2 10"), no},
		{"it loses the router too", shows(rules.OwnRouterDown, sharedRouter+"up@t2 10; dial-name@t2 6"+edge+"down"), open},
		{"its log ends too soon", shows(rules.OwnRouterDown, sharedRouter+"up@t2 6"), open},

		{"a running router loses only a link", address(linkLost), no},
		{"and its control channel", address(linkLost + controlLost), open},
		{"it never had the link", address("failed 25 30 5; up@r1 0 30 5"), open},

		{"the server accepts another host", shows(rules.OthersSucceed, "failed 0"+accepts("t2"), incident()), yes},
		{"and a step can name that host", workingHost("failed 0" + accepts("t2")), "t2"},
		{"only the failing one", shows(rules.OthersSucceed, "failed 0"+accepts("t1"), incident()), no},
		{"a server that accepts connections is up", shows(rules.ServerDown, "failed 0"+accepts("t1"), incident()), no},
		{"unless it also refuses that host", shows(rules.ServerDown, refused+accepts("t1"), incident()), open},
		{"it refuses only that host", shows(rules.ServerDown, refused+accepts("t2"), incident()), no},
		{"it accepts none", shows(rules.ServerDown, "failed 0"+backend, incident()), open},

		{"nothing shows that", shows(rules.RouterOffline, "failed 0", incident()), open},
		{"the CLI's output confirms it", shows(rules.RouterOffline, "failed 0", incident(), listed(true)), yes},
		{"it refutes too", shows(rules.RouterOffline, "failed 0", listed(false)), no},
	})
}

func TestFindings_Settled(t *testing.T) {
	told := func(all ...finding.Settlement) string {
		for i := range all {
			all[i].Cited = list(evidence.Citation{Text: "row"})
		}
		d := described("failed 0", func(c *finding.Linked) { c.Settled = all })
		return show(d.Fault, len(d.RuledOut), "ruled out,", len(d.Evidence), "lines")
	}
	gone := testRules().FaultText("gone").Label()
	check(t, []row{
		{"the first confirmed cause is the fault", told(finding.Settlement{Fault: "gone", Confirmed: true}, finding.Settlement{Fault: "cut-off", Confirmed: true}), gone + " 0 ruled out, 2 lines"},
		{"refuted causes share a row", told(finding.Settlement{Fault: "gone"}, finding.Settlement{Fault: "cut-off"}), "2 ruled out, 2 lines"},
		{"the finding states the cause itself", told(finding.Settlement{Confirmed: true}), "0 ruled out, 2 lines"},
	})
}
