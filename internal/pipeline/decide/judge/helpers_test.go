package judge

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

type row = testcase.Row

var check, show = testcase.Check, testcase.Show

func list[T any](items ...T) []T { return items }

func each[T any](items []T, of func(T) any) []any { return testcase.Each(items, of) }

var minute, newHistory = logtest.Minute, logtest.Build

// newScope returns the scope of a log. It has a history only if a process starts in that log.
func newScope(log string) *finding.Scope {
	s := logtest.NewScope(testRules(), log)
	if strings.Contains(log, "effect=started") {
		s.History = newHistory(log)
	}
	return s
}

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

// since is the inverse of minute. It returns "" for the zero time.
func since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return fmt.Sprint(t.Sub(minute(0)).Minutes())
}

func lineNumbers(lines []*event.Match) []any {
	return each(lines, func(m *event.Match) any { return m.Line })
}
