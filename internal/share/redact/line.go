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
// any other text is searched for patterns, and loses its unknown words.
func (r *Redactor) appendRedacted(dst []byte, s string) []byte {
	s = r.redactPasswordWords(r.redactSecretsOnly(s))
	if r.mode < Standard || len(s) < 3 {
		return append(dst, s...)
	}

	s = r.redactPrompt(s)
	if r.mode >= Strict {
		s = r.redactFieldNumbers(s)
	}

	at, header := findRecord(s)
	if before := byteAt(s, at-1); before == '"' || before == '\'' { // msg="[ 0.512]  ERROR …" host=box
		s = r.redactEnclosedRecords(s, 0)
		at, header = findRecord(s)
	}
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

	out := r.redactUntilStable(r.redactLabeledPhones(r.redactEnclosedRecords(s, 0)), 0)
	out = r.redactUnknownWords(r.redactFreeNumbers(r.redactNumberedArguments(out)))
	for i := 0; i < 3 && r.mode >= Strict; i++ { // replacing a word such as "build" can expose an address
		next := r.redactUnknownWords(r.redactUntilStable(out, 0))
		if next == out {
			break
		}
		out = next
	}
	return append(dst, out...)
}
