// Package preflight decides whether a controller can safely join a cluster. It combines what the logs show with what
// the configurations, certificates and member lists show, and takes its advice from pack/evidence/preflight.yaml.
package preflight

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/decide"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules"
)

// order lists the checks as they are reported.
var order = []diagnosis.CheckName{
	diagnosis.CheckUninitialized, diagnosis.CheckNoBootstrap, diagnosis.CheckConfig, diagnosis.CheckUniqueID,
	diagnosis.CheckUniqueName, diagnosis.CheckClusterID, diagnosis.CheckVersion, diagnosis.CheckReachable,
	diagnosis.CheckCertificates, diagnosis.CheckSANs, diagnosis.CheckClusterHealth, diagnosis.CheckLogs,
}

// Run checks whether the controller with the given name, ID or address can safely join the cluster. If name is "", it
// checks the controller that the input shows to be waiting to join, if there is one.
func Run(o *analysis.Outcome, name string) (*diagnosis.Preflight, error) {
	result := &diagnosis.Preflight{CheckedAt: o.Result.CheckedAt}
	for _, source := range o.Result.Sources {
		if source.Error != "" {
			result.Notices = append(result.Notices, source.Error)
		}
		if source.Notice != "" {
			result.Notices = append(result.Notices, source.Name+": "+source.Notice)
		}
	}

	joiner := findJoiner(o, name)
	switch {
	case joiner != nil:
		result.Joiner = joiner.Name
		result.Checks = checkJoiner(o, joiner)
	case name != "":
		return nil, fmt.Errorf("--joiner %s: no such node; the input has %s", name,
			cmp.Or(diagnosis.Unmarked(textutil.And(controllers(o))), "no controller"))
	default:
		result.Checks = []diagnosis.Check{checkWithoutJoiner(o)}
	}

	for i := range result.Checks {
		addSteps(&result.Checks[i], o, joiner)
	}
	return result, nil
}

func findJoiner(o *analysis.Outcome, name string) *evidence.Node {
	if name == "" {
		name, _ = (logChecker{o.Views}).check("")
		if name == "" {
			return o.Evidence.JoiningController()
		}
	}

	candidates := o.Evidence.Controllers()
	for _, logged := range o.Result.Nodes {
		candidates = append(candidates, evidence.NodeFromLog(logged))
	}

	// Two controllers can share an ID, so a name takes precedence.
	i := slices.IndexFunc(candidates, func(n *evidence.Node) bool { return n.Name == name })
	if i < 0 {
		i = slices.IndexFunc(candidates, func(n *evidence.Node) bool { return n.HasNameOrAddress(name) })
	}
	if i < 0 {
		return nil
	}
	return candidates[i]
}

func controllers(o *analysis.Outcome) []string {
	names := (logChecker{o.Views}).controllers()
	for _, n := range o.Evidence.Controllers() {
		names = append(names, n.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// checkJoiner returns the results of each preflight check for the joining controller. Each check is run on both the
// logs and the evidence files; a problem takes precedence over a pass, and a pass over an unknown result.
func checkJoiner(o *analysis.Outcome, joiner *evidence.Node) []diagnosis.Check {
	_, fromLogs := (logChecker{o.Views}).check(joiner.Name)
	var fromFiles []diagnosis.Check
	for _, c := range o.Evidence.CheckJoin(joiner) {
		if c.Failure != nil {
			if d := decide.FailedCheck(o.Rules, c.Failure); d != nil {
				c.Label = d.Summary
				c.Steps = d.Remediation
			}
		}
		fromFiles = append(fromFiles, c.Check)
	}

	var checks []diagnosis.Check
	for _, name := range order {
		files := filterChecksByName(fromFiles, name)
		logs := filterChecksByName(fromLogs, name)
		if statePrecedence(logs) > statePrecedence(files) || statePrecedence(logs) == statePrecedence(files) &&
			joiner.Source == "" {
			files = logs
		}

		// The steps after the first repair a controller that has already bootstrapped.
		if name == diagnosis.CheckNoBootstrap && len(files) == 1 && checks[0].State == diagnosis.CheckOK {
			files[0].Steps = files[0].Steps[:min(1, len(files[0].Steps))]
		}
		checks = append(checks, files...)
	}
	return checks
}

func filterChecksByName(checks []diagnosis.Check, name diagnosis.CheckName) []diagnosis.Check {
	return slices.DeleteFunc(slices.Clone(checks), func(c diagnosis.Check) bool { return c.Name != name })
}

func statePrecedence(checks []diagnosis.Check) int {
	if len(checks) == 0 {
		return -1
	}
	return slices.Index([]string{diagnosis.CheckUnknown, diagnosis.CheckOK, diagnosis.CheckProblem}, checks[0].State)
}

// checkWithoutJoiner warns if several controllers are bootstrapped, since none of them can join another. Otherwise it
// asks which controller is meant.
func checkWithoutJoiner(o *analysis.Outcome) diagnosis.Check {
	bootstrapped := o.Evidence.ClusterLeaderCitations()
	if len(bootstrapped) < 2 {
		bootstrapped = nil
		for _, m := range o.History.Bootstraps() {
			at := evidence.Position{Source: m.Source, Line: m.Line}
			bootstrapped = append(bootstrapped, evidence.Citation{Position: at, Node: m.Node})
		}
	}

	c := diagnosis.CheckJoiner
	if len(bootstrapped) > 1 {
		var names []string
		for _, b := range bootstrapped {
			names = append(names, b.Node)
		}
		check := c.Problem("preflight-keep-data", "%s have each bootstrapped their own cluster. "+
			"Raft cannot merge them, so adding one to another is rejected or corrupts their data.", textutil.And(names))
		check.Source, check.Line = bootstrapped[1].Source, bootstrapped[1].Line
		return check
	}

	if names := controllers(o); len(names) > 0 {
		return c.Unknown("preflight-name-joiner", "The input does not show a controller that is waiting to join. "+
			"It has %s.", textutil.And(names))
	}
	return c.Unknown("preflight-provide-files", "The input has no controller log or configuration.")
}

// addSteps fills in a check's steps from its recipe, and adapts them to the installation.
func addSteps(c *diagnosis.Check, o *analysis.Outcome, joiner *evidence.Node) {
	set := o.Rules
	values := map[string]string{}
	if joiner != nil {
		values["node"] = joiner.Name
		if !strings.Contains(joiner.Advertise.Value, "$") {
			values["address"] = joiner.Advertise.Value
		}
	}

	if recipe := set.Recipe(c.Recipe); recipe != nil {
		c.Steps = set.Steps(recipe.Steps.Get(), func(name string) string { return values[name] }, rules.LineContext{})
	}
	c.Steps = plan.ForCluster(set, c.Steps, o.Result.Nodes, values["node"], o.Installations())

	var text []string
	for _, step := range c.Steps {
		text = append(text, step.Instruction())
		if step.Command != "" {
			text = append(text, "Run: "+step.Command)
		}
		text = append(text, step.Notes()...)
	}
	c.Remedy = strings.Join(text, "\n")
}
