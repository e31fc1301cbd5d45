package evidence

import (
	"bytes"
	"slices"
)

// addSession adds a section that may hold commands, tables and rows of the policy advisor, in any order. The text
// between them goes to addOutput.
func (s *splitter) addSession(p part) {
	var lines [][]byte
	if containsAny(p.text, slices.Concat(tableMarkers, KindAdvice.spec().markers, KindValidation.spec().markers,
		[]string{"ziti "})) {
		lines = slices.Collect(bytes.Lines(p.text))
	}

	rest := p // not added yet
	offset := 0
	for i := 0; i < len(lines); {
		kind, n := findTable(lines[i:])
		if n == 0 {
			kind = KindAdvice
			n = findAdvice(lines[i:])
		}
		if n == 0 {
			kind = KindValidation
			n = readValidations(lines[i:]).lines
		}

		isCommand := n == 0 && isCommandLine(lines[i])
		if n == 0 && !isCommand {
			offset += len(lines[i])
			i++
			continue
		}

		s.addOutput(rest.slice(0, offset, ""))
		end := offset
		for _, line := range lines[i : i+max(n, 1)] {
			end += len(line)
		}

		switch {
		case isCommand:
			s.other = append(s.other, lines[i]...)
			s.startCommand(lines[i], p.Line+i)
		case kind == "":
			s.addOutput(rest.slice(offset, end, ""))
		default:
			s.addPrinted(rest.slice(offset, end, kind))
		}

		i += max(n, 1)
		rest = rest.slice(end, len(rest.text), "")
		offset = 0
	}
	s.addOutput(rest)
}

// isCommandLine reports whether a line runs the ziti CLI after a prompt that separator does not know, or after none.
func isCommandLine(line []byte) bool {
	const maxPromptBytes = 100
	at := bytes.Index(line, []byte("ziti"))
	if at < 0 || at >= maxPromptBytes || bytes.ContainsAny(line[:at], `"{`) {
		return false
	}
	// Each line of a journal has the program's name, as in "ziti[812]:", and the pattern is slow.
	hasArguments := containsAny(line[at:], []string{"ziti ", "ziti.exe "})
	return hasArguments && zitiCommand().Match(line)
}

// startCommand notes a line that ends the output of one command, and may run others.
func (s *splitter) startCommand(line []byte, number int) {
	isPrompt := !bytes.ContainsAny(line[:1], "`-.") && !bytes.HasPrefix(line, []byte("~~~"))
	if n := len(s.parts); n > 0 && isPrompt && s.parts[n-1].command.entity != "" &&
		s.parts[n-1].lastLine() == number-1 {
		s.parts[n-1].command.finished = true
	}
	s.pending = parseCommands(line)
}

// addPrinted adds the output of the next pending command.
func (s *splitter) addPrinted(p part) {
	if len(s.pending) > 0 {
		p.command = s.pending[0]
		s.pending = s.pending[1:]
	}
	s.parts = append(s.parts, p)
}

// IsCLIOutput reports whether a line shows that a log has a list or the policy advisor's rows in it.
func IsCLIOutput(line []byte) bool {
	if endsList := bytes.HasPrefix(line, []byte("results: ")) && resultsLine().Match(line); endsList {
		return true
	}
	isAdvice := bytes.Contains(line, []byte(") Common Routers: ("))
	return isAdvice || isValidationRow(line) || isMemberRow(line)
}
