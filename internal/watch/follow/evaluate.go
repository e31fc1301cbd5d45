package follow

import (
	"fmt"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
)

// minRecoveryDuration is how long, in log time, a recovery must last before it is reported. In a restart loop, every
// start looks like a recovery.
const minRecoveryDuration = 5 * time.Second

// evaluate diagnoses the input so far and delivers the changes. The next evaluation is delayed by twice the time that
// this one took, which limits evaluation to a third of a CPU.
func (s *Session) evaluate() {
	start := time.Now()
	s.newMatches = 0
	s.evaluatedLogTime = s.logTime
	result := s.diagnose().Result

	if s.finished {
		confirmAll(result.Diagnoses)
	}

	s.ledger.laggingSince = time.Time{}
	s.ledger.logTime = s.logTime
	if isLive := !s.evaluatedAt.IsZero() && !s.stopping; isLive {
		s.ledger.laggingSince = laggingSince(result.Sources)
	}
	s.ledger.names = result.DisplayNames()
	s.ledger.shownNodes = result.ForPeople().Nodes
	// An incident outlasts the names of one evaluation, and is stored and sent to programs.
	events, recheckAfter := s.ledger.Observe(result.WithDisplayText().Diagnoses, s.resolution, start)
	s.recheckAfter = recheckAfter

	if s.cfg.Observe != nil {
		s.cfg.Observe(result)
	}
	if s.cfg.Refresh != nil && (len(events) > 0 || s.refreshDue()) {
		s.refreshedAt = start
		s.warnOnChange("refresh metrics", s.cfg.Refresh(result))
	}

	s.deliver(events)
	s.reading.TrimMatches(s.ledger.CitedLines())

	s.evaluatedAt = time.Now()
	if len(events) > 0 {
		s.save()
	}
	s.throttledUntil = time.Now().Add(min(2*time.Since(start), maxThrottle))
}

func (s *Session) diagnose() *analysis.Outcome {
	return s.reading.DiagnoseFollowed(s.sources.summaries(), s.sources.unreadable(), !s.finished)
}

// resolution describes how a finding was resolved. It returns "" if the finding is still open.
func (s *Session) resolution(d *diagnosis.Diagnosis) string {
	switch {
	case d.Role == diagnosis.Transient:
		return "recovered automatically"
	case d.Stale:
		return "not seen for a day"
	case d.Silence == diagnosis.Lapsed:
		return "no longer seen, and no log would show a success"
	case d.Status != diagnosis.Resolved || s.logTime.Sub(d.Until.Time) < minRecoveryDuration:
		return ""
	}

	recovered := recoveredAt(d.Until)
	for i := range d.Evidence {
		if e := &d.Evidence[i]; e.Time.Equal(d.Until.Time) && e.Source != "" {
			source := e.Source
			if source == "-" {
				source = "stdin"
			}
			return fmt.Sprintf("%s on %s (%s:%d)", recovered, s.ledger.mention(e.Node), source, e.Line)
		}
	}
	return recovered
}

// deliver passes events to the hook and to Print.
func (s *Session) deliver(events []Event) {
	if s.hookQueue != nil {
		for _, ev := range events {
			s.hookQueue.add(ev.forHook())
		}
	}
	s.unprinted = append(s.unprinted, events...)
	s.printPendingEvents()
}

// printPendingEvents prints pending events until Print fails.
func (s *Session) printPendingEvents() {
	for len(s.unprinted) > 0 && s.printErr == nil {
		s.printErr = s.cfg.Print(s.unprinted[0])
		if s.printErr == nil {
			s.unprinted = s.unprinted[1:]
		}
	}
}

func (s *Session) undeliveredHookEvents() []Event {
	if s.hookQueue == nil {
		return s.heldBack
	}
	return s.hookQueue.undelivered()
}
