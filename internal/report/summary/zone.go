package summary

import (
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

// ZoneLabel names the zone in which the times of r are shown, such as "UTC" or "UTC (assumed)". It returns "" if they
// have no date, and so no zone.
func ZoneLabel(r *diagnosis.Result) string { return ZoneLabelOf(r, nil) }

// ZoneLabelOf is ZoneLabel for the times of one finding, which may be nil.
func ZoneLabelOf(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	begin, end := LogTimeRange(r)
	hasStart := d != nil && !startOf(d).IsZero()
	if hasStart && (!HasDate(startOf(d)) || !timefmt.HasDate(end)) {
		begin, end = startOf(d).Time, startOf(d).Time // its log has no dates, or no log has a record
	}
	if !timefmt.HasDate(end) {
		return ""
	}
	return r.Zone.Label(begin, end) + ZoneDoubt(r, d)
}

// ZoneDoubt returns what follows the name of the zone if no log states that of d, and otherwise "". d may be nil.
func ZoneDoubt(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	if diagnosis.AssumesZoneOf(d, r.Nodes) {
		return timefmt.Assumed
	}
	return ""
}

// WithZone returns a status line that names the zone of some times after the last one, or in a part of its own if it
// has none. label may be empty.
func WithZone(status, label string) string {
	if label == "" || timefmt.HasTime(status) {
		return timefmt.WithLabel(status, label)
	}
	return join(" · ", status, "times in "+label)
}

// WhenInZone is Clock.When for a status line.
func WhenInZone(r *diagnosis.Result, c Clock, d *diagnosis.Diagnosis) string {
	return timefmt.WithLabel(c.When(d), ZoneLabelOf(r, d))
}

// WhenInZone returns the status and time of d, for a status line.
func (c *Citer) WhenInZone(d *diagnosis.Diagnosis) string { return WhenInZone(c.r, c.Clock, d) }
