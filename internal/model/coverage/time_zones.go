package coverage

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/clock"
	"zlog/internal/model/nodes"
)

// minDisplacement is how far the ends of two logs must be apart to suggest different time zones.
const minDisplacement = 3 * clock.ZoneStep

// timeZoneLimitations reports the logs for which a zone would change the answer. Such a log states no zone, shares no
// event with another, and shows a sign of local time.
func (c *Report) timeZoneLimitations(findings []diagnosis.Diagnosis) []diagnosis.Limitation {
	dated := slices.DeleteFunc(slices.Clone(c.set.Nodes), func(n *nodes.Node) bool { return !event.HasDate(n.First) })
	if len(dated) < 2 || len(c.parts) > 0 {
		return nil
	}

	displaced := displacedLogs(dated)
	known := knownTimesOf(dated)
	var names []string
	for _, n := range dated {
		if !hasKnownZone(n) && (displaced[n] || known.suggestZoneFor(n, findings)) {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}

	reason := "the log from " + names[0] + " may be in a different time zone; if it is, add --zone NODE=ZONE"
	if len(names) > 1 {
		reason = "the logs from " + textutil.AndAtMost(names, 3, "others") +
			" may be in different time zones; for each that is, add --zone NODE=ZONE"
	}
	return []diagnosis.Limitation{{
		ID: diagnosis.ZoneUnknown, Reason: reason, Need: "the time zone of the hosts, given with --zone",
	}}
}

// hasKnownZone reports whether the log of n states its zone, or shared events have aligned it.
func hasKnownZone(n *nodes.Node) bool { return n.IsZoned() || n.IsMeasured() }

// displacedLogs returns the logs of which both ends lie the same hours away from those of the longest. If the zone of
// such a log is known, the longest takes its place.
func displacedLogs(dated []*nodes.Node) map[*nodes.Node]bool {
	longest := slices.MaxFunc(dated,
		func(a, b *nodes.Node) int { return cmp.Compare(a.Last.Sub(a.First), b.Last.Sub(b.First)) })

	displaced := map[*nodes.Node]bool{}
	for _, n := range dated {
		start, end := n.First.Sub(longest.First), n.Last.Sub(longest.Last)
		if end.Abs() > minDisplacement && end.Abs() <= clock.MaxZone &&
			(start-end).Abs() < min(clock.ZoneStep, n.Last.Sub(n.First)/4) {
			displaced[n] = true
			displaced[longest] = displaced[longest] || hasKnownZone(n)
		}
	}
	return displaced
}

// knownTimes describes the logs whose zone is known.
type knownTimes struct {
	first, last time.Time
	zones       []time.Duration // the offsets of those that turned out to be in local time
}

func knownTimesOf(dated []*nodes.Node) (k knownTimes) {
	for _, n := range dated {
		if !hasKnownZone(n) {
			continue
		}

		if k.first.IsZero() || n.First.Before(k.first) {
			k.first = n.First
		}
		k.last = event.Later(k.last, n.Last)
		if clock.IsTimeZone(n.Offset) && !slices.Contains(k.zones, n.Offset) {
			k.zones = append(k.zones, n.Offset)
		}
	}
	return k
}

// suggestZoneFor reports whether the log of n may be in the zone of another log. That is so if the zone would move it
// into the period of the others, or if it fits either way and a finding depends on it.
//
//	others     ├──────────────────┤
//	as logged    ├──────────────┤
//	in -05:00         ├──────────────┤    ends hours after all others, so it is not in that zone
func (k knownTimes) suggestZoneFor(n *nodes.Node, findings []diagnosis.Diagnosis) bool {
	outside := func(offset time.Duration) time.Duration {
		return max(0, k.first.Sub(n.First.Add(-offset))) + max(0, n.Last.Add(-offset).Sub(k.last))
	}
	return slices.ContainsFunc(k.zones, func(zone time.Duration) bool {
		gain := outside(0) - outside(zone)
		return gain > minDisplacement || gain > -clock.ZoneStep && isCited(n.Name, findings)
	})
}

// isCited reports whether a problem concerns a node or quotes its log.
func isCited(node string, findings []diagnosis.Diagnosis) bool {
	return slices.ContainsFunc(findings, func(d diagnosis.Diagnosis) bool {
		return d.Alarming() && (slices.Contains(d.Nodes, node) ||
			slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Node == node }))
	})
}
