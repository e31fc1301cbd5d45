package cluster

import (
	"slices"
	"testing"
	"time"
)

func TestChoose_RanksEvidence(t *testing.T) {
	now := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	yesterday := now.Add(-24 * time.Hour)

	// side returns a cluster of one that was bootstrapped just now, with some edits.
	side := func(name string, edits ...func(*Side)) Side {
		s := Side{Name: name, Members: 1, Founded: now, Since: now, Index: 10}
		for _, edit := range edits {
			edit(&s)
		}
		return s
	}
	imported := func(s *Side) { s.Imported, s.Index = now, 3 }
	routers := func(s *Side) { s.Routers = 2 }
	members := func(s *Side) { s.Members, s.Index = 3, 14 }
	old := func(s *Side) { s.Founded, s.Since = yesterday, yesterday }
	logBeginsLate := func(s *Side) { s.Founded = time.Time{} }
	index := func(n int) func(*Side) { return func(s *Side) { s.Index = n } }
	noLog := func(s *Side) { *s = Side{Name: s.Name} }

	for _, x := range []struct {
		name   string
		a, b   Side
		keep   string
		ground Ground
	}{
		{"an import outranks members, age and writes", side("a", imported), side("b", members, old, index(900)), "a", ImportedDatabase},
		{"routers outrank them too", side("a", routers), side("b", members, old, index(900)), "a", ConnectedRouters},
		{"routers decide between two imports", side("a", imported, routers), side("b", imported), "a", ConnectedRouters},
		{"an import conflicts with routers", side("a", imported), side("b", routers), "", ImportedDatabase},
		{"both serve routers", side("a", routers, index(900)), side("b", routers), "", ConnectedRouters},
		{"the other is unused", side("a", index(16)), side("b"), "a", OthersUnused},
		{"the only log is that of an unused controller", side("a", noLog), side("b"), "a", OthersUnused},
		{"more members", side("a", members), side("b", index(14)), "a", MoreMembers},
		{"older", side("a", old, index(20)), side("b", index(20)), "a", Older},
		{"more writes", side("a", index(90)), side("b", index(20)), "a", MoreWrites},
		{"slightly more writes", side("a", index(47)), side("b", index(45)), "", ""},
		{"members conflict with writes", side("a", members), side("b", index(90)), "", MoreMembers},
		{"both are unused, and one is older", side("a", old), side("b"), "", ""},
		{"a log that begins late may hide an import", side("a", index(90)), side("b", logBeginsLate, index(3)), "", ""},
		{"the other log is missing", side("a", members, index(90)), side("b", noLog), "", ""},
	} {
		for _, sides := range [][]Side{{x.a, x.b}, {x.b, x.a}} {
			choice := Choose(sides)

			hasGround := slices.ContainsFunc(choice.Claims, func(c Claim) bool { return c.Ground == x.ground })
			if choice.Keep != x.keep || hasGround != (x.ground != "") || x.ground == "" && len(choice.Claims) > 0 {
				t.Errorf("%s, %s first: keeps %q for %v, want %q for %q",
					x.name, sides[0].Name, choice.Keep, choice.Claims, x.keep, x.ground)
			}
		}
	}
}
