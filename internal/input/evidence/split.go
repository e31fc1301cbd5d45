package evidence

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"slices"

	"zlog/internal/base/textutil"
)

// part is one configuration, PEM file, table or JSON value in a file.
type part struct {
	Position // of its first line
	kind     Kind
	text     []byte
	encoded  bool    // text was decoded, so its lines are not those of the file
	name     string  // object/key, if it is from a Kubernetes manifest
	command  command // the command that printed the part, if the file shows one
}

func (p part) lastLine() int { return p.Line + countLines(bytes.TrimSuffix(p.text, []byte("\n"))) }

// at returns the position in the file of a line of the part's text.
func (p part) at(line int) Position {
	if p.encoded {
		return p.Position
	}
	return Position{p.Source, p.Line + line - 1}
}

// slice returns the part that is text[from:to].
func (p part) slice(from, to int, kind Kind) part {
	return part{Position: p.at(1 + countLines(p.text[:from])), kind: kind, text: p.text[from:to]}
}

func countLines(text []byte) int { return bytes.Count(text, []byte("\n")) }

// splitter finds the evidence in a file, which may be a saved terminal session or a message.
type splitter struct {
	parts []part
	other []byte // the text around the parts, such as a login banner

	pending        []command // the ziti commands whose output comes next
	hasOtherOutput bool      // one of them printed something that is not evidence
}

func split(name string, data []byte) *splitter {
	s := &splitter{}
	file := part{Position: Position{name, 1}, text: normalize(data)}
	section := file
	var start, offset int // of the current section and line
	number := 0

	for line := range bytes.Lines(file.text) {
		number++
		isContent := line[0] == '{' || line[0] == '}' || line[0] == ' ' || line[0] == '#'
		if !isContent && separator().Match(line) {
			section.text = file.text[start:offset]
			s.addSection(section)
			s.startCommand(line, number)
			section.Line = number + 1
			start = offset + len(line)
		}
		offset += len(line)
	}

	section.text = file.text[start:]
	s.addSection(section)
	return s
}

// partsOf splits a file of the given kind. If it has no parts, the whole file is one, so that parsing explains what is
// wrong with it.
func partsOf(name string, kind Kind, data []byte) *splitter {
	s := split(name, data)
	if len(s.parts) == 0 {
		s.parts = []part{{Position: Position{name, 1}, kind: kind, text: data}}
	}
	return s
}

// FirstLines returns the number of the first line of each piece of evidence in a file, in order. It returns nil if the
// file is one as a whole.
func FirstLines(name string, kind Kind, data []byte) (lines []int) {
	if spec := kind.spec(); spec.isWhole || spec.parse == nil {
		return nil
	}
	for _, p := range split(name, data).parts {
		lines = append(lines, p.Line)
	}
	slices.Sort(lines)
	return lines
}

// separator matches the lines between the outputs of commands, and between YAML documents.
var separator = textutil.LazyRegexp("^(?:```|~~~|(?:---|\\.\\.\\.)(?:\\s|$)|%YAML|%TAG|Defaulted container |" +
	`(?:\(\S+\) )?(?:[$%❯➜]|(?:ba)?sh-[\d.]+[$#]|[~/]\S* ?[$#]|[\w.-]+@[\w.-]+(?:[: ][^\s$#%>]*)? ?[$#%>]|` +
	`\[[\w.-]+@[^\]]+\][$#])(?:\s|$)|(?:PS |[A-Z]:\\)[^>]*>)`)

// encodedPEMStart is "-----BEGIN" in base64.
const encodedPEMStart = "LS0tLS1CRUdJT"

func (s *splitter) addSection(p part) {
	start := bytes.TrimSpace(p.text)
	switch {
	case len(start) == 0:
	case bytes.HasPrefix(start, []byte(encodedPEMStart)):
		p.text = decodeBase64(start)
		p.encoded = true
		s.addPEM(p)
	case isManifest(p.text):
		s.parts = append(s.parts, manifestParts(p)...)
	case start[0] != '{' && s.addConfig(p):
	default:
		s.addSession(p)
	}
}

// addOutput adds the text between two commands, tables or runs of the policy advisor.
func (s *splitter) addOutput(p part) {
	start := bytes.TrimSpace(p.text)
	switch {
	case len(start) == 0:
	case start[0] != '{' && hasMemberTable(p.text):
		from, to := memberTableSpan(p.text)
		s.addSlice(p, from, to, KindMembers)
		if len(s.pending) > 0 && s.pending[0].entity == memberEntity && isOneTable(p.text[from:to]) {
			s.parts[len(s.parts)-1].command = s.pending[0]
			s.pending = nil
		}
	case s.addJSON(p):
	case bytes.Contains(start, []byte("-----BEGIN ")) &&
		(pemPreamble().Match(firstContentLine(start)) || KindByName(p.Source) == KindCertificates):
		s.addPEM(p)
	case resemblesConfig(p.text):
		s.addSlice(p, 0, 0, KindUnknownForm)
	default:
		s.other = append(s.other, p.text...)
		s.hasOtherOutput = s.hasOtherOutput || len(s.pending) > 0 && s.pending[0].entity == ""
		s.pending = nil // the text may be the rest of the command line
	}
}

