package format

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// NodeCrash is what Node.js prints before it exits with an uncaught exception. The record starts with the place that
// threw it, and its message is worded as winston words the same event.
//
//	/app/index.js:212
//	    targets.forEach(add);
//	            ^
//	TypeError: Cannot read properties of undefined (reading 'forEach')
//	    at start (/app/index.js:212:13)
//	Node.js v20.11.1
var NodeCrash = Format{
	Name:       "node",
	FirstBytes: "/nf",
	CutHeader: func(line string) (Header, bool) {
		line, _, _ = strings.Cut(line, "\n")
		return Header{Level: event.LevelFatal},
			isNumeric(line[strings.LastIndexByte(line, ':')+1:], "") && nodeThrowSite().MatchString(line)
	},
	ParseLine: parseNodeCrash,
	IsIncomplete: func(text string) bool {
		return strings.Count(text, "\n") < maxNodeHeaderLines && !nodeError().MatchString(text)
	},
}

// maxNodeHeaderLines is the number of lines after which the exception itself must have been printed.
const maxNodeHeaderLines = 4

var (
	nodeThrowSite = textutil.LazyRegexp(`^(?:node:[\w/]+|(?:file://)?/\S+\.[cm]?js):\d+$`)
	nodeError     = textutil.LazyRegexp(`(?m)^(?:Error: |(\w*(?:Error|Exception)(?: \[\w+\])?: ))(.*)`)
	nodeFrame     = textutil.LazyRegexp(`^\s+at .*(?:\.[cm]?js|node:[\w/]+):\d+:\d+\)?(?: \{)?$`)
)

func parseNodeCrash(ev *event.Event, line, more string) string {
	ev.Level, ev.Msg = event.LevelFatal, "uncaughtException: "+line
	if m := nodeError().FindStringSubmatch(more); m != nil {
		ev.Msg = "uncaughtException: " + m[1] + strings.TrimSpace(m[2])
	}
	ev.Add("stack", more)
	return ""
}

// IsNodeStackLine reports whether s is a frame of a Node.js stack trace, or one of the lines that follow the frames.
func IsNodeStackLine(s string) bool {
	if strings.HasPrefix(s, "Emitted 'error' event ") {
		return true
	}
	if version, ok := strings.CutPrefix(s, "Node.js v"); ok && isNumeric(version, ".") {
		return true
	}
	return strings.Contains(s, " at ") && nodeFrame().MatchString(s)
}
