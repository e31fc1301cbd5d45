package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

var literalHeading = regexp.MustCompile(`the logged error instead|another cause of the disconnects`)

// splitLiteralBranch takes out of a plan the steps to follow if a test refutes its inference. It fails unless that test
// precedes every repair, and the branch has a condition of its own and a way past the other repairs.
func splitLiteralBranch(t *testing.T, plan []diagnosis.Step) (rest, literal []diagnosis.Step) {
	t.Helper()
	branch := slices.IndexFunc(plan, func(st diagnosis.Step) bool { return literalHeading.MatchString(st.Do) })
	if branch < 0 {
		return plan, nil
	}

	end := branch + 1
	for end < len(plan) && strings.HasPrefix(plan[end].Number, plan[branch].Number+".") {
		end++
	}

	heading := plan[branch]
	if plan[0].Purpose != diagnosis.ToCheck || plan[0].Expect == "" {
		t.Errorf("the plan begins with %q instead of a test", plan[0].Do)
	}
	if heading.Case == "" || heading.Case == diagnosis.Otherwise || heading.Next == "" || end == branch+1 {
		t.Errorf("step %s has the case %q, %d parts, and continues with %q", heading.Number, heading.Case, end-branch-1, heading.Next)
	}
	return slices.Concat(plan[:branch], plan[end:]), plan[branch+1 : end]
}

func TestInference_NearMisses(t *testing.T) {
	t.Parallel()
	const plain, proxy = "router-cannot-reach-controller", "answer\\w+ in place of"
	const loopbackRefused = "dial_tcp_127.0.0.1:6262:_connect:_connection_refused"

	checkConnectionCases(t, map[string]connectionCase{
		"a controller starts slowly behind a load balancer": {
			logs: map[string][]string{
				"er1": {"08:00 router-starts er1", "09:00 control-lost ctrl1", "09:00:01..09:08/10s control-error ctrl1 EOF"},
				"ctrl1": {"07:59 starts-standalone ctrl1", "08:00..08:59 controller-runs", "09:00 router-disconnected er1",
					"09:00:01 controller-stops", "09:00:10 starts-standalone ctrl1"},
			},
			fault: plain, omits: proxy,
		},
		"a router fails with a controller whose log is missing": {
			logs: map[string][]string{
				"hub": {"07:59 starts-standalone hub", "08:00..09:30 controller-runs"},
				"er1": {"09:00 router-boots er1 v1.6.8", "09:00:01..09:30/13s router-dials other.test " + otherCAError},
			},
			fault: plain, omits: proxy,
		},
		"another network is set up after a controller stopped": {
			logs: map[string][]string{
				"er1":     cutOffRouter("09:00:01..09:30/13s control-error ctrl1 " + refusedError),
				"ctrl1":   {"07:59 starts-standalone ctrl1", "08:00..08:59 controller-runs", "09:00 controller-stops"},
				"staging": {"09:05 uses-root-ca", "09:05:01 starts-without-database staging"},
			},
			fault: "process-stopped",
		},
		"a joining member has a copy of the root CA": {
			logs: map[string][]string{
				"er1": cutOffRouter("09:01:05..09:30/13s control-error ctrl1 EOF"),
				"ctrl1": {"09:01 uses-root-ca", "09:01:01 starts-empty ctrl1", "09:01:03..09:30/30s awaits-admin ctrl1",
					"09:01:05..09:30/13s router-is-unknown er1"},
			},
			fault: "migration-without-database", says: "cluster add", omits: "another CA",
		},
		"a firewall drops a restarted router's packets": {
			logs: map[string][]string{
				"er1": {"09:00 router-boots er1 v1.6.8", "09:00 router-loads-endpoints /var/lib/ziti-router",
					"09:00:01..09:30/10s router-dials ctrl1.test " + timeoutError},
				"ctrl1": runningController(),
			},
			fault: "port-blocked", omits: "endpoints.yml",
		},
		"a router is recreated every hour, so its log begins after the last cut": {
			logs: map[string][]string{
				"er1": {"14:00:02 router-starts er1", "14:01..14:20 router-runs"},
				"ctrl1": {"07:00 starts-standalone ctrl1", "08:00..14:20/5m controller-runs",
					"09:00..14:00/1h router-disconnected er1", "08:00:02..14:01/1h router-accepted er1"},
			},
		},
		"an earlier process of a container reached its loopback address": {
			logs: map[string][]string{"er1": {
				"08:00 router-boots er1 v1.6.8", "08:00:01 router-reaches localhost", "08:59 router-stops",
				"09:00 router-boots er1 v1.6.8", "09:00 router-loads-endpoints /ziti-router",
				"09:01..09:30/10s router-dials localhost " + loopbackRefused,
			}},
			fault: plain, omits: "container itself",
		},
	})
}

func TestInference_LossExplainsNoLaterRouter(t *testing.T) {
	t.Parallel()
	for router, isExplained := range map[string]bool{"er1": true, "er9": false} {
		r := diagnoseEntries(t, map[string][]string{"ctrl1": {
			"05:00 starts-alone ctrl1", "05:01 router-accepted er1", "05:10..08:50/10m controller-runs", "09:00 controller-stops",
			"09:01 starts-empty ctrl1", "09:02 bootstraps", "09:10..15:30/10m controller-runs",
			"15:00..15:30/30s router-is-unknown " + router,
		}})
		standsAlone := func(d diagnosis.Diagnosis) bool { return d.ID == "router-unknown" && d.ExplainedBy == "" }
		if slices.ContainsFunc(r.Diagnoses, standsAlone) == isExplained {
			t.Errorf("%s: got %s", router, strings.Join(listFindings(r), ", "))
		}
	}
}
