package parser

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A Command is one run of a program from commands.yaml in a terminal session.
type Command struct {
	Name      string // the command's words without options, which are the same when it is tried again
	Place     string // identifies where it ran; empty if the command has the same effect anywhere
	Line, End int    // the command line, and the last line of its output
	Answered  bool   // the command is known to have run
	Failed    bool   // the command printed an error
	Succeeded bool   // the command reported success, or returned without printing anything
	Shows     bool   // the command only displays something, so it has no success to report

	token      [sha256.Size]byte // a hash of the enrollment token, as it was typed
	isMisnamed bool              // the command rejected the name that it was given
	isMistyped bool              // the command was refused before it tried anything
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
	Healthy, Lists      string
	Proves, Fault       string
	Resources, Distinct string
	Reads, Shows, Exact bool
	Labels, Launches    bool
	Interrupts          bool
	Concludes, Answers  bool
	Local, Misnamed     string
	File, Serves        string
	Header, Implies     string
	Selects, Token      []string
	Same                map[string]string

	command, success, failure, healthy, local, misnamed, file, serves *regexp.Regexp
	proves, fault, resources, distinct, header                        *regexp.Regexp
}

var commandKinds = sync.OnceValue(func() (list []*commandKind) {
	if err := yaml.Unmarshal(commandsYAML, &list); err != nil {
		panic(err) // the file is embedded, and every test loads it
	}
	for _, k := range list {
		k.command = regexp.MustCompile(`^(?:` + k.Command + `)`)
		k.success = compileOptional(k.Success)
		k.failure = compileOptional(k.Failure)
		k.healthy = compileOptional(k.Healthy)
		k.proves = compileOptional(k.Proves)
		k.fault = compileOptional(k.Fault)
		k.resources = compileOptional(k.Resources)
		k.distinct = compileOptional(k.Distinct)
		k.header = compileOptional(k.Header)
		k.local = compileOptional(k.Local)
		k.misnamed = compileOptional(k.Misnamed)
		k.file = compileOptional(k.File)
		k.serves = compileOptional(k.Serves)
	}
	return list
})

// compileOptional returns nil for an empty pattern.
func compileOptional(pattern string) *regexp.Regexp {
	if pattern == "" {
		return nil
	}
	return regexp.MustCompile(pattern)
}

var (
	commandError = textutil.LazyRegexp(`^(?:(?i:error)(?: from server[^:]*)?:|\[ERROR\])`)
	// mistypedCommand matches the errors with which a shell or a flag parser refuses to run a command.
	mistypedCommand = textutil.LazyRegexp(`^(?:\S+: ){1,2}command not found|` +
		`^(?i:error): (?:unknown (?:shorthand )?flag|required flag|flag needs an arg|(?:accepts|requires) .* arg\(s\))`)
)

// terminalSession is the state of a source that was pasted from a terminal.
type terminalSession struct {
	commands []Command
	kind     *commandKind // of the last command; nil unless its output is understood
	launcher *commandKind // of the program that runs the last command, if any
	chained  []invocation // the commands that follow the last one on its command line
	pod      podRef       // the pod that the last command names
	until    int          // the last line that can be the last command's output
	isSilent bool         // the last command has printed nothing so far
	places   visitedPlaces
	output   *commandOutput // of the last command line, whether or not its program is known; may be nil

	successes    int // the number of lines by which commands reported success
	lastBlank    int // the last blank line
	lastHeader   int // the last line that stood in for its command
	firstWrapped int // the line of the first record that seemed to go on after a line break

	listing    *invocation  // the command in the last command line that lists containers or pods, if any
	listedWith []invocation // the commands in that line that list neither

	firstHost    string // in the first prompt that shows one
	hasLeftFirst bool   // some command may have run on another host, or in a container

	// These describe the last command line.
	text   string // with its continuation lines so far
	host   string // in its prompt
	line   int
	indent int
	open   bool // it continues on the next line
}

// owns reports whether a line is output of a known command.
func (s *terminalSession) owns(line int) bool { return s.kind != nil && line <= s.until }

// trimIndent removes from a command's output the indentation that it shares with the command line.
func (s *terminalSession) trimIndent(p []byte, line int) []byte {
	if s.indent == 0 || !s.owns(line) || startsCommand(p) {
		return p
	}
	return p[min(s.indent, indentOf(p)):]
}

