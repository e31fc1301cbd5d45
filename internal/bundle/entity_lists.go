package bundle

import (
	"context"
	"regexp"
	"slices"
	"sync"

	"zlog/internal/diagnosis"
	"zlog/parser"
)

// entityListNotice tells the user why a list that is not evidence, such as one of identities, was not shared.
const entityListNotice = "skipped: zlog does not read this type of list, and cannot redact it reliably"

// Limits on the search for the start of a list, which may follow a prompt or a login.
const (
	maxListPreambleLines = 20
	maxListStartBytes    = 256
)

// entityListStart matches the start of the output of "ziti … list": as JSON, after "jq .data", or as a table.
var entityListStart = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"data"\s*:\s*\[|"_links"\s*:|^\S+ ID +\S+ NAME `)
})

// findEntityLists returns the names of the files that list entities, but in which the analysis found neither evidence
// nor log records.
func findEntityLists(ctx context.Context, in Input, r *diagnosis.Result) map[string]bool {
	var unread []string
	for _, s := range r.Sources {
		if !s.Evidence && s.UsableEvents() == 0 {
			unread = append(unread, s.Name)
		}
	}
	lists := map[string]bool{}
	for _, src := range in.Open() {
		if !slices.ContainsFunc(unread, func(name string) bool { return belongsTo(name, src.Name) }) {
			continue
		}
		starts := map[int]bool{} // by member
		files := src.ReadRaw(ctx, in.Limits, func(l parser.RawLine) {
			head := l.Text[:min(len(l.Text), maxListStartBytes)]
			if l.Number <= maxListPreambleLines && entityListStart().Match(head) {
				starts[l.Member] = true
			}
		})
		for i, f := range files {
			if starts[i] && slices.Contains(unread, f.Name) {
				lists[f.Name] = true
			}
		}
	}
	return lists
}

// isEntityList reports whether a member of the named source is a list that is not shared.
func (rep *Report) isEntityList(source string, member int) bool {
	if len(rep.lists) == 0 {
		return false
	}
	names := rep.logs.members[source]
	return member < len(names) && rep.lists[names[member]]
}
