package parser

import (
	"bufio"
	"bytes"
	"html"
	"io"
	"mime/quotedprintable"
	"strings"

	"zlog/internal/base/textutil"
)

// This file reverses the character substitutions that a log may undergo in transit:
//
//	{&quot;level&quot;:&quot;info&quot;}     HTML source, or a ticket system's export
//	{“level”:“info”}                         a word processor or chat
//	#033[0m{"level":"info"}                  rsyslog with a colored log; cat -v writes ^[[0m
//	{"level":"info","msg":"raft clu=         quoted-printable email, with a soft line break

// punctuationReplacer restores the ASCII punctuation that web pages, word processors and chats replace.
var punctuationReplacer = strings.NewReplacer(
	"&quot;", `"`, "&#34;", `"`, "&#39;", "'", "&lt;", "<", "&gt;", ">", "&amp;", "&", "&nbsp;", " ",
	"“", `"`, "”", `"`, "„", `"`, "‘", "'", "’", "'",
)

// escapedColorCode matches a color code whose escape character is spelled out.
var escapedColorCode = textutil.LazyRegexp(`(?:#033|\^\[)\[[0-9;]*m`)

// htmlBreak matches the tag that ends each line of a log in the source of a web page.
var htmlBreak = textutil.LazyRegexp(`(?m)<br ?/?>\r?$`)

// detectLineDecoder returns a function that reverses the substitutions seen in head, or nil if there are none.
func detectLineDecoder(head []byte) func(line []byte) []byte {
	switch {
	case bytes.Contains(head, []byte("#033[")) || bytes.Contains(head, []byte("^[[")):
		return func(line []byte) []byte { return escapedColorCode().ReplaceAll(line, nil) }
	case bytes.Contains(head, []byte("<br")) &&
		2*len(htmlBreak().FindAllIndex(head, -1)) > bytes.Count(head, []byte("\n")):
		return func(line []byte) []byte {
			return []byte(html.UnescapeString(string(htmlBreak().ReplaceAll(line, nil))))
		}
	case hasSubstitutedQuotes(head, "&quot;", "&#34;", "“"):
		return func(line []byte) []byte { return []byte(punctuationReplacer.Replace(string(line))) }
	case isQuotedPrintable(head):
		return func(line []byte) []byte {
			if text, err := io.ReadAll(quotedprintable.NewReader(bytes.NewReader(line))); err == nil {
				return text
			}
			return line
		}
	}
	return nil
}

// hasSubstitutedQuotes reports whether head contains one of the given substitutes for a quote, in a line that is not
// recognized as a record.
func hasSubstitutedQuotes(head []byte, signs ...string) bool {
	for _, sign := range signs {
		if before, _, ok := bytes.Cut(head, []byte(sign)); ok {
			line, _, _ := bytes.Cut(head[bytes.LastIndexByte(before, '\n')+1:], []byte("\n"))
			return !hasRecord(line)
		}
	}
	return false
}

// isQuotedPrintable reports whether most lines end in a soft line break and none is longer than RFC 2045 allows.
func isQuotedPrintable(head []byte) bool {
	soft := bytes.Count(head, []byte("=\n")) + bytes.Count(head, []byte("=\r\n"))
	if soft < 3 || 2*soft <= bytes.Count(head, []byte("\n")) {
		return false
	}

	const maxLineBytes = 76
	for line := range bytes.Lines(head) {
		if len(bytes.TrimRight(line, "\r\n")) > maxLineBytes {
			return false
		}
	}
	return true
}

// newDecodingReader returns a reader that applies decode to each line of r. If joinSoftBreaks is set, it first joins
// lines at soft line breaks.
func newDecodingReader(r io.Reader, decode func([]byte) []byte, joinSoftBreaks bool) io.Reader {
	reshaper := &reshapeReader{}
	lines := bufio.NewReaderSize(r, 64<<10)
	line := 0

	reshaper.next = func() error {
		var whole []byte
		from := line
		for {
			part, err := lines.ReadBytes('\n')
			whole = append(whole, part...)
			line++
			isBroken := joinSoftBreaks && bytes.HasSuffix(bytes.TrimRight(part, "\r\n"), []byte("="))
			if err == nil && isBroken && len(whole) < maxJSONValueBytes {
				continue
			}

			if len(whole) > 0 {
				reshaper.writeRecord(from, bytes.TrimRight(decode(whole), "\r\n"))
			}
			return err
		}
	}
	return reshaper
}
