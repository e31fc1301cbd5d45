package evidence

import "cmp"

// checkAdvice reports the errors in the policy advisor's rows, once for each identity or service at fault.
func (r *Report) checkAdvice() {
	type subject struct {
		check             Check
		failed            bool
		identity, service string
	}
	seen := map[subject]bool{}
	add := func(check Check, row *Advice, problem, identity, service string) {
		if problem == "" { // --after needs only one row that passes
			identity, service = row.Identity, ""
		}
		key := subject{check, problem != "", identity, service}
		if seen[key] {
			return
		}
		seen[key] = true
		o := Outcome{Check: check, Nodes: []string{cmp.Or(row.Identity, row.Service)}, Cited: []Citation{row.cite()},
			Mentions: []string{identity, service}}
		if problem != "" {
			o.fail("problem", problem, "identity", row.Identity, "service", row.Service)
		}
		r.add(o)
	}
	for i := range r.set.advice.Rows {
		row := &r.set.advice.Rows[i]
		if !row.isPair() {
			if problem := r.orphanProblem(row); problem != "" {
				add(NoAccess, row, problem, row.Identity, row.Service)
			}
			continue
		}
		if !row.Dial && !row.Bind {
			add(NoAccess, row, "pair", row.Identity, row.Service)
		} else {
			add(NoAccess, row, "", "", "")
		}
		if row.IdentityRouters == 0 {
			add(NoCommonRouter, row, "identity", row.Identity, "")
		}
		if row.ServiceRouters == 0 {
			add(NoCommonRouter, row, "service", "", row.Service)
		}
		switch {
		case row.IdentityRouters == 0 || row.ServiceRouters == 0:
		case row.CommonRouters == 0:
			add(NoCommonRouter, row, "pair", row.Identity, row.Service)
		case row.OnlineRouters == 0:
			add(NoCommonRouter, row, "", "", "")
			add(CommonRoutersOffline, row, "pair", "", row.Service)
		default:
			add(NoCommonRouter, row, "", "", "")
			add(CommonRoutersOffline, row, "", "", "")
		}
	}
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
