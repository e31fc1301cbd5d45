package redact

import (
	"strconv"
	"strings"
)

// Stream redacts the lines of one log. Lines must be passed in order, because a secret can span several of them.
type Stream struct {
	Name   string
	alias  string
	r      *Redactor
	number int             // of the current line
	pem    bool            // the previous line was part of a PEM block
	header bool            // the previous line was an SSH2 header that continues
	bare   bool            // the block had no BEGIN line and was recognized by its form
	after  string          // JSON key at the end of the previous line, if its value is private
	parts  map[string]part // unfinished container log records, by output stream
	torn   map[string]int  // first line of a record that never ends, by output stream
	counts map[Class]int   // values replaced
	seen   map[Class]int   // values found while learning
}

// Source returns the named stream, positioned at its first line. Pass all lines to Learn, then call Source again and
// pass them to Copy.
func (r *Redactor) Source(name string) *Stream {
	for _, s := range r.sources {
		if s.Name == name || s.alias == name {
			s.rewind()
			return s
		}
	}
	s := &Stream{Name: name, r: r, counts: map[Class]int{}, seen: map[Class]int{}, parts: map[string]part{}, torn: map[string]int{}}
	r.sources = append(r.sources, s)
	return s
}

// rewind resets the stream for another pass over its lines.
func (s *Stream) rewind() {
	s.r.Flush()
	for to, p := range s.parts {
		s.torn[to] = p.from
	}
	clear(s.parts)
	s.number, s.pem, s.header, s.bare, s.after = 0, false, false, false, ""
}

// Learn records the private values in a line, so that they are also replaced where they appear without context. Learn
// the lines of all streams before copying any.
func (s *Stream) Learn(line []byte) {
	if s.r.mode == Off {
		return
	}
	if !s.r.learn {
		s.r.Flush()
		s.r.learn, s.r.book.drafts = true, true
		s.r.forget()
	}
	s.add(line, turn{}, nil)
}

// Copy queues a line, which must not contain a newline, for redaction. The output is passed to emit in order, followed
// by a newline if newline is set. Call Flush to receive the remaining output.
func (s *Stream) Copy(line []byte, feed bool, give func([]byte)) {
	if s.r.mode == Off {
		s.Put(line, feed, give)
		return
	}
	s.r.settle()
	s.add(line, turn{feed: feed}, give)
}

// CopyVerbatim is like Copy but does not redact text.
func (s *Stream) Put(text []byte, feed bool, give func([]byte)) {
	s.add(text, turn{as: true, feed: feed}, give)
}

// Skip advances past a line without output. The line may still open or close a multiline secret.
func (s *Stream) Skip(line []byte) { s.next(lent(line), &turn{}) }

// colorCodePattern matches the sequences with which grep and logrus color their output, raw or escaped as in JSON. Left
// in place, they would separate a key from its value, or split a name.
var colorCode = later(`(?:\x1b|\\+u001[bB])\[[0-9;]*[mK]`)

