package dial

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialstep"
)

// dialKeys returns the client, edge router, terminating router, host and destination of a dial, where o shows them.
func (n *Network) dialKeys(o *observation) (values [len(keyNames)]string) {
	values[0] = cmp.Or(n.clients()[o.clientKey], &diagnosis.Subject{}).Name
	if i := slices.Index([]dialstep.Step{dialstep.Ingress, dialstep.Egress, dialstep.Host}, o.vantagePoint()); i >= 0 {
		values[1+i] = o.log.node.Name
	}
	values[4] = cmp.Or(cmp.Or(o.arrival, o).server, o.capture(capture.Destination))
	return values
}

var keyNames = [...]string{"client", "edge router", "terminating router", "host", "destination"}

// Compare divides the dials of the service of a state by each key that separates its failures from the successes of the
// same time. If no dial failed, every key counts.
func (n *Network) Compare(state *ServiceState) (all []diagnosis.DialGroup) {
	d, failures := n.newDial(state.Trace.Service)
	dials := slices.Concat(failures, d.successes)
	if failed := summarize(failures); !failed.First.IsZero() {
		from, to := cmp.Or(state.Tally.First, failed.First).Time, failed.Last.Time
		if state.Status == diagnosis.DialsFail {
			to = d.lastAttempt()
		}
		dials = slices.Concat(failedDials(dials, from, to), successfulDials(dials, from, to))
	}

	for key := range keyNames {
		if groups := n.groupBy(key, dials); len(failures) == 0 || separates(groups) {
			all = append(all, groups...)
		}
	}
	return all
}

// groupBy counts some dials for each value of a key, those with the most failures first. A router and a host may know a
// client by different names, so a value counts only if its successes would be logged under it too.
func (n *Network) groupBy(key int, dials []*observation) (groups []diagnosis.DialGroup) {
	valueOf := func(o *observation) string { return n.dialKeys(o)[key] }
	hasWorked, seesSuccess := map[string]bool{}, map[dialstep.Step]bool{}
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if o.ok && valueOf(o) != "" {
				hasWorked[valueOf(o)], seesSuccess[o.vantagePoint()] = true, true
			}
		}
	}
	isComparable := func(o *observation) bool { return hasWorked[valueOf(o)] || seesSuccess[o.vantagePoint()] }

	for _, same := range generic.Group(dials, valueOf) {
		if value := valueOf(same[0]); value != "" && slices.ContainsFunc(same, isComparable) {
			g := diagnosis.DialGroup{Key: keyNames[key], Value: value}
			g.Worked = summarize(generic.Filter(same, func(o *observation) bool { return o.ok }))
			g.Failed = summarize(generic.Filter(same, func(o *observation) bool { return !o.ok }))
			groups = append(groups, g)
		}
	}
	slices.SortStableFunc(groups, func(a, b diagnosis.DialGroup) int {
		return cmp.Or(b.Failed.Count-a.Failed.Count, b.Worked.Count-a.Worked.Count)
	})
	return groups
}

// separates reports whether the groups that mostly fail do so far more often than the others. Values that each have a
// single dial would always seem to.
func separates(groups []diagnosis.DialGroup) bool {
	const minDials = 3
	var failed, dials [2]float64 // of the groups that mostly work, and of those that mostly fail
	for _, g := range groups {
		side := generic.Btoi(g.Failed.Count > g.Worked.Count)
		failed[side] += float64(g.Failed.Count)
		dials[side] += float64(g.Failed.Count + g.Worked.Count)
	}
	isEnough := min(dials[0], dials[1]) >= minDials && int(dials[0]+dials[1]) >= 2*len(groups)
	return isEnough && failed[1]/dials[1]-failed[0]/dials[0] >= 0.5
}
