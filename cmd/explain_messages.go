package cmd

import (
	"bufio"
	"bytes"
	"encoding/json"
)

// maxResponseBytes limits the response that is joined to one message.
const maxResponseBytes = 16 << 10

// scanMessages is bufio.ScanLines, except that it joins an error and the indented response that the error quotes:
//
//	error: error creating services instance … Server returned: {
//	    "error": {…}
//	}
func scanMessages(data []byte, atEOF bool) (int, []byte, error) {
	end, first, err := bufio.ScanLines(data, atEOF)
	if !bytes.HasSuffix(first, []byte(": {")) {
		return end, first, err
	}

	message := bytes.Clone(first)
	for end < maxResponseBytes {
		n, line, _ := bufio.ScanLines(data[end:], atEOF)
		if n == 0 && !atEOF {
			return 0, nil, nil
		}

		text := bytes.TrimSpace(line)
		if indentWidth(line) <= indentWidth(first) && string(text) != "}" {
			break
		}

		end += n
		message = append(append(message, ' '), text...)
		if string(text) == "}" && json.Valid(message[len(first)-1:]) {
			break
		}
	}
	return end, message, nil
}

func indentWidth(line []byte) int {
	return len(line) - len(bytes.TrimLeft(line, " \t"))
}
