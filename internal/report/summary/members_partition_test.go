package summary

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestMembers_MarksOnlyTheMinority(t *testing.T) {
	// A member is its name, then ? if it has no leader, then < and the members that cannot reach it.
	for _, c := range []struct{ name, leader, members, want string }{
		{"one is cut off", "a", "a<c b<c c?<a", "c"},
		{"no log names the leader", "", "a<c b<c c<a", "c"},
		{"only the minority logs it", "a", "a<c b c?", "c"},
		{"two of five", "a", "a<de b<de c<de d?<a e?<a", "de"},
		{"one port is blocked", "a", "a b c<a", "c"},
		{"the leader reaches nobody", "a", "a b<a c<a", "bc"},
		{"two members", "", "a?<b b?<a", "ab"},
		{"all are apart", "", "a?<bc b?<ac c?<ab", "abc"},
	} {
		table := &diagnosis.MemberTable{Leader: c.leader}
		for word := range strings.FieldsSeq(c.members) {
			state, peers, _ := strings.Cut(word, "<")
			table.Members = append(table.Members, diagnosis.Member{
				Name: state[:1], State: diagnosis.MemberRunning, Leaderless: len(state) > 1, UnreachableFrom: strings.Split(peers, ""),
			})
		}

		got := ""
		for _, row := range (Clock{}).Members(table, false).Rows {
			if row.IsAway {
				got += row.Name
			}
		}
		if got != c.want {
			t.Errorf("%s: marked %q, want %q", c.name, got, c.want)
		}
	}
}
