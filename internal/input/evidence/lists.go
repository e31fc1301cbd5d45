package evidence

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/tidwall/gjson"
)

// Terminator is a row of "ziti edge list terminators -j".
type Terminator struct {
	Position
	ID          string `json:"id"`
	ServiceID   string `json:"service_id"`
	ServiceName string `json:"service_name"` // the ID if the list has no name
	RouterID    string `json:"router_id"`
	RouterName  string `json:"router_name"` // the ID if the list has no name
}

// Router is a row of "ziti edge list edge-routers -j".
type Router struct {
	Position
	ID           string   `json:"id"`
	Name         string   `json:"name"`
	Online       bool     `json:"online"`                 // connected to at least one controller that was asked
	Fingerprints []string `json:"fingerprints,omitempty"` // the enrolled one, then one that awaits verification
}

// entityList is the union of several lists, or of the pages of one.
type entityList[T any] struct {
	Rows  []T `json:"rows"`
	Total int `json:"total"` // the largest totalCount that a list reported

	index map[string]int
}

func (l *entityList[T]) get(id string) (*T, bool) {
	if i, ok := l.index[id]; ok {
		return &l.Rows[i], true
	}
	return nil, false
}

// add appends a row unless one with that ID exists.
func (l *entityList[T]) add(id string, row T) {
	if l.index == nil {
		l.index = map[string]int{}
	}
	if _, ok := l.index[id]; !ok {
		l.index[id] = len(l.Rows)
		l.Rows = append(l.Rows, row)
	}
}

// defaultPageSize is the number of rows that the ziti CLI prints without 'limit none'.
const defaultPageSize = 10

// hasAllRows reports whether no page is missing. A list without its total is suspect if it fills exactly one page.
func (l *entityList[T]) hasAllRows() bool {
	return len(l.Rows) >= l.Total && (l.Total > 0 || len(l.Rows) != defaultPageSize)
}

func (s *Set) addTerminators(p part) error {
	var rows []Terminator
	total, err := eachRow(p.text, []string{"id", "serviceId", "routerId"}, func(row gjson.Result, line int) {
		service := fieldText(row, "serviceId")
		router := fieldText(row, "routerId")
		rows = append(rows, Terminator{
			Position: p.at(line), ID: fieldText(row, "id"),
			ServiceID: service, ServiceName: cmp.Or(fieldText(row, "service.name"), service),
			RouterID: router, RouterName: cmp.Or(fieldText(row, "router.name"), router),
		})
	})
	if err == nil {
		s.mergeTerminators(rows, total)
	}
	return err
}

func (s *Set) mergeTerminators(rows []Terminator, total int) {
	s.terminators.Total = max(s.terminators.Total, total)
	for _, t := range rows {
		s.terminators.add(t.ID, t)
	}
}

func (s *Set) addRouters(p part) error {
	var rows []Router
	total, err := eachRow(p.text, []string{"id", "isOnline"}, func(row gjson.Result, line int) {
		r := Router{Position: p.at(line), ID: fieldText(row, "id"), Online: row.Get("isOnline").Bool()}
		r.Name = cmp.Or(fieldText(row, "name"), r.ID)
		for _, field := range []string{"fingerprint", "unverifiedFingerprint"} {
			if value := fieldText(row, field); value != "" {
				r.Fingerprints = append(r.Fingerprints, strings.ToLower(strings.ReplaceAll(value, ":", "")))
			}
		}
		rows = append(rows, r)
	})
	if err == nil {
		s.mergeRouters(rows, total)
	}
	return err
}

func (s *Set) mergeRouters(rows []Router, total int) {
	s.routers.Total = max(s.routers.Total, total)
	for _, r := range rows {
		if known, ok := s.routers.get(r.ID); ok && r.Online {
			*known = r
		}
		s.routers.add(r.ID, r)
	}
}

// fieldText returns a copy of a field, so that the row does not keep the whole file in memory.
func fieldText(row gjson.Result, path string) string { return strings.Clone(row.Get(path).String()) }

// rowsOf returns the rows of a list, which is either the output of the ziti CLI or only its data array.
func rowsOf(list string) gjson.Result {
	if rows := gjson.Parse(list); rows.IsArray() {
		return rows
	}
	return gjson.Get(list, "data")
}

// firstJSONValue validates and returns the value at the start of data, with any leading space. Text after it is
// ignored, because OpenZiti 1.1.15 prints an empty table after the JSON.
func firstJSONValue(data []byte) ([]byte, error) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	if err := decoder.Decode(new(anyJSON)); err != nil {
		offset := int64(len(data))
		problem := "the file is truncated"
		if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
			offset = min(syntax.Offset, offset)
			problem = syntax.Error()
		}
		line := 1 + bytes.Count(bytes.TrimRight(data[:offset], "\r\n"), []byte("\n"))
		return nil, &lineError{line, "invalid JSON: " + problem + "; save the output again"}
	}
	return data[:decoder.InputOffset()], nil
}

// eachRow calls visit for each element of the data array, with the line of its id field, and returns the totalCount
// of the list.
func eachRow(data []byte, required []string, visit func(row gjson.Result, line int)) (total int, err error) {
	data, err = firstJSONValue(data)
	if err != nil {
		return 0, err
	}
	text := string(data)
	line := 1
	counted := 0
	rowsOf(text).ForEach(func(_, row gjson.Result) bool {
		offset := max(row.Index, row.Get("id").Index, counted)
		line += strings.Count(text[counted:offset], "\n")
		counted = offset
		for _, field := range required {
			if !row.Get(field).Exists() {
				err = &lineError{line,
					fmt.Sprintf("a row has no %q field; provide the unmodified output of the ziti CLI", field)}
				return false
			}
		}
		visit(row, line)
		return true
	})
	return int(gjson.Get(text, "meta.pagination.totalCount").Int()), err
}
