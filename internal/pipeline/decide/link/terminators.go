package link

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/pipeline/decide/finding"
)

// A terminatorIndex follows the terminators that the logs name. A line that also names the service shows a terminator
// in use, and one with the state down shows its removal.
type terminatorIndex struct {
	serviceOf map[string]string    // the ID of each terminator's service
	emptiedAt map[string]time.Time // by that ID, when the last of them ended, unless another has followed
}

// terminators returns the index of all logs, and builds it on first use.
func (n *network) terminators() *terminatorIndex {
	if n.terminatorIndex != nil {
		return n.terminatorIndex
	}

	index := &terminatorIndex{serviceOf: map[string]string{}, emptiedAt: map[string]time.Time{}}
	inUse := map[string]map[string]bool{} // by service
	for _, m := range n.Whole().Matches {
		for _, id := range finding.TerminatorsIn(m) {
			if service := m.Capture(capture.ServiceID); service != "" {
				if inUse[service] == nil {
					inUse[service] = map[string]bool{}
				}
				index.serviceOf[id], inUse[service][id] = service, true
				delete(index.emptiedAt, service)
			} else if service := index.serviceOf[id]; inUse[service][id] && m.Capture(capture.State) == "down" {
				delete(inUse[service], id)
				if len(inUse[service]) == 0 {
					index.emptiedAt[service] = m.At
				}
			}
		}
	}
	n.terminatorIndex = index
	return index
}

// ownerOf returns the ID of the service of a terminator, or "".
func (n *network) ownerOf(terminator string) string { return n.terminators().serviceOf[terminator] }

// emptiedAgain returns when a service lost its last terminator, if that was soon after a repair and no dial has
// succeeded since. The repair may be nil.
func (n *network) emptiedAgain(service string, repair *event.Match) time.Time {
	if repair == nil {
		return time.Time{}
	}

	at := n.terminators().emptiedAt[repair.Capture(capture.ServiceID)]
	isSoon := at.After(repair.At) && at.Sub(repair.At) <= event.Unrelated
	settled := at.Add(event.Nearby)
	if !isSoon || slices.ContainsFunc(n.Dials.Successes(service, at, settled), settled.Before) {
		return time.Time{}
	}
	return at
}
