package judge

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// minHostedFailures is how many dials of a service must fail before its host's routine lines come under suspicion.
const minHostedFailures = 6

// hostedOutages returns the periods in which dials kept failing on their way to a service that a tunneler hosts.
func (j *judge) hostedOutages(node string) []health.Outage {
	if len(j.sustained) == 0 || j.Node(node).Kind != diagnosis.Tunneler {
		return nil
	}
	if j.hosted != nil {
		return j.hosted[node]
	}

	j.hosted = map[string][]health.Outage{}
	for _, service := range j.Dials.Services() {
		for _, p := range j.Dials.Periods(service) {
			o := health.Outage{From: p.Failures.First.Time, Last: p.Failures.Last.Time}
			isSustained := p.Failures.Failed >= minHostedFailures && o.Last.Sub(o.From) > health.DefaultLimit
			if reachedHost := p.Step == dialstep.Server; !isSustained || reachedHost {
				continue
			}
			for _, host := range j.Dials.Providers(service) {
				j.hosted[host] = append(j.hosted[host], o)
			}
		}
	}
	return j.hosted[node]
}
