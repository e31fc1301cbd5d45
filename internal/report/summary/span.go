package summary

import "zlog/internal/data/diagnosis"

// Spans returns the periods in which d was present. An ongoing period extends to the end of the logs.
func Spans(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.Occurrence {
	if len(d.Occurrences) > 0 {
		out := append([]diagnosis.Occurrence{}, d.Occurrences...)
		for i := range out {
			if out[i].Until.IsZero() {
				out[i].Until = out[i].Last
				if out[i].Status == diagnosis.Ongoing {
					out[i].Until = r.Timeline.To
				}
			}
		}
		return out
	}

	from, until := startOf(d), d.Until
	if from.IsZero() {
		return nil
	}

	if until.IsZero() {
		until = d.Last
		if d.Status == diagnosis.Ongoing && r.Timeline.To.After(until.Time) {
			until = r.Timeline.To
		}
	}
	return []diagnosis.Occurrence{{From: from, Until: until, Status: d.Status}}
}
