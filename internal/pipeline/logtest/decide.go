package logtest

import (
	"regexp"
	"strings"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// NewScope returns the scope of a log. The first letter of a node's name gives its kind, and a capture its version.
func NewScope(set *rules.Set, log string) *finding.Scope {
	kinds := map[byte]diagnosis.Kind{'c': diagnosis.Controller, 'r': diagnosis.Router, 't': diagnosis.Tunneler}
	in := solve.Input{Matches: ParseLog(log), NodeName: func(name string) string { return name }}

	ends := map[string]time.Time{}
	for _, m := range in.Matches {
		if _, seen := ends[m.Node]; !seen {
			in.Nodes = append(in.Nodes, diagnosis.Node{
				Name: m.Node, Kind: kinds[m.Node[0]], ID: m.Capture(capture.ID), Version: m.Capture(capture.Version),
			})
		}
		ends[m.Node] = m.At
		ends[""] = m.At
	}

	if len(in.Nodes) == 1 {
		in.Nodes[0].Nameless = in.Nodes[0].ID == ""
	}
	in.End = func(node string) time.Time { return ends[node] }
	return finding.NewScope(set, in)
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
