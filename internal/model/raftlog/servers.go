package raftlog

import (
	"regexp"
	"strings"
)

// Server is one entry of a Raft configuration.
type Server struct {
	ID, Address string
	Voter       bool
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
			out = append(out, Server{m[2], m[3], m[1] == "Voter"})
		}
	}
	if strings.Contains(text, `{"Suffrage":`) {
		for _, m := range serverJSON.FindAllStringSubmatch(text, 64) {
			out = append(out, Server{m[2], m[3], m[1] == "0"})
		}
	}
	if strings.Contains(text, "->") {
		for _, m := range serverArrow.FindAllStringSubmatch(text, 64) {
			out = append(out, Server{m[1], m[2], true})
		}
	}
	return out
}
