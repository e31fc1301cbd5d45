package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// The captures with the host of a controller that a client sent a request to, and of one that responded.
const (
	requestedHost = "controller-name"
	answeredBy    = "answered-by"
)

// noteOtherController limits a client's ongoing failure to the controller that it names, if the same process has
// connected to another. A tunneler can have identities in several networks.
func noteOtherController(d *diagnosis.Diagnosis, c *finding.Linked) {
	n, failing := ownNode(c), c.LastLine().Capture(requestedHost)
	if n == nil || failing == "" || c.Status() != diagnosis.Ongoing || n.LastLifetime() == nil {
		return
	}

	var connected *event.Match
	for _, m := range n.MatchesBetween(n.LastLifetime().From(), n.Last) {
		if host := m.Capture(answeredBy); host != "" && !strings.EqualFold(host, failing) {
			connected = m
		}
	}

	isOther := func(m *event.Match) bool {
		return !strings.EqualFold(cmp.Or(m.Capture(requestedHost), failing), failing)
	}
	if connected != nil && !slices.ContainsFunc(c.Lines, isOther) {
		addAside(d, "These errors are about "+failing+". The same process connected to "+connected.Capture(answeredBy)+
			" at "+event.TimeOfDay(connected.LastAt)+".")
	}
}
