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

	type wording struct {
		signature string
		words     uint32
		quoted    *event.Match // only for a line without words; repeats share their text
	}
	lacksDNS := map[wording]bool{}
	return health.FindWakings(series, until, func(m *event.Match) bool {
		m = m.Quotable()
		key := wording{m.Signature, m.Words, nil}
		if m.Words == 0 {
			key.quoted = m
		}
		if _, known := lacksDNS[key]; !known {
			r := set.InnermostReason(cmp.Or(m.Capture(capture.Error), m.Text))
			lacksDNS[key] = r != nil && r.Class == rules.DNS
		}
		return lacksDNS[key]
	})
}
