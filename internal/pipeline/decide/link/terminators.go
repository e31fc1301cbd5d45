package link

import (
	"zlog/internal/data/event/capture"
	"zlog/internal/model/dial"
)

// ownerOf returns the ID of the service of a terminator, or "".
func (n *network) ownerOf(terminator string) string {
	if n.terminatorOwners == nil {
		n.terminatorOwners = map[string]string{}
		for _, m := range n.Whole().Matches {
			for _, id := range dial.TerminatorsIn(m) {
				if service := m.Capture(capture.ServiceID); service != "" {
					n.terminatorOwners[id] = service
				}
			}
		}
	}
	return n.terminatorOwners[terminator]
}
