package compare

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/status"
)

// findClaims returns the claims that the incident left open, with the current names of their nodes. They include the
// damage that its consequences did, which outlasts it.
func (in *incident) findClaims() []diagnosis.Claim {
	claims := in.claimsOf(in.was)
	for i := range in.earlier.Diagnoses {
		if d := &in.earlier.Diagnoses[i]; len(claims) > 0 && isOpen(d) && d.IsExplainedBy(in.was) {
			claims = append(claims, generic.Filter(in.claimsOf(d), diagnosis.Claim.IsAboutData)...)
		}
	}

	for i := range claims {
		claims[i].Nodes = generic.Map(claims[i].Nodes, func(n string) string { return cmp.Or(in.nodeNames[n], n) })
		claims[i].Dialer = cmp.Or(in.nodeNames[claims[i].Dialer], claims[i].Dialer)
	}
	return claims
}

// claimsOf returns the open claims of an earlier finding, with what the reports of earlier releases did not save.
func (in *incident) claimsOf(d *diagnosis.Diagnosis) []diagnosis.Claim {
	var kind diagnosis.ClaimKind
	if rule := in.rules.Diagnosis(d.ID); rule != nil {
		kind = rule.Claim
	} else if sig := in.rules.Signature(d.ID); sig != nil {
		kind = sig.Claim
	}

	claims := slices.Clone(d.Claims)
	if len(claims) == 0 {
		claims = in.inferClaims(d, kind)
	}

	rejectsClusterID := func(e diagnosis.Evidence) bool {
		sig := in.rules.Signature(e.Signature)
		return sig != nil && sig.Effect == effect.RefusedCluster
	}
	for i := range claims {
		switch claim := &claims[i]; {
		case kind == diagnosis.MissingEntries:
			claim.Kind = kind
		case kind == diagnosis.Unreachable && len(d.Nodes) > 0:
			claim.Kind = kind
			claim.Dialer = cmp.Or(claim.Dialer, d.Nodes[0])
		case kind == diagnosis.SeparateData && slices.ContainsFunc(d.Evidence, rejectsClusterID):
			claim.ClusterID = cmp.Or(claim.ClusterID, diagnosis.UnknownClusterID)
		}
	}
	return claims
}

// inferClaims returns the claims of a finding that was saved without them, from its nodes and its rule's kind of claim.
func (in *incident) inferClaims(d *diagnosis.Diagnosis, kind diagnosis.ClaimKind) (claims []diagnosis.Claim) {
	switch {
	case kind == diagnosis.Unreachable: // its nodes are the dialers
		for _, name := range in.current.History.MemberNames() {
			if in.mentions(name) && !slices.Contains(d.Nodes, name) {
				claims = append(claims, diagnosis.Claim{Kind: kind, Nodes: []string{name}})
			}
		}
		return claims
	case kind == "", kind.IsSeenByPeers(): // its nodes may be those that only saw the fault
		return nil
	case kind == diagnosis.SeparateData:
		sides := slices.Clone(d.Nodes)
		if len(sides) < 2 {
			sides = append(sides, generic.Filter(in.current.History.MemberNames(), in.mentions)...)
		}
		return []diagnosis.Claim{{Kind: kind, Nodes: sides}}
	}

	for i := range in.earlier.Nodes {
		n := &in.earlier.Nodes[i]
		if slices.Contains(d.Nodes, n.Name) && kind.Fits(n.Kind) {
			claims = append(claims, diagnosis.Claim{Kind: kind, Nodes: []string{n.Name}})
		}
	}
	return claims
}

// hasLastingClaim reports whether only a refutation can end the incident.
func (in *incident) hasLastingClaim() bool {
	isLasting := func(claim diagnosis.Claim) bool { return status.IsLasting(in.current.History, claim) }
	return slices.ContainsFunc(in.claims, isLasting)
}

// refutation returns the evidence that ended the last of the incident's claims, or nil if one holds or there is none.
func (in *incident) refutation() (last *status.Refutation) {
	for _, claim := range in.claims {
		r := status.Refute(in.current.History, claim, in.lastShownAt())
		if r == nil || r.IsRetirement && in.mayStillRun(r.Node) {
			return nil
		}
		if last == nil || r.At.After(last.At) {
			last = r
		}
	}
	return last
}

// mayStillRun reports whether a controller was running at the end of the earlier logs, and its log is missing now.
func (in *incident) mayStillRun(name string) bool {
	return slices.ContainsFunc(in.earlier.Nodes, func(n diagnosis.Node) bool {
		return n.Name == name && in.nodeNames[name] == "" && n.State == diagnosis.MemberRunning
	})
}

// awaitedEvidence describes the line that would end the first claim that holds, or returns "".
func (in *incident) awaitedEvidence() string {
	for _, claim := range in.claims {
		if status.Refute(in.current.History, claim, in.lastShownAt()) == nil {
			return status.Awaited(claim)
		}
	}
	return ""
}
