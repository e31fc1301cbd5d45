package settle

import (
	"slices"

	"zlog/internal/base/logic"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
)

const hostedFault, partlyHostedFault = "terminator-listed-now", "terminator-still-missing"

// recoveries ask whether the output shows the very thing that the failing lines miss. The symptoms of each fault are
// the rules about that thing, and its text tells the user to retry.
var recoveries = []listTest{
	{fault: "router-available-now", ask: ofPair((*evidence.LiveNetwork).ShareOnlineRouter)},
	{fault: "access-granted-now", ask: (*causeQuery).hasAccess},
	{fault: hostedFault, ask: (*causeQuery).hasUsableTerminator},
	{fault: "port-allowed-now", ask: (*causeQuery).allowsRejectedPorts},
}

// findRecovery returns what the output shows to have changed since the failures, or nil.
func (q *causeQuery) findRecovery() *finding.Settlement {
	for _, t := range recoveries {
		if !isSymptomOfFault(q.c, t.fault) {
			continue
		}

		passes := func(service string) bool { return t.ask(q, service).Truth == logic.Yes }
		switch result := q.run(t); {
		case result == nil:
		case !result.Confirmed:
			result.Confirmed = true // the test passed, which is what this fault states
			return result
		case t.fault == hostedFault && slices.ContainsFunc(q.services, passes):
			result.Fault = partlyHostedFault // the finding's own headline may name a service that is hosted now
			return result
		}
	}
	return nil
}

// hasUsableTerminator does not count a terminator that has an instance ID, or whose router is listed as offline.
func (q *causeQuery) hasUsableTerminator(service string) reply {
	a := q.state.HasTerminator(service)
	for _, t := range q.state.Terminators(service) {
		if t.Instance != nil && *t.Instance == "" && q.state.RouterOnline(t.RouterName).Truth != logic.No {
			return reply{Answer: a}
		}
	}

	if a.Truth == logic.Yes {
		a.Truth = logic.No
	}
	return reply{Answer: a}
}
