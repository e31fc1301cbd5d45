package parser

import (
	"fmt"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// If the times of a wrapper go back while the uptime of a process keeps rising, the clock was set back, and the order
// of the lines is the true one. In logs that were joined, rotated or reversed, the uptime goes back too.
//
//	11:04:30 (812)[ 5270.000] …
//	09:05:30 (812)[ 5330.000] …      set back by two hours
//
// The first reading keeps the order by running ahead of the clock. Calendar then supplies the step to the next reading,
// which corrects the earlier lines instead. A log that is followed gets no second reading, so its lead wears off.

// steadyClock keeps the times of one stream from going back within a run.
type steadyClock struct {
	pid int // of the record that is being read

	// These describe the last record with an uptime.
	lastPID      int
	wall, uptime timestamp

	lead     time.Duration // of the times that are given out, over the clock
	leapLine int           // where the clock last ran far ahead of the uptime
	leap     time.Duration
}

// learnSetBacks adds the steps that an earlier reading of the same lines has found.
func (a *recordAssembler) learnSetBacks(streams []diagnosis.Stream) {
	a.setBacks = map[Origin][]diagnosis.SetBack{}
	for i := range streams {
		s := &streams[i]
		origin := Origin{File: s.File, Host: s.Host}
		a.setBacks[origin] = append(a.setBacks[origin], s.SetBacks...)
		for _, step := range s.SetBacks {
			at := diagnosis.Time{Time: step.At}
			reason := fmt.Sprintf("clock goes back by %s; the earlier times are corrected", step.By.Round(time.Second))
			a.source.Gaps = append(a.source.Gaps, diagnosis.Gap{From: at, To: at, Reason: reason})
		}
	}
}

// steadyTime returns the time of a wrapper on a clock that was not set back. own is the timestamp of its record.
func (a *recordAssembler) steadyTime(st *stream, own, wall timestamp) timestamp {
	if !wall.hasDate() {
		return wall
	}

	for _, step := range a.setBacks[Origin{File: st.key.file, Host: st.key.host}] {
		if line := a.source.Lines; step.From <= line && line < step.Until {
			wall = wall.minus(step.By)
		}
	}
	if own.clock == event.ClockStart {
		a.followWallClock(st, own, wall)
	}

	lead := st.clock.steady.lead
	return wall.addSeconds(int64(lead/time.Second) + 1).minus(time.Second - lead%time.Second)
}

// followWallClock compares how far the wall clock and the uptime have moved since the last record.
func (a *recordAssembler) followWallClock(st *stream, uptime, wall timestamp) {
	c := &st.clock.steady
	ran, moved := uptime.since(c.uptime), wall.since(c.wall)
	// Containers have the same low ID, and the log of one may follow that of another.
	isDistinct := c.pid >= diagnosis.MinDistinctPID || c.pid != 0 && ran <= event.Related
	isSameRun := c.pid == c.lastPID && c.wall.hasDate() && ran >= 0 && isDistinct
	c.lastPID, c.wall, c.uptime = c.pid, wall, uptime

	step := diagnosis.SetBack{From: st.firstLine, Until: a.source.Lines, At: wall.time(), By: ran - moved}
	endsSummerTime := a.convertsTimes() && wall.clock == event.ClockLocal && (step.By-time.Hour).Abs() <= event.Nearby
	switch {
	case isSameRun && moved <= -minStepBack && !endsSummerTime && len(st.setBacks) < maxShifts:
		if (step.By - c.leap).Abs() <= min(event.Nearby, step.By/2) { // the clock was right before its leap
			step.From = c.leapLine
		}
		st.setBacks = append(st.setBacks, step)
		c.lead += step.By
		c.leap = 0
	case moved <= -minStepBack:
		*c = steadyClock{lastPID: c.pid, wall: wall, uptime: uptime}
	default:
		if isSameRun && -step.By > event.Nearby {
			c.leapLine, c.leap = step.Until, -step.By
		}
		c.lead = max(0, c.lead-max(0, moved)/2)
	}
}
