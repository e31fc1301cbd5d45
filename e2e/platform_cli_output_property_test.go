package e2e

import (
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

var routerVariable = regexp.MustCompile(`"\$\{MY_ROUTER:\?[^}]*}"`)

// dropRows removes rows as grep does, and shows that in the advisor's command line or removes that line. Nothing else
// could reveal that one of the advisor's rows is missing, whereas a table has its total.
func dropRows(random *rand.Rand, output string) (kept string) {
	for line := range strings.Lines(output) {
		isRow := strings.HasPrefix(line, "│") || strings.Contains(line, "Common Routers")
		if !isRow && !strings.Contains(line, "$ ziti") || random.IntN(3) > 0 {
			kept += strings.Replace(line, " -q\n", " -q | grep -v x\n", 1)
		}
	}
	return kept
}

func cutOutput(random *rand.Rand, output string) string {
	at := random.IntN(len(output) + 1)
	if random.IntN(3) == 0 {
		return output[at:]
	}
	return output[:at]
}

// addStrangers adds faults of identities, services and ports that no log names.
func addStrangers(random *rand.Rand, output string) string {
	output = strings.Replace(output, `"portRanges": [`, `"portRanges": [{"low": 1, "high": 65535},`, 1)
	for _, service := range []string{"wiki", "orders-db", "billing-api", "gitlab", "stranger-app"} {
		access := []string{"Dial: N Bind: N", "Dial: Y Bind: N"}[random.IntN(2)]
		other := "$ ziti edge policy-advisor identities stranger " + service + " -q\n" +
			adviceRow("stranger", random.IntN(2), service, 2, 0, 0, access) + terminatorTable("stranger-app", "stranger")
		output = []string{other + "$\n" + output, output + "\n...\n" + other}[random.IntN(2)]
	}
	return output
}

// withRouterNamed returns the steps of d with its own node as the router. A file's name stays out of commands until a
// row confirms it, which even a damaged table can do.
func withRouterNamed(d diagnosis.Diagnosis) []diagnosis.Step {
	if len(d.Nodes) != 1 {
		return nil
	}
	steps := slices.Clone(d.Remediation)
	for i := range steps {
		steps[i].Command = routerVariable.ReplaceAllLiteralString(steps[i].Command, d.Nodes[0])
	}
	return steps
}

// Damaged output may leave the cause open. It never confirms another one, and never yields another repair.
func TestChecks_DamagedOutputNeverChangesTheCause(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	damages := []func(*rand.Rand, string) string{dropRows, cutOutput, addStrangers}
	for seed, c := range suggestedChecks {
		dir := filepath.Join("testdata", "checks", c.name)
		logs, output := c.logs, readText(t, filepath.Join(dir, "output.txt"))
		if logs == nil {
			logs = zlogtest.LogsIn(t, dir)
		}
		open := zlogtest.Diagnose(t, "", logs...).Diagnoses[0]
		incident := func(output string) diagnosis.Diagnosis {
			all := zlogtest.Diagnose(t, output, append(slices.Clone(logs), "-")...).Diagnoses
			i := slices.IndexFunc(all, func(d diagnosis.Diagnosis) bool { return d.ID == open.ID })
			if i < 0 {
				t.Fatalf("%s: the incident is lost with\n%s", c.name, output)
			}
			return all[i]
		}
		settled, random := incident(output), rand.New(rand.NewPCG(1, uint64(seed)))
		known := slices.Concat(open.Remediation, withRouterNamed(open), settled.Remediation)
		for round := range 21 {
			damaged, combination := output, 1+round%7
			for i, damage := range damages {
				if combination&(1<<i) != 0 {
					damaged = damage(random, damaged)
				}
			}
			d := incident(damaged)
			if d.Headline != open.Headline && d.Headline != settled.Headline {
				t.Errorf("%s: %q from\n%s", c.name, d.Headline, damaged)
			}
			for _, step := range d.Remediation {
				isSame := func(s diagnosis.Step) bool { return s.Command == step.Command && (s.Command != "" || s.Do == step.Do) }
				if step.Purpose == diagnosis.ToRepair && !slices.ContainsFunc(known, isSame) {
					t.Errorf("%s: the new repair %+v from\n%s", c.name, step, damaged)
				}
			}
		}
	}
}
