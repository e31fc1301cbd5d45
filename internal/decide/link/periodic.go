package link

import (
	"slices"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// splitPeriodic splits a periodic failure into its turns if most of them coincide with separate runs of other failures,
// as when an outage returns every night. Taken whole, it would join all those runs into one long incident.
func (n *network) splitPeriodic(all []*finding.Failure) []*finding.Failure {
	var out []*finding.Failure
	for _, f := range all {
		turns := turnsOf(f)
		coincide := 0
		for _, turn := range turns {
			coincide += btoi(slices.ContainsFunc(all, func(o *finding.Failure) bool {
				separate := o.Last.Sub(o.Start) < f.Last.Sub(f.Start)/time.Duration(len(turns))
				return separate && o.Of != f.Of && o.Start.Sub(turn.Last) <= lag && turn.Start.Sub(o.Last) <= lag
			}))
		}
		if len(turns) < 2 || 2*coincide <= len(turns) {
			out = append(out, f)
			continue
		}
		for _, turn := range turns {
			n.characterize(turn)
		}
		out = append(out, turns...)
	}
	return out
}

// turnsOf splits a periodic failure where its lines pause. The last turn has the status of the whole. It returns nil
// for any other failure.
func turnsOf(f *finding.Failure) (turns []*finding.Failure) {
	if !f.Of.Periodic {
		return nil
	}
	for _, m := range f.Lines {
		if len(turns) == 0 || m.At.Sub(turns[len(turns)-1].Last) > 2*lag {
			turns = append(turns, &finding.Failure{Of: f.Of, Start: m.At})
		}
		turn := turns[len(turns)-1]
		turn.Lines, turn.Last = append(turn.Lines, m), event.Later(turn.Last, m.LastAt)
	}
	for i, turn := range turns {
		o := final(f)
		if o.From.Time, o.Last.Time = turn.Start, turn.Last; i < len(turns)-1 {
			o.Status, o.Until = diagnosis.Resolved, o.Last
		}
		turn.Occurrences = []diagnosis.Occurrence{o}
	}
	return turns
}
