package redact

import (
	"slices"
	"strconv"
	"strings"
)

// Stream redacts the lines of one log. Lines must be passed in order, because a secret can span several of them.
type Stream struct {
	Name            string
	previousName    string
	r               *Redactor
	lineNumber      int    // of the current line
	inPEM           bool   // the previous line was part of a PEM block
	inPEMHeader     bool   // the previous line was an SSH2 header that continues
	headlessPEM     bool   // the block had no BEGIN line and was recognized by its form
	pendingKey      string // JSON key at the end of the previous line, if its value is private
	afterSecretName bool   // the previous line named an environment variable that holds a secret
	wrap            wrapState
	numbers         numberContext
	printed         printedSecrets
	command         string                   // the lines so far of a command that continues, joined by spaces
	listed          string                   // likewise for a command with one word on each line
	describedIndent string                   // starts each word of that command, if kubectl describe printed it
	bracketed       string                   // likewise for a list in brackets
	partials        map[string]partialRecord // unfinished container log records, by output stream
	unterminated    map[string]int           // first line of a record that never ends, by output stream
	counts          map[Class]int            // values replaced
	learnedCounts   map[Class]int            // values found while learning
}

// RewoundStream returns the named stream, positioned at its first line. Pass all lines to Learn, then call
// RewoundStream again and pass them to QueueRedacted.
func (r *Redactor) RewoundStream(name string) *Stream {
	for _, s := range r.sources {
		if s.Name == name || s.previousName == name {
			s.rewind()
			return s
		}
	}

	s := &Stream{
		Name:          name,
		r:             r,
		counts:        map[Class]int{},
		learnedCounts: map[Class]int{},
		partials:      map[string]partialRecord{},
		unterminated:  map[string]int{},
	}
	r.sources = append(r.sources, s)
	return s
}

// rewind resets the stream for another pass over its lines.
func (s *Stream) rewind() {
	s.r.Flush()
	for stream, record := range s.partials {
		s.unterminated[stream] = record.firstLine
	}
	clear(s.partials)

	s.lineNumber = 0
	s.inPEM = false
	s.inPEMHeader = false
	s.headlessPEM = false
	s.pendingKey = ""
	s.afterSecretName = false
	s.wrap = wrapState{}
	s.numbers = numberContext{}
	s.printed = printedSecrets{}
	s.command = ""
	s.bracketed = ""
}

// Learn records the private values in a line, so that they are also replaced where they appear without context. Learn
// the lines of all streams before copying any.
func (s *Stream) Learn(line []byte) {
	if s.r.mode == Off {
		return
	}
	if !s.r.learning {
		s.r.Flush()
		s.r.learning = true
		s.r.aliases.learning = true
		s.r.clearCaches()
	}
	s.enqueue(line, batchLine{}, nil)
}

// QueueRedacted queues a line, which must not contain a newline, for redaction. The output is passed to emit in order,
// followed by a newline if newline is set. Call Flush to receive the remaining output.
func (s *Stream) QueueRedacted(line []byte, newline bool, emit func([]byte)) {
	if s.r.mode == Off {
		s.QueueVerbatim(line, newline, emit)
		return
	}
	s.r.finishLearning()
	s.enqueue(line, batchLine{newline: newline}, emit)
}

// RedactLine returns the next line of the stream, redacted. For many lines, QueueRedacted is faster.
func (s *Stream) RedactLine(line []byte) string {
	var out []byte
	s.QueueRedacted(line, false, func(text []byte) { out = append(out, text...) })
	s.r.Flush()
	return string(out)
}

// QueueVerbatim is like QueueRedacted but does not redact text.
func (s *Stream) QueueVerbatim(text []byte, newline bool, emit func([]byte)) {
	s.enqueue(text, batchLine{verbatim: true, newline: newline}, emit)
}

// Skip advances past a line without output. The line may still open or close a multiline secret.
func (s *Stream) Skip(line []byte) { s.advance(borrowString(line), &batchLine{}) }

// colorCodePattern matches the sequences with which grep and logrus color their output, raw or escaped as in JSON. Left
// in place, they would separate a key from its value, or split a name.
var colorCodePattern = newLazyRegexp(`(?:\x1b|\\+u001[bB])\[[0-9;]*[mK]`)

