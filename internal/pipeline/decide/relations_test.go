package decide

import (
	"strings"
	"testing"

	"zlog/rules"
)

var relationRules = strings.NewReplacer("FAILURE", "title: Failure, category: site, severity: error, finding: true", "RULE", "title: Rule, program: any, kind: fault, severity: error, summary: S, cause: C").Replace(`
operations:
  - {name: log in, failure: cannot log in}
  - {name: call, failure: cannot call, depends-on: [connect]}
signatures:
  - {id: rejected, FAILURE, symptom: true, program: sdk-c, operation: log in, when: [{msg: rejected}]}
  - {id: no-ca, FAILURE, program: controller, operation: log in, when: [{msg: no such CA}], harmless: [{times: 10}]}
  - {id: call-failed, FAILURE, symptom: true, operation: call, when: [{msg: call failed}]}
  - {id: code, FAILURE, symptom: true, when: [{msg: error code}]}
  - {id: crashed, FAILURE, symptom: true, when: [{msg: crashed}]}
  - {id: stalled, title: Stalled, category: site, severity: warning, when: [{msg: stalled}]}
  - {id: flowing, title: Flowing, category: site, severity: info, when: [{msg: flowing}]}
diagnoses:
  - {id: crash, RULE, symptom: true, evidence: [crashed], when: [{confidence: likely, steps: [{see: crashed, at: node}]}]}
  - {id: stall, RULE, retried: {limit: 10m, once: true}, resolved-by: [{see: flowing}], when: [{confidence: likely, steps: [{see: stalled, at: node}]}]}
`)

func TestRelations(t *testing.T) {
	for _, tc := range []episodeCase{
		{"the controller logs why it rejected a client", []string{"rejected 9h", "no-ca@ctrl 9h1s"},
			"no-ca ongoing 9h; rejected ongoing 9h <no-ca"},
		{"the controller's line from another time is routine", []string{"rejected 9h", "no-ca@ctrl 5h"}, "rejected ongoing 9h"},
		{"a symptom of a dependency, and its own symptom", []string{"refused 1h 2h 1m", "call-failed 1h30m30s", "code 1h30m30s"},
			"refused over 1h-2h; call-failed over 1h30m30s-2h <refused; code over 1h30m30s-2h <refused"},
		{"the same symptom later", []string{"refused 1h 2h 1m", "call-failed 9h"}, "call-failed ongoing 9h; refused over 1h-2h"},
		{"the first line of the cause was too brief to count",
			[]string{"refused@r2 1h50m", "code@r2 1h50m", "refused 2h 3h 1m", "code 2h 3h 1m"},
			"refused over 1h50m-3h; code over 1h50m-3h <refused"},
		{"a crash is reported once", []string{"crashed 9h"}, "crash ongoing 9h"},
		{"a rule that recovered within its limit is routine", []string{"stalled 1h", "flowing 1h2m"}, "stall over 1h-1h2m routine"},
		{"a rule that exceeded its limit is a problem", []string{"stalled 1h", "flowing 2h"}, "stall over 1h-2h"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			lines := logLines(t, append(tc.lines, "other 0s", "other 10h")...)
			if got := describeFindings(diagnoseLines(t, lines, nil, rules.File{Name: "b.yaml", Text: relationRules})); got != tc.want {
				t.Errorf("got  %q\nwant %q", got, tc.want)
			}
		})
	}
}
