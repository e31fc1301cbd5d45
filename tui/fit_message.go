package tui

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"

	"zlog/internal/data/event"
)

// peerFields lists the fields that hold the address of the other end of a connection.
var peerFields = []string{"peer", "remote", "address", "addr", "endpoint", "target"}

// fitMessage formats a record for a row of w cells. A failure that is too long keeps its start, its peer and its cause.
// Any other record loses its end.
func (m *Model) fitMessage(e *event.Event, w int) string {
	message, failure := qualifiedMessage(e), ""
	i := slices.IndexFunc(e.Fields, func(f event.Field) bool {
		return f.Value != "" && slices.Contains(errorFields, f.Key)
	})
	if i >= 0 {
		failure = "  " + e.Fields[i].Key + "=" + sanitize(truncateBytes(e.Fields[i].Value, 8<<10))
	}

	whole := m.formatMessage(e)
	isFailure := i >= 0 || e.Level >= event.LevelWarning
	if !isFailure || width(whole) <= w || w < minWrapWidth {
		return truncate(whole, w)
	}

	start := truncate(whole, w)
	peer := peerOfChain(message + failure)
	if key, address := peerField(e); peer == "" && !strings.Contains(start, address) {
		return fitFailure(message+"  "+key+"="+address+failure, address, w)
	}
	if width(message+failure) <= w {
		return start
	}
	return fitFailure(message+failure, peer, w)
}

// peerOfChain returns the address in a chain of errors, or "". The errors come first, because the message before them
// may name the client on whose behalf the node acts. An address in a message without an error may be the node's own.
func peerOfChain(text string) string {
	at := chainSeparator.FindStringIndex(text)
	if at == nil {
		return ""
	}
	return cmp.Or(peerAddress(text[at[1]:]), peerAddress(text[:at[0]]))
}

// peerField returns the first field of e that has the address of a peer, and that address. Both are "" if none has.
func peerField(e *event.Event) (key, address string) {
	for _, f := range e.Fields {
		if !slices.Contains(peerFields, f.Key) {
			continue
		}
		if address := peerAddress(sanitize(truncateBytes(f.Value, 400))); address != "" {
			return f.Key, address
		}
	}
	return "", ""
}

// notPeer matches the start of a text that only looks like the address of a peer: the local end of a connection, a
// time, a place in the source code, or a name with a number.
var notPeer = regexp.MustCompile(`^(?:\S+?:\d+->|[\d-]+T\d\d:|[\w.-]+\.(?:go|c):|[\w-]+:\d\d?\b)`)

// peerAddress returns the first remote host and port in text, without a scheme, or "".
func peerAddress(text string) string {
	for _, at := range addressWord.FindAllStringSubmatchIndex(text, maxChainErrors) {
		if from, to := at[2], at[3]; !notPeer.MatchString(text[from:min(to+len("->"), len(text))]) {
			return text[from:to]
		}
	}
	return ""
}

// elision stands for the words that a row leaves out.
const elision = " … "

// fitFailure shortens a chain of errors to w cells. It keeps the address of the peer, which may be "", if that leaves
// room for the cause, or else its shortHost.
func fitFailure(text, peer string, w int) string {
	const minCauseWidth = 24
	message, cause := splitErrorChain(text)
	plain := fitErrorChain(text, w)
	if strings.Contains(plain, peer) || strings.Contains(cause, peer) { // a cause must keep its first words
		return plain
	}

	if before, _, found := strings.Cut(message, peer); found {
		message = before[:strings.LastIndexByte(before, ' ')+1]
	}

	for _, form := range []string{peer, shortHost(peer)} {
		middle := elision + form
		if cause != "" {
			middle += elision
		}
		room := w - width(middle)
		if room < w/4+min(width(cause), minCauseWidth) {
			continue
		}
		head := firstWords(strings.TrimSpace(message), max(room-width(cause), w/4))
		return head + middle + truncate(strings.TrimSpace(cause), room-width(head))
	}
	return plain
}

// shortHost returns an address without its port and its domain.
func shortHost(address string) string {
	host := address[:strings.LastIndexByte(address, ':')]
	if label, _, _ := strings.Cut(host, "."); strings.ContainsFunc(label, unicode.IsLetter) {
		return label
	}
	return host
}

// splitErrorChain returns what precedes the first error of a chain, and the last error, which is "" if there is none.
func splitErrorChain(text string) (message, cause string) {
	separators := chainSeparator.FindAllStringIndex(text, maxChainErrors)
	if len(separators) == 0 {
		return text, ""
	}
	return strings.TrimSpace(text[:separators[0][0]]), strings.TrimSpace(text[separators[len(separators)-1][1]:])
}

// chainSeparator matches what precedes the next error in a chain.
var chainSeparator = regexp.MustCompile(`: |\b(?:` + strings.Join(errorFields, "|") + `)=`)

// fitErrorChain shortens a chain of errors to w cells. It keeps the start of the message, which says what failed, and
// as many of the last errors as fit. Each part starts where an error or its address does, because leaving out the first
// words of an error could reverse its meaning.
func fitErrorChain(text string, w int) string {
	separators := chainSeparator.FindAllStringIndex(text, maxChainErrors)
	if width(text) <= w || len(separators) == 0 {
		return truncate(text, w)
	}

	message, cause := splitErrorChain(text)
	head := firstWords(message, max(w-width(elision+cause), w*2/5))
	room := w - width(head+elision)

	tail := cause
	var starts []int
	for _, at := range separators {
		starts = append(starts, at[1])
	}
	for _, at := range addressWord.FindAllStringIndex(text, maxChainErrors) {
		starts = append(starts, at[0])
	}
	for _, start := range starts {
		longer := strings.TrimSpace(text[start:])
		if start > len(head) && len(longer) > len(tail) && width(longer) <= room {
			tail = longer
		}
	}
	return head + elision + truncate(tail, room)
}

// firstWords returns the words at the start of text that fit in w cells, or as much of the first word as fits.
func firstWords(text string, w int) string {
	if width(text) <= w {
		return text
	}

	start := ansi.Truncate(text, w+1, "")
	if space := strings.LastIndexByte(start, ' '); space > w/2 {
		return strings.TrimRight(start[:space], " ,;")
	}
	return ansi.Truncate(text, w, "")
}

// addressWord matches a host and port, with any scheme, as in "read tcp 10.0.0.7:41022->10.0.1.4:3022: read: EOF".
var addressWord = regexp.MustCompile(`(?:[a-z]+:/*)?((?:[\w.-]*[a-zA-Z.][\w-]*|\[[\da-f:]+\]):\d+)\b`)

// maxChainErrors bounds the work on a very long line.
const maxChainErrors = 32
