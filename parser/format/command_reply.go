package format

import (
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// CommandReply is a tunneler's reply to a command that failed, as ziti-edge-tunnel's subcommands print it:
//
//	{"Success":false,"Error":"ziti context not found","Code":500}
var CommandReply = Format{
	Name:           "command-reply",
	FirstBytes:     "{",
	CutHeader:      cutCommandReply,
	WarningMarkers: []string{`{"Success":f`, `{"Success": f`, `{ "Success":`},
	ParseLine: func(ev *event.Event, line, more string) string {
		ev.Level = event.LevelError
		ev.File = "ziti-edge-tunnel"
		ev.Msg = gjson.Get(line, "Error").String()
		ev.Add("Success", "false")
		return more
	},
}

func cutCommandReply(line string) (h Header, ok bool) {
	rest, ok := strings.CutPrefix(strings.TrimPrefix(strings.TrimPrefix(line, "{"), " "), `"Success":`)
	return h, ok && strings.HasPrefix(strings.TrimPrefix(rest, " "), "false") && strings.Contains(rest, `"Error":`) &&
		strings.Contains(rest, `"Code":`)
}
