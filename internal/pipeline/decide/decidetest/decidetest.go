// Package decidetest provides a short notation for the logs and rules in tests of the decision stages.
package decidetest

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/evidence"
	"zlog/internal/model/history"
	"zlog/internal/model/history/historytest"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

var logStart = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

// Minute returns a time in minutes since the start of the logs.
func Minute(n float64) time.Time {
	return logStart.Add(time.Duration(n * float64(time.Minute)).Round(time.Second))
}

// ParseLog returns the matches for entries of the form "ID[+ID][@NODE] [MINUTE [UNTIL EVERY]] [KEY=VALUE...][ | TEXT]",
// separated by semicolons. Several IDs match one line. The default node is c1.
func ParseLog(log string) (all []*event.Match) {
	line := 0
	for _, entry := range strings.FieldsFunc(log, func(r rune) bool { return r == ';' }) {
		entry, text, _ := strings.Cut(entry, " | ")
		fields := strings.Fields(entry)
		ids, node, _ := strings.Cut(fields[0], "@")
		base := event.Match{Node: cmp.Or(node, "c1"), Source: cmp.Or(node, "c1"), Text: text, Count: 1}
		var n []float64
		for _, f := range fields[1:] {
			if key, value, ok := strings.Cut(f, "="); ok {
				base.Captures = append(base.Captures, event.Field{Key: key, Value: strings.ReplaceAll(value, "~", " ")})
			} else {
				n = append(n, must(strconv.ParseFloat(f, 64)))
			}
		}
		base.Effect = effect.Effect(base.Capture("effect"))
		base.Silence = must(time.ParseDuration(cmp.Or(base.Capture("silence"), "0")))
		times := []time.Time{{}}
		if len(n) > 0 {
			times[0] = Minute(n[0])
		}
		for i := 1.0; len(n) == 3 && n[0]+i*n[2] <= n[1]; i++ {
			times = append(times, Minute(n[0]+i*n[2]))
		}
		for _, at := range times {
			line++
			for id := range strings.SplitSeq(ids, "+") {
				m := base
				m.Signature, m.Line, m.Seq = id, line, line
				m.Time, m.At, m.Last, m.LastAt = at, at, at, at
				all = append(all, &m)
			}
		}
	}
	slices.SortStableFunc(all, event.ByTime)
	return all
}

// NewScope returns the scope of a log. The first letter of a node's name gives its kind, and a capture its version.
func NewScope(set *rules.Set, log string) *finding.Scope {
	kinds := map[byte]diagnosis.Kind{'c': diagnosis.Controller, 'r': diagnosis.Router, 't': diagnosis.Tunneler}
	in := solve.Input{Matches: ParseLog(log), NodeName: func(name string) string { return name }}
	ends := map[string]time.Time{}
	for _, m := range in.Matches {
		if _, seen := ends[m.Node]; !seen {
			in.Nodes = append(in.Nodes, diagnosis.Node{
				Name: m.Node, Kind: kinds[m.Node[0]], ID: m.Capture("id"), Version: m.Capture("version"),
			})
		}
		ends[m.Node], ends[""] = m.At, m.At
	}
	in.End = func(node string) time.Time { return ends[node] }
	return &finding.Scope{Logs: solve.NewLogs(set, in)}
}

// NewHistory returns the history of lines in the notation of historytest.Add.
func NewHistory(lines ...string) *history.History {
	return historytest.Build(lines...)
}

// LoadRules loads a pack in which capitalized words stand for the keys that most rules have in common.
func LoadRules(text string) func() *rules.Set {
	text = strings.NewReplacer(
		"FAILURE", "LINE, severity: error, finding: true", "INFO", "LINE, severity: info",
		"FAULT", "RULE, kind: fault, severity: error",
	).Replace(text)
	text = strings.NewReplacer(
		"LINE", "title: Failure, category: site, when: [{msg: some message}], capture: [peer]",
		"RULE", "title: Fault, summary: Summary., cause: Cause.",
	).Replace(text)
	text = regexp.MustCompile(`SEE\((.*?)\)`).ReplaceAllString(text,
		"when: [{confidence: likely, steps: [{see: [$1], at: node, as: it}]}]")
	return sync.OnceValue(func() *rules.Set {
		return must(rules.Load([]rules.File{{Name: "test.yaml", Text: text}}, evidence.CheckNames))
	})
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
