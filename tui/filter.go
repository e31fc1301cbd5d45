package tui

// Filter is a parsed expression of the filter language, for use outside the TUI.
type Filter struct {
	Scan
	Rules []string // patterns of signature IDs; if there are any, a record must also match one of them
}

// ParseFilter parses a filter expression. Relative times and times of day refer to the end of log. u supplies the
// names. An empty expression matches everything.
func ParseFilter(text string, log Log, u Update) (Filter, error) {
	m := &Model{opt: Options{Log: log}, result: u.Result, latest: u}
	q, err := m.parseQuery(text)
	if q == nil {
		return Filter{}, err
	}
	return Filter{q.scan(m), q.rulePatterns()}, nil
}
