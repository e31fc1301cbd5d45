package streams

import (
	"path"
	"time"

	"zlog/internal/data/diagnosis"
)

// FindStarts returns when the process started, for each stream that begins without dates in the middle of a run whose
// start another piece of the log shows.
func FindStarts(sources []diagnosis.Source) map[Key]time.Time {
	const maxCandidates = 100 // per process ID and name
	type process struct {
		pid        int
		host, file string
	}
	processOf := func(p *Piece, pid int) process {
		if pid < diagnosis.MinDistinctPID {
			return process{pid, p.Host, p.Log.File}
		}
		return process{pid, p.Host, path.Base(p.Log.File)}
	}

	var undated []*Piece
	dated := map[process][]*Piece{}
	for i := range sources {
		for _, s := range sources[i].Streams {
			p := newPiece(sources[i].Name, s)
			if s.UndatedRun != nil {
				undated = append(undated, p)
			}
			if key := processOf(p, s.LastRun.PID); key.pid != 0 && len(dated[key]) < maxCandidates {
				dated[key] = append(dated[key], p)
			}
		}
	}

	starts := map[Key]time.Time{}
	for _, p := range undated {
		var runs []diagnosis.Run
		for _, other := range dated[processOf(p, p.UndatedRun.PID)] {
			isLater := p.UndatedRun.Uptime >= other.LastRun.Uptime
			isSameRun := p.UndatedRun.PID >= diagnosis.MinDistinctPID
			continuesOther := other != p && (isLater || isSameRun)
			if continuesOther || isLater && isSameRun {
				runs = append(runs, other.LastRun)
			}
		}

		if len(runs) == 1 || len(runs) > 1 && runs[0].PID >= diagnosis.MinDistinctPID {
			starts[p.Key] = runs[0].Start
		}
	}
	return starts
}
