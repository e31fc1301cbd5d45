package evidence

import (
	"cmp"

	"zlog/internal/input/inventory"
)

// An adviceResult is the result of one check on a row of the policy advisor.
type adviceResult struct {
	check             Check
	problem           string // "identity", "service" or "pair"; "" if the check passed
	identity, service string // whom the result is about; either may be empty
}

// checkAdvice reports the errors in the policy advisor's rows, once for each identity or service at fault.
func (r *Report) checkAdvice() {
	seen := map[adviceResult]bool{}
	for _, row := range r.rowsToCheck() {
		for _, result := range r.checkRow(row) {
			if seen[result] {
				continue
			}
			seen[result] = true
			o := Outcome{
				Check: result.check, Nodes: []string{cmp.Or(row.Identity, row.Service)},
				Cited: []Citation{row.cite()}, Mentions: []string{result.identity, result.service},
			}
			if result.problem != "" {
				o.fail("problem", result.problem, "identity", row.Identity, "service", row.Service)
			}
			r.add(o)
		}
	}
}

// rowsToCheck returns the advisor's rows, starting with the services that nobody can use. It only notes the error of an
// identity that may be unused: nothing else names the identity, and the service works for others in the same role.
func (r *Report) rowsToCheck() []*Advice {
	dialed, hosted := map[string]bool{}, map[string]bool{}
	for _, row := range r.set.advice.Rows {
		dialed[row.Service] = dialed[row.Service] || row.isOkay() && row.Dial
		hosted[row.Service] = hosted[row.Service] || row.isOkay() && row.Bind
	}
	var first, rest []*Advice
	for i := range r.set.advice.Rows {
		row := &r.set.advice.Rows[i]
		failsForAllClients := row.Dial && !dialed[row.Service]
		failsForAllHosts := row.Bind && !hosted[row.Service]
		worksForOthers := !failsForAllClients && !failsForAllHosts
		mayBeUnused := worksForOthers || row.Identity == defaultAdmin
		switch {
		case row.isPair() && !row.serviceHasRouter():
			first = append(first, row)
		case row.hasAccess() && !row.isOkay() && mayBeUnused && !r.isNamed(row):
			r.skip(row.Source, IdentityMayBeUnused, row.Identity)
		default:
			rest = append(rest, row)
		}
	}
	return append(first, rest...)
}

// isNamed reports whether the user or a log names the identity of a row.
func (r *Report) isNamed(row *Advice) bool {
	if isNamedByUser := row.Alone || row.Asked; isNamedByUser {
		return true
	}
	inv := r.logs.Inventory
	return inv != nil && inv.Find(inventory.Tunneler, row.Identity) != nil
}

// checkRow returns the results of the checks that a row decides.
func (r *Report) checkRow(row *Advice) []adviceResult {
	if row.isPair() {
		return append([]adviceResult{row.checkAccess()}, row.checkRouters()...)
	}
	if problem := r.orphanProblem(row); problem != "" {
		return []adviceResult{row.failed(NoAccess, problem)}
	}
	return nil
}

func (a *Advice) checkAccess() adviceResult {
	if a.hasAccess() {
		return a.passed(NoAccess)
	}
	return a.failed(NoAccess, "pair")
}

func (a *Advice) checkRouters() []adviceResult {
	var lacking []adviceResult
	if !a.identityHasRouter() {
		lacking = append(lacking, adviceResult{check: NoCommonRouter, problem: "identity", identity: a.Identity})
	}
	if !a.serviceHasRouter() {
		lacking = append(lacking, adviceResult{check: NoCommonRouter, problem: "service", service: a.Service})
	}
	switch {
	case len(lacking) > 0: // that the two share no router is only a consequence
		return lacking
	case !a.sharesRouter():
		return []adviceResult{a.failed(NoCommonRouter, "pair")}
	case !a.sharesOnlineRouter():
		offline := adviceResult{check: CommonRoutersOffline, problem: "pair", service: a.Service}
		return []adviceResult{a.passed(NoCommonRouter), offline}
	}
	return []adviceResult{a.passed(NoCommonRouter), a.passed(CommonRoutersOffline)}
}

// passed leaves out the service, because --after needs only one passing row of each identity.
func (a *Advice) passed(check Check) adviceResult {
	return adviceResult{check: check, identity: a.Identity}
}

func (a *Advice) failed(check Check, problem string) adviceResult {
	return adviceResult{check: check, problem: problem, identity: a.Identity, service: a.Service}
}

// orphanProblem says whether an identity without services, or a service without identities, is at fault. Every network
// has some, such as administrators and routers, so it returns "" unless the user asked about this one.
func (r *Report) orphanProblem(row *Advice) string {
	switch {
	case !row.Alone:
	case row.Service != "" && r.State.byService[row.Service] == nil:
		return "service"
	case row.Identity != "" && r.State.byIdentity[row.Identity] == nil && r.State.routers[row.Identity] == nil:
		return "identity"
	}
	return ""
}
