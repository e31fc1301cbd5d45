package history

import (
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// A FreshStart is what a controller set up anew at one start.
type FreshStart struct {
	At       time.Time
	Start    *event.Match
	Database *event.Match // the line that shows an empty database or Raft log, or nil
	PKI      *event.Match // the line that shows a new root CA, or nil
	KeptRoot bool         // the trust domain, which is a hash of the root CA, is that of the previous start
}

// maxSetupLines is how many lines a setup script logs before the controller's first one.
const maxSetupLines = 60

// FreshStart returns the first start of a controller in a period at which something was new, or else its last start in
// that period. It returns nil if there is none.
func (hist *History) FreshStart(name string, from, to time.Time) (last *FreshStart) {
	n := hist.Node(name)
	if n == nil {
		return nil
	}

	for _, l := range n.StartedBetween(from, to) {
		if l.StartLine() == nil {
			continue
		}

		last = &FreshStart{At: l.From(), Start: l.StartLine(), Database: hist.emptyStartNear(name, l.From())}
		last.findRoot(n)
		if last.Database != nil || last.PKI != nil {
			break
		}
	}
	return last
}

// emptyStartNear returns the line with which a controller, or its setup, began without data at about some time.
func (hist *History) emptyStartNear(name string, at time.Time) *event.Match {
	line := hist.StandaloneDataLoss(name, at.Add(-event.Nearby))
	if line == nil {
		line = hist.GenerationAt(name, at.Add(event.Nearby)).Emptied
	}
	if line == nil || line.At.Sub(at).Abs() > event.Nearby {
		return nil
	}
	return line
}

// findRoot compares the root CA of s with that of the previous start of n.
func (s *FreshStart) findRoot(n *nodes.Node) {
	former := ""
	for _, m := range n.SetupLinesBetween(time.Time{}, s.At.Add(event.Simultaneous)) {
		isAtStart := s.At.Sub(m.At) <= event.Nearby
		precedes := m.Source == s.Start.Source && m.Line < s.Start.Line && s.Start.Line-m.Line <= maxSetupLines
		isUntimedSetup := precedes && (m.Untimed || m.At.IsZero())
		if m.Capture(capture.Creates) != "" && (isAtStart || isUntimedSetup) {
			s.PKI = m
		}

		switch domain := m.Capture(capture.GeneratedDomain); {
		case domain == "":
		case !isAtStart:
			former = domain
		case former != "" && domain != former:
			s.PKI = m
		case former != "":
			s.KeptRoot, s.PKI = true, nil
		}
	}
}

// Connected returns the spans of a node that show a connection which was up, or was lost, within a period.
func (hist *History) Connected(name string, from, to time.Time) health.Spans {
	n := hist.Node(name)
	if n == nil {
		return nil
	}
	return generic.Filter(n.Connections, func(s *health.Span) bool {
		wasLost := s.State == connection.Down && (len(s.Attempts) == 0 || s.Attempts[0] != s.Match)
		isInPeriod := !s.Time.Before(from) && !s.Time.After(to)
		return isInPeriod && (s.State == connection.Up || wasLost)
	})
}
