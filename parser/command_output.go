package parser

import (
	"bytes"
	"path"
	"regexp"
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
	// savesOutput matches a command line that writes to a file what it would print.
	savesOutput = textutil.LazyRegexp(`(?: -[a-zA-Z]*o| --output| -out| >>?) *(?:[^\s/&]|/[^d])` +
		`| -[a-zA-Z]*O\b| > ?/dev/null`)
	// replicaSetRow captures the deployment of a ReplicaSet, and the number of pods that it should have.
	replicaSetRow = textutil.LazyRegexp(`^((?:[a-z]\S* +)?[a-z]\S*)-\w+ +(\d+) +\d+ +\d+ +\d+[smhdy]`)
	listSeparator = textutil.LazyRegexp(`&&|\|\||;`)
	subcommand    = textutil.LazyRegexp(`^[a-z][a-z_-]*$`)
)

// takesSubcommand has the starts of the commands whose next word says what they do. Any other word may be private.
var takesSubcommand = []string{
	"ziti", "ziti edge", "ziti edge list", "ziti fabric", "ziti fabric list", "ziti agent", "kubectl", "kubectl get",
	"kubectl describe", "helm", "docker", "docker compose", "podman", "systemctl", "openssl",
}

// A commandOutput follows the output of the last command line, or the text below a log, to find the lines that nothing
// judges.
type commandOutput struct {
	diagnosis.UnreadOutput

	kinds      []*commandKind // of the known commands in that line
	records    int            // the number of log records before it
	isTyped    bool           // it follows a command line
	isGreeting bool           // the command opens a shell, so only its failure counts
	mayBeLog   bool           // a log record shows that all of the output is a log
	mustAnswer bool           // the command prints something if all is well
	hasEnded   bool           // a log has followed, so further text is not the command's
	hasAnswer  bool           // the command has printed something
	isProven   bool           // one of its lines shows that what was asked about works
	hasFault   bool           // one of its lines shows the opposite

	unit     string         // the one of OpenZiti's that systemctl is describing, or ""
	idleSets map[string]int // by deployment, a row of a ReplicaSet without pods; 0 if another one has pods

	proseLine int  // the last line that a person wrote
	proseEnd  byte // its last character
	isSigning bool // a name may follow it
}

// commandOfHeader returns the command line whose output begins with p, if no command was pasted, or else p.
func (a *recordAssembler) commandOfHeader(p []byte, info *lineInfo) []byte {
	s := &a.session
	if s.owns(info.line) && s.line != s.lastHeader {
		return p
	}

	for _, k := range commandKinds() {
		if k.header != nil && k.header.Match(p) {
			s.lastHeader = info.line
			return k.header.Expand([]byte("$ "), []byte(k.Implies), p, k.header.FindSubmatchIndex(p))
		}
	}
	return p
}

// startOutput begins to follow the output of the command line that the session has just read.
func (a *recordAssembler) startOutput(chain []invocation) {
	s := &a.session
	s.output = nil
	if listings().UnitStart.MatchString(s.text) {
		a.source.Units = nil
	}
	if s.open || strings.TrimSpace(s.text) == "" {
		return
	}

	a.followFiles()
	out := &commandOutput{
		Command: nameOfCommandLine(s.text, chain), Line: s.line,
		records: a.countLogRecords(), isTyped: true, isGreeting: logsIn().MatchString(s.text),
	}
	for _, c := range chain {
		out.kinds = append(out.kinds, c.kind)
		out.mayBeLog = out.mayBeLog || c.kind.Reads
		out.mustAnswer = out.mustAnswer || c.kind.Answers && !savesOutput().MatchString(s.text)
	}
	for _, pipeline := range listSeparator().Split(s.text, -1) {
		first, _, _ := strings.Cut(pipeline, "|")
		out.mayBeLog = out.mayBeLog || printsLog().MatchString(first)
	}
	s.output = out
}

// countLogRecords returns the number of records so far, without those that commands print as their result.
func (a *recordAssembler) countLogRecords() int {
	return a.source.Events - a.source.PlainJSON - a.session.successes
}

