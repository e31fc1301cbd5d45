package parser

import (
	"bytes"
	"regexp"
	"sync"
)

// What zlog writes begins like this, once colours and the blanks of JSON are gone. Copies of logs are logs.
var (
	ourJSON = lazy(`^(?:\{"schema":"zlog\.` + // reports, states, manifests
		`|\{"event":"(?:open|update|changed|resolved|end)","(?:why|diagnosis|report)":` +
		`|\{"at":"[^"]*","nodes":\[` +
		`|\{"(?:checks|clusters)":\[` +
		`|\[\{"time":"[^"]*","node":"[^"]*","what":` +
		`|\[\{"token":"[^"]*","class":` +
		`|\{"\$schema":"[^"]*sarif)`)
	ourText = lazy(`^(?:` +
		`(?:✔|✘|●) \S` + // the headline of a report
		`|zlog: \S|redacted \(` + // on standard error
		`|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ (?:OPEN|UPDATE|CHANGED|RESOLVED) +(?:info|warning|error|critical) ` +
		`|the cluster at \d{4}-` +
		`|May [^\n]+ join the cluster\?\n` +
		`|time  +\S[^\n]*\n\d{4}-\d\d-\d\d\n` +
		`|cluster +verdict +since ` +
		`|## (?:❌|🟡|❔|✅|[^\n]*\n\n[^\n]*\n\n\*\*Verdict:\*\*) ` +
		`|<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta http-equiv="Content-Security-Policy"` +
		`|<\?xml [^\n]*\n<testsuites? name="zlog"` +
		`|# HELP zlog_verdict ` +
		`|<svg )`)
	ourMaybe = lazy(`^[·!?] \S`)
	paint    = lazy(`\x1b\[[0-9;]*m`)
)

// lazy is a pattern that costs nothing at the start.
func lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// ourHead is more than the patterns of ourJSON look at.
const ourHead = 256

// Ours says by its first bytes whether a file is one of zlog's own: a report of any kind, a state, a map. Such a file often lies
// beside the logs that it is about, and is no log.
func Ours(head []byte) bool {
	head = head[:min(len(head), 2<<10)]
	if bytes.HasPrefix(head, []byte("{")) || bytes.HasPrefix(head, []byte("[")) {
		flat := make([]byte, 0, ourHead)
		for _, c := range head {
			if c > ' ' && len(flat) < ourHead {
				flat = append(flat, c)
			}
		}
		return ourJSON().Match(flat)
	}
	head = paint().ReplaceAll(head, nil)
	return ourText().Match(head) || ourMaybe().Match(head) && !hasRecord(head)
}

// HoldsRecords says by its first bytes whether a file is a log in a format that zlog reads, and none of its own files.
func HoldsRecords(head []byte) bool {
	return magicOf(head) == magicPlain && hasRecord(head[:min(len(head), headBytes)]) && !Ours(head)
}
