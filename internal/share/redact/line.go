package redact

import (
	"strings"

	"zlog/parser/format"
)

// appendRedacted appends a redacted log line or standalone text to dst. A line has up to four parts:
//
//	Nov 22 19:32:09 box ziti[711]: [ 0.512]  ERROR ziti/controller.run: {routerId=[x]} router x connected
//	└────────── prefix ───────────┘└───────────── header ──────────────┘└── fields ──┘ └─── message ────┘
//
// The prefix comes from a log collector. The fields and message of an OpenZiti record are redacted by their structure;
// any other text is searched for patterns.
func (r *Redactor) appendRedacted(dst []byte, s string) []byte {
	if r.mode < Standard || len(s) < 3 {
		return append(dst, r.redactUntilStable(s, 0)...)
	}

	s = r.redactSecretsOnly(s)
	at, header := findRecord(s)
	// Any program may have written a tagged line.
	if logcat, ok := format.CutLogcatHeader(s[max(at, 0):][:header.End]); ok && logcat.Tag != "" {
		dst = append(dst, r.redactUntilStable(s[:at+header.End], 0)...)
		s = s[at+header.End:]
		if strings.Contains(logcat.Tag, ".c:") { // the tag is a source location in the C SDK
			if out, ok := r.appendMessage(dst, s, 0); ok {
				return out
			}
			return r.appendFreeText(dst, s, 0)
		}
		at, header = findRecord(s)
	}
	if at >= 0 {
		if out, ok := r.appendRecord(r.appendCollectorPrefix(dst, s[:at]), s[at:], header.End); ok {
			return out
		}
	}

	if out, ok := r.appendMessage(dst, s, 0); ok {
		return out
	}

	replaceAll := r.mode >= Strict || r.isLoneName(s)
	out := r.redactUnknownWords(r.redactTerminalNames(r.redactCommandLine(r.redactUntilStable(s, 0))), replaceAll)
	for range 3 { // replacing a word such as "build" can expose an address
		next := r.redactUnknownWords(r.redactUntilStable(out, 0), replaceAll)
		if r.mode < Strict || next == out {
			break
		}
		out = next
	}
	return append(dst, out...)
}

// isLoneName reports whether a log line is a single word that may be a name. Such a word continues a multiline message.
func (r *Redactor) isLoneName(line string) bool {
	word := strings.TrimSpace(line)
	return r.current != nil && couldBeNodeName(word) && !isGeneratedID(word)
}
