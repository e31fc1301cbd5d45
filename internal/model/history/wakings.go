package history

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/health"
	"zlog/rules"
)

// findWakings returns when the clients woke. It needs an hour of logs.
func (hist *History) findWakings(set *rules.Set) health.Wakings {
	if set == nil || hist.End().Sub(hist.Begin()) <= time.Hour {
		return nil
	}

	until := hist.End()
	if len(hist.Nodes) <= 2 { // no other log shows that the network works, so this may be the start of an outage
		until = until.Add(-event.Settled)
	}

	var series [][]*event.Match
	for _, n := range hist.Nodes {
		if kind := n.Kind(); kind == diagnosis.Controller || kind == diagnosis.Router {
			continue
		}

		bySignature := map[string][]*event.Match{}
		for _, m := range n.Matches {
			bySignature[m.Signature] = append(bySignature[m.Signature], m)
		}
		for id, lines := range bySignature {
			sig := set.Signature(id)
			if sig != nil && sig.Severity != diagnosis.Info && set.LayerOf(sig).IsConnection() {
				series = append(series, lines)
			}
		}
	}

	lacksDNS := map[string]bool{} // errors repeat
	return health.FindWakings(series, until, func(m *event.Match) bool {
		m = m.Quotable()
		text := cmp.Or(m.Capture(capture.Error), m.Text)
		if _, known := lacksDNS[text]; !known {
			r := set.InnermostReason(text)
			lacksDNS[text] = r != nil && r.Class == rules.DNS
		}
		return lacksDNS[text]
	})
}
