package parser

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// The C SDK counts seconds since startup, and prints the date only once. A later piece of its log gets its dates from
// the piece that has that line, which the process ID identifies:
//
//	(9554)[        0.000]    INFO … ziti_log_init() Ziti C SDK version … starting at (2026-12-25T22:48:52.850)
//	(9554)[      112.410]   ERROR …

// maxLostStartSeconds is the uptime up to which a new process is a restart whose first lines were lost, as in a burst
// that the journal suppresses. Another host's log hardly ever begins so soon after its start without including it.
const maxLostStartSeconds = 300

// followRun keeps the clock of st on the run of the process that wrote a record without a date.
func (a *recordAssembler) followRun(st *stream, shape *lineShape, record []byte) {
	pid, clock := processID(record), &st.clock
	stepsBack := shape.at.before(clock.cSDK.value)
	if shape.wall.hasDate() || pid != clock.pid || stepsBack { // the piece may end here
		st.earlierRun = cmp.Or(clock.run(), st.earlierRun)
	}
	mayHaveRestarted := stepsBack && pid < diagnosis.MinDistinctPID // a restarted container gets the same low PID

	// A process that has been up for long, and has not written here before, is that of another log. The dates before
	// its lines say nothing about them. A restart logs its date at the level of any success.
	hasWrittenHere := pid == clock.writer || pid == clock.pid && clock.inRun
	isStranger := !hasWrittenHere || mayHaveRestarted
	if isStranger && pid != 0 && shape.at.sec >= maxLostStartSeconds && !shape.wall.hasDate() && clock.last.hasDate() {
		a.pieces.cutBefore(st, clock.last.time(), clock.last.time())
		clock = &st.clock
		*clock = streamClock{}
	}
	clock.writer = pid

	switch {
	case shape.wall.hasDate():
		clock.pid, clock.inRun = pid, true
	case st.times.last.clock == event.ClockNone && pid != 0:
		uptime := shape.at.since(timestamp{})
		st.undatedRun = &diagnosis.Run{PID: pid, Uptime: uptime}
		if start, known := a.calendar.startOf(a.source.Name, st.id); known {
			clock.continueRun(diagnosis.Run{PID: pid, Uptime: uptime, Start: start})
		}
	case pid == clock.pid && clock.inRun && !mayHaveRestarted:
		clock.cSDK.value = shape.at // a step back is no restart
	case pid != clock.pid || clock.cSDK.value.since(shape.at) > 2*time.Second:
		clock.inRun = false
	}
}

// refine returns the refinement of the held record, which has both an uptime and the time of a wrapper.
func (st *stream) refine(pid int, uptime timestamp) event.Refinement {
	const maxProcesses = 64
	if st.starts == nil || len(st.starts) > maxProcesses {
		st.starts = map[int]timestamp{}
	}

	start := st.at.addSeconds(-uptime.sec).minus(time.Duration(uptime.nsec))
	refinement := st.starts[pid].since(start)
	if refinement.Abs() > maxWrapperDelay { // a new process, or a step of the clock
		st.starts[pid] = start
		return 0
	}
	return event.Refinement(refinement.Milliseconds())
}

// run returns the state of the process at the last record, if its start is known.
func (sc *streamClock) run() diagnosis.Run {
	if !sc.inRun {
		return diagnosis.Run{}
	}
	return diagnosis.Run{PID: sc.pid, Uptime: sc.cSDK.value.since(timestamp{}), Start: sc.cSDK.base.time()}
}

// continueRun anchors the clock as if it had seen the start of a run.
func (sc *streamClock) continueRun(run diagnosis.Run) {
	wall := fromTime(run.Start.Add(run.Uptime))
	wall.clock = event.ClockZoned
	sc.syncWallClock(fromTime(time.Unix(0, int64(run.Uptime))), wall)
	sc.pid, sc.inRun = run.PID, true
}

// processID returns the number in parentheses at the start of a record, or 0.
func processID(record []byte) (pid int) {
	const maxDigits = 9
	for i := 1; i < len(record) && i <= maxDigits && record[0] == '(' && isDigit(record[i]); i++ {
		pid = 10*pid + int(record[i]-'0')
	}
	return pid
}
