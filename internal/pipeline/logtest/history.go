package logtest

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/record"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
)

// FactNodes returns the node of each fact with the given name, separated by spaces.
func FactNodes(s *history.History, name string) string {
	var out []string
	for _, f := range s.Facts {
		if f.Signature == "fact:"+name {
			out = append(out, f.Node)
		}
	}
	return strings.Join(out, " ")
}

// LimitIDs returns the IDs of the limits, separated by spaces.
func LimitIDs(us []diagnosis.Limitation) string {
	var ids []string
	for _, u := range us {
		ids = append(ids, u.ID)
	}
	return strings.Join(ids, " ")
}

// NewCollector returns an empty collector.
func NewCollector() *intake.Collector {
	return intake.NewCollector(record.New(nil, record.BatchBudget))
}

// Build returns the history of a log.
func Build(entries ...string) *history.History {
	b := NewCollector()
	Add(b.Add, entries...)
	return history.Build(b)
}

// Dump formats a history for comparison.
func Dump(s *history.History) string {
	var out strings.Builder
	for _, n := range s.Nodes {
		fmt.Fprintf(&out, "node %s %s %v %s-%s %d lines %d applied\n",
			n.Name, n.ID, n.Sources, n.First, n.Last, len(n.Matches), len(n.Streams[0].Applied))
		for _, r := range n.Lifetimes {
			fmt.Fprintf(&out, "run %s-%s %s\n", r.From(), r.To(), r.Exit())
		}
	}
	for _, f := range s.Facts {
		fmt.Fprintf(&out, "%s %s %v %s:%d\n", f.Signature, f.Node, f.Captures, f.Source, f.Line)
	}
	return out.String()
}

// ConcatenatedLogMatches returns the matches of a log that two controllers wrote, one after the other.
func ConcatenatedLogMatches() []*event.Match {
	var ms []*event.Match
	add := func(what string, after time.Duration, captures ...event.Field) {
		when := Start.Add(after)
		ms = append(ms, &event.Match{Signature: what, Effect: effect.Effect(what), Source: "all.log", Line: len(ms) + 1,
			LoggedAt: when, LastLoggedAt: when, Count: 1, Captures: captures})
	}

	for i, id := range []string{"ctrl1", "ctrl2"} {
		d := time.Duration(i) * time.Minute
		add("started", d, event.Field{Key: "id", Value: id})
		for n := range 4 {
			add("applied", d+time.Second,
				event.Field{Key: "index", Value: strconv.Itoa(n)}, event.Field{Key: "type", Value: "1"})
		}
		add("election-won", d+2*time.Second, event.Field{Key: "term", Value: strconv.Itoa(i + 2)})
		add("became-leader", d+2*time.Second)
	}

	add("stepped-down", 2*time.Minute)
	add("became-candidate", 2*time.Minute+time.Second)
	add("stopping", 3*time.Minute)
	return ms
}

// ThreeVoters is a Raft configuration as the value of a capture.
const ThreeVoters = "{Suffrage:Voter~ID:ctrl1~Address:tls:10.0.0.1:6262}~" +
	"{Suffrage:Voter~ID:ctrl2~Address:tls:10.0.0.2:6262}~" +
	"{Suffrage:Voter~ID:ctrl3~Address:tls:10.0.0.3:6262}"

// ConnectedPair returns the startup entries of two connected controllers, followed by more.
func ConnectedPair(more ...string) []string {
	return append([]string{
		"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2",
		"storage-opened@ctrl1 1s", "storage-opened@ctrl2 1s",
		"became-follower@ctrl1 1s", "became-follower@ctrl2 1s",
		"peer-connected@ctrl1 2s peer=ctrl2 address=tls:b:1", "peer-connected@ctrl2 2s peer=ctrl1 address=tls:a:1",
	}, more...)
}

// AppliedLines returns the entries in which a node applies the Raft indexes from and to and those between them, one
// per second, starting at the given second.
func AppliedLines(node string, second, from, to int) []string {
	var out []string
	for i := from; i <= to; i++ {
		out = append(out, fmt.Sprintf("applied@%s %ds index=%d type=Update", node, second+i-from, i))
	}
	return out
}
