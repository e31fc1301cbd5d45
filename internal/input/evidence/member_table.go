package evidence

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/base/textutil"
)

// memberHeader matches the header of a member table. It captures any label before the table, and the column separator,
// which a console's code page may have turned into several characters.
//
//	│ ID    │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │
//	ctrl1: Γöé ID    Γöé ADDRESS Γöé VOTER Γöé LEADER Γöé VERSION Γöé CONNECTED Γöé
var memberHeader = textutil.LazyRegexp(`^(.*?)([^\w\s:]+) *ID *[^\w\s]+ *ADDRESS *[^\w\s]+ *VOTER *[^\w\s]`)

// lineNumber matches what cat -n, grep -n or an editor puts before a line.
var lineNumber = textutil.LazyRegexp(`^ *\d+(?:\t|[:-]| +)`)

// memberRow matches a row of a member table, whatever separates its cells.
//
//	│ ctrl1 │ tls:ctrl1.example.com:6262 │ true  │ true   │ v1.1.15 │ true      │
var memberRow = textutil.LazyRegexp(`(?i)\btls:[\w.:\[\]-]+:\d+\W+(?:true|false)\W+(?:true|false)\W`)

func isMemberRow(line []byte) bool {
	return bytes.Contains(line, []byte("tls:")) && memberRow().Match(line)
}

// cutMemberHeader returns the label and the column separator of a header line. The separator is "" for other lines.
func cutMemberHeader(line []byte) (label, separator string) {
	if bytes.Contains(line, []byte("VOTER")) {
		if parts := memberHeader().FindSubmatch(line); parts != nil {
			return string(bytes.TrimSpace(parts[1])), string(parts[2])
		}
	}
	return "", ""
}

func hasMemberTable(text []byte) bool {
	_, to := memberTableSpan(text)
	return to > 0
}

// memberTableSpan returns the offsets of the first and the end of the last line of the member tables in text, or zeros.
func memberTableSpan(text []byte) (from, to int) {
	if !bytes.Contains(text, []byte("VOTER")) {
		return 0, 0
	}

	separator := ""
	offset := 0
	borders := 0
	for line := range bytes.Lines(text) {
		_, isBorder := cutBorder(string(line))
		if separator == "" {
			_, separator = cutMemberHeader(line)
			if separator == "" && !isBorder {
				borders = offset + len(line)
			}
			from = borders
		}
		offset += len(line)
		if separator != "" && (isBorder || bytes.Contains(line, []byte(separator))) {
			to = offset
		}
	}
	return min(from, to), to
}

// cutBorder reports whether a line is a horizontal border of box-drawing characters, and returns the label before it.
func cutBorder(line string) (label string, ok bool) {
	line = strings.TrimSpace(line)
	start := strings.LastIndexFunc(line, func(r rune) bool { return r <= unicode.MaxASCII }) + 1
	return strings.TrimSpace(line[:start]), utf8.RuneCountInString(line[start:]) >= 4
}

// memberTable is a table that is being parsed.
type memberTable struct {
	list    *MemberList
	columns []string
	// A table with a top border is complete if its last line is a border too.
	hasTop, atBorder bool
}

func (t *memberTable) truncated() bool { return t.list != nil && t.hasTop && !t.atBorder }

// parseMemberTables parses the output of "ziti agent cluster list". Each header row starts a new list. Tables with
// different labels may be interleaved.
func parseMemberTables(p part) ([]*MemberList, error) {
	var all []*memberTable
	var lists []*MemberList
	tables := map[string]*memberTable{} // by label
	separator := ""
	number := 0

	for line := range bytes.Lines(p.text) {
		number++
		line = line[len(lineNumber().Find(line)):]
		if label, found := cutMemberHeader(line); found != "" {
			separator = found
			_, row, _ := strings.Cut(string(line), separator)
			table := &memberTable{
				list:    &MemberList{Position: p.at(number), label: label},
				columns: strings.Split(strings.ToLower(strings.Join(splitCells(row, separator), "|")), "|"),
				hasTop:  tables[label] != nil && tables[label].atBorder,
			}
			tables[label] = table
			all = append(all, table)
			lists = append(lists, table.list)
			continue
		}

		if label, ok := cutBorder(string(line)); ok {
			if tables[label] == nil {
				tables[label] = &memberTable{}
			}
			tables[label].atBorder = true
			continue
		}

		label, row, found := strings.Cut(string(line), separator)
		table := tables[strings.TrimSpace(label)]
		inTable := found && table != nil && table.list != nil
		if !inTable && found && separator != "" && isMemberRow(line) {
			return nil, &lineError{number, "member list with other text before its rows; save the output unmodified"}
		}
		if !inTable || strings.Trim(row, separator+"-+: \r\n") == "" {
			continue
		}

		cells := splitCells(row, separator)
		if len(cells) != len(table.columns) || !slices.Contains(table.columns, "leader") ||
			!slices.Contains(table.columns, "connected") {
			return nil, &lineError{number, "truncated member list: columns are missing; save the output again"}
		}

		table.atBorder = false
		table.list.Members = append(table.list.Members, newMember(p.at(number).Line, func(field string) string {
			if i := slices.Index(table.columns, field); i >= 0 {
				return cells[i]
			}
			return ""
		}))
	}

	if slices.ContainsFunc(all, (*memberTable).truncated) {
		return nil, &lineError{number, "truncated member list: the table has no bottom border; save the output again"}
	}
	return lists, nil
}

// parseWrappedMembers parses a member table that a terminal wrapped.
func parseWrappedMembers(p part) ([]*MemberList, error) {
	t := parseTable(p.text)
	if t.hasBadRow || !bytes.Contains(p.text, []byte("╰")) || !slices.Contains(t.header, "CONNECTED") {
		return nil, &lineError{t.lines, "truncated member list: rows or columns are missing; save the output again"}
	}
	list := &MemberList{Position: p.Position}
	for _, row := range t.rows {
		list.Members = append(list.Members,
			newMember(p.at(row.line).Line, func(field string) string { return t.cell(row, strings.ToUpper(field)) }))
	}
	return []*MemberList{list}, nil
}

func splitCells(row, separator string) []string {
	cells := strings.Split(row, separator)
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}
