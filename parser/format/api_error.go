package format

import (
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// APIError is the error response of the controller's REST API, as curl prints it:
//
//	{"error":{"code":"UNAUTHORIZED","message":"The request could not …","requestId":"ZKbeZ8mnE"},"meta":…}
var APIError = Format{
	Name:           "api-answer",
	FirstBytes:     "{",
	CutHeader:      cutAPIError,
	WarningMarkers: []string{`{"error":{`, `{"error": {`},
	ParseLine: func(ev *event.Event, line, more string) string {
		ev.Level, ev.File = event.LevelError, "cmd" // attribute it to the CLI, so that advice addresses the caller
		gjson.Get(line, "error").ForEach(func(key, value gjson.Result) bool {
			cause := value.Get("message")
			switch {
			case key.Str == "message":
				ev.Msg = value.String()
			case key.Str == "causeMessage":
				ev.Add("error", value.String())
			case cause.Exists():
				ev.Add("error", cause.String())
			default:
				ev.Add(key.Str, value.String())
			}
			return true
		})
		return more
	},
}

func cutAPIError(line string) (h Header, ok bool) {
	rest, ok := strings.CutPrefix(line, `{"error":`)
	return h, ok && strings.HasPrefix(strings.TrimLeft(rest, " "), "{") && // scripts may add spaces
		strings.Contains(line, `"code":`) && strings.Contains(line, `"message":`) &&
		strings.Contains(line, `"requestId":`)
}
