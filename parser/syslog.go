package parser

import (
	"bytes"
	"time"

	"zlog/internal/data/event"
)

// cutSyslogPriority removes a leading priority such as "<13>".
func cutSyslogPriority(p []byte) ([]byte, bool) {
	if p[0] != '<' {
		return nil, false
	}
	i := bytes.IndexByte(p[:min(len(p), 6)], '>')
	if i < 2 {
		return nil, false
	}
	for _, c := range p[1:i] {
		if !isDigit(c) {
			return nil, false
		}
	}
	return p[i+1:], true
}

// unwrapSyslog3164 removes an RFC 3164 header, "<13>Nov 22 19:22:42 host ziti[123]: ". Without the priority, that is
// journalctl's short format.
func (u *unwrapper) unwrapSyslog3164(line []byte, w *unwrappedLine) bool {
	p, ok := cutSyslogPriority(line)
	if !ok {
		return false
	}
	if u.unwrapJournalShort(p, w) || u.unwrapJournalISO(p, w) {
		return true
	}

	at, rest, ok := parseSyslogTime(p) // messages from a local socket have no host
	if !ok {
		return false
	}

	colon := bytes.IndexByte(rest[:min(len(rest), 256)], ':')
	if colon <= 0 || bytes.IndexByte(rest[:colon], ' ') >= 0 {
		return false
	}

	w.at = at
	w.ident = rest[:colon]
	w.payload = bytes.TrimPrefix(rest[colon+1:], []byte(" "))
	return true
}

// unwrapSyslog5424 removes an RFC 5424 header, "<13>1 2026-11-22T19:22:42.208Z host app pid msgid [sd] ".
func (u *unwrapper) unwrapSyslog5424(line []byte, w *unwrappedLine) bool {
	p, ok := cutSyslogPriority(line)
	if !ok || !bytes.HasPrefix(p, []byte("1 ")) {
		return false
	}

	when, p, ok1 := cutWord(p[2:])
	host, p, ok2 := cutWord(p)
	start := p
	_, p, ok3 := cutWord(p)
	_, p, ok4 := cutWord(p)
	ident := start[:max(0, len(start)-len(p)-1)]
	_, p, ok5 := cutWord(p)
	if !(ok1 && ok2 && ok3 && ok4 && ok5) {
		return false
	}

	if at, n, _, z := u.classifier.parseTimestamp(when); n == len(when) && z != zoneNone {
		w.at = at
	} else if string(when) != "-" {
		return false
	}
	if p, ok = cutStructuredData(p); !ok {
		return false
	}

	p = bytes.TrimPrefix(bytes.TrimPrefix(p, []byte(" ")), []byte("\xef\xbb\xbf"))
	if string(host) != "-" {
		w.stream = host
	}
	w.ident = ident
	w.payload = p
	return true
}

// cutStructuredData removes RFC 5424 structured data, "-" or `[id k="v"][…]`. In a value, a backslash escapes quotes
// and brackets.
func cutStructuredData(p []byte) (rest []byte, ok bool) {
	if len(p) > 0 && p[0] == '-' {
		return p[1:], true
	}
	if len(p) == 0 || p[0] != '[' {
		return nil, false
	}

	quoted := false
	for i := 0; i < len(p); i++ {
		switch {
		case p[i] == '\\' && quoted:
			i++
		case p[i] == '"':
			quoted = !quoted
		case p[i] == ']' && !quoted:
			rest = p[i+1:]
			if !bytes.HasPrefix(rest, []byte("[")) { // no further element follows
				return rest, true
			}
		}
	}
	return nil, false
}

// parseCtime parses a leading "Sun Nov 22 19:32:09 2026 ", the local time as C's ctime prints it.
func parseCtime(p []byte) (at timestamp, rest []byte, ok bool) {
	const n = len("Sun Nov 22 19:32:09 2026")
	if len(p) <= n || p[3] != ' ' || p[13] != ':' || p[n-5] != ' ' || isDigit(p[n]) {
		return at, nil, false
	}
	t, err := time.Parse(time.ANSIC, unsafeString(p[:n]))
	if err != nil {
		return at, nil, false
	}
	return timestamp{sec: t.Unix(), clock: event.ClockLocal}, p[n:], true
}
