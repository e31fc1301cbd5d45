package describe

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// Otherwise a line of the first occurrence is counted for the repeats in the second.
func TestChooseLines_SamplesDoNotCrowdOutTheFirstLineOfAnOccurrence(t *testing.T) {
	start := time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)
	var (
		occurrences []diagnosis.Occurrence
		lines       []*event.Match
		kinds       []lineKind
	)
	for _, from := range []time.Time{start, start.Add(5 * time.Hour)} {
		occurrences = append(occurrences, diagnosis.Occurrence{From: diagnosis.Time{Time: from}})
		for minute := range 10 {
			for _, node := range []string{"er1", "er2"} {
				lines = append(lines, &event.Match{Node: node, At: from.Add(time.Duration(minute) * time.Minute)})
				kinds = append(kinds, lineKind{message: message{node: node}, primary: true})
			}
		}
	}
	if chosen := chooseLines(lines, kinds, occurrences, 2); !chosen[lines[20]] || !chosen[lines[21]] {
		t.Errorf("the second occurrence is not quoted for both nodes: %v, %v", chosen[lines[20]], chosen[lines[21]])
	}
}

func TestFindings_Evidence(t *testing.T) {
	lines := func(log string, options ...option) any { return quoted(described(log, options...)) }
	numbered := func(n int, format string) (log string) {
		for i := range n {
			log += fmt.Sprintf(format, i)
		}
		return log
	}
	onlyFirst := func(c *finding.Linked) { c.Lines = c.Lines[:1] }
	check(t, []row{
		{"the first three and the last", lines("failed 1 9 1"), "1 2 3x6 9"},
		{"a line is quoted under one signature", lines("failed+notice 1 9 1", asRule("quorum"), onlyFirst, incident()), "1x9*"},
		{"repeats are counted in the record", lines("failed 1 9 1", onlyFirst, incident()), "1x9"},
		{"an error is quoted at its first line", lines("failed 1 9 1", incident(), func(c *finding.Linked) { c.Lines = c.Lines[1:2] }), "1x9"},
		{"but not after the incident", lines("failed 1 12 1", onlyFirst, incident()), "1x10"},
		{"another error is another kind", lines("failed 1 5 1; failed 4 | no space left"), "1 2 3x2 6 5"},
		{"a second message is quoted once", lines("failed 0 | service a; failed 1 3 1 | service b"), "1 2x3*"},
		{"five messages at most", lines(numbered(7, "failed 0 | service s%d;")), "1 2 3 4 5*"},
		{"a very long list", lines("failed 1 20000 1; failed 9 | no space left"), "1 2 3x19997 20001 20000"},
		{"sixty lines at most", len(described(numbered(70, "failed@r%d 0;")).Evidence), 60},
		{"a line has the title of its signature", described("failed 0").Evidence[0].Label, "Failure"},
		{"the first line of each occurrence", lines("failed 1 9 1", occurring(1, 6)), "1 2 3x3 6x3 9"},
		{"the lines of the best solution are key", lines("failed 1 2 1", asRule("plain")), "1* 2"},
		{"a rule's evidence on its nodes during the incident", lines("failed 1; notice 2; notice 0; notice 11; notice@c2 2", asRule("quorum"), incident()), "1* 2"},
		{"one line for each further layer, with its repeats",
			lines("failed 1; no-host 2 3 1; no-host 11; no-host@c2 4; no-host 5 | service b; named 2 layer=dial; vague 2", incident("no-host", "named", "vague")), "1* 2x2"},
		{"later repeats support the lead", each(supportDuringIncident(linked("failed 1 2 1; failed 3 | no space left; vague 2", onlyFirst, incident("vague"))), func(m *event.Match) any { return m.Line }), "[2]"},
		{"not if it is alone", lines("failed 1 2 1", onlyFirst, incident()), "1x2"},
		{"two observers show a fault", lines("failed@r1 1 2 1 peer=c1; failed@r2 3 peer=c1; failed@r3 4 peer=c1"+logged("odd"), fault("gone", "c1")), "1* 2 3* 4"},
	})
}

func TestCountRepeats_TotalIsThatOfTheMessageInItsOccurrence(t *testing.T) {
	totals := func(log string, options ...option) any {
		return each(described(log, options...).Evidence, func(e diagnosis.Evidence) any { return e.Total.Count })
	}
	otherWords := func(c *finding.Linked) { c.Lines[0].Words = 1 }
	lastIsReported := func(c *finding.Linked) { c.From = c.Occurrences[1].From }
	textDropped := func(c *finding.Linked) {
		c.Lines[0].Count, c.Lines[0].Repeats = 8, []event.Repeat{{After: time.Minute, Line: 2, Count: 4}, {After: time.Hour, Line: 9, Count: 3}}
	}
	check(t, []row{
		{"one message", totals("failed 1 9 1"), "[9 9 9 9]"},
		{"two messages of one signature", totals("failed 1 4 1", otherWords), "[1 3]"},
		{"two nodes", totals("failed 1 2 1; failed@c2 3"), "[2 2 1]"},
		{"two occurrences", totals("failed 1 3 1; failed 60 61 1", occurring(1, 60), lastIsReported), "[3 3 3 2 2]"},
		{"lines whose text was dropped", totals("failed 1", textDropped, incident()), "[5]"},
	})
}

func TestDescribeRule_TimeAndCountAreThoseOfTheSentence(t *testing.T) {
	counted := described("failed 1 3 1; notice 4; failed@c2 5; failed 60", asRule("counted"), func(c *finding.Linked) {
		c.Count, c.Occurrences = 99, list(diagnosis.Occurrence{From: stamp(1), Last: stamp(5)})
	})
	check(t, []row{
		{"the lines of the step, on its node, in its occurrence", counted.Summary, "c1 failed 3 times."},
		{"the time of its solution", counted.SummaryAt, stamp(1)},
	})
}
