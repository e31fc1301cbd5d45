package raftlog

import (
	"regexp"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// Server is one entry of a Raft configuration.
type Server struct {
	ID, Address string
	Suffrage    diagnosis.Suffrage // "" if the list does not show it
}

// The formats of a logged member. The last one does not show whether the member is a voter.
//
//	{Suffrage:Voter ID:ctrl1 Address:tls:127.0.2.1:6262}
//	{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.2.1:6262"}
//	ctrl1->tls:127.0.2.1:6262
var (
	serverStruct = regexp.MustCompile(`\{Suffrage:(\w+) ID:(\S*) Address:([^}\s]*)\}`)
	serverJSON   = regexp.MustCompile(`\{"Suffrage":(\d+),"ID":"([^"]*)","Address":"([^"]*)"\}`)
	serverArrow  = regexp.MustCompile(`[ ,]([^\s,>]+)->([^\s,\]]+)`)
)

// ParseServers parses a cluster member list in any of the three formats in which Raft and the controller log it. It is
// called for most matches, so substring checks guard the regular expressions.
func ParseServers(text string) []Server {
	if text == "" {
		return nil
	}

	var out []Server
	if strings.Contains(text, "{Suffrage:") {
		for _, m := range serverStruct.FindAllStringSubmatch(text, 64) {
			out = append(out, Server{m[2], m[3], ParseSuffrage(m[1])})
		}
	}
	if strings.Contains(text, `{"Suffrage":`) {
		for _, m := range serverJSON.FindAllStringSubmatch(text, 64) {
			out = append(out, Server{m[2], m[3], ParseSuffrage(m[1])})
		}
	}
	if strings.Contains(text, "->") {
		for _, m := range serverArrow.FindAllStringSubmatch(text, 64) {
			out = append(out, Server{m[1], m[2], ""})
		}
	}
	return out
}

// ParseSuffrage reads Raft's ServerSuffrage, which JSON logs have as a number.
func ParseSuffrage(text string) diagnosis.Suffrage {
	switch text {
	case "0", "Voter":
		return diagnosis.Voter
	case "1", "Nonvoter", "2", "Staging":
		return diagnosis.NonVoter
	}
	return ""
}

// listIndex matches the Raft index in the lists that a controller stores.
//
//	{"Servers":[…],"Index":8}
//	ServersWithIndex[Index: 8, Servers: …]
var listIndex = regexp.MustCompile(`Index"?: ?(\d+)`)

// ListIndex returns the Raft index of a member list that a controller stored, or 0 if the text has none.
func ListIndex(text string) uint64 {
	if m := listIndex.FindStringSubmatch(text); m != nil {
		return ParseIndex(m[1])
	}
	return 0
}

// StoresEmptyList reports whether m has the member list of a controller without Raft state.
func StoresEmptyList(m *event.Match) bool {
	list := m.Capture(capture.List)
	return listIndex.MatchString(list) && ListIndex(list) == 0 && len(ParseServers(list)) == 0
}

// ServersIn returns the members that a line lists, whether Raft or the controller logged it.
func ServersIn(m *event.Match) []Server {
	return ParseServers(m.Capture(capture.Servers) + m.Capture(capture.List))
}