// advance returns the text of the next line to redact, and records in t how it depends on the preceding lines.
func (s *Stream) next(line string, t *turn) string {
	if strings.Contains(line, "\x1b[") || strings.Contains(line, `\u001`) {
		line = colorCode.get().ReplaceAllString(line, "")
	}
	text, whole := s.join(line)
	if !whole {
		t.as = true
		return text
	}
	t.key = s.after
	s.after = s.r.openKey(text)
	if s.pem || bareBlock(text) {
		rest, end := pemEnds(text)
		s.bare = s.bare || !s.pem
		if !end && (s.header || bareBlock(text) || pemLine(text) && (!s.bare || random(text))) {
			s.pem, s.header = true, strings.HasSuffix(text, `\`)
			t.pem = true
			return ""
		}
		if s.bare, s.header = false, false; end {
			text, t.pem = rest, true
		}
	}
	s.pem = pemOpens(text)
	return text
}

// trailingPrivateKey returns the JSON key at the end of line if its value, on the next line, is private. Otherwise it
// returns "".
func (r *Redactor) openKey(line string) string {
	line = strings.TrimRight(line, " \t\r")
	if !strings.HasSuffix(line, `":`) {
		return ""
	}
	key, _ := keyBefore(line, len(line)-1)
	if r.pairClass(key) == "" {
		return ""
	}
	return strings.Clone(key)
}

// looksLikePEMBody reports whether line is a base64 string of the length used in PEM blocks, with an optional log
// prefix.
func bareBlock(line string) bool {
	if len(line) < 60 || !strings.ContainsRune("=+/ ", rune(line[len(line)-1])) && !wordByte(line[len(line)-1]) { // most lines end in a brace
		return false
	}
	word := line[strings.LastIndexByte(line, ' ')+1:]
	if len(word) < 60 || len(word) > 76 || len(word) < len(line) && !strings.HasSuffix(strings.TrimRight(line[:len(line)-len(word)], " "), ":") {
		return false
	}
	return pemBody.get().FindString(word) == word && strings.ContainsAny(word, "0123456789") && strings.ToLower(word) != word && strings.ToUpper(word) != word
}

// partialRecord accumulates a log line that a container runtime split into fragments.
type part struct {
	from int // line number of the first fragment
	text string
	left int // bytes omitted because the line exceeds maxJoinedBytes
}

// maxJoinedBytes limits the length of a line that is reassembled from fragments.
const mostJoined = 1 << 20

// joinFragments reassembles a line that a container runtime split, so that it is redacted as a whole. The full text
// replaces the last fragment; earlier fragments keep only their envelope. It returns the resulting line and whether
// that needs redaction.
//
//	2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"token eyJhb
//	2026-11-22T19:32:09.475123457Z stdout F GciOiJS…"}
func (s *Stream) join(line string) (string, bool) {
	s.number++
	c := cut(line)
	if c.to == "" {
		return line, true
	}
	p, begun := s.parts[c.to]
	switch {
	case !c.more && !begun || c.more && s.endless(c.to, s.number):
		return line, true
	case !begun:
		p.from = s.number
	}
	if p.left > 0 || len(p.text)+len(c.text) > mostJoined {
		p.text, p.left = "", p.left+len(p.text)+len(c.text)
	} else {
		p.text = strings.Clone(p.text + c.text) // concatenation does not copy if p.text is empty
	}
	if c.more {
		s.parts[strings.Clone(c.to)] = p
		return c.head + c.tail, c.tail != ""
	}
	delete(s.parts, c.to)
	if p.left > 0 {
		return c.head + Notice(p.left) + c.end, c.hasFields
	}
	return c.head + p.text + c.tail, true
}

// isUnterminated reports whether the fragment on the given line belongs to a record whose last fragment was missing in
// the previous pass.
func (s *Stream) endless(to string, number int) bool { return s.torn[to] > 0 && number >= s.torn[to] }

// fragment is a line in a container runtime's log format, split into its envelope and its text.
type piece struct {
	head, text, tail string
	end              string // minimal tail, for use when the text is omitted
	to               string // output stream, such as stdout; empty if the line is not a fragment
	more             bool   // the text continues in the next line
	hasFields        bool   // head and end contain fields that need redaction
}

// parseFragment parses a line in the CRI, Docker or journald format. For any other line it returns the zero fragment.
func cut(line string) piece {
	if strings.HasPrefix(line, dockerHead) {
		return cutByDocker(line)
	}
	if strings.HasPrefix(line, `{"`) && strings.Contains(line, journalMessage) {
		return cutByJournald(line)
	}
	at := strings.IndexByte(line, ' ')
	if at < 20 || at > 36 || line[0] < '0' || line[0] > '9' || len(line) < at+10 {
		return piece{}
	}
	to := line[at+1 : at+7]
	if to != "stdout" && to != "stderr" || line[at+7] != ' ' || line[at+8] != 'P' && line[at+8] != 'F' || line[at+9] != ' ' {
		return piece{}
	}
	return piece{head: line[:at+10], text: line[at+10:], to: to, more: line[at+8] == 'P'}
}

const (
	dockerHead = `{"log":"`
	dockerCut  = 16 << 10 // Docker splits lines at this size; JSON escaping only adds to it
)

// parseDockerFragment parses a line from Docker's json-file driver. The text of a final fragment ends in a newline.
//
//	{"log":"{\"level\":\"info\",\"msg\":\"…","stream":"stderr","time":"2026-11-22T19:22:42.208486814Z"}
func cutByDocker(line string) piece {
	end := stringEnd(line, len(dockerHead)-1)
	if end < 0 {
		return piece{}
	}
	text, tail := line[len(dockerHead):end-1], line[end-1:]
	to := "docker"
	if strings.Contains(tail, `"stream":"stderr"`) {
		to = "docker, stderr"
	}
	return piece{head: dockerHead, text: text, tail: tail, end: `\n"}`, to: to, more: len(text) >= dockerCut && !strings.HasSuffix(text, `\n`)}
}

const journalMessage = `"MESSAGE":"`

// parseJournaldFragment parses an entry of journalctl -o json. Docker's journald driver marks all but the last fragment
// of a line:
//
//	{"CONTAINER_NAME":"ziti","MESSAGE":"{\"level\":\"info\",\"ms","CONTAINER_PARTIAL_MESSAGE":"true"}
func cutByJournald(line string) piece {
	from := strings.Index(line, journalMessage) + len(journalMessage)
	end := stringEnd(line, from-1)
	if end < 0 {
		return piece{}
	}
	_, container, _ := strings.Cut(line, `"CONTAINER_NAME":"`)
	container, _, _ = strings.Cut(container, `"`)
	return piece{
		head: line[:from], text: line[from : end-1], tail: line[end-1:], end: line[end-1:], hasFields: true,
		to: "journald " + container, more: strings.Contains(line, `"CONTAINER_PARTIAL_MESSAGE":"true"`),
	}
}

// RenameSource renames a stream. Source still finds it under its previous name.
func (r *Redactor) Rename(from, to string) {
	for _, s := range r.sources {
		if s.Name == from {
			s.alias, s.Name = from, to
		}
	}
}

// MemberSource returns the stream of an archive member that was learned under its source's name and its index. If there
// is none, it returns Source(source).
func (r *Redactor) SourceAt(source string, member int) *Stream {
	alias := source + "\x00" + strconv.Itoa(member)
	for _, s := range r.sources {
		if s.alias == alias {
			s.rewind()
			return s
		}
	}
	return r.Source(source)
}
