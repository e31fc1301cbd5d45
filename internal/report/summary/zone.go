package summary

import (
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

// ZoneLabel names the zone in which the times of r are shown. It returns "" if they have no date, and so no zone.
func ZoneLabel(r *diagnosis.Result) string {
	begin, end := LogTimeRange(r)
	if !timefmt.HasDate(end) {
		return ""
	}
	return r.Zone.Label(begin, end)
}
