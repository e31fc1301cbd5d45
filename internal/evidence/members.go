package evidence

import (
	"bytes"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// MemberList is one controller's view of its cluster.
type MemberList struct {
	Position
	Members []Member `json:"members"`
	// Owner is the ID of the controller that produced the list, or "" if that is unknown. The output does not
	// include it, so it is inferred from the file name.
	Owner string `json:"owner,omitempty"`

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

func (s *Set) addMembers(name string, data []byte) error {
	parse := parseMemberTables
	if isJSON(data) {
		parse = parseMemberJSON
	}
	lists, err := parse(name, data)
	s.memberLists = append(s.memberLists, lists...)
	return err
}

// parseMemberJSON parses the output of "ziti ops cluster list -j".
func parseMemberJSON(name string, data []byte) ([]*MemberList, error) {
	list := &MemberList{Position: Position{name, 1}}
	_, err := eachRow(data, []string{"id", "address", "voter"}, func(row gjson.Result, line int) {
		list.Members = append(list.Members,
			newMember(line, func(field string) string { return row.Get(field).String() }))
	})
	if err != nil {
		return nil, err
	}
	return []*MemberList{list}, nil
}

// parseMemberTables parses the output of "ziti agent cluster list". Each header row starts a new list.
func parseMemberTables(name string, data []byte) ([]*MemberList, error) {
	var lists []*MemberList
	var columns []string
	number := 0
	for line := range bytes.Lines(data) {
		number++
		text := strings.TrimSpace(strings.ReplaceAll(ansiColor().ReplaceAllString(string(line), ""), "│", "|"))
		if !strings.HasPrefix(text, "|") || strings.Trim(text, "|-+: ") == "" {
			continue
		}
		cells := strings.Split(text, "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if memberHeader().MatchString(text) {
			columns = strings.Split(strings.ToLower(strings.Join(cells, "|")), "|")
			lists = append(lists, &MemberList{Position: Position{name, number}})
			continue
		}
		if len(cells) != len(columns) || !slices.Contains(columns, "leader") || !slices.Contains(columns, "connected") {
			return nil, &lineError{number, "truncated member list: columns are missing; save the output again"}
		}
		list := lists[len(lists)-1]
		list.Members = append(list.Members, newMember(number, func(field string) string {
			return cells[max(0, slices.Index(columns, field))]
		}))
	}
	if bytes.Count(data, []byte("╭")) > bytes.Count(data, []byte("╰")) {
		return nil, &lineError{number, "truncated member list: the table has no bottom border; save the output again"}
	}
	return lists, nil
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
