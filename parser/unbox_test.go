package parser

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

func TestBox_RowsAreRejoinedAtAnyWidth(t *testing.T) {
	for _, form := range []string{
		`{"error":"dial tcp gate.example:443: connect: no route to host","file":"ctrls.go:208","func":"env.connect","level":"error","msg":"unable to connect controller","time":"2026-05-06T14:02:0%d.000Z"}`,
		`[2026-05-06T14:02:0%d.000Z]   ERROR ziti/router/env.connect: {error=[dial tcp gate.example:443: connect: no route to host]} unable to connect controller`,
	} {
		records := []string{fmt.Sprintf(form, 1), fmt.Sprintf(form, 2), fmt.Sprintf(form, 3)}
		for width := 60; width < 220; width++ {
			paste := "┌── Logs ──┐\n"
			for _, record := range records {
				for row := range slices.Chunk([]byte(record), width) {
					paste += fmt.Sprintf("│ %-*s │\n", width, row)
				}
			}

			b := detectBox([]byte(paste))
			if b == nil {
				t.Fatalf("no box in\n%s", paste)
			}
			text, _ := io.ReadAll(b.newReader(strings.NewReader(paste)))
			if got := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' }); !slices.Equal(got, records) {
				t.Errorf("width %d: %q", width, got[0])
			}
		}
	}
}

func TestBox_WordWrappedRowsKeepTheirSpaces(t *testing.T) {
	const paste = `│[   5.382]   ERROR a/b.Close: timeout while │
│unbinding the connection to the router and  │
│its peer                                    │
│[   5.392]    INFO a/b.Close: the link to   │
│another router is closed                    │
`
	text, _ := io.ReadAll(detectBox([]byte(paste)).newReader(strings.NewReader(paste)))
	if !strings.Contains(string(text), "while unbinding the connection to the router and its peer\n") {
		t.Errorf("%q", text)
	}
}

func TestBox_TableIsNoBox(t *testing.T) {
	for _, table := range []string{"│ ID │ NAME │\n│ a1 │ wiki │\n", "│ NAME │\n│ wiki │\n"} {
		if detectBox([]byte(table)) != nil {
			t.Errorf("%q is a box", table)
		}
	}
}
