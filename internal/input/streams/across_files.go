package streams

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// findClockSteps sets Step and SetBack on each piece. After a clock was set back, only the names of the rotated files
// show their order.
func (plan *Plan) findClockSteps() {
	previous := map[Log]*Piece{}
	total := map[Log]time.Duration{}
	for _, p := range plan.OldestFirst() {
		if p.Resumes && p.stepBack() > minReportedStep {
			p.Step = p.Cut
		} else if older := previous[p.Log]; older != nil && older.Source != p.Source {
			p.Step = stepBetweenFiles(older, p)
		}
		if p.Step != nil && !p.Step.Returns {
			total[p.Log] += p.Step.From.Sub(p.Step.To)
		}
		previous[p.Log] = p
		p.SetBack = total[p.Log]
	}
}

// stepBetweenFiles returns the step back of the clock between two rotated files, or nil. Names alone can mislead, as
// when a later download is saved as ctrl.log.1, so the newer file must end long before the older one begins.
func stepBetweenFiles(older, newer *Piece) *diagnosis.Cut {
	first, last := older.RecordSpan()
	if !event.HasDate(newer.First) || first.Sub(newer.Last) < maxRotationGap {
		return nil
	}
	return &diagnosis.Cut{From: last, To: newer.First}
}

// spreadMixed marks all pieces of a rotated log as Mixed if the executable changes more than once in it, as in
// that of a quickstart. One file alone may show a single change, which looks like two logs that were concatenated.
func (plan *Plan) spreadMixed() {
	previous := map[Log]*Piece{}
	changes := map[Log]int{}
	isRotated := map[Log]bool{}
	for _, p := range plan.OldestFirst() {
		if p.Host != "" || p.Process == "" {
			continue
		}

		before := cmp.Or(previous[p.Log], p)
		previous[p.Log] = p
		isRotated[p.Log] = isRotated[p.Log] || before.Source != p.Source
		if p.Mixed {
			changes[p.Log] += 2
		} else if before.Process != p.Process {
			changes[p.Log]++
		}
	}

	for _, p := range plan.Pieces {
		p.Mixed = p.Mixed || isRotated[p.Log] && changes[p.Log] > 1
	}
}