// advance returns the text of the next line to redact, and records in t how it depends on the preceding lines.
func (s *Stream) advance(line string, t *batchLine) string {
	if line == "" && !s.inPEM { // excerpts have millions of them
		s.lineNumber++
		s.afterSecretName = false
		s.pendingKey = ""
		s.printed.skipBlankLine()
		t.verbatim = true
		return ""
	}

	if strings.Contains(line, "\x1b[") || strings.Contains(line, `\u001`) {
		line = colorCodePattern.get().ReplaceAllString(line, "")
	}
	text, whole := s.joinFragments(line)
	if !whole {
		t.verbatim = true
		return text
	}

	t.pendingKey = s.pendingKey
	t.afterSecretName = s.afterSecretName
	t.listedSecrets = append(s.findListedSecrets(text), s.numbers.findColumnSecrets(text)...)
	t.command = s.continueCommand(text)
	t.printed = s.printed.find(text)
	s.afterSecretName = endsInSecretName(text)
	s.pendingKey = s.r.trailingSensitiveKey(text)

	if s.inPEM || looksLikePEMBody(text) {
		rest, end := cutPEMEnd(text)
		s.headlessPEM = s.headlessPEM || !s.inPEM
		if !end && s.continuesPEM(text) {
			s.inPEM = true
			s.inPEMHeader = strings.HasSuffix(text, `\`)
			t.inPEM = true
			s.wrap.inSecret = true
			if s.headlessPEM { // it may be a piece of a wrapped token, which a report quotes within its record
				t.wrapped = &wrappedSecret{head: strings.Clone(text[strings.LastIndexByte(text, ' ')+1:])}
			}
			return ""
		}
		s.headlessPEM = false
		s.inPEMHeader = false
		if end {
			text = rest
			t.inPEM = true
		}
	}

	s.inPEM = opensPEMBlock(text)
	t.wrapped = s.findWrappedSecret(text)
	if s.numbers.isExplainedByCommand(text, s.lineNumber) && !t.dependsOnPrevious() {
		t.verbatim = true
	}
	return text
}

// continuesPEM reports whether line belongs to the current PEM block.
func (s *Stream) continuesPEM(line string) bool {
	if s.inPEMHeader || looksLikePEMBody(line) {
		return true
	}
	if !isPEMBodyLine(line) {
		return false
	}
	// Without a BEGIN line, a short line may be an ordinary word.
	return !s.headlessPEM || looksRandom(line)
}

// trailingSensitiveKey returns the JSON key at the end of line if its value, on the next line, is private. Otherwise it
// returns "".
func (r *Redactor) trailingSensitiveKey(line string) string {
	line = strings.TrimRight(line, " \t\r")
	if !strings.HasSuffix(line, `":`) {
		return ""
	}
	key, _ := keyBefore(line, len(line)-1)
	if r.classOfFreeTextKey(key) == "" {
		return ""
	}
	return strings.Clone(key)
}

// looksLikePEMBody reports whether line is a base64 string of the length used in PEM blocks, with an optional log
// prefix.
func looksLikePEMBody(line string) bool {
	const minWidth, maxWidth = 60, 76
	if len(line) < minWidth {
		return false
	}
	if last := line[len(line)-1]; !isWordByte(last) && strings.IndexByte("=+/ ", last) < 0 {
		return false // most lines end in a brace
	}

	start := strings.LastIndexByte(line, ' ') + 1
	prefix, word := line[:start], line[start:]
	if len(word) < minWidth || len(word) > maxWidth {
		return false
	}
	if prefix != "" && !strings.HasSuffix(strings.TrimRight(prefix, " "), ":") {
		return false // a log prefix ends in a colon, as in "ziti[711]: "
	}
	if base64PrefixPattern.get().FindString(word) != word || !strings.ContainsAny(word, "0123456789") {
		return false
	}
	return strings.ToLower(word) != word && strings.ToUpper(word) != word // a hash has only one case
}

// partialRecord accumulates a log line that a container runtime split into fragments.
type partialRecord struct {
	firstLine int // line number of the first fragment
	text      string
	omitted   int // bytes omitted because the line exceeds maxJoinedBytes
}

// maxJoinedBytes limits the length of a line that is reassembled from fragments.
const maxJoinedBytes = 1 << 20

// joinFragments reassembles a line that a container runtime split, so that it is redacted as a whole. The full text
// replaces the last fragment; earlier fragments keep only their envelope. It returns the resulting line and whether
// that needs redaction.
//
//	2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"token eyJhb
//	2026-11-22T19:32:09.475123457Z stdout F GciOiJS…"}
func (s *Stream) joinFragments(line string) (string, bool) {
	s.lineNumber++
	piece := parseFragment(line)
	if piece.stream == "" {
		return line, true
	}

	record, inProgress := s.partials[piece.stream]
	switch {
	case !piece.partial && !inProgress: // the line was not split
		return line, true
	case piece.partial && s.hasIncompleteRecord(piece.stream, s.lineNumber): // its last fragment never comes
		return line, true
	case !inProgress:
		record.firstLine = s.lineNumber
	}

	if record.omitted > 0 || len(record.text)+len(piece.text) > maxJoinedBytes {
		record.omitted += len(record.text) + len(piece.text)
		record.text = ""
	} else {
		record.text = strings.Clone(record.text + piece.text) // concatenation does not copy if record.text is empty
	}

	if piece.partial {
		s.partials[strings.Clone(piece.stream)] = record
		return piece.head + piece.tail, piece.tail != ""
	}
	delete(s.partials, piece.stream)
	if record.omitted > 0 {
		return piece.head + LongLineNotice(record.omitted) + piece.minimalTail, piece.hasFields
	}
	return piece.head + record.text + piece.tail, true
}

// hasIncompleteRecord reports whether the fragment on the given line of an output stream belongs to a record whose last
// fragment was missing in the previous pass over the log.
func (s *Stream) hasIncompleteRecord(stream string, lineNumber int) bool {
	return s.unterminated[stream] > 0 && lineNumber >= s.unterminated[stream]
}

// fragment is a line in a container runtime's log format, split into its envelope and its text.
type fragment struct {
	head, text, tail string
	minimalTail      string // minimal tail, used for an omitted message
	stream           string // output stream, such as stdout; empty if the line is not a fragment
	partial          bool   // the text continues in the next line
	hasFields        bool   // head and end contain fields that need redaction
}

// parseFragment parses a line in the CRI, Docker or journald format. For any other line it returns the zero fragment.
func parseFragment(line string) fragment {
	if strings.HasPrefix(line, dockerPrefix) {
		return parseDockerFragment(line)
	}
	// Searching for the key without its opening quote first is much faster, because JSON is full of quotes.
	if strings.HasPrefix(line, `{"`) && strings.Contains(line, "MESSAGE") && strings.Contains(line, journalMessageKey) {
		return parseJournaldFragment(line)
	}
	return parseCRIFragment(line)
}

// parseCRIFragment parses a line in the CRI format, or returns the zero fragment.
//
//	2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"token eyJhb
func parseCRIFragment(line string) fragment {
	timeEnd := strings.IndexByte(line, ' ')
	if timeEnd < 20 || timeEnd > 36 || !isDigit(line[0]) {
		return fragment{}
	}
	headEnd := timeEnd + len(" stdout P ")
	if len(line) < headEnd {
		return fragment{}
	}

	stream, tag, _ := strings.Cut(line[timeEnd+1:headEnd], " ")
	if stream != "stdout" && stream != "stderr" {
		return fragment{}
	}
	if tag != "P " && tag != "F " {
		return fragment{}
	}
	return fragment{head: line[:headEnd], text: line[headEnd:], stream: stream, partial: tag == "P "}
}

const (
	dockerPrefix        = `{"log":"`
	dockerFragmentBytes = 16 << 10 // Docker splits lines at this size; JSON escaping only adds to it
)

// parseDockerFragment parses a line from Docker's json-file driver. The text of a final fragment ends in a newline.
//
//	{"log":"{\"level\":\"info\",\"msg\":\"…","stream":"stderr","time":"2026-11-22T19:22:42.208486814Z"}
func parseDockerFragment(line string) fragment {
	end := stringEnd(line, len(dockerPrefix)-1)
	if end < 0 {
		return fragment{}
	}

	text, tail := line[len(dockerPrefix):end-1], line[end-1:]
	stream := "docker"
	if strings.Contains(tail, `"stream":"stderr"`) {
		stream = "docker, stderr"
	}
	return fragment{
		head:        dockerPrefix,
		text:        text,
		tail:        tail,
		minimalTail: `\n"}`,
		stream:      stream,
		partial:     len(text) >= dockerFragmentBytes && !strings.HasSuffix(text, `\n`),
	}
}

const journalMessageKey = `"MESSAGE":"`

// parseJournaldFragment parses an entry of journalctl -o json. Docker's journald driver marks all but the last fragment
// of a line:
//
//	{"CONTAINER_NAME":"ziti","MESSAGE":"{\"level\":\"info\",\"ms","CONTAINER_PARTIAL_MESSAGE":"true"}
func parseJournaldFragment(line string) fragment {
	from := strings.Index(line, journalMessageKey) + len(journalMessageKey)
	end := stringEnd(line, from-1)
	if end < 0 {
		return fragment{}
	}

	_, container, _ := strings.Cut(line, `"CONTAINER_NAME":"`)
	container, _, _ = strings.Cut(container, `"`)
	return fragment{
		head:        line[:from],
		text:        line[from : end-1],
		tail:        line[end-1:],
		minimalTail: line[end-1:],
		stream:      "journald " + container,
		partial:     strings.Contains(line, `"CONTAINER_PARTIAL_MESSAGE":"true"`),
		hasFields:   true,
	}
}

// RenameSource renames a stream. RewoundStream still finds it under its previous name.
func (r *Redactor) RenameSource(from, to string) {
	for _, s := range r.sources {
		if s.Name == from {
			s.previousName = from
			s.Name = to
		}
	}
}

// ForgetSource removes a stream that was renamed from the Summary, because it is not shared. Its values stay private.
func (r *Redactor) ForgetSource(previousName string) {
	r.sources = slices.DeleteFunc(r.sources, func(s *Stream) bool { return s.previousName == previousName })
}

// ArchiveMemberStream returns the rewound stream of the archive member with index member in the archive named source.
// If that member was not learned separately, it returns the stream named source.
func (r *Redactor) ArchiveMemberStream(source string, member int) *Stream {
	alias := source + "\x00" + strconv.Itoa(member)
	for _, s := range r.sources {
		if s.previousName == alias {
			s.rewind()
			return s
		}
	}
	return r.RewoundStream(source)
}
