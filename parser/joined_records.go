package parser

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// A script or an export can put many records on one line:
//
//	['(977)[…]  INFO …', '(977)[…] ERROR …']          as the strings of any language
//	<log><line>(977)[…]  INFO …</line><line>…         as the text of markup
//	(977)[…]  INFO …\n(977)[…] ERROR …                with escaped newlines
//	(977)[…]  INFO … (977)[…] ERROR …                 with any other separator

var (
	markupTag      = textutil.LazyRegexp(`<[/?]?[A-Za-z][^<>]*>|<!\[CDATA\[|\]\]>`)
	escapedNewline = textutil.LazyRegexp(`(?:\\r)?\\n|#012`)
	digitsOrSpaces = textutil.LazyRegexp(`[\d ]+`)
)

// splitJoinedRecords returns the lines that were joined to one, or nil if it has fewer than two different records.
func (u *unwrapper) splitJoinedRecords(line []byte) []string {
	text := strings.TrimSpace(string(line))
	splitters := []func(string) []string{
		u.quotedStrings, separatedObjects, markupTexts, splitAtEscapedNewlines, splitAtRepeatedStart,
	}
	if u.classifier.classify(line).kind != kindUnknown { // what a record quotes is part of it
		splitters = splitters[1:]
	}

	for _, split := range splitters {
		isWord := func(part string) bool { return !strings.ContainsAny(strings.TrimSpace(part), " {") } // such as a key
		parts := slices.DeleteFunc(split(text), isWord)
		first := ""
		for _, part := range parts {
			switch {
			case len(parts) < several || u.innermostKind([]byte(part)) == kindUnknown:
			case first == "":
				first = part
			case !strings.Contains(first, part) && !strings.Contains(part, first): // a shipper may keep a copy
				return parts
			}
		}
	}
	return nil
}

func (u *unwrapper) quotedStrings(text string) (all []string) {
	line := []byte(text)
	for i := 0; i < len(line); {
		token, end := nextToken(line, i, &u.classifier)
		if token.quote != 0 {
			value := string(token.unquote(nil))
			if line[0] == '<' {
				value = html.UnescapeString(value)
			}
			if strings.HasPrefix(value, "['") { // as Ansible renders a list in a message
				all = append(all, u.quotedStrings(value)...)
			} else {
				all = slices.AppendSeq(all, strings.Lines(value))
			}
		}
		i = max(end, i+1)
	}
	return all
}

// separatedObjects returns the JSON objects of text if it has several, with only a separator such as ", " or an escaped
// newline between them. The last may be incomplete.
func separatedObjects(text string) (all []string) {
	const maxSeparatorBytes = len(`\r\n`)
	for strings.HasPrefix(text, `{"`) {
		object, err := jsontext.NewDecoder(strings.NewReader(text), jsontext.AllowDuplicateNames(true)).ReadValue()
		if err != nil {
			break
		}

		rest := text[len(object):]
		next := strings.Index(rest, `{"`)
		if next < 0 || next > maxSeparatorBytes {
			break
		}
		all, text = append(all, text[:len(object)]), rest[next:]
	}

	if all == nil {
		return nil
	}
	return append(all, strings.TrimSuffix(text, `\n`))
}

func markupTexts(text string) []string {
	all := markupTag().Split(text, -1)
	for i := range all {
		all[i] = html.UnescapeString(all[i])
	}
	return all
}

func splitAtEscapedNewlines(text string) []string { return escapedNewline().Split(text, -1) }

// splitAtRepeatedStart cuts text wherever its first bytes, which are mostly a time, recur with any numbers.
func splitAtRepeatedStart(text string) (all []string) {
	if f, _ := format.Detect(text); f == nil && strings.HasPrefix(text, "[") { // as Go and Java print a list
		text = strings.TrimSuffix(text[1:], "]")
	}

	start := regexp.QuoteMeta(strings.ToValidUTF8(text[:min(len(text), len("Nov 22 19:32:09"))], ""))
	start = digitsOrSpaces().ReplaceAllStringFunc(start, func(run string) string {
		return fmt.Sprintf(`[\d ]{1,%d}`, len(run)+1)
	})
	from := 0
	for _, at := range regexp.MustCompile(`[^"(\[=]`+start).FindAllStringIndex(text, -1) {
		all = append(all, strings.Trim(text[from:at[0]+1], " \t,;|"))
		from = at[0] + 1
	}
	return append(all, text[from:])
}

// hasJoinedRecords reports whether most of the start of an input is in lines with several records.
func hasJoinedRecords(begin []byte) bool {
	var u unwrapper
	defer u.release()

	const maxLines = 8 // a line with a smaller share of the input is not worth splitting
	joined := 0
	for line := range bytes.Lines(begin) {
		isLong := len(line) >= len(begin)/maxLines
		isOneObject := isLong && bytes.HasPrefix(line, []byte(`{"`)) && separatedObjects(string(line)) == nil
		if isLong && !isOneObject && u.splitJoinedRecords(line) != nil {
			joined += len(line)
		}
	}
	return 2*joined > len(begin)
}

// newJoinedRecordReader returns a reader that splits each line of r that has several records.
func newJoinedRecordReader(r io.Reader) io.Reader {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxJSONValueBytes)
	out := &reshapeReader{}
	var u unwrapper
	number := -1

	out.next = func() error {
		if number++; !lines.Scan() {
			u.release()
			return cmp.Or(lines.Err(), io.EOF)
		}

		parts := u.splitJoinedRecords(lines.Bytes())
		if parts == nil {
			out.writeRecord(number, lines.Bytes())
		}
		for _, part := range parts {
			out.writeRecord(number, []byte(strings.TrimRight(part, "\r\n")))
		}
		return nil
	}
	return out
}

// hasLateJoinedRecords reports whether a line has several records, although hasJoinedRecords did not see it.
func (u *unwrapper) hasLateJoinedRecords(line []byte) bool {
	const minBytes = 1 << 10 // few lines are longer, and splitting is slow
	const maxBytes = 8 << 10 // enough for two records
	isLikely := len(line) > minBytes && !bytes.HasSuffix(line, []byte(`"}`)) || bytes.HasSuffix(line, []byte("']"))
	return isLikely && !event.IsJSONBytes(line) && u.splitJoinedRecords(line[:min(len(line), maxBytes)]) != nil
}
