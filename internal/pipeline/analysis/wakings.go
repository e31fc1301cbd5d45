package analysis

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/rules"
)

// findWakings returns when the clients woke. It needs an hour of logs.
func findWakings(hist *history.History, set *rules.Set) health.Wakings {
	if hist.End().Sub(hist.Begin()) <= time.Hour {
		return nil
	}
	until := hist.End()
	if len(hist.Nodes) <= 2 { // no other log shows that the network works, so this may be the start of an outage
		until = until.Add(-event.Settled)
	}
	view := hist.View()
	isClient := map[string]bool{}
	for _, n := range view.Nodes {
		isClient[n.Name] = n.Kind != diagnosis.Controller && n.Kind != diagnosis.Router
	}
	series := map[[2]string][]*event.Match{}
	for _, m := range view.Matches {
		if !isClient[m.Node] {
			continue
		}
		sig := set.Signature(m.Signature)
		if sig != nil && sig.Severity != diagnosis.Info && set.LayerOf(sig).IsConnection() {
			key := [2]string{m.Node, m.Signature}
			series[key] = append(series[key], m)
		}
	}
	lacksDNS := map[*event.Match]bool{} // repeats share their text
	return health.FindWakings(slices.Collect(maps.Values(series)), until, func(m *event.Match) bool {
		m = m.Quotable()
		if _, known := lacksDNS[m]; !known {
			r := set.InnermostReason(cmp.Or(m.Capture("error"), m.Text))
			lacksDNS[m] = r != nil && r.Class == rules.DNS
		}
		return lacksDNS[m]
	})
}