// addToOutput notes a line that may have been printed by the last command.
func (a *recordAssembler) addToOutput(p []byte, shape *lineShape, wrapperTime timestamp, info *lineInfo) {
	a.noteRecordsInOutput()
	out := a.session.output
	if out == nil || !out.isTyped || shape.kind == kindBlank || len(p) == 0 || info.line-out.Line > maxCommandOutput {
		return
	}

	out.End = info.line
	switch {
	case shape.isPlainJSON:
		out.hasAnswer = true
	case shape.kind != kindUnknown || wrapperTime.clock != event.ClockNone:
		a.endOutputAtLog()
	default:
		out.add(p, info.line)
		a.addUnitState(out, p, info.line)
		a.addListedFile(p, info.line)
	}
}

// noteRecordsInOutput ends the current output if a record has followed it. Most records take a path that skips this
// file.
func (a *recordAssembler) noteRecordsInOutput() {
	if out := a.session.output; out != nil && a.countLogRecords() > out.records {
		a.endOutputAtLog()
	}
}

// endOutputAtLog notes that a line of a log follows the current output.
func (a *recordAssembler) endOutputAtLog() {
	out := a.session.output
	out.hasEnded = true
	out.hasAnswer = true
	if out.mayBeLog && !out.hasFault {
		a.session.output = nil
	}
}

// endOutput adds the current output to the source, if some of it was not understood or its answer is missing.
func (a *recordAssembler) endOutput() {
	a.noteRecordsInOutput()
	out := a.session.output
	a.session.output = nil
	if out == nil {
		return
	}

	if out.mustAnswer && !out.hasAnswer {
		out.addFault(out.Line)
	}
	for _, line := range out.idleSets {
		if line > 0 {
			out.addFault(line)
		}
	}
	slices.Sort(out.Lines)

	isHealthy := len(out.Lines) == 0 || out.isProven && !out.hasFault
	if !isHealthy && len(a.source.UnreadOutputs) < maxCommands {
		a.source.UnreadOutputs = append(a.source.UnreadOutputs, out.UnreadOutput)
	}
}

// add notes a line of plain text.
func (out *commandOutput) add(p []byte, line int) {
	if out.isGreeting {
		if isLaunchFailure(p) || out.isHangAt(p) {
			out.addFault(line)
		}
		out.hasAnswer = true
		return
	}

	isNoOutput := terminalNote().Match(p) || isSeparatorLine(p) || out.followProse(string(p), line)
	isUnderstood := out.hasEnded || isNoOutput && !out.isHangAt(p)
	out.hasAnswer = out.hasAnswer || !isNoOutput
	for _, k := range out.kinds {
		if k.fault != nil && k.fault.Match(p) {
			out.addFault(line)
			return
		}
		if len(out.kinds) == 1 && k.proves != nil && k.proves.Match(p) { // it says nothing about another command
			out.isProven = true
		}
		if k.resources != nil {
			out.addReplicaSet(p, line)
		}
		isUnderstood = isUnderstood || k.judges(p)
	}

	if !isUnderstood {
		out.Lines = append(out.Lines, line)
	}
}

// isHangAt reports whether p is the Ctrl-C that ended a command before its answer. A log is followed until then.
func (out *commandOutput) isHangAt(p []byte) bool {
	awaitsProof := slices.ContainsFunc(out.kinds, func(k *commandKind) bool { return k.Answers && k.proves != nil })
	isWaiting := !out.hasAnswer || awaitsProof
	return bytes.HasPrefix(bytes.TrimSpace(p), []byte("^C")) && !out.mayBeLog && isWaiting
}

// addReplicaSet notes p if it is the row of a ReplicaSet. One without pods is healthy only beside its successor.
func (out *commandOutput) addReplicaSet(p []byte, line int) {
	row := replicaSetRow().FindSubmatch(p)
	if row == nil {
		return
	}
	if out.idleSets == nil {
		out.idleSets = map[string]int{}
	}

	deployment := strings.Join(strings.Fields(string(row[1])), " ")
	if _, isKnown := out.idleSets[deployment]; string(row[2]) != "0" {
		out.idleSets[deployment] = 0
	} else if !isKnown {
		out.idleSets[deployment] = line
	}
}

// isLaunchFailure reports whether p is an error of a program that runs another, such as ssh.
func isLaunchFailure(p []byte) bool {
	return slices.ContainsFunc(commandKinds(), func(k *commandKind) bool { return k.Launches && k.failure.Match(p) })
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
	matches := func(re *regexp.Regexp) bool { return re != nil && re.Match(p) }
	return matches(k.healthy) || matches(k.resources)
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
		file.Units = append(file.Units, read.Units...)
		file.UnreadOutputs = append(file.UnreadOutputs, slices.DeleteFunc(read.UnreadOutputs, isEvidence)...)
	}
}
