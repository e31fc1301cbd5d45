package parser

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
)

var (
	// printsLog matches a command, up to its first pipe, that prints a file or runs a server.
	printsLog = textutil.LazyRegexp(`(?:^|[\s'"/])(?:journalctl|logread|dmesg|z?cat|tail|head|less|more|` +
		`[ez]?grep|rg|sed|awk|jq|Get-Content|logs|run|up)(?:\s|$)`)
	// logsIn matches a command that only opens a shell, after a greeting.
	logsIn = textutil.LazyRegexp(`^(?:ssh(?: -[ilpJ] \S+| -\w+)* \S+|sudo -[is]|(?:sudo )?su(?: -)?(?: \w+)?)$`)
	// terminalNote matches what a terminal, a chat or journalctl adds to the output of any command.
	terminalNote = textutil.LazyRegexp("^(?:```|~~~|" + `\^C|\[sudo\] password|(?:logout|exit)$|` +
		`Connection to \S+ closed|-- .* --$|Defaulted container |\.\.\.$|lines \d+-\d+)`)
	// remark matches what a person adds to a paste.
	remark = textutil.LazyRegexp(`^(?:I|We|My|Our|Thanks|Thank you)\b|^[A-Z][\w ,']+\?`)
	// toolError matches the error of a network tool, which shows its command even if that was not pasted.
	toolError     = textutil.LazyRegexp(`^(curl|wget|nc|Ncat|telnet|ping): `)
	listSeparator = textutil.LazyRegexp(`&&|\|\||;`)
	subcommand    = textutil.LazyRegexp(`^[a-z][a-z_-]*$`)
)

// takesSubcommand has the starts of the commands whose next word says what they do. Any other word may be private.
var takesSubcommand = []string{
	"ziti", "ziti edge", "ziti edge list", "ziti fabric", "ziti fabric list", "ziti agent", "kubectl", "kubectl get",
	"kubectl describe", "helm", "docker", "docker compose", "podman", "systemctl", "openssl",
}

// A commandOutput follows the output of the last command line, to find the lines that nothing judges.
type commandOutput struct {
	diagnosis.UnreadOutput

	kinds    []*commandKind // of the known commands in that line
	mayBeLog bool           // a log record shows that all of the output is a log
	hasEnded bool           // a log record has followed, so further text is part of that log
	isProven bool           // one of its lines shows that what was asked about works
	hasFault bool           // one of its lines shows the opposite
}

// startOutput begins to follow the output of the command line that the session has just read.
func (a *recordAssembler) startOutput(chain []invocation) {
	s := &a.session
	s.output = nil
	if s.open || strings.TrimSpace(s.text) == "" || logsIn().MatchString(s.text) {
		return
	}

	name := nameOfCommandLine(s.text, chain)
	s.output = &commandOutput{UnreadOutput: diagnosis.UnreadOutput{Command: name, Line: s.line}}
	for _, c := range chain {
		s.output.kinds = append(s.output.kinds, c.kind)
		s.output.mayBeLog = s.output.mayBeLog || c.kind.Reads
	}
	for _, pipeline := range listSeparator().Split(s.text, -1) {
		first, _, _ := strings.Cut(pipeline, "|")
		s.output.mayBeLog = s.output.mayBeLog || printsLog().MatchString(first)
	}
}

// addToOutput notes a line that may have been printed by a command.
func (a *recordAssembler) addToOutput(p []byte, shape *lineShape, wrapperTime timestamp, info *lineInfo) {
	s := &a.session
	isText := shape.kind == kindUnknown && wrapperTime.clock == event.ClockNone && len(p) > 0
	if isText && (s.output == nil || s.output.hasEnded) {
		a.startUntypedOutput(p, info.line)
	}

	out := s.output
	if out == nil || shape.kind == kindBlank || len(p) == 0 {
		return
	}
	if info.line-out.Line > maxCommandOutput {
		a.endOutput()
		return
	}

	out.End = info.line
	switch {
	case !isText && out.mayBeLog && !out.hasFault:
		s.output = nil
	case !isText:
		out.hasEnded = true
	default:
		out.add(p, info.line)
	}
}

