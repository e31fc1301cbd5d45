package describe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
)

// describeSides returns what decides the repair of separately bootstrapped clusters: which has the data to keep, who
// must be reset, and which has no leader. It returns "" once the finding is resolved.
func describeSides(c *finding.Linked) string {
	choice := c.Choice()
	if len(choice.Sides) == 0 || c.Status() == diagnosis.Resolved {
		return ""
	}

	sentences := []string{explainChoice(choice)}
	if others := discardedSides(c); len(others) > 1 {
		sentences = append(sentences, listNames(others)+" must be reset.")
	} else if len(choice.Sides) > 2 {
		sentences = append(sentences, fmt.Sprintf("In all, %d clusters were bootstrapped, and only one can be kept.",
			len(choice.Sides)))
	}
	sentences = append(sentences, describeRemovals(c, choice.Sides[1:]))
	for _, side := range choice.Sides {
		sentences = append(sentences, describeLeaderless(c, side.Name))
	}
	return strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
}

// explainChoice says whose data the steps keep and why, or else why the reader must choose.
func explainChoice(choice cluster.Choice) string {
	var reasons []string
	for _, claim := range choice.Claims {
		subject := claim.Side.Name
		if choice.Keep != "" {
			subject = "it"
		}
		reasons = append(reasons, stateClaim(claim, subject, choice.Sides))
	}

	switch {
	case len(choice.Sides) < 2, choice.Keep != "" && len(reasons) == 0:
		return ""
	case choice.Keep != "":
		return fmt.Sprintf("The steps keep %s, because %s.", dataOf(choice.Keep), textutil.And(reasons))
	case len(reasons) > 0:
		return fmt.Sprintf("The logs do not settle whose data to keep: %s.", textutil.And(reasons))
	}
	return "The logs do not show whose data to keep."
}

// stateClaim words one piece of evidence as a clause. subject is the name of its side, or a pronoun.
func stateClaim(claim cluster.Claim, subject string, sides []cluster.Side) string {
	side := claim.Side
	others := generic.Filter(sides, func(other cluster.Side) bool { return other.Name != side.Name })

	var names, indexes []string
	for _, other := range others {
		names = append(names, other.Name)
		indexes = append(indexes, textutil.Thousands(other.Index))
	}

	switch claim.KeepReason {
	case cluster.ImportedDatabase:
		return subject + " imported a database"
	case cluster.ConnectedRouters:
		return fmt.Sprintf("%s served %s", subject, textutil.Count(side.Routers, "router", "routers"))
	case cluster.OthersUnused:
		return listNames(names) + textutil.Plural(len(names), " was", " were") + " new and nearly empty"
	case cluster.MoreMembers:
		return fmt.Sprintf("%s was in a cluster of %d", subject, side.Members)
	case cluster.UnknownOrigin:
		return "the origin of " + dataOf(subject) + " is unknown"
	case cluster.Older:
		return subject + " is older"
	default:
		return fmt.Sprintf("%s had more writes (Raft index %s, against %s)",
			subject, textutil.Thousands(side.Index), textutil.And(indexes))
	}
}

// dataOf names the data of a controller, for which an address stands if it has no log.
func dataOf(name string) string {
	if strings.Contains(name, ":") {
		return "the data of the controller at " + name
	}
	return diagnosis.Bare(name) + "'s data"
}

// describeRemovals says which of some sides were removed from the cluster after c began.
func describeRemovals(c *finding.Linked, sides []cluster.Side) string {
	var removed []string
	for _, side := range sides {
		if removal := c.Scope.History.Removal(side.Name); removal != nil && removal.At.After(c.From.Time) {
			removed = append(removed, side.Name)
		}
	}

	if len(removed) == 0 {
		return ""
	}
	return fmt.Sprintf("Removing %s did not repair %s data.",
		listNames(removed), textutil.Plural(len(removed), "its", "their"))
}

// describeLeaderless says since when a controller has had no leader, if it has none.
func describeLeaderless(c *finding.Linked, name string) string {
	since := c.Scope.History.LeaderlessSince(name)
	switch {
	case since.IsZero():
		return ""
	case since.Sub(c.From.Time).Abs() <= event.Nearby:
		return name + " has had no leader since the join, and accepts no writes."
	}
	return fmt.Sprintf("%s has had no leader since %s, and accepts no writes.", name, since.UTC().Format(time.RFC3339))
}

// discardedSides returns the controllers that stand for the clusters whose data is not kept. It returns nil if the logs
// do not decide.
func discardedSides(c *finding.Linked) (names []string) {
	choice := c.Choice()
	for _, side := range choice.Sides {
		if choice.Keep != "" && side.Name != choice.Keep {
			names = append(names, side.Name)
		}
	}
	return names
}

// firstDiscarded returns the first of discardedSides, or "".
func firstDiscarded(c *finding.Linked) string {
	if names := discardedSides(c); len(names) > 0 {
		return names[0]
	}
	return ""
}

// keptSide returns the controller whose data is kept. With isFirst, it does so only if that is the first of the rule's
// sides, and without it only if that is another.
func keptSide(isFirst bool) func(*finding.Linked) string {
	return func(c *finding.Linked) string {
		choice := c.Choice()
		position := slices.IndexFunc(choice.Sides, func(side cluster.Side) bool { return side.Name == choice.Keep })
		if (position == 0) != isFirst {
			return ""
		}
		return choice.Keep
	}
}
