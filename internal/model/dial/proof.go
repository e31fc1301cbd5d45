package dial

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
)

// SuccessAt returns a line that shows a successful dial of a service: the first from a time on or, if those dials were
// folded into an earlier line, that line. It has no text, because that of successes is not kept.
func (n *Network) SuccessAt(service string, from time.Time) *event.Match {
	var found *observation
	for _, o := range n.outcomes(service) {
		if !o.ok {
			continue
		}
		found = o
		if !o.firstTime().Before(from) {
			break
		}
	}

	if found == nil {
		return nil
	}
	return found.successLine()
}

// successLine returns the position and the time of the line of o, which reports no failure.
func (o *observation) successLine() *event.Match {
	return &event.Match{
		Source: o.source, Line: o.line, Node: o.log.node.Name, Count: 1,
		LoggedAt: o.time, LastLoggedAt: o.time, At: o.firstTime(), LastAt: o.firstTime(),
	}
}

// LastFailure returns the line of the last failed dial of a service, or nil.
func (n *Network) LastFailure(service string) *event.Match {
	failures := n.outcomeLogOf(service).failures
	if len(failures) == 0 {
		return nil
	}

	last := failures[len(failures)-1]
	line := n.cite(last.match)
	line.LastAt = last.at
	return line
}

// NextTerminator returns the first line from about a time on in which a service gets a lasting terminator, or nil.
func (n *Network) NextTerminator(service string, from time.Time) *event.Match {
	h := n.hostingOf(service)
	i, _ := slices.BinarySearchFunc(h.hostedAt, from.Add(-event.Simultaneous), time.Time.Compare)
	if i == len(h.hostedAt) {
		return nil
	}
	return n.cite(h.hostedBy[i])
}

// Scope reports what the reason for a failed dial concerns: only its client, or a missing terminator.
func Scope(reason string) (isDenial, lacksHost bool) {
	return slices.Contains(denials, reason), reason == dialreason.NobodyHosts
}
