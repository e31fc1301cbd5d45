package settle

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

type row = testcase.Row

var check, show = testcase.Check, testcase.Show

var testRules = logtest.LoadRules(`
network:
  faults:
    - {id: bind-policy-missing, symptoms: [unbound]}
    - {id: instance-not-bound, symptoms: [no-instance]}
    - {id: intercepted-port-not-allowed, symptoms: [bad-port]}
    - {id: access-granted-now, symptoms: [denied]}
    - {id: router-available-now, symptoms: [no-router]}
    - {id: terminator-listed-now, symptoms: [unhosted]}
    - {id: port-allowed-now, symptoms: [bad-port]}
signatures:
  - {id: denied, FAILURE, steps: [{check: Check it., for: no-service-policy}]}
  - {id: unbound, FAILURE, steps: [{check: Check it., for: no-service-policy}]}
  - {id: no-router, FAILURE, steps: [{check: Check it., for: no-router-policy or router-offline}]}
  - {id: unreachable, FAILURE, steps: [{check: Check it., for: router-offline}]}
  - {id: unhosted, FAILURE, steps: [{check: Check it., for: no-terminator}]}
  - {id: no-instance, FAILURE, steps: [{check: Check it., for: no-terminator}]}
  - {id: no-config, FAILURE, steps: [{check: Check it., for: no-host-config}]}
  - {id: bad-port, FAILURE, steps: [{check: Check it., for: port-not-allowed}]}
  - {id: no-route, FAILURE, steps: [{check: Check it., for: no-link}]}
  - {id: other, FAILURE}
`)

// failing returns an incident, ongoing since minute 0, of the lines of a log. The captures "service" and "peer" name its
// targets, and "host" hosts that service.
func failing(log string) *finding.Linked {
	s := logtest.NewScope(testRules(), log)
	lead := &finding.Failure{Observers: inventory.Set{}}
	for _, m := range s.Matches {
		lead.Observers.Add(logtest.Entity(s, m.Node))
		lead.Targets = inventory.Union(lead.Targets, logtest.Entities(s, m.Capture("service")+" "+m.Capture("peer")))
		for host := range logtest.Entities(s, m.Capture("host")) {
			logtest.Entity(s, m.Capture("service")).Needs(host)
		}
	}
	c := &finding.Linked{Incident: &finding.Incident{Members: []*finding.Failure{lead}}}
	c.ID, c.Kind, c.Scope, c.Lines = s.Matches[0].Signature, finding.Signature, s, s.Matches
	c.Signature, c.From.Time = s.Signature(c.ID), logtest.Start
	logtest.SetStatus(&c.Course, diagnosis.Ongoing)
	return c
}

// read returns the report on some output of the ziti CLI, each in a file of its own.
func read(outputs ...string) *evidence.Report {
	var set evidence.Set
	for i, text := range outputs {
		name := fmt.Sprintf("out%d.txt", i)
		if err := set.Add(name, evidence.Detect(name, []byte(text)), []byte(text)); err != nil {
			panic(err)
		}
	}
	return set.Check(evidence.Logs{}, func() time.Time { return logtest.Start })
}

func settlements(c *finding.Linked, outputs ...string) []finding.Settlement {
	Run([]*finding.Linked{c}, read(outputs...))
	return c.Settled
}

// settled prints each confirmed fault with the names that it blames, and each refuted cause after "not".
func settled(log string, outputs ...string) string {
	var out []string
	for _, s := range settlements(failing(log), outputs...) {
		if s.Confirmed {
			out = append(out, show(cmp.Or(s.Fault, string(s.Cause)), s.Values["names"]))
		} else {
			out = append(out, show("not", s.Cause))
		}
	}
	return strings.Join(out, "; ")
}

// access returns the policy advisor's row for an identity and s1, with "Y" or "N" for each kind of access.
func access(identity, dial, bind string) string {
	return fmt.Sprintf("OKAY : %s (1) -> s1 (1) Common Routers: (1/1) Dial: %s Bind: %s \n\n", identity, dial, bind)
}

// routerCounts returns the policy advisor's row for t1 and s1.
func routerCounts(ofIdentity, ofService, online, common int) string {
	return fmt.Sprintf("ERROR: t1 (%d) -> s1 (%d) Common Routers: (%d/%d) Dial: Y Bind: N \n\n", ofIdentity, ofService, online, common)
}

// allAdvice returns a session which shows that the policy advisor has no other rows for s1.
func allAdvice(rows string) string {
	return "$ ziti edge policy-advisor services s1 -q\n" + rows + "$ \n"
}

// listing returns a command and its complete output. The words of each item fill in the format of a row.
func listing(command, format string, items []string) string {
	var rows []string
	for _, item := range items {
		rows = append(rows, fmt.Sprintf(format, testcase.Each(strings.Split(item+" ", " "), func(s string) any { return s })...))
	}
	return fmt.Sprintf("$ ziti %s -j\n{\n\"data\": [\n%s\n],\n\"meta\": {\"pagination\": {\"limit\": 10, \"offset\": 0, \"totalCount\": %d}}\n}\n",
		command, strings.Join(rows, ",\n"), len(rows))
}

// terminators lists items of the form "SERVICE ROUTER [INSTANCE]".
func terminators(items ...string) string {
	return listing("edge list terminators", `{"id": "%[1]s-%[2]s-%[3]s", "binding": "edge", "serviceId": "id-%[1]s", `+
		`"service": {"name": %[1]q}, "routerId": "id-%[2]s", "router": {"name": %[2]q}, "identity": %[3]q}`, items)
}

// routers lists items of the form "NAME ONLINE".
func routers(items ...string) string {
	return listing("edge list edge-routers", `{"id": "id-%[1]s", "name": %[1]q, "isOnline": %[2]s}`, items)
}

// links lists items of the form "DIALER ACCEPTOR".
func links(items ...string) string {
	return listing("fabric list links", `{"id": "%[1]s-%[2]s", "sourceRouter": {"name": %[1]q}, "destRouter": {"name": %[2]q}, `+
		`"state": "Connected", "down": false, "staticCost": 1}`, items)
}

// configs lists those of s1, as items of the form "TYPE PORT".
func configs(items ...string) string {
	return listing("edge list service configs s1", `{"id": %[1]q, "name": %[1]q, "configTypeId": "x", "configType": {"name": %[1]q}, `+
		`"data": {"address": "b1", "protocol": "tcp", "forwardPort": true, "allowedPortRanges": [{"low": %[2]s, "high": %[2]s}]}}`, items)
}

func withoutCommand(session string) string {
	_, output, _ := strings.Cut(session, "\n")
	return output
}
