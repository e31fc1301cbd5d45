package parser

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

const (
	maxPromptBytes  = 120
	maxCommandWords = 64 // that are searched for a known program
)

var (
	// prompt matches a shell's prompt, whatever follows it:
	//
	//	$    ❯    ops@bastion:~/pki$    [root@ctrl1 ~]#    ops@mac pki %    PS C:\Users\ops>
	//	ops@ctrl1 ~/pki (main) [1]>    ➜  pki git:(main) ✗    /etc #    ctrl1:~ #    bash-5.1$
	prompt = textutil.LazyRegexp(`^[ \t]*(?:\(\S+\) )?(?:\$|(?:\S+ )?❯|\[?[\w.-]+@[\w.-]+(?:[: ]\S*)? ?[$#%]` +
		`|PS [A-Z/][^>]*>|[\w.@-]+[: ][~/][^\s>]*(?: \(\S+\))?(?: \[\w+\])?[>#]|➜  \S+(?: git:\(\S+\))?(?: ✗)?` +
		`|(?:[\w.-]+:)?[~/]\S* [$#]|(?:ba)?sh-[\d.]+[$#])(?: +|$)`)
	// weakPrompt matches a prompt that could also be a comment or a quotation.
	weakPrompt = textutil.LazyRegexp(`^[ \t]*(?:(?:\[\S+ )?\S*[$#%>] +)?`)
	// commandStart matches a program, a path or a variable, and so rules out most lines of a log cheaply.
	commandStart = textutil.LazyRegexp(`^(?:[a-z./~][\w./\\-]*(?: |$)|[A-Z_]+=|: )`)
	// continuation matches the end of a command line that goes on, in a POSIX shell or in PowerShell.
	continuation = textutil.LazyRegexp("(?:\\\\| `|&&| \\|+|\\) \\{)$")
	// continuationPrompt matches the prompt of a continuation line, such as ">" or zsh's "cmdand>".
	continuationPrompt = textutil.LazyRegexp(`^[ \t]*(?:(?:(?:cmdand|cmdor|pipe) ?)*>+|∙)?`)
	// shellToken matches a word with its quotes, or an operator.
	shellToken = textutil.LazyRegexp(`(?:'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)|>&|[^\s;&|])+|[;&|]+`)
	// commandPrefix matches a word that precedes a program without changing where it runs.
	commandPrefix = textutil.LazyRegexp(`^(?:[A-Z_]+=.*|sudo|-E|if|\(\$\?\)|\{)$`)
	// sentence matches a message or a usage line that only starts like a command:
	//
	//	ziti edge login failed: EOF
	//	ziti edge router is not available
	//	ziti agent cluster add <addr> [flags]
	sentence = textutil.LazyRegexp(`\S: |^[a-z -]+ (?:is|are|was|has|does|cannot) | \[(?:flags|command)\]`)
)

// textTools take a command as text, and do not run it.
var textTools = []string{"echo", "printf", "grep", "egrep", "rg", "pgrep", "pkill", "journalctl", "man", "zlog"}

// An invocation is a command of a program from commands.yaml within a command line.
type invocation struct {
	words    []string // from the program's name on
	prefix   []string // the words before the program
	kind     *commandKind
	launcher *commandKind // of the program that runs it, such as ssh; may be nil
}

// FindCommand reports whether a line without a wrapper was typed in a terminal: it follows a prompt, or runs a
// program from commands.yaml. at is the offset after the prompt.
func FindCommand(line string) (at int, ok bool) {
	head := []byte(line[:min(len(line), maxCommandBytes)])
	if !startsCommand(head) {
		return 0, false
	}
	return PromptLength(line), true
}

// PromptLength returns the length of the shell's prompt with which a line starts, or 0.
func PromptLength(line string) int {
	return len(prompt().FindString(line[:min(len(line), maxPromptBytes)]))
}

