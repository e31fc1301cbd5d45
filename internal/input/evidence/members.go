package evidence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// MemberList is one controller's view of its cluster.
type MemberList struct {
	Position
	Members []Member `json:"members"`
	// Owner is the ID of the controller that produced the list, or "" if that is unknown. The output does not
	// include it, so it is inferred from the command line or the file name.
	Owner string `json:"owner,omitempty"`

	label      string // the text before each row, such as the host name that pdsh adds
	command    string // the line that ran it, if the file has that
	summarized bool
}

// Member is a row of a member list. A connected controller that is not a member appears as a non-voter.
type Member struct {
	Line      int    `json:"line"`
	ID        string `json:"id"`
	Address   string `json:"address"`
	Version   string `json:"version,omitempty"` // empty if not connected
	Voter     bool   `json:"voter"`
	Leader    bool   `json:"leader"`
	Connected bool   `json:"connected"`
}

func (s *Set) addMembers(p part) error {
	parse := parseMemberTables
	if jsonStart().Match(p.text) {
		parse = parseMemberJSON
	} else if p.kind == KindWrappedMembers {
		parse = parseWrappedMembers
	}
	lists, err := parse(p)
	for _, l := range lists {
		l.command, l.label = p.command.line, cmp.Or(l.label, p.command.controller)
	}
	s.memberLists = append(s.memberLists, lists...)
	return err
}

// parseMemberJSON parses the output of "ziti ops cluster list -j".
func parseMemberJSON(p part) ([]*MemberList, error) {
	list := &MemberList{Position: p.Position}
	_, err := eachRow(p.text, []string{"id", "address", "voter"}, func(row gjson.Result, line int) {
		list.Members = append(list.Members,
			newMember(p.at(line).Line, func(field string) string { return row.Get(field).String() }))
	})
	if err != nil {
		return nil, err
	}
	return []*MemberList{list}, nil
}

func newMember(line int, field func(string) string) Member {
	m := Member{
		Line: line, ID: field("id"), Address: field("address"), Version: field("version"),
		Voter: field("voter") == "true", Leader: field("leader") == "true", Connected: field("connected") == "true",
	}
	if strings.HasPrefix(m.Version, "<") { // <not connected>
		m.Version = ""
	}
	return m
}

// leader returns the leader's row, or nil if the list has none.
func (l *MemberList) leader() *Member { return l.find(func(m Member) bool { return m.Leader }) }

func (l *MemberList) find(match func(Member) bool) *Member {
	if i := slices.IndexFunc(l.Members, match); i >= 0 {
		return &l.Members[i]
	}
	return nil
}

// voters returns the sorted IDs of the voters.
func (l *MemberList) voters() []string {
	var ids []string
	for _, m := range l.Members {
		if m.Voter {
			ids = append(ids, m.ID)
		}
	}
	slices.Sort(ids)
	return ids
}

func (l *MemberList) disconnectedVoters() []Member {
	return slices.DeleteFunc(slices.Clone(l.Members), func(m Member) bool { return !m.Voter || m.Connected })
}