// addCommandLine counts p and reports true if it is a command line, part of one, or a bare prompt.
func (a *recordAssembler) addCommandLine(p []byte, info *lineInfo) bool {
	s := &a.session
	if s.open {
		s.text = joinCommandLines(s.text, p)
		if s.kind != nil { // the longer line replaces it
			s.commands = s.commands[:len(s.commands)-1]
		}
	} else {
		isQuotedByOutput := s.owns(info.line) && indentOf(p) > s.indent // as in a command's usage
		if isQuotedByOutput || !startsCommand(p) {
			return false
		}

		a.flush(a.root)
		a.endOutput()
		a.properties.lines = 0
		a.crash = crashBuffer{replaying: a.crash.replaying}
		a.unwrapper.described = podRef{}
		mayBeInterrupted := s.launcher != nil && s.launcher.Interrupts
		if c := s.current(info.line); c != nil && s.isSilent && !mayBeInterrupted && !s.kind.Concludes {
			c.Answered = true
			c.Succeeded = true
		}

		s.text, _ = cutPrompt(p)
		s.host = hostOfPrompt(p)
		s.line = info.line
		s.indent = indentOf(p)
	}

	s.open = continuation().MatchString(s.text)
	chain := findInvocations(s.text)
	s.start(chain, s.line, info.line)
	a.startListing(chain)
	a.startOutput(chain)
	a.source.Session = len(s.commands) > 0
	a.source.Continuation++
	return true
}

// start makes the first command of chain, if any, the owner of the lines after end.
func (s *terminalSession) start(chain []invocation, line, end int) {
	s.kind = nil
	s.listing = nil
	if len(chain) == 0 || chain[0].kind.Reads || len(s.commands) == maxCommands {
		return
	}

	first := chain[0]
	s.kind = first.kind
	s.launcher = first.launcher
	s.chained = chain[1:]
	s.pod = podOfCommand(strings.Join(first.words, " "))
	s.until = end + maxCommandOutput
	s.isSilent = true

	c := Command{Name: first.kind.name(first.words), Line: line, End: end, Shows: first.kind.Shows}
	if local := first.kind.local; local != nil && !s.open && local.MatchString(c.Name) {
		c.Place = s.places.identify(placeOf(first, s.host))
		c.token = sha256.Sum256([]byte(optionValue(first.words, first.kind.Token...)))
		s.adoptMisnamed(c)
	}
	s.commands = append(s.commands, c)
}

// adoptMisnamed gives the place of retry to the earlier runs with its token, if the last of them needed another name.
func (s *terminalSession) adoptMisnamed(retry Command) {
	rejected := "" // the place with the rejected name
	for i, c := range slices.Backward(s.commands) {
		if c.Name != retry.Name || c.token != retry.token {
			continue
		}

		if rejected == "" && c.isMisnamed {
			rejected = c.Place
		}
		if rejected == "" || c.Place != rejected || !s.places.shareHost(rejected, retry.Place) {
			return
		}
		s.commands[i].Place = retry.Place
	}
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
		fields = append(fields, event.Field{Key: event.CommandPlaceField, Value: c.Place})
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

	// A command that is labeled prints one line if it succeeds, so further output is the next command's.
	if c.Succeeded && s.kind.Labels && len(s.chained) > 0 && s.chained[0].kind.Labels {
		s.start(s.chained, c.End, c.End)
		return s.addOutput(p, line)
	}

	isServing := !s.isSilent && s.kind.serves != nil && s.kind.serves.MatchString(c.Name)
	isInterrupted := bytes.HasPrefix(p, []byte("^C")) && !isServing
	if isInterrupted || s.launcher != nil && s.launcher.failure.Match(p) { // neither says how the command would end
		c.Answered = c.Succeeded || c.Failed
		s.kind = nil
		return false
	}

	if s.kind.healthy != nil && !s.kind.healthy.Match(p) {
		s.kind = nil
		return false
	}

	c.End = line
	s.isSilent = false
	c.Failed = c.Failed || s.kind.isError(p)
	c.isMisnamed = c.isMisnamed || s.kind.misnamed != nil && s.kind.misnamed.Match(p)
	c.isMistyped = c.isMistyped || mistypedCommand().Match(p)
	success := s.kind.success != nil && s.kind.success.Match(p)
	c.Succeeded = (c.Succeeded || success) && !c.Failed

	mayBeFromLauncher := s.launcher != nil && s.kind.success != nil
	hasEnded := c.Failed || !mayBeFromLauncher && !s.kind.Concludes
	c.Answered = c.Succeeded || hasEnded && !c.isMistyped
	if c.Succeeded && s.kind.Concludes { // a log may follow, as after `enroll && run`
		s.until = line
	}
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
func (k *commandKind) name(all []string) string {
	if k.Shows || k.Exact {
		return strings.Join(all, " ")
	}

	var words []string
	isOptionValue := false
	for _, word := range all {
		if word[0] == '>' || strings.HasPrefix(word, "2>") {
			break
		}
		isUnknown := k.Labels && strings.Contains(word, "$") // rules would take a variable for its value
		if word[0] != '-' && !isOptionValue && !isUnknown {
			words = append(words, strings.Trim(word, `"'`))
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
