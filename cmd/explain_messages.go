package cmd

import (
	"bufio"
	"bytes"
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

	for end < maxResponseBytes {
		n, line, _ := bufio.ScanLines(data[end:], atEOF)
		if n == 0 && !atEOF {
			return 0, nil, nil
		}

		isIndented := len(bytes.TrimLeft(line, " \t")) < len(line)
		if isIndented || string(line) == "}" {
			end += n
		}
		if !isIndented {
			break
		}
	}
	return end, bytes.Join(bytes.Fields(data[:end]), []byte(" ")), nil
}
