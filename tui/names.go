package tui

import (
	"cmp"
	"regexp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/search/query"
)

func (m *Model) knownNames() query.Names {
	result := cmp.Or(m.received.Result, m.result).In(m.opt.Zone)
	return query.NamesIn(result, m.received.Subjects, m.received.Rules)
}

// displayed returns a copy of s that has the name under which it is shown.
func (m *Model) displayed(s diagnosis.Subject) *diagnosis.Subject {
	if s.Logged && m.received.Result != nil {
		s.Name = m.received.Result.DisplayNames().Of(s.Name)
	}
	return &s
}

// parseQuery parses s using the names in the current result. It returns nil for an empty query.
func (m *Model) parseQuery(s string) (*query.Query, error) { return query.Parse(s, m.knownNames()) }

// scanFor returns the conditions of q. Its times of day refer to the date of the cursor when it is first used.
func (m *Model) scanFor(q *query.Query) Scan {
	q.Day = cmp.Or(q.Day, query.DayOf(m.cursorTime, m.opt.Zone))
	return q.Scan(m.opt.Log, m.received.NodeOf)
}

// possibleID matches the words that are long enough to be a generated ID.
var possibleID = regexp.MustCompile(`[\w.-]{8,}`)

// withNames returns a copy of e in which the known IDs are replaced by names.
func (m *Model) withNames(e *event.Event) *event.Event {
	if m.cachedNames == nil {
		m.cachedNames = map[string]string{}
		for _, s := range m.latest.Subjects {
			for _, id := range s.IDs {
				m.cachedNames[id] = s.Name
			}
		}
	}
	if len(m.cachedNames) == 0 {
		return e
	}
	nameOf := func(word string) string { return cmp.Or(m.cachedNames[word], word) }
	named := *e
	named.Msg = possibleID.ReplaceAllStringFunc(e.Msg, nameOf)
	named.Fields = slices.Clone(e.Fields)
	for i, f := range named.Fields {
		named.Fields[i].Value = possibleID.ReplaceAllStringFunc(f.Value, nameOf)
	}
	return &named
}
