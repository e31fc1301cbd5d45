package redact

import (
	"slices"
	"strings"
)

// SecretCommand describes a command whose secrets are recognizable only by their position or by a short flag. Such
// commands reach logs through shell tracing, sudo and the arguments of containers.
type SecretCommand struct {
	Name     string   `yaml:"name"`     // the words that precede the arguments; flags may come between them
	Argument int      `yaml:"argument"` // position of the secret among the arguments, from 1; 0 if there is none
	Flags    []string `yaml:"flags"`    // flags whose value is a secret
	Switches []string `yaml:"switches"` // flags that take no value; needed to count the arguments

	words []string // of Name
}

// redactSecretCommands replaces the secrets in the command lines that s contains.
func (r *Redactor) redactSecretCommands(s string, depth int) string {
	candidates := r.keywordCandidates(r.commandNames, s)
	for i := range r.secretCommands {
		if i < maxKeywords && candidates&(1<<i) == 0 {
			continue
		}

		c := &r.secretCommands[i]
		if !strings.Contains(s, c.words[len(c.words)-1]) {
			continue
		}

		s = r.redactSecretsOf(c, s, s)
		if out := r.redactSecretsOf(c, s, listsAsCommands(s)); out != s {
			r.learnCoveredValues(s, depth)
			s = out
		}
	}
	return s
}

// learnCoveredValues learns the values in s, where an item of a list is about to be replaced as a whole. Other lines
// may repeat a value from within the item.
func (r *Redactor) learnCoveredValues(s string, depth int) {
	if !r.learning {
		return
	}

	mode, current := r.mode, r.current
	defer func() { r.mode, r.current = mode, current }()
	r.current = nil // nothing is counted or cached

	s = r.redactByPattern(r.redactPairs(s, depth))
	if r.secretsPass { // the pass for names will not see the item
		r.mode = Standard
		r.redactByPattern(r.redactPairs(s, depth))
	}
}

// redactSecretsOf finds the secrets of c in commands, and replaces the text at the same offsets in s.
func (r *Redactor) redactSecretsOf(c *SecretCommand, s, commands string) string {
	first, subcommands := c.words[0], c.words[1:]
	isList := commands != s
	sp := splicer{src: s}
	for at := 0; ; {
		n := strings.Index(commands[at:], first)
		if n < 0 {
			return sp.finish()
		}
		at += n + len(first)
		if startsWithSubcommands(commands[at:], subcommands) {
			at = r.redactArguments(&sp, c, commands, at, isList)
		}
	}
}

// maxCommandWords limits how many words after a command's name count as its flags and arguments.
const maxCommandWords = 32

// startsWithSubcommands reports whether the first words of s, apart from flags and their values, are subcommands.
func startsWithSubcommands(s string, subcommands []string) bool {
	followsFlag := false
	for n := 0; n < maxCommandWords && len(subcommands) > 0; n++ {
		from, to, end := nextShellWord(s, 0)
		word := s[from:to]
		isFlag := strings.HasPrefix(word, "-")
		if word == subcommands[0] {
			subcommands = subcommands[1:]
		} else if !isFlag && !followsFlag {
			return false
		}

		followsFlag = isFlag
		s = s[end:]
	}
	return len(subcommands) == 0
}

// redactArguments replaces the secrets among the words that follow s[:at], the end of the command's first word. It
// returns the offset at which to look for the next command.
func (r *Redactor) redactArguments(sp *splicer, command *SecretCommand, s string, at int, isList bool) int {
	next := at
	subcommands := command.words[1:]
	arguments := 0
	flag := "" // the flag that awaits its value
	for range maxCommandWords {
		from, to, end := nextShellWord(s, at)
		if end == at {
			break
		}

		word := s[from:to]
		isSecret := false
		switch {
		case len(subcommands) > 0 && word == subcommands[0]:
			subcommands = subcommands[1:]
			flag = ""
		case flag != "" && !slices.Contains(command.Flags, word):
			isSecret = slices.Contains(command.Flags, flag)
			flag = ""
		case isList && command.attachedPassword(word) != "": // elsewhere, secretPatterns finds it
			from = to - len(command.attachedPassword(word))
			isSecret = true
		case strings.HasPrefix(word, "-") && to == end: // not quoted
			name, _, attached := strings.Cut(word, "=")
			if attached {
				from, to, end = shellWordAt(s, from+len(name)+1)
				isSecret = slices.Contains(command.Flags, name)
			} else if command.takesValue(name) {
				flag = name
			}
		default:
			arguments++
			// "zrok enable failed" is a sentence.
			isSecret = arguments == command.Argument && (arguments > 1 || !r.isProse(strings.TrimSuffix(word, ":")))
		}

		if isSecret && !isBlankSecret(s[from:to]) {
			sp.replace(from, to, r.replaceValue(Secret, s[from:to]))
			next = end
		}
		at = end
	}
	return next
}

// attachedPassword returns the value in a word such as -phunter2 or "-p hunter2", or "".
func (c *SecretCommand) attachedPassword(word string) string {
	value, ok := strings.CutPrefix(word, "-p")
	if !ok || !slices.Contains(c.Flags, "-p") {
		return ""
	}
	return strings.TrimLeft(strings.TrimPrefix(value, "="), " \t")
}

// takesValue reports whether the word after flag is to be read as its value.
func (c *SecretCommand) takesValue(flag string) bool {
	if c.Argument == 0 { // arguments are not counted, so only the secret flags matter
		return slices.Contains(c.Flags, flag)
	}
	return c.Argument > 0 && flag != "--" && !slices.Contains(c.Switches, flag)
}

// nextShellWord is like shellWordAt for the word after the blanks at s[at]. If the command ends there, end is at.
func nextShellWord(s string, at int) (from, to, end int) {
	start := at + len(blanksPattern.get().FindString(s[at:]))
	if start == at || start == len(s) || strings.IndexByte("|;&", s[start]) >= 0 {
		return at, at, at
	}
	from, to, end = shellWordAt(s, start)
	if end == start {
		return at, at, at
	}
	return from, to, end
}

// shellWordAt returns the content of the word that starts at s[i] without its quotes, and the offset after the word. An
// unquoted word also ends at the quote that closes a string around the whole command.
func shellWordAt(s string, i int) (from, to, end int) {
	if from, to, ok := quotedValueAt(s, i); ok {
		return from, to, min(len(s), to+from-i)
	}
	for to = i; to < len(s) && s[to] > ' ' && s[to] != '"' && s[to] != '\''; to++ {
		if s[to] == '\\' && to+1 < len(s) && strings.IndexByte("\"n\r\n", s[to+1]) >= 0 {
			break
		}
	}
	return i, to, to
}
