package bundle

import (
	"slices"
	"strings"

	"zlog/internal/report/summary"
	"zlog/rules"
)

// minEchoWords is the length from which an error identifies a failure. Unrelated operations share shorter ones, such as
// "connection refused" and "context deadline exceeded".
const minEchoWords = 4

// echoes recognizes the lines that only pass on a failure that the answer quotes, as each hop of a dial does.
type echoes struct {
	rules    *rules.Set
	errors   []string // of the quoted lines
	circuits []string
}

func newEchoes(set *rules.Set, quotes []summary.Quote) *echoes {
	e := &echoes{rules: set}
	for _, line := range quotes {
		circuit, message := e.parse(line.Text)
		if circuit != "" {
			e.circuits = append(e.circuits, circuit)
		}
		if _, failure, _ := strings.Cut(message, ": "); len(strings.Fields(failure)) >= minEchoWords {
			e.errors = append(e.errors, failure)
		}
	}
	return e
}

// includes reports whether a message ends with a quoted error, or has no error and is about a quoted circuit. Ask it
// only about messages that a rule matches: any other may be the clue that the answer lacks.
func (e *echoes) includes(g *messageGroup) bool {
	circuit, message := e.parse(g.Text)
	if !strings.Contains(message, ": ") {
		return slices.Contains(e.circuits, circuit)
	}
	return slices.ContainsFunc(e.errors, func(quoted string) bool { return strings.HasSuffix(message, quoted) })
}

// parse returns the circuit of a record, and its message and error. These lack the circuit and the final parentheses,
// of which each hop adds one.
func (e *echoes) parse(text string) (circuit, message string) {
	message = summary.ParseMessage(text).Text
	circuit = e.rules.CircuitIn(text)
	if circuit != "" {
		message = strings.ReplaceAll(message, circuit, "")
	}
	return circuit, strings.TrimRight(message, ")")
}
