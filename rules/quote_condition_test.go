package rules

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func TestMatch_QuotedMessage(t *testing.T) {
	const pack = `signatures:
  - id: lost
    title: T
    severity: error
    texts: [{text: 'sensor[%s] is not responding: %s', quote: silent}, sensor was unplugged]
  - {id: trace, title: T, severity: info, when: [{msg: '{quote:silent}'}], samples: {match: [a], no-match: [b]}}
`
	const logged, reworded = "sensor[a] is not responding: EOF", "sensor has gone quiet"
	const reword = "signatures: [{id: lost, texts: [{text: sensor has gone quiet, quote: silent}]}]"
	own := func(when string) string {
		return "signatures: [{id: own, title: T, severity: info, when: " + when + "}]"
	}
	manyQuotes := fmt.Sprintf("signatures: [{id: lost, texts: [%s]}, {id: trace, when: [%s]}]",
		strings.Repeat("sensor failed,", 400), strings.Repeat("{msg: '{quote:lost}'},", 400))

	tests := []struct{ name, site, msg, want string }{
		{"named text", "version: 1", logged, "[trace lost]"},
		{"empty last value", "version: 1", "sensor[a] is not responding:", "[trace lost]"},
		{"other text", "version: 1", "sensor was unplugged", "[lost]"},
		{"new wording", reword, reworded, "[trace lost]"},
		{"replaced wording", reword, logged, "[trace]"},
		{"quoted signature disabled", "disable: [lost]", logged, "[trace]"},
		{"quoting signature disabled", "disable: [trace]", logged, "[lost]"},
		{"quote overridden", "signatures: [{id: trace, when: {msg: unplugged}}]", logged, "[lost]"},
		{"by ID", own("{msg: '{quote:lost}'}"), "a sensor was unplugged", "[own lost]"},
		{"is", own("{msg: {is: '{quote:lost}'}}"), "sensor was unplugged twice", "[lost]"},
		{"prefix", own("{msg: {prefix: '{quote:lost}'}}"), "a " + logged, "[trace lost]"},
		{"suffix", own("{msg: {suffix: '{quote:lost}'}}"), "a sensor was unplugged", "[own lost]"},
		{"suffix after a value", "signatures: [{id: lost, texts: 'sensor %s is gone'}, " +
			"{id: trace, when: {msg: {suffix: '{quote:lost}'}}}]", "sensor a is gone: EOF", "[lost]"},
		{"other field", own("{msg: '{quote:lost}', level: info}"), logged, "[trace lost]"},
		{"exception", own("{msg: sensor}, unless: {msg: '{quote:silent}'}"), logged, "[trace lost]"},
		{"unknown", own("{msg: '{quote:typo}'}"), "", `unknown quote "typo"`},
		{"itself", own("{msg: '{quote:own}'}"), "", `unknown quote "own"`},
		{"in a pattern", own("{msg: {regex: '{quote:lost}'}}"), "", "as the whole value"},
		{"too many", manyQuotes, "", "quote fewer texts"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			for set, err := range loadBothWays(t, pack, c.site) {
				got := fmt.Sprint(err)
				if err == nil {
					var ids []string
					for _, m := range set.Match(&event.Event{Msg: c.msg, Text: c.msg, Level: event.LevelError}) {
						ids = append(ids, m.Signature)
					}
					got = fmt.Sprint(ids)
				}

				if !strings.Contains(got, c.want) {
					t.Errorf("got %s, want %s", got, c.want)
				}
			}
		})
	}
}
