package streams

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// minComparedRecords is the fewest records whose time range says anything about the period of a log.
const minComparedRecords = 5

// followCuts decides, for each cut in one source, whether the lines after it belong to the log before it.
//
//	├── 2 ──┤├── 1 ──┤   no overlap: rotated files in the wrong order
//
//	├────── 1 ───────┤   the same period: the logs of two nodes
//	├────── 2 ───────┤
//
//	├─── 1 ───┤          one log whose clock was set back
//	       ├─── 2 ───┤
func (plan *Plan) followCuts(pieces []*Piece) {
	var longest time.Duration
	for _, p := range pieces {
		longest = max(longest, p.Last.Sub(p.First))
	}
	concatenated := plan.concatenatedFiles(pieces, longest)
	parts := map[string]int{}     // by header
	members := map[Log][]*Piece{} // of each log so far
	for _, p := range pieces {
		previous := plan.Previous(p)
		inConcatenation := p.Host == "" && p.Log.Workload == "" && concatenated[p.File]
		unnamed := inConcatenation && (previous == nil || !isGlitch(p, previous, longest))
		switch {
		case previous == nil || unnamed && !plan.fitsBeside(p, members[previous.Log]):
			if unnamed {
				parts[p.File]++
				p.Log.Part = parts[p.File]
			}
		default:
			p.Log = previous.Log
			p.Resumes = !unnamed && !plan.sharesLines(p, previous) && !isRotationOf(p, previous)
		}
		members[p.Log] = append(members[p.Log], p)
	}
	for _, p := range pieces {
		if parts[p.File] == 1 {
			p.Log.Part = 0
		}
	}
}

// concatenatedFiles returns the files, by header, that evidently hold the logs of several nodes.
func (plan *Plan) concatenatedFiles(pieces []*Piece, longest time.Duration) map[string]bool {
	files := map[string]bool{}
	for _, p := range pieces {
		previous := plan.Previous(p)
		isUnnamedCut := p.Host == "" && previous != nil
		if !isUnnamedCut || plan.sharesLines(p, previous) || isGlitch(p, previous, longest) {
			continue
		}
		if haveDifferentWriters(p, previous) || coverSamePeriod(p, previous) {
			files[p.File] = true
		}
	}
	return files
}

// isGlitch reports whether the step back before p undoes a leap forward, or is short, also compared with the longest
// piece in its source. A process that stalls can write lines minutes after it has dated them.
func isGlitch(p, previous *Piece, longest time.Duration) bool {
	const maxStall = 10 * time.Minute
	return (p.Cut.Returns || p.stepBack() < min(maxStall, longest/20)) && !haveDifferentWriters(p, previous)
}

// fitsBeside reports whether p can be part of the log that has the given pieces.
func (plan *Plan) fitsBeside(p *Piece, log []*Piece) bool {
	if slices.ContainsFunc(log, func(o *Piece) bool { return plan.sharesLines(p, o) }) {
		return true
	}
	return !slices.ContainsFunc(log, func(o *Piece) bool {
		beginTogether := p.First.Sub(o.First).Abs() <= Jitter // a log that ends at once is too short to overlap
		return haveDifferentWriters(p, o) || overlapInTime(p, o) || beginTogether
	})
}

func (plan *Plan) sharesLines(a, b *Piece) bool {
	repeats := func(p, kept *Piece) bool {
		return slices.ContainsFunc(plan.overlaps.byStream[p.Key],
			func(o overlap) bool { return o.kept.Key == kept.Key })
	}
	return repeats(a, b) || repeats(b, a)
}

// maxRotationGap is the longest silence between two files of one log. A host that boots without a clock steps further.
const maxRotationGap = 30 * 24 * time.Hour

// isRotationOf reports whether p is an earlier part of the log that it follows in its source.
func isRotationOf(p, previous *Piece) bool {
	return p.stepBack() > 0 && !overlapInTime(p, previous) && previous.First.Sub(p.Last) < maxRotationGap
}

func haveDifferentWriters(a, b *Piece) bool {
	known := func(p *Piece) bool { return p.Process != "" && !p.Mixed }
	processesDiffer := known(a) && known(b) && a.Process != b.Process
	return processesDiffer || a.Wrapper != b.Wrapper || event.HasDate(a.Last) != event.HasDate(b.Last)
}

func overlapInTime(a, b *Piece) bool {
	return a.Last.Sub(b.First) > Jitter && b.Last.Sub(a.First) > Jitter
}

// coverSamePeriod reports whether p starts or ends together with the piece that it was cut from, as logs do that were
// collected together. A clock that is set back has no reason to land there.
func coverSamePeriod(p, previous *Piece) bool {
	if min(p.Records, previous.Records) < minComparedRecords || !overlapInTime(p, previous) {
		return false
	}
	tolerance := min(p.stepBack(), p.Last.Sub(p.First), previous.Last.Sub(previous.First)) / 4
	return p.First.Sub(previous.First).Abs() <= tolerance || p.Last.Sub(previous.Last).Abs() <= tolerance
}

// stepBack returns how far time steps back at the cut before p, which must have one.
func (p *Piece) stepBack() time.Duration { return p.Cut.From.Sub(p.Cut.To) }
