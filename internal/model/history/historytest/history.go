package historytest

import (
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"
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
func LimitIDs(us []diagnosis.Unassessed) string {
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

// Build returns the history of lines in the notation of Add.
func Build(lines ...string) *history.History {
	b := NewCollector()
	Add(b.Add, lines...)
	return history.Build(b)
}

// Dump formats a history for comparison.
func Dump(s *history.History) string {
	var out string
	for _, n := range s.Nodes {
		out += fmt.Sprintf("node %s %s %v %s-%s %d lines %d applied\n",
			n.Name, n.ID, n.Sources, n.First, n.Last, len(n.Matches), len(n.Streams[0].Applied))
		for _, r := range n.Lifetimes {
			out += fmt.Sprintf("run %s-%s %s\n", r.From, r.To, r.Exit)
		}
	}
	for _, f := range s.Facts {
		out += fmt.Sprintf("%s %s %v %s:%d\n", f.Signature, f.Node, f.Captures, f.Source, f.Line)
	}
	return out
}

// ConcatenatedLogMatches returns the matches of a log that two controllers wrote, one after the other.
func ConcatenatedLogMatches() []*event.Match {
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	var ms []*event.Match
	add := func(what string, after time.Duration, captures ...event.Field) {
		when := at.Add(after)
		ms = append(ms, &event.Match{Signature: what, Effect: effect.Effect(what), Source: "all.log", Line: len(ms) + 1,
			Time: when, Last: when, Count: 1, Captures: captures})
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

// ThreeVoters is a Raft configuration in the notation of Add.
const ThreeVoters = "{Suffrage:Voter~ID:ctrl1~Address:tls:10.0.0.1:6262}~" +
	"{Suffrage:Voter~ID:ctrl2~Address:tls:10.0.0.2:6262}~" +
	"{Suffrage:Voter~ID:ctrl3~Address:tls:10.0.0.3:6262}"

// LongLogStart is the time from which AddLine counts.
var LongLogStart = time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)

var lastLine atomic.Int64

// AddLine adds a match to the log of a node. captures are pairs of a name and a value.
func AddLine(b *intake.Collector, node string, at time.Duration, what effect.Effect, captures ...string) {
	when := LongLogStart.Add(at)
	m := &event.Match{Signature: "s-" + string(what), Effect: what, Source: node + ".log", Line: int(lastLine.Add(1)),
		Time: when, Last: when, Clock: event.ClockZoned, Count: 1}
	for i := 0; i < len(captures); i += 2 {
		m.Captures = append(m.Captures, event.Field{Key: captures[i], Value: captures[i+1]})
	}
	b.Add(m)
}
