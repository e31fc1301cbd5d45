package evidence

import (
	"bytes"
	"encoding/pem"

	"zlog/internal/base/textutil"
)

var (
	ansiColor = textutil.LazyRegexp(`\x1b\[[0-9;]*m`)
	// ctrl1: v: 3
	hostLabel = textutil.LazyRegexp(`^[\w.-]+: `)
)

// normalize removes what terminals, mail and chat add to every line: colors, no-break spaces, quotation marks, pdsh's
// host name and indentation. Each line keeps its number. A DER certificate becomes PEM.
func normalize(data []byte) []byte {
	if isDER(data) {
		return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: data})
	}
	if bytes.IndexByte(data, 0x1b) >= 0 {
		data = ansiColor().ReplaceAll(data, nil)
	}
	if noBreakSpace := []byte("\u00a0"); bytes.Contains(data, noBreakSpace) {
		data = bytes.ReplaceAll(data, noBreakSpace, []byte(" "))
	}
	if bytes.HasPrefix(data, []byte(">")) || bytes.Contains(data, []byte("\n>")) {
		data = editLines(data, unquote)
	}
	// A member table keeps its labels, which say whose list it is.
	if label := commonHostLabel(data); label != nil && !hasMemberTable(data) {
		data = editLines(data, func(line []byte) []byte {
			if rest, ok := bytes.CutPrefix(line, label); ok {
				return bytes.TrimPrefix(rest, []byte(" "))
			}
			return line
		})
	}
	if indent := commonIndent(data); len(indent) > 0 {
		data = editLines(data, func(line []byte) []byte { return bytes.TrimPrefix(line, indent) })
	}
	return data
}

// isDER reports whether data is one ASN.1 sequence that starts with another, as a certificate does and a key does not.
func isDER(data []byte) bool {
	const sequenceTag, twoByteLength = 0x30, 0x82
	if len(data) <= 5 {
		return false
	}
	isNestedSequence := data[0] == sequenceTag && data[1] == twoByteLength && data[4] == sequenceTag
	return isNestedSequence && len(data) == 4+int(data[2])<<8+int(data[3])
}

func editLines(data []byte, edit func([]byte) []byte) []byte {
	out := make([]byte, 0, len(data))
	for line := range bytes.Lines(data) {
		out = append(out, edit(line)...)
	}
	return out
}

func unquote(line []byte) []byte {
	for bytes.HasPrefix(line, []byte(">")) {
		line = bytes.TrimPrefix(line[1:], []byte(" "))
	}
	return line
}

// commonHostLabel returns the "host:" that starts most lines, or nil if there is none or there are several.
func commonHostLabel(data []byte) []byte {
	var label []byte
	labeled := 0
	lines := 0
	for line := range bytes.Lines(data) {
		lines++
		if line[0] == ' ' || line[0] == '{' {
			continue
		}
		if found := hostLabel().Find(line); found != nil {
			if label != nil && !bytes.Equal(label, found) {
				return nil
			}
			label = found
			labeled++
		}
	}
	if labeled < 3 || 2*labeled <= lines || string(label) == "ERROR: " { // the policy advisor's status
		return nil
	}
	return label[:len(label)-1]
}

// commonIndent returns the white space that starts every line other than blank lines and comments.
func commonIndent(data []byte) []byte {
	var indent []byte
	for line := range bytes.Lines(data) {
		if isBlankOrComment(line) {
			continue
		}
		own := line[:len(line)-len(bytes.TrimLeft(line, " \t"))]
		if len(own) == 0 {
			return nil
		}
		if indent == nil || len(own) < len(indent) {
			indent = own
		}
	}
	return indent
}

func isBlankOrComment(line []byte) bool {
	line = bytes.TrimSpace(line)
	return len(line) == 0 || line[0] == '#'
}
