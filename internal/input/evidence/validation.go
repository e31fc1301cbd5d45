package evidence

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

// Validation is a row of "ziti fabric validate terminators": ziti/cmd/fabric/validate_terminators.go. The command
// omits valid terminators by default, and does not mark its end.
type Validation struct {
	Position
	ID       string `json:"id"`
	RouterID string `json:"router_id"`
	State    string `json:"state"` // Valid, Unknown, or a word that starts with Invalid
	Fixed    bool   `json:"fixed"`
}

const validationStart = "started validation of "

var (
	validationHeader = textutil.LazyRegexp(`^` + validationStart + `(\d{1,9}) terminators\s*$`)
	// id: 4kQw7Z, binding: edge, hostId: Hn5Rt8, routerId: Zx4Cv8, state: InvalidBadState, fixed: false, detail: closed
	validationRow = textutil.LazyRegexp(`^id: ([^\s,]+), ?binding:[^,]*, ?hostId:[^,]*, ?routerId: ?([^\s,]+), ?` +
		`state: ?(Valid|Unknown|Invalid[A-Za-z]*), ?fixed: ?(true|false)`)
)

// validationRun is the output of one command.
type validationRun struct {
	rows         []Validation
	total, lines int
}

func isValidationRow(line []byte) bool {
	return bytes.HasPrefix(line, []byte("id: ")) && bytes.Contains(line, []byte(", binding: "))
}

// readValidations reads the output at the start of lines, if there is any.
func readValidations(lines [][]byte) validationRun {
	run := validationRun{total: unknownTotal}
	if m := validationHeader().FindSubmatch(lines[0]); m != nil {
		run.total, _ = strconv.Atoi(string(m[1]))
		run.lines++
	}
	for run.lines < len(lines) && isValidationRow(lines[run.lines]) {
		row, used := parseValidationRow(lines[run.lines:])
		if used == 0 {
			break
		}
		row.Line = run.lines + 1
		run.rows, run.lines = append(run.rows, row), run.lines+used
	}
	return run
}

// parseValidationRow parses the row at the start of lines, which may be wrapped, and returns its number of lines or 0.
func parseValidationRow(lines [][]byte) (Validation, int) {
	const maxLines = 4
	var text strings.Builder
	for i, line := range lines[:min(len(lines), maxLines)] {
		text.WriteString(strings.TrimRight(string(line), "\r\n"))
		if m := validationRow().FindStringSubmatch(text.String()); m != nil {
			return Validation{ID: m[1], RouterID: m[2], State: m[3], Fixed: m[4] == "true"}, i + 1
		}
	}
	return Validation{}, 0
}

func (s *Set) addValidations(p part) error {
	run := readValidations(slices.Collect(bytes.Lines(p.text)))
	for _, row := range run.rows {
		row.Position = p.at(row.Line)
		s.mergeValidation(row)
	}
	c := p.command
	l := listing{Position: p.Position, Of: validationEntity, Complete: len(run.rows) == run.total}
	validatesAll := c.entity == validationEntity && c.scope == scopeAll
	hasWholeOutput := l.Complete || c.finished && !c.piped
	if validatesAll && hasWholeOutput {
		s.addComplete(p, l)
	} else {
		s.listings.add(fmt.Sprint(l.Of, l.Position), l)
	}
	return nil
}

func (s *Set) mergeValidation(row Validation) {
	if known, ok := s.validations.get(row.ID); ok {
		if isNewer, isOlder := s.order(row.Position, known.Position); isNewer || row.Fixed && !isOlder {
			*known = row
		}
	}
	s.validations.add(row.ID, row)
}

// checkValidations reports the invalid terminators that the command did not remove.
func (r *Report) checkValidations() {
	for _, v := range r.set.validations.Rows {
		switch router := r.State.name(v.RouterID); {
		case v.State == "Unknown":
			r.skip(v.Source, NotValidated, router)
		case v.State != "Valid" && !v.Fixed:
			text := fmt.Sprintf("terminatorId=%s routerId=%s state=%s", v.ID, v.RouterID, v.State)
			o := Outcome{Check: InvalidTerminator, Nodes: []string{router}, Mentions: []string{v.ID},
				Cited: []Citation{{v.Position, KindValidation, router, text}}}
			o.fail("router", router, "terminator", v.ID)
			r.add(o)
		}
	}
}
