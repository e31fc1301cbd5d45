package redact

import "zlog/parser"

var (
	// wrapperPattern matches the prefixes of the journal, Compose, kubectl and a container runtime or CI job:
	//
	//	Mar 03 10:00:00 box bash[7]:     init-1  |     [pod/init-0/init]     2026-03-03T10:00:00Z stdout F
	wrapperPattern = newLazyRegexp(`^(?:(?:\pL{3} [ \d]\d [\d:.]{8,}|\d{4}-\d\d-\d\d[T ]\d\S+) ` +
		`(?:\w\S* [\w./\-]+(?:\[\d+\])?: |std(?:out|err) F )?|\w[\w.\-]* +\|(?: |$)|\[pod/\S+\] )+`)
	// otherPromptPattern matches what shows a command although the parser ignores it: a shell's trace, a bare root
	// prompt before a usual tool, the prompts of cmd.exe and of containers, and one whose user@host is a single alias.
	otherPromptPattern = newLazyRegexp(`^(\++ |[A-Z]:\\[^>]*> ?|(?:ba)?sh-[\d.]+[$#] |[/~]\S* ?[$#] ` +
		`|(?:\(\S+\) )?\[?[a-z]+-\d+(?:[: ]\S*)? ?[$#%] +)[a-zA-Z./]` +
		`|^([#%] )?(?:sudo [a-z-]|(?:docker|podman) (?:run|exec|compose|login) |(?:curl|ssh) -)`)
	// numberedWordPattern matches an argument such as Winter2026!, which the dictionary would let pass.
	numberedWordPattern = newLazyRegexp(`[ ='"]([A-Za-z]{4,}[!@#$%*]?\d{2,}[!@#$%*]*)(?:[ '"]|$)`)
)

// payloadStart returns the offset in line after any collector's prefix.
func payloadStart(line string) int {
	return len(wrapperPattern.get().FindString(line[:min(len(line), maxPrefixBytes)]))
}

// commandStart returns the offset of the command in a line from a terminal or a shell's trace, or -1.
func commandStart(line string) int {
	start := payloadStart(line)
	if at, ok := parser.FindCommand(line[start:]); ok {
		return start + at
	}
	if m := otherPromptPattern.get().FindStringSubmatch(line[start:min(len(line), start+maxPrefixBytes)]); m != nil {
		return start + len(m[1]) + len(m[2])
	}
	return -1
}

// redactNumberedArguments replaces the matches of numberedWordPattern in the command in line, if it has one.
func (r *Redactor) redactNumberedArguments(line string) string {
	at := commandStart(line)
	if at < 0 {
		return line
	}
	return line[:at] + r.replaceMatches(line[at:], numberedWordPattern, func(word string) string {
		if toolWords[word] {
			return word
		}
		return r.replaceValue(Word, word)
	})
}
