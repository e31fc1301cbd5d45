package evidence

import (
	"slices"

	"zlog/internal/base/logic"
)

// Failure returns the first failed outcome of a check, or nil.
func (r *Report) Failure(check Check) *Outcome {
	if i := slices.IndexFunc(r.Outcomes, func(o Outcome) bool { return o.Check == check && o.Failed }); i >= 0 {
		return &r.Outcomes[i]
	}
	return nil
}

// Recovery returns the line that shows that an earlier failure of a check on the given nodes has been fixed. It returns
// nil if the check still fails, or if the files about those nodes were not provided.
func (r *Report) Recovery(check Check, nodes []string) *Citation {
	if r.Failure(check) != nil {
		return nil
	}

	var first *Citation
	for _, name := range nodes {
		cited := r.citeRecovery(check, name, nodes)
		if cited == nil && check != Untrusted { // an untrusted chain's nodes include those that reject it
			return nil
		}
		if first == nil {
			first = cited
		}
	}
	return first
}

func (r *Report) citeRecovery(check Check, name string, nodes []string) *Citation {
	switch check {
	case OfflineRouters:
		return r.citeRouterRecovery(name)
	case AllRoutersOffline:
		if a := r.State.AnyRouterOnline(); a.Truth == logic.Yes {
			return &a.Cited[0]
		}
	case NoTerminatorListed:
		if a := r.State.HasTerminator(name); a.Truth == logic.Yes {
			return &a.Cited[0]
		}
	case InvalidTerminator:
		isOpen := func(v Validation) bool { return v.State != "Valid" && !v.Fixed }
		l := r.State.whole(validationEntity)
		if l != nil && l.isUnfiltered() && !slices.ContainsFunc(r.set.validations.Rows, isOpen) {
			return new(l.cite())
		}
	case SeparateClusters, NoLeader, MixedVersions, VoterDisconnected:
		return r.citeMemberRecovery(check, name, nodes)
	}

	if i := slices.IndexFunc(r.Nodes, func(n *Node) bool { return n.Name == name }); i >= 0 {
		switch n := r.Nodes[i]; {
		case check == DuplicateID && n.ID != "":
			return new(n.citeID())
		case check == SelfBootstrap: // it has an outcome only while the controller is joining
			if o, known := n.selfBootstrapOutcome(); known && !o.Failed {
				return &o.Cited[0]
			}
		case (check == Expired || check == NotYetValid) &&
			slices.Contains(r.Skipped, Skip{n.Source, CertificatesMissing}):
			return nil // the certificate that failed may be the one that is missing
		}
	}

	for _, o := range r.Outcomes {
		if o.Check == check && o.Nodes[0] == name {
			return &o.Cited[0]
		}
	}
	return nil
}

// citeRouterRecovery cites a router that is online again, or whose services all have another terminator.
func (r *Report) citeRouterRecovery(name string) *Citation {
	complete := len(r.set.terminators.Rows) > 0 && r.State.whole(terminatorEntity) != nil &&
		r.set.partialListing(routerEntity) == nil
	for _, router := range r.set.routers.Rows {
		if router.Name == name && (router.Online || complete) {
			return new(router.cite())
		}
	}
	return nil
}

// citeMemberRecovery cites the row of a member in a list that has a leader and no longer shows the failure.
func (r *Report) citeMemberRecovery(check Check, name string, nodes []string) *Citation {
	for _, list := range r.set.memberLists {
		connected := func(name string) *Member {
			return list.find(func(m Member) bool { return m.Connected && r.memberName(m) == name })
		}
		isOutside := func(name string) bool {
			m := connected(name)
			return m == nil || !m.Voter
		}

		switch row := connected(name); {
		case list.leader() == nil:
		case check == NoLeader && list.find(func(m Member) bool { return r.memberName(m) == name }) != nil:
			return new(r.citeMember(list, *list.leader()))
		case row != nil && (check != SeparateClusters || !slices.ContainsFunc(nodes, isOutside)):
			return new(r.citeMember(list, *row))
		}
	}
	return nil
}
