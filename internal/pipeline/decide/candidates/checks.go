package candidates

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

// FromChecks returns a candidate for each evidence check that failed. Its failures for other subjects than the first
// are in Others. s holds the logs of all clusters.
func FromChecks(s *finding.Scope, outcomes []evidence.Outcome) []*finding.Candidate {
	var all []*finding.Candidate
	for _, name := range evidence.CheckNames {
		var first *finding.Candidate
		for i := range outcomes {
			o := &outcomes[i]
			switch {
			case !o.Failed || string(o.Check) != name:
			case first != nil && len(first.Others) >= maxSolvedFailures-1:
				first.Others = append(first.Others, &finding.Candidate{Outcome: o})
			case first != nil:
				first.Others = append(first.Others, cmp.Or(fromOutcome(s, o), &finding.Candidate{Outcome: o}))
			default:
				first = fromOutcome(s, o)
			}
		}

		if first != nil {
			first.Lines = explainedLines(s, first)
			all = append(all, first)
		}
	}
	return all
}

// maxSolvedFailures is how many failures of one check get a sentence of their own.
const maxSolvedFailures = 3

// fromOutcome returns the candidate for one failure, or nil if the rule for its check is disabled.
func fromOutcome(s *finding.Scope, o *evidence.Outcome) *finding.Candidate {
	rule := s.Rules.Diagnosis(string(o.Check))
	if rule == nil {
		return nil
	}

	own := finding.NewScope(s.Rules, solve.Input{
		Facts: []*event.Match{o.Fact()}, Nodes: []diagnosis.Node{{Name: o.Nodes[0], Version: o.Version}},
	})
	e := own.EvaluateRule(rule)
	if len(e.Subjects) == 0 {
		return nil
	}

	c := fromRule(own, e)
	c.Kind = finding.Check
	c.Outcome = o
	return c
}

// explainedLines returns the log lines that the rule of a check lists as evidence, and that concern what it examined.
func explainedLines(s *finding.Scope, c *finding.Candidate) []*event.Match {
	var lines []*event.Match
	for _, id := range c.Rule.Evidence {
		for _, m := range s.Of(id) {
			if c.Examined(m) {
				lines = append(lines, m)
			}
		}
	}
	return event.Logged(lines...)
}

// LogsForChecks returns what the evidence checks need to know about the logs, given the candidates in them.
func LogsForChecks(s *finding.Scope, all []*finding.Candidate) evidence.Logs {
	logs := evidence.Logs{Nodes: s.Nodes, Inventory: s.Inventory, Joining: joiningControllers(s, all)}
	logs.DeniedByPosture = servicesDeniedByPosture(s, all)
	if end := (&diagnosis.Result{Sources: s.Sources}).End(); event.HasDate(end) {
		logs.End = end
	}

	for _, m := range s.Matches {
		switch m.Effect {
		case effect.BecameLeader, effect.SeesLeader, effect.Leads:
			logs.HasLeader = true
		case effect.BecameFollower:
			logs.HasLeader = m.Capture(capture.Leader) != ""
		case effect.BecameCandidate, effect.LostLeader, effect.Leaderless, effect.SteppedDown:
			logs.HasLeader = false
		case effect.ReadOnly, effect.ReadWrite:
			logs.Writable = m.Effect == effect.ReadWrite
		}
	}
	return logs
}

// servicesDeniedByPosture returns the services of the failing dials that a failing posture check can explain.
func servicesDeniedByPosture(s *finding.Scope, all []*finding.Candidate) map[string]bool {
	check := s.Rules.Diagnosis(string(evidence.PostureFailing))
	services := map[string]bool{}
	for _, c := range all {
		if check == nil || !slices.Contains(check.Explains, c.ID) {
			continue
		}
		for _, m := range c.Facts() {
			if incident := c.Scope.Dials.Incident(m); incident != nil {
				for _, name := range incident.Services {
					services[name] = true
				}
			}
		}
	}
	return services
}

// joiningControllers returns the controllers that had their own cluster when they were added, or that were never added.
// It reads them from the lines of the unresolved problems that a controller which bootstraps itself can cause.
func joiningControllers(s *finding.Scope, all []*finding.Candidate) []string {
	check := s.Rules.Diagnosis(string(evidence.SelfBootstrap))
	var lines []*event.Match
	for _, c := range all {
		for _, p := range c.Subjects {
			if check == nil || !slices.Contains(check.Explains, c.ID) || p.Recovered() {
				continue
			}
			for _, a := range p.Solutions {
				lines = append(lines, a.Evidence...)
			}
		}
	}

	var dialed, refusing, added, bootstrapped []string
	bootstraps := s.History.Bootstraps()
	for _, m := range event.Logged(lines...) {
		switch address := m.Capture(capture.Address); {
		case m.Effect == effect.RefusedCluster && address != "": // a member dials the controller that it adds
			dialed = append(dialed, address)
		case m.Effect == effect.RefusedCluster:
			refusing = append(refusing, m.Node)
		case m.Effect == effect.MembersChanged && address != "":
			added = []string{m.Capture(capture.Member), address}
		case !slices.Contains(bootstrapped, m.Node) && slices.Contains(bootstraps, m):
			bootstrapped = append(bootstrapped, m.Node)
		}
	}

	if len(dialed) == 0 { // the member's log is missing
		dialed = refusing
	}
	if len(dialed)+len(added) == 0 {
		return bootstrapped[min(1, len(bootstrapped)):]
	}
	return slices.Concat(dialed, added)
}
