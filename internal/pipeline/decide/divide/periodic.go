package divide

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// IntoTurns splits each retried failure into its turns, if most of them coincide with separate shorter failures. A
// turn is one return of an outage that recurs, for example every night. Left whole, the failure would join all those
// nights into one long incident.
func (cut Cutter) IntoTurns(all []*finding.Failure) []*finding.Failure {
	var out []*finding.Failure
	for _, f := range all {
		turns := cut.turnsOf(f)
		coincide := 0
		for _, turn := range turns {
			coincide += generic.Btoi(slices.ContainsFunc(all, func(o *finding.Failure) bool {
				separate := o.Of != f.Of && o.Last.Sub(o.Start) < f.Last.Sub(f.Start)/time.Duration(len(turns))
				return separate && o.Start.Sub(turn.Last) <= finding.Lag && turn.Start.Sub(o.Last) <= finding.Lag
			}))
		}
		if len(turns) < 2 || 2*coincide <= len(turns) {
			out = append(out, f)
			continue
		}

		for _, turn := range turns {
			cut.Characterize(turn)
		}
		out = append(out, turns...)
	}
	return out
}

// turnsOf returns a failure for each turn of f, or nil if f is not retried.
func (cut Cutter) turnsOf(f *finding.Failure) (turns []*finding.Failure) {
	if !f.Of.Retried {
		return nil
	}
	for o, lines := range health.Turns(f.Lines, f.LastOccurrence(), f.Of.Periodic, cut.End) {
		turns = append(turns, &finding.Failure{
			Of: f.Of, Lines: lines, Occurrences: []diagnosis.Occurrence{o}, Start: o.From.Time, Last: o.Last.Time,
		})
	}
	return turns
}
