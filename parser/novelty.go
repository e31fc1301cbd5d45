package parser

import (
	"strings"

	"zlog/internal/data/event"
)

// The kind of a record is its call site and the first letters of its message. It is found without parsing, so that the
// first record of each kind can bypass the filter at little cost; see Options.IncludeNovel.

const (
	kindBytes       = 32  // of the function, and of the message
	kindSearchBytes = 240 // in which a text record must have its call site
)

// novelKind returns the kind of a record if it is the first of that kind that a stream has logged in this hour, and
// otherwise 0.
func (a *recordAssembler) novelKind(st *stream, at timestamp, record []byte) uint64 {
	if a.recentKinds == nil || at.clock == event.ClockNone {
		return 0
	}
	kind, site := kindOf(unsafeString(record))
	if scope := hashScope(st, at); kind != 0 && a.recentKinds.Add(kind*scope, site*scope) {
		return kind
	}
	return 0
}

// hasNovel reports whether one of some unwrapped lines that were logged within one second would be novel.
func (a *recordAssembler) hasNovel(at timestamp, lines []byte) bool {
	scope := hashScope(a.root, at)
	for rest := unsafeString(lines); a.recentKinds != nil && rest != ""; {
		var line string
		line, rest, _ = strings.Cut(rest, "\n")
		if kind, site := kindOf(line); kind != 0 && a.recentKinds.IsNew(kind*scope, site*scope) {
			return true
		}
	}
	return false
}

// hashScope returns a hash of a stream and an hour. It is odd, so its products with different hashes differ.
func hashScope(st *stream, at timestamp) uint64 {
	return event.HashPeriod(event.HashText(1, st.id), at.sec) | 1
}

// kindOf returns a hash of the kind of a record, or 0 for JSON without a message. If the record has the line number of
// its log statement, site is a hash of that statement.
//
//	{"file":"…/mesh.go:412","func":"…/mesh.(*impl).GetOrConnectPeer","level":"info","msg":"creating new peer for …
func kindOf(record string) (kind, site uint64) {
	const seed = 1
	if !strings.HasPrefix(record, "{") {
		return hashTextKind(seed, record), 0
	}
	// A search stops at each occurrence of its first byte, so the keys lack their opening quotes.
	hash := uint64(seed)
	if before, rest, found := strings.Cut(record, `func":"`); found {
		function := beforeQuote(rest)
		hash = event.HashLetters(hash, lastBytes(function))
		if _, message, found := strings.Cut(rest[len(function):], `msg":"`); found {
			return hashMessage(hash, message), hashSite(hash, before, message)
		}
	}
	if _, message, found := strings.Cut(record, `msg":"`); found {
		return hashMessage(hash, message), 0
	}
	return 0, 0
}

// hashSite adds to the hash of a function the line number with which the fields before it end, or returns 0 if they do
// not. It adds the first letters of the message too, because an adapter logs many messages from one line.
func hashSite(function uint64, fields, message string) uint64 {
	end := fields[max(0, len(fields)-len(`:1234","`)):]
	if strings.IndexByte(end, ':') < 0 {
		return 0
	}
	return event.HashLetters(event.HashText(function, end), message[:min(len(message), 3)])
}

func hashTextKind(hash uint64, line string) uint64 {
	head := line[:min(len(line), kindSearchBytes)]
	// The C SDK: "… INFO module:file.c:12 function() …". One call site has one message, which may start with a verb.
	if before, message, found := strings.Cut(head, "() "); found {
		const siteBytes = 48
		site := before[max(strings.IndexByte(before, ']')+1, len(before)-siteBytes):]
		return event.HashLetters(event.HashText(hash, site), message[:min(len(message), 3)])
	}
	if _, message, found := strings.Cut(line, `msg="`); found {
		return hashMessage(hash, message)
	}
	site, message, found := strings.Cut(line, ": ") // pfxlog: "… INFO package.Function: {fields} …"
	if !found {
		return event.HashLetters(hash, head)
	}
	if _, afterFields, found := strings.Cut(message, "} "); found && message[0] == '{' {
		message = afterFields
	}
	function, _, _ := strings.Cut(site[strings.IndexByte(site, ']')+1:], " [") // without the context
	return hashMessage(event.HashLetters(hash, lastBytes(function)), message)
}

func lastBytes(site string) string { return site[max(0, len(site)-kindBytes):] }

func hashMessage(hash uint64, message string) uint64 {
	return event.HashLetters(hash, beforeQuote(message[:min(len(message), kindBytes)]))
}

func beforeQuote(s string) string {
	if before, _, ok := strings.Cut(s, "\""); ok {
		return before
	}
	return s
}
