package parser

import (
	"bytes"
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A Command is one run of a program from commands.yaml in a terminal session.
type Command struct {
	Name      string // the command's words without options, which are the same when it is tried again
	Line, End int    // the command line, and the last line of its output
	Answered  bool   // the command printed something, or another command follows it
	Failed    bool   // the command printed an error
	Succeeded bool   // the command reported success, or returned without printing anything
}

// FormatSession is the format of the lines by which commands report success.
const FormatSession = "terminal-session"

const (
	maxCommandOutput = 200  // lines after a command that are taken to be its output
	maxCommands      = 1000 // commands per source
	maxCommandBytes  = 4096 // of a command line with its continuation lines
)

//go:embed commands.yaml
var commandsYAML []byte

// commandKind is an entry of commands.yaml.
type commandKind struct {
	Command, Program    string
	Success, Failure    string
	Reads, Shows, Exact bool
	Labels              bool
	Same                map[string]string

	command, success, failure *regexp.Regexp
}

var commandKinds = sync.OnceValue(func() (list []*commandKind) {
	if err := yaml.Unmarshal(commandsYAML, &list); err != nil {
		panic(err) // the file is embedded, and every test loads it
	}
	for _, k := range list {
		k.command = regexp.MustCompile(`^(?:` + k.Command + `)`)
		if k.Success != "" {
			k.success = regexp.MustCompile(k.Success)
		}
		if k.Failure != "" {
			k.failure = regexp.MustCompile(k.Failure)
		}
	}
	return list
})

var (
	// prompt matches a shell's prompt, whatever follows it:
	//
	//	$    ❯    ops@bastion:~/pki$    [root@ctrl1 ~]#    ops@mac pki %    PS C:\Users\ops>
	prompt = textutil.LazyRegexp(
		`^(?:\(\S+\) )?(?:\$|(?:\S+ )?❯|\[?[\w.-]+@[\w.-]+(?:[: ]\S*)? ?[$#%]|PS [A-Z/][^>]*>)(?: +|$)`)
	// commandPrefix matches what may precede a known program: a prompt that could also be a comment or a quotation,
	// variables, sudo and a directory.
	commandPrefix = textutil.LazyRegexp(`^(?:\S*[$#%>] +)?(?:sudo (?:-E )?|[A-Z_]+=\S* )*(?:\.?/(?:[\w.-]+/)*)?`)
	// sentence matches a message that only starts like a command:
	//
	//	ziti edge login failed: EOF
	//	ziti edge router is not available
	sentence     = textutil.LazyRegexp(`: |^[a-z -]+ (?:is|are|was|has|does|cannot) `)
	commandError = textutil.LazyRegexp(`^(?:(?i:error)(?: from server[^:]*)?:|\[ERROR\])`)
)

// terminalSession is the state of a source that was pasted from a terminal.
type terminalSession struct {
	commands []Command
	kind     *commandKind // of the last command; nil unless its output is understood
	text     string       // the last command line so far
	pod      podRef       // the pod that the last command names
	until    int          // the last line that can be the last command's output
	open     bool         // the command line ends with a backslash
}

// owns reports whether a line is output of a known command.
func (s *terminalSession) owns(line int) bool { return s.kind != nil && line <= s.until }

// parseCommandLine returns the command on a line and its kind, which is nil for other programs. prompted reports
// whether the line has a prompt.
func parseCommandLine(p []byte) (text string, kind *commandKind, prompted bool) {
	head := p[:min(len(p), 120)]
	if !bytes.ContainsAny(head, "$#%>❯") && !mentionsZiti(head) && !bytes.Contains(head, []byte("helm ")) &&
		!bytes.Contains(head, []byte("kubectl ")) {
		return "", nil, false
	}

	n := len(prompt().Find(head))
	p = p[n:min(len(p), maxCommandBytes)]
	text = strings.Replace(string(p[len(commandPrefix().Find(p)):]), ".exe ", " ", 1)

	for _, k := range commandKinds() {
		if k.command.MatchString(text) {
			return text, k, n > 0
		}
	}
	return text, nil, n > 0
}

// addCommandLine counts p and reports true if it is a command line, part of one, or a bare prompt.
func (a *recordAssembler) addCommandLine(p []byte, info *lineInfo) bool {
	s := &a.session
	if s.open {
		s.text = s.text[:min(len(s.text)-1, maxCommandBytes)] + " " + string(p)
	} else {
		text, kind, prompted := parseCommandLine(p)
		if !prompted && (kind == nil || sentence().MatchString(text)) {
			return false
		}

		a.flush(a.root)
		a.properties.lines = 0
		a.crash = crashBuffer{replaying: a.crash.replaying}
		a.unwrapper.described = podRef{}
		if c := s.current(info.line); c != nil && !c.Answered {
			c.Answered = true
			c.Succeeded = true
		}

		s.kind = nil
		s.text = text
		if kind != nil && !kind.Reads && len(s.commands) < maxCommands {
			s.kind = kind
			a.source.Session = true
			s.commands = append(s.commands, Command{Line: info.line})
		}
	}

	s.open = strings.HasSuffix(s.text, `\`)
	s.until = info.line + maxCommandOutput
	if c := s.current(info.line); c != nil {
		c.Name = s.kind.name(s.text)
		c.End = info.line
		s.pod = podOfCommand(s.text)
	}

	a.source.Continuation++
	return true
}

// current returns the command that a line is output of, or nil.
func (s *terminalSession) current(line int) *Command {
	if !s.owns(line) {
		return nil
	}
	return &s.commands[len(s.commands)-1]
}

// label appends to the fields of a line the command that printed it, if that command's kind asks for it.
func (s *terminalSession) label(fields []event.Field, line int) []event.Field {
	if c := s.current(line); c != nil && s.kind.Labels && line > c.Line {
		return append(fields, event.Field{Key: event.CommandField, Value: c.Name})
	}
	return fields
}

// addOutput notes a line that follows a command, and reports whether it says that the command succeeded.
func (s *terminalSession) addOutput(p []byte, line int) bool {
	c := s.current(line)
	s.open = false
	if c == nil || len(p) == 0 {
		return false
	}

	c.End = line
	c.Answered = true
	c.Failed = c.Failed || s.kind.isError(p)
	success := s.kind.success != nil && s.kind.success.Match(p)
	c.Succeeded = (c.Succeeded || success) && !c.Failed
	return success
}

// ends reports whether p is a command's last word, a success or an error, and so no part of the record before it.
func (s *terminalSession) ends(p []byte, info *lineInfo) bool {
	return info.success || s.owns(info.line) && s.kind.isError(p)
}

// isError reports whether a line of a command's output says that it failed.
func (k *commandKind) isError(p []byte) bool {
	return commandError().Match(p) || k.failure != nil && k.failure.Match(p)
}

// name returns the words of a command line without its redirections and options, except for the namespace. A command
// whose options select what it displays or acts on keeps them all.
func (k *commandKind) name(text string) string {
	if k.Shows || k.Exact {
		return strings.Join(strings.Fields(text), " ")
	}

	var words []string
	isOptionValue := false
	for word := range strings.FieldsSeq(text) {
		if strings.IndexByte("|>;&", word[0]) >= 0 {
			break
		}
		if word[0] != '-' && word != `\` && !isOptionValue {
			words = append(words, word)
		}
		isOptionValue = word[0] == '-' && !strings.Contains(word, "=") && !slices.Contains(transparentOptions, word)
	}

	name := strings.Join(words, " ")
	for _, from := range textutil.SortedKeys(k.Same) {
		name = regexp.MustCompile(from).ReplaceAllString(name, k.Same[from])
	}
	return name
}

// transparentOptions are followed by a word that says what a command acts on.
var transparentOptions = []string{"--install", "-n", "--namespace"}
