package judge

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/evidence"
	"zlog/internal/input/record"
	"zlog/internal/model/cluster"
	"zlog/internal/model/cluster/clustertest"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// A row is one case of a table. Its values are compared as they print.
type row struct {
	name      string
	got, want any
}

func check(t *testing.T, rows []row) {
	t.Helper()
	for _, r := range rows {
		if got, want := fmt.Sprint(r.got), fmt.Sprint(r.want); got != want {
			t.Errorf("%s:\ngot  %q\nwant %q", r.name, got, want)
		}
	}
}

func list[T any](items ...T) []T { return items }

// show prints values with spaces between them, leaving out empty ones.
func show(values ...any) string { return strings.Join(strings.Fields(fmt.Sprintln(values...)), " ") }

func each[T any](items []T, of func(T) any) (out []any) {
	for _, item := range items {
		out = append(out, of(item))
	}
	return out
}

var logStart = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

// minute returns a time in minutes since the start of the logs.
func minute(n float64) time.Time {
	return logStart.Add(time.Duration(n * float64(time.Minute)).Round(time.Second))
}

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

// since is the inverse of minute. It returns "" for the zero time.
func since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return fmt.Sprint(t.Sub(logStart).Minutes())
}

// parseLog returns the matches for entries of the form "ID[+ID][@NODE] [MINUTE [UNTIL EVERY]] [KEY=VALUE...][ | TEXT]",
// separated by semicolons. Several IDs match one line. The default node is c1.
func parseLog(log string) (all []*event.Match) {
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
			times[0] = minute(n[0])
		}
		for i := 1.0; len(n) == 3 && n[0]+i*n[2] <= n[1]; i++ {
			times = append(times, minute(n[0]+i*n[2]))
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

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func lineNumbers(lines []*event.Match) []any {
	return each(lines, func(m *event.Match) any { return m.Line })
}

// newScope returns the scope of a log. The first letter of a node's name gives its kind, and a capture its version.
func newScope(log string) *finding.Scope {
	kinds := map[byte]diagnosis.Kind{'c': diagnosis.Controller, 'r': diagnosis.Router, 't': diagnosis.Tunneler}
	in := solve.Input{Matches: parseLog(log), NodeName: func(name string) string { return name }}
	ends := map[string]time.Time{}
	for _, m := range in.Matches {
		if _, seen := ends[m.Node]; !seen {
			in.Nodes = append(in.Nodes, diagnosis.Node{Name: m.Node, Kind: kinds[m.Node[0]], ID: m.Capture("id"), Version: m.Capture("version")})
		}
		ends[m.Node], ends[""] = m.At, m.At
	}
	in.End = func(node string) time.Time { return ends[node] }
	return &finding.Scope{Logs: solve.NewLogs(testRules(), in)}
}

func newHistory(lines ...string) *cluster.History {
	b := cluster.NewBuilder(record.New(nil, record.BatchBudget))
	clustertest.Add(b.Add, lines...)
	return b.Build()
}

// loadRules loads a pack in which capitalized words stand for the keys that most rules have in common.
func loadRules(text string) func() *rules.Set {
	text = strings.NewReplacer(
		"FAILURE", "LINE, severity: error, finding: true", "INFO", "LINE, severity: info",
		"FAULT", "RULE, kind: fault, severity: error",
	).Replace(text)
	text = strings.NewReplacer(
		"LINE", "title: Failure, category: site, when: [{msg: some message}], capture: [peer]",
		"RULE", "title: Fault, summary: Summary., cause: Cause.",
	).Replace(text)
	text = regexp.MustCompile(`SEE\((.*?)\)`).ReplaceAllString(text, "when: [{confidence: likely, steps: [{see: [$1], at: node, as: it}]}]")
	return sync.OnceValue(func() *rules.Set {
		return must(rules.Load([]rules.File{{Name: "test.yaml", Text: text}}, evidence.CheckNames))
	})
}
