package cluster

import (
	"time"

	"zlog/internal/base/generic"
)

// A KeepReason is a reason to keep the data of one side.
type KeepReason string

// The reasons.
const (
	ImportedDatabase KeepReason = "imported-database"
	ConnectedRouters KeepReason = "connected-routers"
	OthersUnused     KeepReason = "others-unused"
	MoreMembers      KeepReason = "more-members"
	Older            KeepReason = "older"
	MoreWrites       KeepReason = "more-writes"

	// UnknownOrigin is the doubt that a side may have imported the network's data, although no log shows that.
	UnknownOrigin KeepReason = "unknown-origin"
)

// minAgeDifference is how much older a cluster must be for that to count. The controllers of one rollout are
// initialized minutes apart, in any order.
const minAgeDifference = time.Hour

// A preference says for which reason one side is more likely than another to have the network's data.
type preference struct {
	reason   KeepReason
	outranks func(side, other Side) bool
}

// preferences has the evidence in ranks, strongest first. The first rank that has any evidence decides.
var preferences = [][]preference{
	{
		{ImportedDatabase, func(side, other Side) bool { return !side.Imported.IsZero() && other.Imported.IsZero() }},
		{ConnectedRouters, func(side, other Side) bool { return side.Routers > 0 && other.Routers == 0 }},
	},
	{
		{OthersUnused, func(side, other Side) bool { return other.IsUnused() && !side.IsUnused() }},
	},
	{
		{MoreMembers, func(side, other Side) bool { return other.Members > 0 && side.Members > other.Members }},
		{Older, isOlder},
		{MoreWrites, func(side, other Side) bool { return other.Index > 0 && side.Writes() > 2*other.Writes() }},
	},
}

func isOlder(side, other Side) bool {
	isKnown := !side.Since.IsZero() && !other.Founded.IsZero()
	return isKnown && other.Founded.Sub(side.Since) >= minAgeDifference
}

// A Claim is one piece of evidence that a side has the network's data.
type Claim struct {
	Side       Side
	KeepReason KeepReason
}

// A Choice says which of several separately bootstrapped clusters has the data to keep.
type Choice struct {
	Sides  []Side
	Keep   string  // the name of a side; "" if the logs do not decide
	Claims []Claim // the strongest evidence: for the side to keep, or else for several sides; may be empty
}

// Choose decides which side to keep. It is the only place that does, and who led or ran the command plays no part.
func Choose(sides []Side) Choice {
	choice := Choice{Sides: sides}
	if len(sides) < 2 {
		return choice
	}

	for rank, evidence := range preferences {
		choice.Claims = claimsOf(sides, evidence)
		if rank == 0 && len(choice.Claims) == 0 {
			choice.Claims = sharedClaims(sides)
		}
		if len(choice.Claims) > 0 {
			break
		}
	}
	if len(choice.Claims) == 0 {
		return choice
	}

	first := choice.Claims[0]
	isUnanimous := generic.Every(choice.Claims, func(c Claim) bool { return c.Side.Name == first.Side.Name })
	switch doubts := unknownOrigins(sides, first.Side); {
	case !isUnanimous:
	case first.Side.IsUnused():
		choice.Claims = nil
	case len(doubts) > 0:
		choice.Claims = append(choice.Claims, doubts...)
	default:
		choice.Keep = first.Side.Name
	}
	return choice
}

// claimsOf returns the claims of the sides that outrank all others for one of some reasons.
func claimsOf(sides []Side, evidence []preference) (claims []Claim) {
	for _, p := range evidence {
		for _, side := range sides {
			outranked := func(other Side) bool { return other.Name == side.Name || p.outranks(side, other) }
			if generic.Every(sides, outranked) {
				claims = append(claims, Claim{side, p.reason})
			}
		}
	}
	return claims
}

// sharedClaims returns the strong evidence that several sides have alike. Weaker evidence must not settle that.
func sharedClaims(sides []Side) (claims []Claim) {
	for _, side := range sides {
		switch {
		case side.Routers > 0:
			claims = append(claims, Claim{side, ConnectedRouters})
		case !side.Imported.IsZero():
			claims = append(claims, Claim{side, ImportedDatabase})
		}
	}
	return claims
}

// unknownOrigins returns a claim for each side but the kept one whose origin the logs do not show. A controller that
// was just migrated has one member, no routers and few Raft entries, although it has all the data. An unseen import on
// the kept side would only confirm the choice.
func unknownOrigins(sides []Side, kept Side) (claims []Claim) {
	for _, side := range sides {
		if side.Name != kept.Name && !side.HasKnownOrigin() {
			claims = append(claims, Claim{side, UnknownOrigin})
		}
	}
	return claims
}
