package parser

// FindCommand reports whether a line without a wrapper was typed in a terminal: it follows a prompt, or runs a
// program from commands.yaml. at is the offset after the prompt.
func FindCommand(line string) (at int, ok bool) {
	head := []byte(line[:min(len(line), maxCommandBytes)])
	text, kind, prompted := parseCommandLine(head)
	if prompted {
		return len(prompt().Find(head)), true
	}
	return 0, kind != nil && !sentence().MatchString(text)
}
