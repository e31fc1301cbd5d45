package redact

import (
	"strconv"
	"strings"
)

// Stream is one source of lines. What a line begins may end in a later one, so lines come in order.
type Stream struct {
	Name   string
	alias  string
	r      *Redactor
	number int             // of the line at hand
	pem    bool            // the line before was of a PEM block
	header bool            // and a header that goes on in the next line
	bare   bool            // the block has no beginning, so that only its form tells it
	after  string          // the key that the line before ended in, if its value is to be looked at
	parts  map[string]part // of lines that a container's runtime cut, by what they were written to
	torn   map[string]int  // the line from which on such a line has no end
	counts map[Class]int   // replaced
	seen   map[Class]int   // found while learning
}

// Source gives the stream of that name. Lines of a stream are given in order, once to Learn and then once to Copy.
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

// rewind makes a stream ready for its first line.
func (s *Stream) rewind() {
	s.r.Flush()
	for to, p := range s.parts {
		s.torn[to] = p.from
	}
	clear(s.parts)
	s.number, s.pem, s.header, s.bare, s.after = 0, false, false, false, ""
}

// Learn takes note of the values in a line, so that they are found where nothing but the value gives them away. All lines of a run are
// learned before the first is redacted.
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

// Copy redacts a line, which has no line feed in it: give gets them in order, with a line feed if one follows, some of them only when Flush is
// called.
func (s *Stream) Copy(line []byte, feed bool, give func([]byte)) {
	if s.r.mode == Off {
		s.Put(line, feed, give)
		return
	}
	s.r.settle()
	s.add(line, turn{feed: feed}, give)
}

// Put has something stand between the lines that Copy is given.
func (s *Stream) Put(text []byte, feed bool, give func([]byte)) {
	s.add(text, turn{as: true, feed: feed}, give)
}

// Skip passes over a line that is not needed, so that what it begins or ends is known of.
func (s *Stream) Skip(line []byte) { s.next(lent(line), &turn{}) }

// colorCode matches the sequences with which grep and logrus color their output, raw or escaped as in JSON. Left in
// place, they would separate a key from its value, or split a name.
var colorCode = later(`(?:\x1b|\\+u001[bB])\[[0-9;]*[mK]`)

// next returns the text of a line to redact, and records in t how it depends on the preceding lines.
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

// openKey gives the key that a line ends in, if its value is private: of pretty-printed JSON that was broken once more.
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

// bareBlock says whether a line is one of a PEM block by its form: a word of base64 as long as such blocks have, and nothing else.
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

// part is the beginning of a line that a container's runtime cut.
type part struct {
	from int // line
	text string
	left int // bytes that are left out, for it would be too long
}

// mostJoined is how long a line may be that is put together.
const mostJoined = 1 << 20

// join puts a line together that a container's runtime cut, so that it is redacted as the one that it is. It gives the line, and whether
// there is anything in it to redact. Of a part nothing is written but what stands around it: all of the line stands where its last part does.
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
		p.text = strings.Clone(p.text + c.text) // a text that is added to none is not copied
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

// endless says whether a line that a runtime began to write somewhere has no end in the log.
func (s *Stream) endless(to string, number int) bool { return s.torn[to] > 0 && number >= s.torn[to] }

// piece is a line as a container's runtime writes it.
type piece struct {
	head, text, tail string
	end              string // a tail that says nothing
	to               string // what it was written to; "" if the line is none of a runtime's
	more             bool   // the text continues in the next line
	hasFields        bool   // head and end contain fields that need redaction
}

// cut takes a container's line apart.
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
	dockerCut  = 16 << 10 // bytes after which Docker cuts a line; written in JSON they are no fewer
)

// cutByDocker takes a line of Docker's json-file apart. The last part of a log ends with its line feed.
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

// cutByJournald splits an entry of journalctl -o json. Docker's journald driver marks all but the last part of a line:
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

// Rename gives a source that was read under a name of its own its name.
func (r *Redactor) Rename(from, to string) {
	for _, s := range r.sources {
		if s.Name == from {
			s.alias, s.Name = from, to
		}
	}
}

// SourceAt gives the stream of a member that was learned under the source's name and its number.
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
