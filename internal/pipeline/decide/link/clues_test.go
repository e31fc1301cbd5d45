package link

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/survey"
	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Clues(t *testing.T) {
	kinds := map[finding.ClueKind]string{
		finding.LastWords: "last", finding.DifferentStart: "start", finding.FirstTime: "first",
		finding.MissingAtStart: "missing", finding.NearOnset: "near", finding.AtEnd: "end",
	}
	const (
		fails     = "a link 200-210 r1>; r1 says 0 running; "
		stops     = "a link 200-210 r2>r1 refused; r1 says 0 running; r1 stops 199; "
		repaired  = "a link 200-399 r1> resolved=400; r1 says 0 running; r1 launches 199,400; "
		restarted = "a link 200-210 r1>; r1 launches 0,199; "
	)
	check(t, onFirst(func(c *finding.Linked) any {
		return list(c.Incident.Clues, func(c finding.Clue) string {
			return words(kinds[c.Kind], finding.Parse(c.Line.Text).Msg, when(c.Former != nil, "differs"))
		})
	}), []row{
		{"a new message", fails + "r1 says 199 flushed", "first flushed"},
		{"the three closest", fails + "r1 says 197.5 idled; r1 says 198 paused; r1 says 199 flushed; r1 says 199.5 drained",
			"first drained; first flushed; first paused"},
		{"an old message", fails + "r1 says 5,199 flushed", ""},
		{"too early", fails + "r1 says 195 flushed", ""},
		{"but a timeout shows late", "a link 200-210 r1> silence; r1 says 0 running; r1 says 195 flushed", "first flushed"},
		{"after the onset", fails + "r1 says 201 flushed", ""},
		{"in a short log", "a link 20-30 r1>; r1 says 0 running; r1 says 19 flushed", ""},
		{"on another node", fails + "r3 says 0 running; r3 says 199 flushed", ""},
		{"a reaction to a restart", fails + "r3 stops 199; r1 says 199 flushed", ""},
		{"an error that a rule knows", fails + "r1 warns 199 b failed", "first b failed"},
		{"but not after the onset", fails + "r1 warns 201 b failed", ""},
		{"unless no rule knows it", fails + "r1 warns 201 jammed", "near jammed"},
		{"another node names the suspect", fails + "r3 says 0 running; r3 says 199 evicted r1", "first evicted r1"},
		{"two of one burst", fails + "r1 says 199 paused; r1 says 199 flushed; r1 says 199 drained",
			"first paused; first flushed"},
		{"a warning at the only start", fails + "r1 launches 199; r1 warns 199 jammed", "start jammed"},

		{"just before the recovery", "a link 200-220 r1> resolved=221; r1 says 0 running; r1 says 219 flushed", "end flushed"},
		{"long before it", "a link 200-220 r1> resolved=221; r1 says 0 running; r1 says 212 flushed", ""},

		{"last words", stops + "r1 says 198.7 paused; r1 says 198.9 flushed", "last flushed; first paused"},
		{"a line of the shutdown", stops + "r1 says 199.05 flushed", ""},

		{"a new line at startup", restarted + "r1 says 199 proxying", "start proxying"},
		{"another path", restarted + "r1 says 0 loading the file /etc/a; r1 says 199 loading the file /etc/b",
			"start loading the file /etc/b differs"},
		{"the same path", restarted + "r1 says 0,199 loading the file /etc/a", ""},
		{"no earlier start", "a link 200-210 r1>; r1 says 0 running; r1 launches 199; r1 says 199 proxying", ""},
		{"the start that ended it lacks the line", repaired + "r1 says 199 proxying", "start proxying"},
		{"that start has it too", repaired + "r1 says 199,400 proxying", ""},
		{"a missing line", restarted + "r1 says 0 listening", "missing listening"},
		{"but not beside another clue", restarted + "r1 says 0 listening; r1 says 199 proxying", "start proxying"},
		{"nor if the error is known", "a link 200-210 r1> eof; r1 launches 0,199; r1 says 0 listening", ""},
	})
}

func TestRun_NewMessages(t *testing.T) {
	const fails = "a link 200-210 r1>; r3 says 0 running; "
	check(t, onFirst(func(c *finding.Linked) any {
		return list(c.Incident.NewMessages, func(m *event.Match) string { return words(m.Node, clock(m.At)) })
	}), []row{
		{"on any node, around the onset", fails + "r3 says 192 paused; r3 says 204 flushed", "r3 192; r3 204"},
		{"too early or too late", fails + "r3 says 189 paused; r3 says 206 flushed", ""},
		{"once for each type", fails + "r1 says 0 running; r3 says 198 paused; r1 says 199 paused", "r3 198"},
		{"a stray warning", fails + "r3 warns 192 paused", ""},
	})
}

// addUnmatched adds a line that the survey notes and the history does not.
func (s *scenario) addUnmatched(node string, at time.Time, isWarning bool, message []string) {
	level := "info"
	if isWarning {
		level = "warning"
	}
	e := finding.Parse(fmt.Sprintf(`{"level":%q,"msg":%q,"time":%q}`,
		level, words(strings.Join(message, " ")), at.Format(time.RFC3339Nano)))
	e.Source, e.Time, e.Novel = node+".log", at, event.HashText(1, message[0])
	s.unmatched = append(s.unmatched, e)
}

func (s *scenario) buildSurvey() func(node string) *survey.Node {
	slices.SortStableFunc(s.unmatched, func(a, b *event.Event) int { return a.Time.Compare(b.Time) })
	var all survey.Survey
	for i, e := range s.unmatched {
		e.Line = len(s.lines) + i + 1
		all.Add(e)
	}
	return all.ByNode(s.History)
}
