package judge

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/streams"
)

// A task is a thread on a host.
type task struct{ host, id string }

func taskOf(m *event.Match) task {
	return task{diagnosis.StreamHost(m.Stream), m.Capture(capture.BlockedTask)}
}

// blockedTasks holds what tells a hung ziti command from a hung node.
type blockedTasks struct {
	details map[task]*event.Match       // the line of a report that gives the task's parent
	servers map[string][]*streams.Piece // by host, the logs of the processes that the kernel calls ziti
	hasLog  map[string]bool             // by host
}

func (j *judge) blockedTasks() blockedTasks {
	t := blockedTasks{map[task]*event.Match{}, map[string][]*streams.Piece{}, map[string]bool{}}
	for _, m := range j.Matches {
		if m.Capture(capture.BlockedParent) != "" {
			t.details[taskOf(m)] = m
		}
	}

	for _, n := range j.History.Nodes {
		for _, p := range n.Pieces() {
			t.hasLog[p.Host] = t.hasLog[p.Host] || p.Records > 0
			if p.Records > 0 && p.Process != diagnosis.TunnelerExecutable {
				t.servers[p.Host] = append(t.servers[p.Host], p)
			}
		}
	}
	return t
}

// looksLikeCommand reports whether the host of a report has a log, and the task fits no node. That is no proof, since a
// container whose log is missing looks the same.
func (t blockedTasks) looksLikeCommand(report *event.Match) bool {
	blocked := taskOf(report)
	mayBeContainer := len(t.servers[""]) > 0 // a log that names no host
	if report.Capture(capture.BlockedTunneler) != "" || mayBeContainer || !t.hasLog[blocked.host] {
		return false
	}

	detail := t.details[blocked]
	if detail == nil { // as in a journal that was filtered by level
		return len(t.servers[blocked.host]) == 0
	}
	process := cmp.Or(detail.Capture(capture.BlockedProcess), blocked.id)
	mayBeProcess := func(p *streams.Piece) bool { return p.ServicePID == "" || p.ServicePID == process }
	return detail.Capture(capture.BlockedParent) != "1" && !slices.ContainsFunc(t.servers[blocked.host], mayBeProcess)
}
