package judge

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// findWakings returns, by node, the moments at which a client alone lacked DNS, as a waking laptop does. A log of
// warnings has no line for the recovery. It needs an hour of a network's logs.
func (j *judge) findWakings(all []*finding.Judged) map[string][]health.Outage {
	if len(j.Nodes) <= 2 || j.History == nil || j.End("").Sub(j.History.Begin()) <= time.Hour {
		return nil
	}
	var spells []health.Outage
	for _, episodes := range j.dnsEpisodes(all) {
		slices.SortFunc(episodes, health.ByStart)
		for _, series := range health.SplitAtGaps(episodes, event.Settled) {
			spells = append(spells, health.Merge(series))
		}
	}
	spells = slices.DeleteFunc(spells, func(e health.Outage) bool { return e.Last.Sub(e.From) > event.Nearby })
	slices.SortFunc(spells, health.ByStart)
	wakings := map[string][]health.Outage{}
	for _, atOnce := range health.SplitAtGaps(spells, event.Simultaneous) {
		if node := atOnce[0].Lines[0].Node; len(atOnce) == 1 {
			wakings[node] = append(wakings[node], atOnce[0])
		}
	}
	return wakings
}

// dnsEpisodes returns, by client, the episodes of failing connections that begin with a DNS error.
func (j *judge) dnsEpisodes(all []*finding.Judged) map[string][]health.Outage {
	found := map[string][]health.Outage{}
	for _, c := range all {
		if !j.Rules.LayerOf(c.Signature).IsConnection() {
			continue
		}
		for node, lines := range groupByNode(c.Lines) {
			if kind := j.Node(node).Kind; kind == diagnosis.Controller || kind == diagnosis.Router {
				continue
			}
			for _, e := range (&health.Track{Gap: health.RetryGap}).Outages(health.Failures(lines)) {
				if r := c.ReasonIn(e.Lines[0]); r != nil && r.Class == rules.DNS {
					found[node] = append(found[node], e)
				}
			}
		}
	}
	return found
}

// splitWaking separates the brief episodes, without a logged recovery, within a minute of the node waking.
func (j *retryJudge) splitWaking(episodes []health.Outage) (rest, waking []health.Outage) {
	all := j.sv.wakings[j.node]
	rest = slices.DeleteFunc(episodes, func(e health.Outage) bool {
		i, _ := slices.BinarySearchFunc(all, health.Outage{From: e.From.Add(event.Nearby)}, health.ByStart)
		woke := i > 0 && e.Last.Sub(all[i-1].Last) <= event.Nearby && e.End != health.Success && !j.isLasting(&e)
		if woke {
			waking = append(waking, e)
		}
		return woke
	})
	return rest, waking
}
