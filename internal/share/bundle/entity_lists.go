package bundle

import (
	"regexp"
	"sync"

	"zlog/internal/data/event"
)

// Limits on the search for the start of a list, which may follow a prompt or a login.
const (
	maxListPreambleLines = 20
	maxListStartBytes    = 256
)

// entityListStart matches the start of the output of "ziti … list": as JSON, after "jq .data", or as a table.
var entityListStart = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"data"\s*:\s*\[|"_links"\s*:|^\S+ ID +\S+ NAME `)
})

// startsEntityList reports whether e is the start of a list of entities. In a terminal session, such a list passes for
// the output of a known command, although its names cannot be redacted reliably.
func startsEntityList(e *event.Event) bool {
	return e.Line <= maxListPreambleLines && entityListStart().MatchString(e.Text[:min(len(e.Text), maxListStartBytes)])
}
