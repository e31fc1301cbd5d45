package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// splitPeriodic splits a retried failure into its turns if most of them coincide with separate runs of other failures,
// as when an outage returns every night. Taken whole, it would join all those runs into one long incident.
func (n *network) splitPeriodic(all []*finding.Failure) []*finding.Failure {
	var out []*finding.Failure
	for _, f := range all {
		turns := n.turnsOf(f)
		coincide := 0
		for _, turn := range turns {
			coincide += btoi(slices.ContainsFunc(all, func(o *finding.Failure) bool {
				separate := o.Of != f.Of && o.Last.Sub(o.Start) < f.Last.Sub(f.Start)/time.Duration(len(turns))
				return separate && o.Start.Sub(turn.Last) <= lag && turn.Start.Sub(o.Last) <= lag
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

// turnsOf splits a retried failure where its lines pause. A recent last turn has the status of the whole.
// It returns nil for any other failure.
func (n *network) turnsOf(f *finding.Failure) (turns []*finding.Failure) {
	if !f.Of.Retried {
		return nil
	}
	for _, m := range f.Lines {
		if len(turns) == 0 || m.At.Sub(turns[len(turns)-1].Last) > 2*lag {
			turns = append(turns, &finding.Failure{Of: f.Of, Start: m.At})
		}
		turn := turns[len(turns)-1]
		turn.Lines = append(turn.Lines, m)
		turn.Last = event.Later(turn.Last, m.LastAt)
	}
	for i, turn := range turns {
		o := final(f)
		o.From.Time, o.Last.Time = turn.Start, turn.Last
		if i < len(turns)-1 || f.Of.Periodic && n.End("").Sub(turn.Last) > 2*lag {
			ended := health.Outage{From: turn.Start, Last: turn.Last, Until: turn.Last, End: health.Silence}
			o = ended.Occurrence()
			o.Nodes = final(f).Nodes
		}
		turn.Occurrences = []diagnosis.Occurrence{o}
	}
	return turns
}
