package cmd

import (
	"cmp"
	"io"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/watch/follow"
)

// A followScreen shows follow mode to a person: the current state, and then each change. Scripts get one line per
// event instead.
type followScreen struct {
	w       io.Writer
	options report.TextOptions
	resumes bool // the first events happened since an earlier run, so they are news

	result    *diagnosis.Result
	started   bool // the state has been shown
	isBacklog bool // the next events come from the lines that existed at the start
}

// observe receives each result before its events. Errors are left to print, which ends the session.
func (s *followScreen) observe(r *diagnosis.Result) {
	hasLines := slices.ContainsFunc(r.Sources, func(src diagnosis.Source) bool { return src.Lines > 0 })
	s.isBacklog = !s.started && hasLines && !s.resumes

	switch {
	case !s.started && hasLines:
		s.started = true
		_ = report.WriteCurrentState(s.w, r, "Following; press Ctrl-C for the report.", s.options)
	case s.result == nil:
		_, _ = io.WriteString(s.w, "Waiting for log lines.\n")
	}
	s.result = r
}

func (s *followScreen) print(ev follow.Event) error {
	isCovered := func(d *diagnosis.Diagnosis) bool {
		if !d.Alarming() || d.Status == diagnosis.Resolved || d.Stale {
			return true
		}
		// The summary of the backlog already shows its leading finding.
		lead := summary.ForResult(s.result).Finding
		return lead != nil && lead.ID == cmp.Or(ev.Rule, d.ID) && lead.Subject == d.Subject
	}
	if s.isBacklog && isCovered(&ev.Diagnosis) {
		return nil
	}

	var steps []diagnosis.Step
	if ev.Event == follow.Open && s.result != nil && ev.Diagnosis.Alarming() {
		steps = summary.ForFinding(s.result, &ev.Diagnosis).Steps
	}
	return report.WriteWrappedChange(s.w, ev.Event, ev.Why, &ev.Diagnosis, steps, s.options)
}