func (s *splitter) addSlice(p part, from, to int, kind Kind) {
	s.parts = append(s.parts, p.slice(from, to, kind))
	s.other = append(append(s.other, p.text[:from]...), p.text[to:]...)
}

func (s *splitter) addPEM(p part) {
	p.kind = detectPEM(p.text)
	if p.kind == "" && bytes.Contains(p.text, []byte(certificateBegin)) {
		p.kind = KindUnknownForm
	}
	if p.kind != "" {
		s.parts = append(s.parts, p)
	}
}

// decodeBase64 decodes as much as is valid. "kubectl get -o jsonpath" prints no newline, so a prompt may follow.
func decodeBase64(text []byte) []byte {
	text = bytes.Join(bytes.Fields(text), nil)
	decoded, _ := base64.StdEncoding.AppendDecode(nil, text)
	return decoded
}

func firstContentLine(text []byte) []byte {
	for line := range bytes.Lines(text) {
		if !isBlankOrComment(line) {
			return bytes.TrimSpace(line)
		}
	}
	return nil
}

// addConfig adds the configuration in a section, without the lines before it that are not YAML. It reports whether
// there is one.
func (s *splitter) addConfig(p part) bool {
	if !isConfig(p.Source, p.text) {
		return false
	}

	from := -1
	offset := 0
	for line := range bytes.Lines(p.text) {
		isNested := line[0] == ' ' || line[0] == '\t' || line[0] == '-'
		switch {
		case isBlankOrComment(line) || isNested:
		case !yamlKey().Match(line):
			from = -1
		case from < 0:
			from = offset
		}
		if configVersion().Match(line) || configSection().Match(line) {
			break
		}
		offset += len(line)
	}

	if from < 0 {
		from = offset
	}
	if firstContentLine(p.text[:from]) == nil {
		from = 0
	}

	s.addSlice(p, from, len(p.text), KindConfig)
	return true
}

// jsonStart matches the start of an object, or of an array of objects.
var jsonStart = textutil.LazyRegexp(`^\s*(?:\[\s*)?\{`)

// addJSON adds the JSON values that start at the first line that looks like one, and reports whether they are
// evidence. There can be several, such as the pages of a list.
func (s *splitter) addJSON(p part) bool {
	from := 0
	for line := range bytes.Lines(p.text) {
		first := bytes.TrimSpace(line)
		opensValue := len(first) > 0 && (first[0] == '{' || first[0] == '[')
		if opensValue && jsonStart().Match(p.text[from:]) {
			break
		}
		from += len(line)
	}

	rest := p.slice(from, len(p.text), "")
	before := len(s.parts)
	for jsonStart().Match(rest.text) {
		rest = rest.slice(len(rest.text)-len(bytes.TrimLeft(rest.text, " \t\r\n")), len(rest.text), "")
		head := rest.text[:min(len(rest.text), jsonHeadBytes)]
		if !mayStartEvidence(head) {
			break
		}

		end := len(rest.text)
		decoder := json.NewDecoder(bytes.NewReader(rest.text))
		if decoder.Decode(new(anyJSON)) == nil { // otherwise, parsing the part reports the error
			end = int(decoder.InputOffset())
		}
		kind := kindOfJSON(head[:min(len(head), end)])
		if kind == "" {
			break
		}

		if firstContentLine(p.text[:from]) != nil {
			s.pending = nil
		}
		s.addPrinted(rest.slice(0, end, kind))
		rest = rest.slice(end, len(rest.text), "")
	}

	if len(s.parts) == before {
		return false
	}
	s.other = append(append(s.other, p.text[:from]...), rest.text...)
	return true
}

// anyJSON accepts every valid JSON value without keeping it.
type anyJSON struct{}

// UnmarshalJSON implements json.Unmarshaler.
func (*anyJSON) UnmarshalJSON([]byte) error { return nil }

// kind returns the kind of the whole file, which is that of its most useful part: one that can be copied, checked or at
// least parsed.
func (s *splitter) kind() Kind {
	best, bestRank := Kind(""), -1
	for _, p := range s.parts {
		rank := 0
		switch canCopy, _ := p.kind.CanCopy(); {
		case canCopy && p.kind.CanShowHealth():
			rank = 3
		case p.kind.CanShowHealth():
			rank = 2
		case p.kind.IsParsed():
			rank = 1
		}
		if rank > bestRank {
			best, bestRank = p.kind, rank
		}
	}
	return best
}