// startUntypedOutput begins the output of a tool whose command is missing, if p is its error. The scripts of containers
// print the same while they wait for a peer, so it counts only if no record follows.
func (a *recordAssembler) startUntypedOutput(p []byte, line int) {
	if found := toolError().FindSubmatch(p); found != nil {
		a.endOutput()
		a.session.output = &commandOutput{
			UnreadOutput: diagnosis.UnreadOutput{Command: string(found[1]), Line: line}, mayBeLog: true,
		}
	}
}

// endOutput adds the output of the last command line to the source, if some of it was not understood.
func (a *recordAssembler) endOutput() {
	out := a.session.output
	a.session.output = nil
	if out == nil || len(out.Lines) == 0 {
		return
	}

	isHealthy := out.isProven && !out.hasFault
	if !isHealthy && len(a.source.UnreadOutputs) < maxCommands {
		a.source.UnreadOutputs = append(a.source.UnreadOutputs, out.UnreadOutput)
	}
}

// add notes a line of plain text.
func (out *commandOutput) add(p []byte, line int) {
	isUnderstood := out.hasEnded || isNoOutput(p)
	for _, k := range out.kinds {
		if k.fault != nil && k.fault.Match(p) {
			out.addFault(line)
			return
		}
		if len(out.kinds) == 1 && k.proves != nil && k.proves.Match(p) { // it says nothing about another command
			out.isProven = true
		}
		isUnderstood = isUnderstood || k.judges(p)
	}

	if !isUnderstood {
		out.Lines = append(out.Lines, line)
	}
}

// isNoOutput reports whether a line below a command is from a terminal or a person instead.
func isNoOutput(p []byte) bool {
	return terminalNote().Match(p) || remark().Match(p) || isSeparatorLine(p)
}

// addFault notes a line that shows that something does not work. out may be nil.
func (out *commandOutput) addFault(line int) {
	if out != nil {
		out.hasFault = true
		out.Lines = append(out.Lines, line)
	}
}

// judges reports whether a line of a command's output is known to be healthy, or counts toward its outcome or listing.
func (k *commandKind) judges(p []byte) bool {
	hasOutcome := !k.Shows && !k.Reads
	return hasOutcome || k.Lists != "" || k.isHealthy(p)
}

func (k *commandKind) isHealthy(p []byte) bool {
	return k.healthy != nil && k.healthy.Match(p) || k.resources != nil && k.resources.Match(p)
}

// nameOfCommandLine returns the program of the first known command in a line, or else of its first command, with the
// subcommands of a well-known program.
func nameOfCommandLine(text string, chain []invocation) string {
	if _, body, isLoop := strings.Cut(text, "; do "); isLoop {
		text = body
	}

	words := slices.DeleteFunc(splitCommands(text)[0], commandPrefix().MatchString)
	if len(chain) > 0 {
		words = chain[0].words
	}
	if len(words) == 0 {
		return "sh"
	}

	name := path.Base(words[0])
	isOptionValue := false
	for _, word := range words[1:] {
		if slices.Contains(takesSubcommand, name) && !isOptionValue && subcommand().MatchString(word) {
			name += " " + word
		}
		isOptionValue = word[0] == '-' && !strings.Contains(word, "=")
	}
	return strings.Clone(name)
}

// addSession adds to a file of evidence what the commands around that evidence printed.
func (sr *sourceReader) addSession(file *EvidenceFile) {
	if !slices.ContainsFunc(slices.Collect(bytes.Lines(file.Data)), startsCommand) {
		return
	}

	trial := sourceReader{
		ctx: sr.ctx, root: file.Name, opt: Options{Limits: sr.opt.Limits}, emit: func(*event.Event) {},
	}
	trial.raw.r = bytes.NewReader(file.Data)
	trial.longHead = file.Data[:min(len(file.Data), headBytes)]
	trial.readLog(file.Name, &trial.raw, trial.longHead)

	parts := evidence.FirstLines(file.Name, file.Kind, file.Data)
	isEvidence := func(out diagnosis.UnreadOutput) bool {
		i, _ := slices.BinarySearch(parts, out.Line)
		return len(parts) == 0 || i < len(parts) && parts[i] <= out.End
	}
	for i := range trial.sources {
		read := &trial.sources[i]
		file.Listings = append(file.Listings, read.Listings...)
		file.UnreadOutputs = append(file.UnreadOutputs, slices.DeleteFunc(read.UnreadOutputs, isEvidence)...)
	}
}
