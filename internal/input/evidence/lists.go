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

// Terminator is a row of "ziti edge list terminators". A table has the names of its service and router, but not their
// IDs.
type Terminator struct {
	Position
	ID          string `json:"id"`
	ServiceID   string `json:"service_id"`
	ServiceName string `json:"service_name"` // the ID if the list has no name
	RouterID    string `json:"router_id"`
	RouterName  string `json:"router_name"` // the ID if the list has no name
	// Instance is the ID under which clients address this host, or "" if it has none. It is nil if that is unknown.
	Instance *string `json:"instance,omitempty"`
}

// Router is a row of "ziti edge list edge-routers" or "ziti fabric list routers".
type Router struct {
	Position
	ID           string   `json:"id"`
	Name         string   `json:"name"`
	Online       bool     `json:"online"`                 // connected to at least one controller that was asked
	Fingerprints []string `json:"fingerprints,omitempty"` // the enrolled one, then one that awaits verification
}

// Link is a row of "ziti fabric list links".
type Link struct {
	Position
	ID       string `json:"id"`
	Dialer   string `json:"dialer"` // the names of its routers
	Acceptor string `json:"acceptor"`
	Up       bool   `json:"up"` // connected, and not marked as down by an administrator
}

// entityList is the union of several lists, or of the pages of one.
type entityList[T any] struct {
	Rows []T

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

// deleteFunc removes the rows for which drop returns true.
func (l *entityList[T]) deleteFunc(drop func(T) bool) {
	ids := make(map[int]string, len(l.index))
	for id, i := range l.index {
		ids[i] = id
	}
	clear(l.index)
	kept := l.Rows[:0]
	for i, row := range l.Rows {
		if drop(row) {
			continue
		}
		if id, ok := ids[i]; ok {
			l.index[id] = len(kept)
		}
		kept = append(kept, row)
	}
	l.Rows = kept
}

func (s *Set) addTerminators(p part) error {
	var rows []Terminator
	total, err := eachRow(p.text, []string{"id", "serviceId", "routerId"}, func(row gjson.Result, line int) {
		service := fieldText(row, "serviceId")
		router := fieldText(row, "routerId")
		instance := cmp.Or(fieldText(row, "identity"), fieldText(row, "instanceId")) // in the edge and fabric lists
		rows = append(rows, Terminator{
			Position: p.at(line), ID: fieldText(row, "id"), Instance: &instance,
			ServiceID: service, ServiceName: cmp.Or(fieldText(row, "service.name"), service),
			RouterID: router, RouterName: cmp.Or(fieldText(row, "router.name"), router),
		})
	})
	if err == nil {
		s.addTerminatorPage(p, rows, total)
	}
	return err
}

func (s *Set) addTerminatorTable(p part) error {
	var rows []Terminator
	t := parseTable(p.text)
	for _, row := range t.rows {
		terminator := Terminator{Position: p.at(row.line), ID: t.cell(row, "ID"),
			ServiceName: t.cell(row, "SERVICE"), RouterName: t.cell(row, "ROUTER")}
		if t.cell(row, "COST") != "" { // otherwise a pager has cut off the instance, which precedes it
			terminator.Instance = new(cmp.Or(t.cell(row, "IDENTITY"), t.cell(row, "INSTANCE")))
		}
		rows = append(rows, terminator)
	}
	s.addTerminatorPage(p, rows, t.total)
	return nil
}

func (s *Set) addTerminatorPage(p part, rows []Terminator, total int) {
	names := map[string]string{}
	for _, t := range rows {
		s.mergeTerminator(t)
		names[t.ID] = t.ServiceName
	}
	s.addPage(p, terminatorEntity, names, total)
}

func (s *Set) mergeTerminator(t Terminator) {
	if known, ok := s.terminators.get(t.ID); ok {
		switch isNewer, isOlder := s.order(t.Position, known.Position); {
		case known.ServiceID == "" && !isOlder:
			*known = t
		case isNewer:
			known.Position = t.Position
		}
	}
	s.terminators.add(t.ID, t)
}

func (s *Set) addRouters(p part) error {
	online := "isOnline"
	if !bytes.Contains(p.text, []byte(`"isOnline"`)) && bytes.Contains(p.text, []byte(`"connected"`)) {
		online = "connected" // in the fabric's list
	}
	var rows []Router
	total, err := eachRow(p.text, []string{"id", online}, func(row gjson.Result, line int) {
		r := Router{Position: p.at(line), ID: fieldText(row, "id"), Online: row.Get(online).Bool()}
		r.Name = cmp.Or(fieldText(row, "name"), r.ID)
		for _, field := range []string{"fingerprint", "unverifiedFingerprint"} {
			if value := fieldText(row, field); value != "" {
				r.Fingerprints = append(r.Fingerprints, strings.ToLower(strings.ReplaceAll(value, ":", "")))
			}
		}
		rows = append(rows, r)
	})
	if err == nil {
		s.addRouterPage(p, rows, total)
	}
	return err
}

func (s *Set) addRouterTable(p part) error {
	var rows []Router
	t := parseTable(p.text)
	for _, row := range t.rows {
		if online := t.cell(row, "ONLINE"); online == "true" || online == "false" {
			rows = append(rows, Router{Position: p.at(row.line), ID: t.cell(row, "ID"), Name: t.cell(row, "NAME"),
				Online: online == "true"})
		}
	}
	s.addRouterPage(p, rows, t.total)
	return nil
}

func (s *Set) addRouterPage(p part, rows []Router, total int) {
	names := map[string]string{}
	for _, r := range rows {
		s.mergeRouter(r)
		names[r.ID] = r.Name
	}
	s.addPage(p, routerEntity, names, total)
}

func (s *Set) mergeRouter(r Router) {
	known, ok := s.routers.get(r.ID)
	if !ok {
		s.routers.add(r.ID, r)
		return
	}

	isNewer, isOlder := s.order(r.Position, known.Position)
	if isOlder {
		return
	}
	if isNewer {
		known.Position, known.Online = r.Position, r.Online
	}
	if r.Fingerprints != nil && (r.Online || known.Fingerprints == nil) { // a table has none
		known.Position, known.Fingerprints = r.Position, r.Fingerprints
	} else if r.Online && !known.Online {
		known.Position = r.Position
	}
	known.Online = known.Online || r.Online
}

// linkConnected is the state of a working link: controller/model/link_model.go.
const linkConnected = "Connected"

func (s *Set) addLinks(p part) error {
	var rows []Link
	total, err := eachRow(p.text, []string{"id", "sourceRouter", "destRouter"}, func(row gjson.Result, line int) {
		rows = append(rows, Link{Position: p.at(line), ID: fieldText(row, "id"),
			Dialer: fieldText(row, "sourceRouter.name"), Acceptor: fieldText(row, "destRouter.name"),
			Up: row.Get("state").Str == linkConnected && !row.Get("down").Bool()})
	})
	if err == nil {
		s.addLinkPage(p, rows, total)
	}
	return err
}

func (s *Set) addLinkTable(p part) error {
	var rows []Link
	t := parseTable(p.text)
	for _, row := range t.rows {
		if status := t.cell(row, "STATUS"); status != "" { // a pager may have cut off the column
			rows = append(rows, Link{Position: p.at(row.line), ID: t.cell(row, "ID"), Dialer: t.cell(row, "DIALER"),
				Acceptor: t.cell(row, "ACCEPTOR"), Up: t.cell(row, "STATE") == linkConnected && status == "up"})
		}
	}
	s.addLinkPage(p, rows, t.total)
	return nil
}

func (s *Set) addLinkPage(p part, rows []Link, total int) {
	ids := map[string]string{}
	for _, l := range rows {
		s.mergeLink(l)
		ids[l.ID] = ""
	}
	s.addPage(p, linkEntity, ids, total)
}

func (s *Set) mergeLink(l Link) {
	if known, ok := s.links.get(l.ID); ok {
		if isNewer, isOlder := s.order(l.Position, known.Position); isNewer || l.Up && !isOlder {
			*known = l
		}
	}
	s.links.add(l.ID, l)
}

// addEmptyList adds a JSON list without rows. Only its command or its file name says what it is a list of.
func (s *Set) addEmptyList(p part) error {
	total, err := eachRow(p.text, nil, func(gjson.Result, int) {})
	if entity := cmp.Or(p.command.entity, entities[stem(p.Source)]); entity != "" && err == nil {
		s.addPage(p, entity, nil, total)
	} else {
		s.hasEmptyList = true
	}
	return err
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
// of the list, or unknownTotal.
func eachRow(data []byte, required []string, visit func(row gjson.Result, line int)) (total int, err error) {
	data, err = firstJSONValue(data)
	if err != nil {
		return 0, err
	}
	text := string(data)
	line := 1
	counted := 0
	rows := 0
	rowsOf(text).ForEach(func(_, row gjson.Result) bool {
		rows++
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
	return totalOf(int(gjson.Get(text, "meta.pagination.totalCount").Int()), rows), err
}

// defaultPageSize is the number of rows that the ziti CLI prints without 'limit none'.
const defaultPageSize = 10

// totalOf returns the size of a JSON list of which some rows were given. Without a stated total, it is suspect if it
// fills exactly one page.
func totalOf(stated, rows int) int {
	if stated <= 0 && rows == defaultPageSize {
		return unknownTotal
	}
	return max(stated, rows)
}
