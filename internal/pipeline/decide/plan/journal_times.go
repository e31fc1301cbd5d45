package plan

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

var (
	// sudo journalctl -S '2026-11-22 19:04 UTC' -U '2026-11-22 19:11 UTC'
	journalCall = textutil.LazyRegexp(`\bjournalctl (?:\\\n|[^;|&\n])*`)
	journalTime = textutil.LazyRegexp(`\d{4}-\d\d-\d\d \d\d:\d\d UTC`)
)

// useHostTimes removes "UTC" from the times that are passed to journalctl, unless a log states their zone. journalctl
// then reads them in the zone of its host, which is the one in which the host logs. A container logs in UTC by default,
// whatever the zone of its host, so its times keep that label unless a journal shows the difference.
func (d *draft) useHostTimes() {
	if !diagnosis.AssumesZoneOf(&d.Diagnosis, d.nodes) {
		return
	}

	for i := range d.Remediation {
		st := &d.Remediation[i]
		if !strings.Contains(st.Command, " UTC") {
			continue
		}
		st.Command = journalCall().ReplaceAllStringFunc(st.Command, func(call string) string {
			return journalTime().ReplaceAllStringFunc(call, func(at string) string { return d.hostTime(at, st.RunOn) })
		})
	}
}

// hostTime rewrites a time from event.JournalTime as the prefixes of the journals show it, if they agree. Only the
// journals of the step's hosts count, unless none of those has a log.
func (d *draft) hostTime(labeled string, on diagnosis.RunOn) string {
	plain := strings.TrimSuffix(labeled, " UTC")
	t, err := time.Parse(timefmt.DateMinute, plain)
	if err != nil || d.history == nil {
		return plain
	}

	hasOwnLog := slices.ContainsFunc(on.Hosts, func(host string) bool { return d.history.Node(host) != nil })
	var all []time.Duration
	for _, n := range d.history.Nodes {
		if hasOwnLog && !slices.Contains(on.Hosts, n.Name) {
			continue
		}
		if ahead, known := n.HostAhead(t); known && !slices.Contains(all, ahead) {
			all = append(all, ahead)
		}
	}
	switch {
	case len(all) == 0 && d.quotesOnlyContainers():
		return labeled
	case len(all) != 1:
		return plain
	}
	return timefmt.UTC.Format(t.Add(all[0]), timefmt.DateMinute)
}

// quotesOnlyContainers reports whether all nodes of the finding run in containers.
func (d *draft) quotesOnlyContainers() bool {
	return len(d.Nodes) > 0 && generic.Every(d.Nodes, func(name string) bool {
		return diagnosis.IsContainer(d.adapter.installations[name].ID())
	})
}
