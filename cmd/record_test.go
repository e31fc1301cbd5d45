package cmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/record"
	"zlog/internal/model/intake"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// decisions returns what is decided about each incident.
func decisions(r *diagnosis.Result) (out string) {
	for _, d := range r.Diagnoses {
		if d.Alarming() && d.Role != diagnosis.Consequence {
			out += fmt.Sprintln(d.ID, d.Status, d.Place, len(d.Occurrences), d.From.Truncate(time.Second), d.Until.Truncate(time.Second))
		}
	}
	return out + string(r.Verdict)
}

func TestRecord_SmallBudgetAndResumedRunGiveTheSameAnswer(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	set := loadBuiltinRules(t)
	dirs, _ := filepath.Glob("../testdata/[lnt]*/*")
	if len(dirs) == 0 {
		t.Fatal("no fixtures")
	}

	const unlimited = 1 << 30
	for _, dir := range dirs {
		paths, _ := filepath.Glob(filepath.Join(dir, "*.log*"))
		if len(paths) == 0 {
			continue
		}

		run := func(samples, restartEvery int) string {
			a := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
			a.Budget = record.Budget{Samples: samples, Series: unlimited, Runs: unlimited, Ticks: unlimited}
			a.Limits.Calendar = parser.NewCalendar(time.Date(2026, 12, 31, 0, 0, 0, 0, time.UTC))
			sess, events := a.NewSession(), 0
			sources, _ := parser.Expand(paths, nil, a.Limits)
			var all []diagnosis.Source

			for _, src := range sources {
				all = append(all, src.Read(t.Context(), sess.Options, func(e *event.Event) {
					sess.AddEvent(e)
					if events++; events%restartEvery == 50 && restartEvery < unlimited {
						data, err := json.Marshal(sess.History.Save())
						var saved intake.Saved
						err = errors.Join(err, json.Unmarshal(data, &saved))
						sess = a.NewSession()
						if err := errors.Join(err, sess.History.Restore(saved)); err != nil {
							t.Error(err)
						}
					}
				})...)
			}

			sess.History.SetSources(all, false)
			return decisions(sess.Diagnose(all, false).Result)
		}

		want := run(unlimited, unlimited)
		if got := run(200, unlimited); got != want {
			t.Errorf("%s with a small budget:\n%s\nwant:\n%s", dir, got, want)
		}
		if got := run(unlimited, 2000); got != want {
			t.Errorf("%s resumed:\n%s\nwant:\n%s", dir, got, want)
		}
	}
}
