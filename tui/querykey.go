package tui

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// parseKeyedTerm parses a term that starts with level, node, rule, source, since or until. ok is false for any other
// term.
func keyed(s string) (t term, ok bool, err error) {
	switch {
	case hasKey(s, "level"):
		t, err = levelTerm(s[len("level"):])
	case hasKey(s, "node"):
		op, v := operator(s[len("node"):])
		list := strings.Split(v, ",")
		t = term{says: "logged by " + strings.Join(list, " or "), not: op == "!=", head: func(h *heads) bool { return anyWild(list, h.node()) }}
	case hasKey(s, "rule"):
		if _, t.rule = operator(s[len("rule"):]); t.rule == "" {
			return t, true, fmt.Errorf("rule: needs a rule ID, which may contain *")
		}
		t.says = "matched by this rule"
	case hasKey(s, "source"):
		_, v := operator(s[len("source"):])
		t = term{says: "from this file", head: func(h *heads) bool {
			return wild(v, h.e.Source) || wild(v, path.Base(h.e.Source))
		}}
	case hasKey(s, "since"), hasKey(s, "until"):
		_, v := operator(s[5:])
		bound, err := parseBound(v)
		if err != nil {
			return t, true, err
		}
		t = term{says: s[:5] + " this time", head: func(h *heads) bool {
			at := bound(h)
			if s[0] == 's' {
				return !h.e.Time.Before(at)
			}
			return !h.e.Time.After(at)
		}}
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
func operator(s string) (op, value string) {
	n := 0
	for n < len(s) && n < 2 && strings.IndexByte(":=<>!", s[n]) >= 0 {
		n++
	}
	return s[:n], s[n:]
}

func levelTerm(s string) (term, error) {
	op, v := operator(s)
	want := event.ParseLevel(v)
	if want == event.LevelUnknown {
		return term{}, fmt.Errorf("level: want trace, debug, info, warn, error, fatal or panic")
	}
	holds := map[string]func(event.Level) bool{
		">=": func(l event.Level) bool { return l >= want },
		">":  func(l event.Level) bool { return l > want },
		"<=": func(l event.Level) bool { return l <= want },
		"<":  func(l event.Level) bool { return l < want },
		"=":  func(l event.Level) bool { return l == want },
		":":  func(l event.Level) bool { return l == want },
		"==": func(l event.Level) bool { return l == want },
		"!=": func(l event.Level) bool { return l != want },
	}[op]
	if holds == nil {
		return term{}, fmt.Errorf("level%s: want =, !=, <, <=, > or >=", op)
	}
	return term{says: "log level", head: func(h *heads) bool { return holds(h.e.Level) }}, nil
}

// parseTimeBound parses a timestamp, a time of day, or a duration before the end of the log.
func parseBound(s string) (func(h *heads) time.Time, error) {
	if d, err := time.ParseDuration(s); err == nil {
		return func(h *heads) time.Time { return h.end.Add(-d) }, nil
	}
	if d, ok := dayTime(s); ok {
		return func(h *heads) time.Time { return h.day.Add(d) }, nil
	}
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05.999", "2006-01-02T15:04", "2006-01-02"} {
		if t, err := time.Parse(layout, s); err == nil {
			return func(*heads) time.Time { return t }, nil
		}
	}
	return nil, fmt.Errorf("%q: want a duration such as 10m, a time such as 19:36:20, or a date and time", s)
}

func anyWild(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return wild(p, name) })
}

// matchGlob reports whether name equals pattern or matches it as a path.Match pattern.
func wild(pattern, name string) bool {
	ok, err := path.Match(pattern, name)
	return err == nil && ok || pattern == name
}
