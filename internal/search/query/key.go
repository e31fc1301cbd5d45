package query

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/base/timespec"
	"zlog/internal/data/event"
)

// parseKeyedTerm parses a term that starts with level, node, rule, source, since or until. ok is false for any other
// term.
func parseKeyedTerm(s string, known Names) (t Term, ok bool, err error) {
	switch {
	case hasKey(s, "level"):
		t, err = parseLevelTerm(s[len("level"):])
	case hasKey(s, "node"):
		op, v := splitOperator(s[len("node"):])
		list := strings.Split(v, ",")
		nodes := known.withNodesMatching(list...)
		t = Term{
			Description: "logged by " + strings.Join(list, " or "),
			Negated:     op == "!=",
			matchMeta:   func(h *recordMeta) bool { return matchAnyGlob(nodes, h.node()) },
		}
	case hasKey(s, "rule"):
		var op string
		op, t.rule = splitOperator(s[len("rule"):])
		t.Negated = op == "!="
		if t.rule == "" {
			return t, true, fmt.Errorf("rule: needs a rule ID, which may contain *")
		}
		t.Description = "matched by this rule"
	case hasKey(s, "source"):
		_, v := splitOperator(s[len("source"):])
		t = Term{Description: "from this file", matchMeta: func(h *recordMeta) bool {
			return matchGlob(v, h.e.Source) || matchGlob(v, path.Base(h.e.Source))
		}}
	case hasKey(s, "since"), hasKey(s, "until"):
		_, v := splitOperator(s[5:])
		bound, err := parseTimeBound(v, known.Zone)
		if err != nil {
			return t, true, err
		}
		t = Term{Description: s[:5] + " this time", testsTime: true, matchMeta: func(h *recordMeta) bool {
			at := bound(h)
			if s[0] == 's' {
				return !h.e.Time.Before(at)
			}
			return !h.e.Time.After(at)
		}}
		t.bound, _ = timespec.Parse(strings.Trim(v, `"`), known.Zone) // parseTimeBound has accepted it
		t.isStart = s[0] == 's'
	default:
		return t, false, nil
	}
	return t, true, err
}

func hasKey(s, key string) bool {
	rest, ok := strings.CutPrefix(s, key)
	return ok && rest != "" && strings.ContainsRune(":=<>!", rune(rest[0]))
}

// splitOperator splits ">=warn" into its operator and value.
func splitOperator(s string) (op, value string) {
	n := 0
	for n < len(s) && n < 2 && strings.IndexByte(":=<>!", s[n]) >= 0 {
		n++
	}
	return s[:n], s[n:]
}

func parseLevelTerm(s string) (Term, error) {
	op, v := splitOperator(s)
	want := event.ParseLevel(v)
	if want == event.LevelUnknown {
		return Term{}, fmt.Errorf("level: want trace, debug, info, warn, error, fatal or panic")
	}
	holds := comparisons[event.Level]()[op]
	if holds == nil {
		return Term{}, fmt.Errorf("level%s: want =, !=, <, <=, > or >=", op)
	}
	return Term{Description: "log level", matchMeta: func(h *recordMeta) bool { return holds(h.e.Level, want) }}, nil
}

// comparisons returns the meaning of each operator.
func comparisons[T cmp.Ordered]() map[string]func(a, b T) bool {
	equal := func(a, b T) bool { return a == b }
	return map[string]func(a, b T) bool{
		">=": func(a, b T) bool { return a >= b },
		">":  func(a, b T) bool { return a > b },
		"<=": func(a, b T) bool { return a <= b },
		"<":  func(a, b T) bool { return a < b },
		"!=": func(a, b T) bool { return a != b },
		"=":  equal, ":": equal, "==": equal,
	}
}

// Flags are the conditions that a command line adds to a filter. Each may be empty.
type Flags struct {
	Nodes        []string
	Since, Until timespec.Spec
}

// Restrict adds the terms for the flags.
func (q *Query) Restrict(flags Flags) {
	if len(flags.Nodes) > 0 {
		text := "node=" + strings.Join(flags.Nodes, ",")
		t, _, _ := parseKeyedTerm(text, q.known) // any name is valid
		t.Text = text
		q.Terms = append(q.Terms, t)
	}

	asked := timespec.Range{Since: flags.Since, Until: flags.Until}
	if flags.Since != (timespec.Spec{}) {
		q.Terms = append(q.Terms,
			Term{Text: "--since", Description: "since this time", testsTime: true, matchMeta: startsBy(asked)})
	}
	if flags.Until != (timespec.Spec{}) {
		q.Terms = append(q.Terms,
			Term{Text: "--until", Description: "until this time", testsTime: true, matchMeta: lastsTo(asked)})
	}
}

// parseTimeBound parses a time in any form that --since takes. A time of day is on Query.Day.
func parseTimeBound(s string, zone timefmt.Zone) (func(h *recordMeta) time.Time, error) {
	s = strings.Trim(s, `"`)
	if d, ok := ParseTimeOfDay(s); ok {
		return func(h *recordMeta) time.Time { return h.resolve(timespec.Wall(h.day.Add(d), zone)) }, nil
	}
	spec, err := timespec.Parse(s, zone)
	if err != nil || s == "" {
		return nil, fmt.Errorf("%q: want a duration such as 10m, a time such as 19:36:20, or a date and time", s)
	}
	return func(h *recordMeta) time.Time { return h.resolve(spec) }, nil
}

func matchAnyGlob(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return matchGlob(p, name) })
}

// matchGlob reports whether name equals pattern or matches it as a path.Match pattern.
func matchGlob(pattern, name string) bool {
	ok, err := path.Match(pattern, name)
	return err == nil && ok || pattern == name
}
