package tui

import "zlog/internal/diagnosis"

// Filter is a parsed expression of the filter language, for use outside the TUI.
type Filter struct {
	Scan
	Rules []string // patterns of signature IDs; if there are any, a record must also match one of them
}

// ParseFilter parses a filter expression. Relative times and times of day refer to the end of log. nodeOf returns the
// name of the node that wrote a record. An empty expression matches everything.
func ParseFilter(text string, log Log, r *diagnosis.Result, nodeOf func(source, stream string) string) (Filter, error) {
	m := &Model{opt: Options{Log: log}, result: r, latest: Update{NodeOf: nodeOf}}
	q, err := m.parseQuery(text)
	if q == nil {
		return Filter{}, err
	}
	return Filter{Scan{Keep: q.metaFilter(m), Need: q.requiredText(), Match: q.lineFilter()}, q.rulePatterns()}, nil
}
