package describe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// describeSides returns what decides the repair of separately bootstrapped clusters, if the data of keep is to survive:
// who must be reset, which side has more data, and which has no leader. It returns "" once the finding is resolved.
func describeSides(c *finding.Linked, keep string) string {
	h := c.Scope.History
	if keep == "" || c.Status == diagnosis.Resolved {
		return ""
	}
	keep = h.Controller(keep).Name
	foreign := h.ForeignTo(keep)
	var sentences []string
	if len(foreign) > 1 {
		sentences = append(sentences, fmt.Sprintf("To keep %s's data, %s must be reset.", keep, listNames(foreign)))
	}
	sides := slices.Concat([]string{keep}, foreign)
	sentences = append(sentences, compareHistories(c, sides))
	removed := generic.Filter(foreign, func(name string) bool {
		removal := h.Removal(name)
		return removal != nil && removal.At.After(c.From.Time)
	})
	if len(removed) > 0 {
		sentences = append(sentences, fmt.Sprintf("Removing %s did not repair %s data.",
			listNames(removed), textutil.Plural(len(removed), "its", "their")))
	}
	for _, name := range sides {
		switch since := h.LeaderlessSince(name); {
		case since.IsZero():
		case since.Sub(c.From.Time).Abs() <= event.Nearby:
			sentences = append(sentences, name+" has had no leader since the join, and accepts no writes.")
		default:
			sentences = append(sentences, fmt.Sprintf("%s has had no leader since %s, and accepts no writes.",
				name, since.UTC().Format(time.RFC3339)))
		}
	}
	return strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
}

// compareHistories says which of some controllers had the longest Raft history when c began. It returns "" if the logs
// do not show that, or a single entry has imported a whole database.
func compareHistories(c *finding.Linked, names []string) string {
	h := c.Scope.History
	indexes := map[string]int{}
	for _, name := range names {
		index, known := h.Controller(name).LastIndex(c.From.Add(-time.Millisecond))
		if !known || h.HasImported(name) {
			return ""
		}
		indexes[name] = int(index)
	}
	names = slices.Clone(names)
	slices.SortStableFunc(names, func(a, b string) int { return indexes[b] - indexes[a] })
	if len(names) < 2 || indexes[names[0]] == indexes[names[1]] {
		return ""
	}
	var others []string
	for _, name := range names[1:] {
		others = append(others, textutil.Thousands(indexes[name])+" on "+name)
	}
	return fmt.Sprintf("%s had %s writes of its own (Raft index %s, against %s).",
		names[0], textutil.Plural(len(others), "more", "the most"),
		textutil.Thousands(indexes[names[0]]), textutil.And(others))
}