// startsCommand reports whether p is a bare prompt or the first line of a command.
func startsCommand(p []byte) bool {
	head := p[:min(len(p), maxPromptBytes)]
	mayContinue := bytes.HasSuffix(p, []byte(`\`))
	if !bytes.ContainsAny(head, "$#%>❯➜") && !mentionsZiti(head) && !mentionsTool(head) && !mayContinue {
		return false
	}

	text, prompted := cutPrompt(p)
	if prompted {
		return true
	}
	if !commandStart().MatchString(text) {
		return false
	}

	words := splitCommands(text)[0]
	isGuard := strings.HasPrefix(text, `: "${`) // a plan's check that its variables are set
	if (isGuard || launcherOf(words) != nil) && continuation().MatchString(text) {
		return !sentence().MatchString(text)
	}

	found, ok := findInvocation(words, nil)
	if !ok || sentence().MatchString(text) {
		return false
	}
	return indentOf(p) == 0 || found.kind.Labels // manifests have indented scripts with other commands
}

// mentionsTool reports whether a line without a prompt may run one of the other programs in commands.yaml.
func mentionsTool(head []byte) bool {
	head = bytes.TrimPrefix(head, []byte("sudo "))
	isProgram := func(name string) bool { return bytes.HasPrefix(head, []byte(name)) }
	return bytes.Contains(head, []byte("helm ")) || bytes.Contains(head, []byte("kubectl ")) ||
		slices.ContainsFunc(toolStarts, isProgram)
}

var toolStarts = []string{"curl ", "nc ", "openssl ", "df ", "ping ", "ls -", "free -", "uname -"}

// cutPrompt returns the command in p, and reports whether it follows a prompt that can be nothing else.
func cutPrompt(p []byte) (text string, prompted bool) {
	n := len(prompt().Find(p[:min(len(p), maxPromptBytes)]))
	p = p[n:min(len(p), maxCommandBytes)]
	return string(p[len(weakPrompt().Find(p)):]), n > 0
}

func indentOf(p []byte) int { return len(p) - len(bytes.TrimLeft(p, " \t")) }

// joinCommandLines appends the continuation line next to text.
func joinCommandLines(text string, next []byte) string {
	text = strings.TrimRight(text[:min(len(text), maxCommandBytes)], "\\`")
	next = next[len(continuationPrompt().Find(next)):]
	return text + " " + string(next[max(0, len(next)-maxCommandBytes):])
}

// splitCommands returns the words of each command in a list or a pipeline. The result is never empty.
func splitCommands(text string) [][]string {
	if !strings.ContainsAny(text, `'"$;&|}\`) { // the pattern is slow, and most lines are no commands
		return [][]string{strings.Fields(text)}
	}

	commands := [][]string{nil}
	for _, token := range shellToken().FindAllString(text, -1) {
		last := len(commands) - 1
		if strings.Trim(token, ";&|}") == "" {
			commands = append(commands, nil)
		} else if token != `\` {
			commands[last] = append(commands[last], token)
		}
	}
	return commands
}

// findInvocations returns the commands of known programs in a command line, in order. It omits one that only displays
// something just before a labeled command, as a plan's check of the version does.
func findInvocations(text string) (all []invocation) {
	for _, words := range splitCommands(text) {
		found, ok := findInvocation(words, nil)
		if !ok {
			continue
		}

		last := len(all) - 1
		followsDisplay := last >= 0 && (all[last].kind.Shows || all[last].kind.Reads)
		if followsDisplay && found.kind.Labels {
			all[last] = found
		} else {
			all = append(all, found)
		}
	}
	return all
}

// findInvocation returns the command of a known program that words run, directly or through a launcher. outer is the
// launcher that was given words as one quoted argument, or nil.
func findInvocation(words []string, outer *commandKind) (found invocation, ok bool) {
	launcher := launcherOf(words)
	if launcher == nil {
		launcher = outer
	}

	for i, word := range words[:min(len(words), maxCommandWords)] {
		isScript := launcher != nil && len(word) > 2 && (word[0] == '\'' || word[0] == '"') && outer == nil
		if isScript { // ssh ctrl1 'ziti agent cluster list'
			for _, inner := range splitCommands(word[1 : len(word)-1]) {
				if quoted, isKnown := findInvocation(inner, launcher); isKnown {
					quoted.prefix = slices.Concat(words[:i], quoted.prefix)
					return quoted, true
				}
			}
			continue
		}

		program := strings.TrimSuffix(word[strings.LastIndexAny(word, `/\`)+1:], ".exe")
		command := append([]string{program}, words[i+1:]...)
		if kind := matchCommand(command, false); kind != nil {
			found, ok = invocation{command, words[:i], kind, launcher}, true
			if matchCommand(command, true) == nil {
				break
			}
		}
		if slices.Contains(textTools, program) || launcher == nil && !commandPrefix().MatchString(word) {
			break
		}
	}
	return found, ok
}

// launcherOf returns the kind of the launcher that words start with, or nil.
func launcherOf(words []string) *commandKind {
	for i, word := range words[:min(len(words), maxCommandWords)] {
		if kind := matchCommand(words[i:], true); kind != nil || !commandPrefix().MatchString(word) {
			return kind
		}
	}
	return nil
}

// matchCommand returns the first entry of commands.yaml that matches words, among the launchers or the others.
func matchCommand(words []string, launches bool) *commandKind {
	text := strings.Join(words, " ")
	for _, k := range commandKinds() {
		if k.Launches == launches && k.command.MatchString(text) {
			return k
		}
	}
	return nil
}
