package parser

import (
	"bufio"
	"bytes"
	"html"
	"io"
	"mime/quotedprintable"
	"strings"
)

// What lies between a log and us may write some of its signs in another way, in all lines alike:
//
//	{&quot;level&quot;:&quot;info&quot;}     the source of a web page, a ticket's export
//	{“level”:“info”}                         a word processor, a chat
//	#033[0m{"level":"info"}                  rsyslog, of a log with colours; cat -v has ^[[0m
//	{"level":"info","msg":"raft clu=         mail, which ends a line that goes on with =

// plainSigns gives signs back that pages, word processors and chats change.
var plainSigns = strings.NewReplacer("&quot;", `"`, "&#34;", `"`, "&#39;", "'", "&lt;", "<", "&gt;", ">", "&amp;", "&", "&nbsp;", " ",
	"“", `"`, "”", `"`, "„", `"`, "‘", "'", "’", "'")

// writtenColours are colour codes whose escape is written out.
var writtenColours = lazy(`(?:#033|\^\[)\[[0-9;]*m`)

// htmlBreak matches the tag that ends each line of a log in the source of a web page.
var htmlBreak = lazy(`(?m)<br ?/?>\r?$`)

// spelling gives what reads an input's lines back that begins like this, nil if it is written as it was.
func spelling(head []byte) func(line []byte) []byte {
	switch {
	case bytes.Contains(head, []byte("#033[")) || bytes.Contains(head, []byte("^[[")):
		return func(line []byte) []byte { return writtenColours().ReplaceAll(line, nil) }
	case bytes.Contains(head, []byte("<br")) && 2*len(htmlBreak().FindAllIndex(head, -1)) > bytes.Count(head, []byte("\n")):
		return func(line []byte) []byte {
			return []byte(html.UnescapeString(string(htmlBreak().ReplaceAll(line, nil))))
		}
	case otherQuotes(head, "&quot;", "&#34;", "“"):
		return func(line []byte) []byte { return []byte(plainSigns.Replace(string(line))) }
	case isMailed(head):
		return func(line []byte) []byte {
			if text, err := io.ReadAll(quotedprintable.NewReader(bytes.NewReader(line))); err == nil {
				return text
			}
			return line
		}
	}
	return nil
}

// otherQuotes says whether the first line with one of some signs for a quote is no record as it stands.
func otherQuotes(head []byte, signs ...string) bool {
	for _, sign := range signs {
		if i := bytes.Index(head, []byte(sign)); i >= 0 {
			line, _, _ := bytes.Cut(head[bytes.LastIndexByte(head[:i], '\n')+1:], []byte("\n"))
			return !hasRecord(line)
		}
	}
	return false
}

// isMailed says whether most lines end as those of a mail that go on. None is longer than RFC 2045 lets it be.
func isMailed(head []byte) bool {
	soft := bytes.Count(head, []byte("=\n")) + bytes.Count(head, []byte("=\r\n"))
	if soft < 3 || 2*soft <= bytes.Count(head, []byte("\n")) {
		return false
	}
	const most = 76
	for line := range bytes.Lines(head) {
		if len(bytes.TrimRight(line, "\r\n")) > most {
			return false
		}
	}
	return true
}

// newSpelled gives r's lines as read has them. Those that a mail broke are one.
func newSpelled(r io.Reader, read func([]byte) []byte, mailed bool) io.Reader {
	x, b := &reshaped{}, bufio.NewReaderSize(r, 64<<10)
	line := 0
	x.next = func() error {
		var whole []byte
		from := line
		for {
			part, err := b.ReadBytes('\n')
			whole = append(whole, part...)
			if line++; err == nil && mailed && bytes.HasSuffix(bytes.TrimRight(part, "\r\n"), []byte("=")) && len(whole) < mostJSON {
				continue
			}
			if len(whole) > 0 {
				x.put(from, bytes.TrimRight(read(whole), "\r\n"))
			}
			return err
		}
	}
	return x
}
