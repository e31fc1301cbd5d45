package cmd

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/follow"
	"zlog/internal/report"
)

// look makes the answer anew and says what has changed. The next look waits for twice as long as this one took, so that
// looking takes a third of a processor at most.
func (l *live) look() {
	began := time.Now()
	l.matches, l.seen = 0, l.latest
	o := l.conclude()
	events, again := l.ledger.Observe(o.Result.Diagnoses, l.over, began)
	l.again = again
	l.e.tellHidden(o.Result, l.told)
	for _, ev := range events {
		l.say(ev)
	}
	l.reading.Forget(l.ledger.Holds())
	l.looked = time.Now()
	if len(events) > 0 && l.flags.state != "" {
		l.save()
	}
	l.next = time.Now().Add(min(2*time.Since(began), mostPause))
}

func (l *live) conclude() *analysis.Outcome {
	all := append([]diagnosis.Source{}, l.others...)
	for _, s := range l.sources {
		all = append(all, s.live.Account())
	}
	for _, r := range l.resumed {
		all = append(all, r.Account)
	}
	l.in.sort(all)
	l.reading.Story.SetSources(all, !l.whole)
	for _, name := range slices.Sorted(maps.Keys(l.trouble)) {
		all = append(all, diagnosis.Source{Name: name, Error: l.trouble[name]})
	}
	return l.reading.Answer(all, !l.whole)
}

// steady is how long, in the logs' time, a recovery must hold before it is told: of a process that starts again and again each start looks
// like one.
const steady = 5 * time.Second

// over says what ended a diagnosis, "" if it goes on, by its status as every report has it. What the rules call transient is over when it shows.
func (l *live) over(d *diagnosis.Diagnosis) string {
	switch {
	case d.Role == diagnosis.Transient:
		return "it healed by itself"
	case d.Status != diagnosis.Over || l.latest.Sub(d.Until.Time) < steady:
		return ""
	}
	why := "since " + d.Until.UTC().Format(time.TimeOnly)
	for i := range d.Evidence {
		if e := &d.Evidence[i]; e.Time.Equal(d.Until.Time) && e.Source != "" {
			source := e.Source
			if source == "-" {
				source = "stdin"
			}
			return fmt.Sprintf("%s, %s:%d of %s", why, source, e.Line, e.Node)
		}
	}
	return why
}

// say writes one line about an incident, and starts the command that wants to know.
func (l *live) say(ev follow.Event) {
	if l.hook != nil {
		l.hook.add(ev)
	}
	var err error
	if l.jsonl {
		err = report.Encode(l.e.out, ev, "")
	} else {
		err = report.Event(l.e.out, ev.Event, ev.Why, &ev.Diagnosis, l.e.colored(l.e.out))
	}
	if err != nil && l.failed == nil {
		l.failed = err
	}
}
