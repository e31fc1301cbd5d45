package health

import "testing"

func TestLog_IdleTimeSplitsInterruption(t *testing.T) {
	var l Log
	l.AddIdle(minute(1), minute(200))
	e := Outage{From: minute(0), Last: minute(202), Until: minute(202), End: Silence, Lines: linesAt(0, 1, 200, 202)}
	parts := each(l.splitAtIdle(e), func(o Outage) any { return since(o.From) + "-" + since(o.Last) })
	check(t, []row{{"the time in which the program ran", parts, "[0-1 200-202]"}})
}
