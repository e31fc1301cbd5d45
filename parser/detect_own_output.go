package parser

import (
	"bytes"

	"zlog/internal/base/textutil"
)

// These patterns match the start of zlog's own output, after colors and JSON whitespace are removed. Redacted copies of
// logs do not match, because they are logs.
var (
	ownJSONPattern = textutil.LazyRegexp(`^(?:\{"schema":"zlog\.` + // reports, states, manifests
		`|\{"event":"(?:open|update|changed|resolved|end)","(?:why|diagnosis|report)":` +
		`|\{"at":"[^"]*","nodes":\[` +
		`|\{"(?:checks|clusters)":\[` +
		`|\[\{"time":"[^"]*","node":"[^"]*","what":` +
		`|\{"\$schema":"[^"]*sarif)`)
	aliasMapPattern = textutil.LazyRegexp(`^\[\s*\{\s*"token":\s*"[^"]*",\s*"class":`)
	ownTextPattern  = textutil.LazyRegexp(`^(?:` +
		`zlog: \S|redacted \(` + // messages on standard error
		`|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ (?:OPEN|UPDATE|CHANGED|RESOLVED) +(?:info|warning|error|critical) ` +
		`|(?:State|the cluster) at \d{4}-` +
		`|May [^\n]+ join the cluster\?\n` +
		`|(?:TIME|time)  +\S[^\n]*\n\d{4}-\d\d-\d\d(?: [A-Z+-]\S*)?(?: \(assumed\))?\n` +
		`|cluster +verdict +since ` +
		`|## (?:❌|🟡|❔|✅|[^\n]*\n\n[^\n]*\n\n\*\*Verdict:\*\*) ` +
		`|<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n` +
		`<meta http-equiv="Content-Security-Policy"` +
		`|<\?xml [^\n]*\n<testsuites? name="zlog"` +
		`|# HELP zlog_verdict ` +
		`|<svg )`)
	headlinePattern   = textutil.LazyRegexp(`^[✔✘●] \S`)
	ownFindingPattern = textutil.LazyRegexp(`^[✘●] (?:[^\n]+\n){1,3}  (?:critical|error|warning)\b[^\n]* · `)
	// systemctl puts the same symbol before the name of a unit or a host:
	//
	//	● ziti-router.service - OpenZiti Router
	//	● ziti-router.service loaded failed failed OpenZiti Router
	//	● gw1
	systemctlHeadingPattern = textutil.LazyRegexp(
		`^● \S+(?: - | +(?:loaded|not-found|masked) +(?:failed|\w*activ)|\s*\n)`)
	ambiguousHeadlinePattern = textutil.LazyRegexp(`^[·!?] \S`)
	colorCodePattern         = textutil.LazyRegexp(`\x1b\[[0-9;]*m`)
)

// ownJSONPrefixBytes is more than ownJSONPattern needs to match.
const ownJSONPrefixBytes = 256

// IsOwnOutput reports whether a file that starts with head was written by zlog, such as a report, a state file or a
// redaction map. Such files are often stored next to logs and must not be read as logs.
func IsOwnOutput(head []byte) bool {
	head = head[:min(len(head), 2<<10)]
	if bytes.HasPrefix(head, []byte("{")) || bytes.HasPrefix(head, []byte("[")) {
		flat := make([]byte, 0, ownJSONPrefixBytes)
		for _, c := range head {
			if c > ' ' && len(flat) < ownJSONPrefixBytes {
				flat = append(flat, c)
			}
		}
		return ownJSONPattern().Match(flat) || IsAliasMap(flat)
	}
	head = colorCodePattern().ReplaceAll(head, nil)
	switch {
	case headlinePattern().Match(head):
		return !systemctlHeadingPattern().Match(head)
	case ambiguousHeadlinePattern().Match(head):
		return !hasRecord(head)
	}
	return ownTextPattern().Match(head)
}

// IsAliasMap reports whether a file that starts with head is a redaction map with at least one alias.
func IsAliasMap(head []byte) bool { return aliasMapPattern().Match(head) }

// IsLog reports whether a file that starts with head is an uncompressed log in a supported format, and not zlog's own
// output.
func IsLog(head []byte) bool {
	head = head[:min(len(head), headBytes)]
	return detectContainer(head) == containerNone && hasRecordInAnyLayout(head) && !IsOwnOutput(head)
}
