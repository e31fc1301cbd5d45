package cluster_test

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/model/cluster"
)

func TestChoose_RanksEvidence(t *testing.T) {
	now := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	yesterday := now.Add(-24 * time.Hour)

	// side returns a cluster of one that was bootstrapped just now, with some edits.
	side := func(name string, edits ...func(*cluster.Side)) cluster.Side {
		s := cluster.Side{Name: name, Members: 1, Founded: now, Since: now, Index: 10, BeganEmpty: true}
		for _, edit := range edits {
			edit(&s)
		}
		return s
	}
	imported := func(s *cluster.Side) { s.Imported, s.Index = now, 3 }
	routers := func(s *cluster.Side) { s.Routers = 2 }
	members := func(s *cluster.Side) { s.Members, s.Index = 3, 14 }
	old := func(s *cluster.Side) { s.Founded, s.Since = yesterday, yesterday }
	logBeginsLate := func(s *cluster.Side) { s.Founded, s.BeganEmpty = time.Time{}, false }
	index := func(n int) func(*cluster.Side) { return func(s *cluster.Side) { s.Index = n } }
	noLog := func(s *cluster.Side) { *s = cluster.Side{Name: s.Name} }

	for _, x := range []struct {
		name   string
		a, b   cluster.Side
		keep   string
		reason cluster.KeepReason
	}{
		{"an import outranks members, age and writes", side("a", imported), side("b", members, old, index(900)), "a", cluster.ImportedDatabase},
		{"routers outrank them too", side("a", routers), side("b", members, old, index(900)), "a", cluster.ConnectedRouters},
		{"routers decide between two imports", side("a", imported, routers), side("b", imported), "a", cluster.ConnectedRouters},
		{"an import conflicts with routers", side("a", imported), side("b", routers), "", cluster.ImportedDatabase},
		{"both serve routers", side("a", routers, index(900)), side("b", routers), "", cluster.ConnectedRouters},
		{"the other is unused", side("a", index(16)), side("b"), "a", cluster.OthersUnused},
		{"the only log is that of an unused controller", side("a", noLog), side("b"), "a", cluster.OthersUnused},
		{"more members", side("a", members), side("b", index(14)), "a", cluster.MoreMembers},
		{"older", side("a", old, index(20)), side("b", index(20)), "a", cluster.Older},
		{"more writes", side("a", index(90)), side("b", index(20)), "a", cluster.MoreWrites},
		{"slightly more writes", side("a", index(47)), side("b", index(45)), "", ""},
		{"members conflict with writes", side("a", members), side("b", index(90)), "", cluster.MoreMembers},
		{"both are unused, and one is older", side("a", old), side("b"), "", ""},
		{"a log that begins late may hide an import", side("a", index(90)), side("b", logBeginsLate, index(3)), "", cluster.UnknownOrigin},
		{"it may match the other's import", side("a", imported), side("b", logBeginsLate), "", cluster.UnknownOrigin},
		{"or conflict with its routers", side("a", routers), side("b", logBeginsLate), "", cluster.UnknownOrigin},
		{"an import would only confirm the kept side", side("a", routers, logBeginsLate), side("b"), "a", cluster.ConnectedRouters},
		{"the other log is missing", side("a", members, index(90)), side("b", noLog), "", ""},
	} {
		for _, sides := range [][]cluster.Side{{x.a, x.b}, {x.b, x.a}} {
			choice := cluster.Choose(sides)

			hasGround := slices.ContainsFunc(choice.Claims, func(c cluster.Claim) bool { return c.KeepReason == x.reason })
			if choice.Keep != x.keep || hasGround != (x.reason != "") || x.reason == "" && len(choice.Claims) > 0 {
				t.Errorf("%s, %s first: keeps %q for %v, want %q for %q",
					x.name, sides[0].Name, choice.Keep, choice.Claims, x.keep, x.reason)
			}
		}
	}
}
