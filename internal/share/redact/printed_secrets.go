package redact

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strings"
)

// Only the command above it shows that a line is the value of a Kubernetes Secret:
//
//	$ kubectl get secret ziti-admin -o jsonpath='{.data.password}' | base64 -d; echo
//	never-the-same-again

// secretOutput says which part of a command's output holds the values of a Secret.
type secretOutput uint8

const (
	noValues    secretOutput = iota
	bareValues               // every line
	keyedValues              // what follows a key, or a line without one
	manifest                 // the members of data and stringData, and any text in base64
)

const (
	// consumers are the programs that use a value, and print something else, such as the result of a login.
	consumers = `openssl (?:x509|crl2pkcs7|pkcs7|req|verify|storeutl|dgst|md5|sha\d+|s_client)|step|keytool|certtool|` +
		`cfssl|wc|\w*sum|md5|cmp|pbcopy|xclip|xsel|wl-copy|clip|read|ziti[\w-]*|zrok2?|curl|mysql|psql|chpasswd|` +
		`(?:docker|podman|nerdctl|helm registry|oc|argocd|vault|gh auth) login|helm (?:install|upgrade)|` +
		`kubectl (?:apply|create|replace)|keys(?:_unsorted)?|length`

	// launchers are the commands that pass their input to the program after them. xargs -t also prints it.
	launchers = `(?:sudo|env|timeout|xargs)(?: +(?:-[IJLPdnu] +\S+|-[^\stp-]+|--(?:no-|null|max-|replace)\S*|` +
		`\w+=\S*|\d\w*))* +|(?:kubectl|oc) [^|;&]* -- +|(?:docker|podman)(?: compose)? exec(?: -\S+)* \S+ +|` +
		`(?:ba)?sh -c ['"]`
)

var (
	// readsSecretPattern matches a command that reads a Secret, from its program on. k is the usual alias of kubectl.
	readsSecretPattern = newLazyRegexp(`(?:^|[\s/(\x60"'])(?:kubectl(?:\.exe)?|oc|kc?) (?:[^|;&]* )?` +
		`(?:(?:get|extract) (?:[^|;&]* )?(?:[a-z]+,)*secrets?(?:[ /,]|$)|view-secret\b)`)

	// hidesValuesPattern matches the rest of such a command if its output goes to a file or to a consumer.
	hidesValuesPattern = newLazyRegexp(`^[^;&]*(?:\s1?>>? *[^\s&]|\| *(?:` + launchers + `)*(?:\S*/)?(?:` + consumers +
		`)(?:\.exe)?(?:[^\w./-]|$))`)
	// showsValuesPattern matches what prints the values all the same.
	showsValuesPattern = newLazyRegexp(`/dev/(?:tty|stdout|stderr|fd/)|--dry-run|\bstep base64`)

	// These match a selection of values without their keys, of values with them, and of the whole Secret.
	selectsValuePattern = newLazyRegexp(`\.data(?:\.[\w"'\\\[]|\[\\?["'])|(?:index|range) \.data\b|` +
		`\.data(?:\[\*?\]|\.\*)|\| *base64\b`)
	selectsDataPattern     = newLazyRegexp(`\.data\b|view-secret|\bextract `)
	selectsManifestPattern = newLazyRegexp(`(?:-o|--output)[ =]?["']?(?:json|k?yaml)\b`)

	// capturePattern matches the start of a command up to a substitution, and captures the variable that it sets.
	capturePattern = newLazyRegexp(`(?:(\w+)=)?["']?(?:[$<]\(|\x60)[^)\x60]*$`)
	// filterPattern matches a later command of the same pipeline in a shell's trace.
	filterPattern = newLazyRegexp(`^(?:base64|jq|yq|tr|cut|awk|grep|echo$)`)
	// nextProgramPattern captures each program that runs after the first on one line.
	nextProgramPattern = newLazyRegexp(`(?:;|&&) *([\w./-]+)`)
	printsPattern      = newLazyRegexp(`(?:^|[;&] *)(?:echo|printf|printenv) [^;&]*$`)

	// toolErrorPattern matches what kubectl, its filters or the shell print in place of a value.
	toolErrorPattern = newLazyRegexp(`^(?:[Ee]rror(?: from server| executing)\b|(?:[Ee]rror|Warning|panic|` +
		`parse error|base64|jq|yq|sudo|-?(?:ba|z)?sh)(?: \(.*\))?: |Unable to connect to |` +
		`The connection to the server |No resources found|Command '.*' not found|` +
		`[EWI]\d{4} \d\d:|\^C$|-----(?:BEGIN|END) )`)

	// keyedValuePattern captures the key and the value of a line of YAML, indented JSON or variables.
	keyedValuePattern = newLazyRegexp(`^(?:- )?"?([\w.-]+)"?(?::$|: +|=\b|=[^=])`)
	// inlineDataPattern matches the start of the data within a line of JSON.
	inlineDataPattern = newLazyRegexp(`\\?"(?:data|stringData)\\?": ?\{`)
	// inlineValuePattern captures a value in a line of JSON, which may be escaped, or in a map that Go has printed.
	inlineValuePattern = newLazyRegexp(`\\": ?\\"(.*?)\\"[,}]|": ?"((?:[^"\\]|\\.)*)"|(?:map\[| )[\w.-]+:([\w+/=]+)`)
)

// span holds the offsets of a part of a line.
type span struct{ from, to int }

// printedLine describes a line of such a command's output.
type printedLine struct {
	values []span
	prompt int // the offset of a prompt that follows output without a newline, or 0
}

func (l *printedLine) isEmpty() bool { return len(l.values) == 0 && l.prompt == 0 }

// printedSecrets is what a Stream remembers of the last command that reads a Secret.
type printedSecrets struct {
	output     secretOutput
	unfinished string   // the lines so far of a command that continues
	account    string   // the start of its prompt, which follows a value that has no newline
	writer     string   // see writerOf
	indent     int      // of the command. Instructions that only quote one go on further left.
	isChained  bool     // another program prints after the values
	hasValue   bool     // a value has been printed
	afterBlank bool     // a blank line has followed that value
	dataIndent int      // in a manifest, one more than the indentation of the current data; otherwise 0
	variables  []string // that were set to a value
}

// maxVariables bounds the search in each command.
const maxVariables = 16

func (p *printedSecrets) skipBlankLine() { p.afterBlank = p.hasValue }

// find updates the state with line, and returns the values of a Secret in it.
func (p *printedSecrets) find(line string) (found printedLine) {
	isIdle := p.output == noValues && p.unfinished == ""
	if isIdle && !p.mayStartCommand(line) {
		return found
	}

	line = strings.TrimRight(line, " \t\r")
	if p.unfinished != "" {
		p.readCommand(p.unfinished + commandText(line))
		return found
	}

	start := payloadStart(line)
	if p.output != noValues && p.account != "" {
		if at := strings.Index(line[start:], p.account); at > 0 && promptEnd(line[start+at:]) > 0 {
			found = printedLine{p.findValues(line[:start+at], start), start + at}
			start += at
		}
	}

	text := line[start:]
	at := commandStart(text)
	if at < 0 && readsSecretPattern.get().MatchString(text) && !startsRecord(line) {
		at = 0 // its prompt is unusual or missing
	}
	switch {
	case at < 0:
		found.values = p.findValues(line, start)
	case text[0] != '+' || !filterPattern.get().MatchString(text[at:]):
		p.account = strings.Clone(promptStartPattern.get().FindString(text[:at]))
		p.writer = writerOf(line[:payloadStart(line)])
		p.indent = len(text) - len(strings.TrimLeft(text, " "))
		p.readCommand(text[at:])
	}
	return found
}

// mayStartCommand rules out most lines of a log cheaply.
func (p *printedSecrets) mayStartCommand(line string) bool {
	if strings.HasPrefix(line, "{") {
		return false
	}
	mayUseVariable := p.variables != nil && strings.Contains(line, "$")
	return strings.Contains(line, "secret") || endsUnfinished(line) || mayUseVariable
}

// writerOf returns a collector's prefix without its time and PID.
func writerOf(prefix string) string {
	return strings.Join(strings.FieldsFunc(prefix, isNotLetter), " ") + prefix[max(0, len(prefix)-1):]
}

// promptStartPattern matches the part of a prompt that a change of directory leaves as it is.
var promptStartPattern = newLazyRegexp(`^(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+|^\S+ `)

// endsUnfinished reports whether a command continues after line.
func endsUnfinished(line string) bool {
	line = strings.TrimRight(line, " \t\r")
	return endsInContinuation(line) || strings.HasSuffix(line, " |")
}

// readCommand decides what the lines after command are.
func (p *printedSecrets) readCommand(command string) {
	*p = printedSecrets{account: p.account, writer: p.writer, indent: p.indent, variables: p.variables}
	if endsUnfinished(command) && len(command) < maxCommandBytes {
		p.unfinished = strings.TrimRight(command, "\\^` ") + " "
		return
	}

	isPrinted := func(name string) bool {
		return strings.Contains(command, "$"+name) || strings.Contains(command, "${"+name+"}")
	}
	if slices.ContainsFunc(p.variables, isPrinted) && printsPattern.get().MatchString(command) &&
		!hidesValues(command) {
		p.output = bareValues
	}

	for _, m := range readsSecretPattern.get().FindAllStringIndex(command, maxVariables) {
		before, rest := command[:m[0]+1], command[m[0]:]
		capture := capturePattern.get().FindStringSubmatch(before)
		switch {
		case outputOf(rest) == noValues:
		case capture == nil, printsPattern.get().MatchString(before):
			p.output = max(p.output, outputOf(rest))
			p.isChained = slices.ContainsFunc(nextProgramPattern.get().FindAllStringSubmatch(rest, maxVariables),
				func(m []string) bool { return m[1] != "echo" && m[1] != "printf" && m[1] != "done" })
		case capture[1] != "":
			p.variables = append(p.variables[max(0, len(p.variables)-maxVariables):], strings.Clone(capture[1]))
			if isPrinted(capture[1]) && printsPattern.get().MatchString(command) {
				p.output = bareValues
			}
		}
	}
}

func hidesValues(command string) bool {
	return hidesValuesPattern.get().MatchString(command) && !showsValuesPattern.get().MatchString(command)
}

// outputOf returns what a command that starts by reading a Secret prints.
func outputOf(command string) secretOutput {
	switch {
	case hidesValues(command):
		return noValues
	case strings.Contains(command, "custom-columns") && !strings.Contains(command, "base64"):
		return manifest
	case selectsValuePattern.get().MatchString(command):
		return bareValues
	case selectsDataPattern.get().MatchString(command):
		return keyedValues
	case selectsManifestPattern.get().MatchString(command):
		return manifest
	}
	return noValues
}

// findValues returns the values in line[start:], a line of output.
func (p *printedSecrets) findValues(line string, start int) []span {
	text := strings.TrimLeft(line[start:], " \t")
	from := len(line) - len(text)
	if p.output == noValues || text == "" || toolErrorPattern.get().MatchString(text) {
		return nil
	}
	if writerOf(line[:start]) != p.writer { // another program's line
		if p.writer == "" {
			p.output = noValues
		}
		return nil
	}

	keyed := keyedValuePattern.get().FindStringSubmatch(text)
	isProse := p.afterBlank && keyed == nil && isUpper(text[0]) && strings.Contains(text, " ")
	hasItsValue := p.isChained && p.hasValue && p.output == bareValues
	mayBeOver := hasItsValue || from-start < p.indent
	if isProse || mayBeOver && strings.Count(text, " ") > 1 || isLogLine(text) {
		p.output = noValues
		return nil
	}

	if p.output == manifest {
		indent := from - start
		isInData := p.dataIndent > 0 && indent >= p.dataIndent
		if !isInData {
			p.dataIndent = 0
			if keyed != nil && (keyed[1] == "data" || keyed[1] == "stringData") {
				p.dataIndent = indent + 1
			}
			return append(inlineData(line, from), encodedTexts(line, from)...)
		}
	} else if tableRowPattern.get().MatchString(text) { // from another command on the same line
		return nil
	}

	p.hasValue = true
	to := len(line)
	switch {
	case p.output == bareValues:
	case strings.HasPrefix(text, `{"`), strings.HasPrefix(text, "map["):
		return inlineValues(line, from, to)
	case keyed != nil:
		from += len(keyed[0])
		if !strings.ContainsAny(keyed[0], ":") && !strings.HasSuffix(keyed[0], "=") {
			from-- // the first character of the value
		}
	}

	from, to = trimValue(line, from, to)
	if strings.Trim(line[from:to], "{}[],|-") == "" {
		return nil
	}
	return []span{{from, to}}
}

// isLogLine reports whether text is a log's record. A value may be JSON too, such as an identity file.
func isLogLine(text string) bool {
	if strings.HasPrefix(text, "{") {
		return logKeyPattern.get().MatchString(text)
	}
	return startsRecord(text)
}

var logKeyPattern = newLazyRegexp(`(?i)"(?:msg|message|log|timestamp)":`)

// trimValue returns the bounds of line[from:to] without its quotes, and the sign that zsh prints for a missing newline.
func trimValue(line string, from, to int) (start, end int) {
	value := strings.TrimRight(line[from:to], "%⏎ ")
	if start, end, ok := quotedValueAt(line, from); ok && end < to && strings.TrimRight(line[end+1:to], ",% ") == "" {
		return start, end
	}
	return from, from + len(value)
}

// inlineData returns the values of each data object in line[from:], as in the last applied configuration.
func inlineData(line string, from int) (values []span) {
	starts := inlineDataPattern.get().FindAllStringIndex(line[from:], maxOwnValues)
	for _, m := range starts {
		open := from + m[1] - 1
		end := jsonEnd(line, open, 0)
		if end < 0 { // it is escaped
			end = open + strings.Index(line[open:]+`"}`, `"}`) + len(`"}`)
		}
		values = append(values, inlineValues(line, open, min(end, len(line)))...)
	}
	return values
}

// inlineValues returns the values of the object or map in line[from:to].
func inlineValues(line string, from, to int) (values []span) {
	for _, m := range inlineValuePattern.get().FindAllStringSubmatchIndex(line[from:to], -1) {
		group := slices.IndexFunc(m[2:], func(at int) bool { return at >= 0 }) + 2
		values = append(values, span{from + m[group], from + m[group+1]})
	}
	return values
}

// encodedTexts returns the words of line[from:] that are text in base64. They are what grep or a table shows of data.
func encodedTexts(line string, from int) (values []span) {
	for _, m := range encodedWordPattern.get().FindAllStringSubmatchIndex(line[from:], -1) {
		if decodeText(line[from+m[2]:from+m[3]]) != "" {
			values = append(values, span{from + m[2], from + m[3]})
		}
	}
	return values
}

var encodedWordPattern = newLazyRegexp(`(?:^|[ "])([A-Za-z\d+/]{6,}=*)`)

// decodeText returns the text that s holds in base64, or "".
func decodeText(s string) string {
	raw, err := base64.StdEncoding.DecodeString(s)
	if err != nil || !isPrintable(string(raw)) {
		return ""
	}
	return strings.TrimSpace(string(raw))
}

// appendPrintedLine appends the redacted line s. It also learns what its values decode to, which a later command may
// print or use.
func (r *Redactor) appendPrintedLine(dst []byte, t *batchLine, s string) []byte {
	end := cmp.Or(t.printed.prompt, len(s))
	sp := splicer{src: s[:end]}
	for _, v := range t.printed.values {
		value := s[v.from:v.to]
		if v.from < sp.last || isBlankSecret(value) || r.isAlias(value) {
			continue
		}

		if decoded := decodeText(value); r.isDistinctiveValue(decoded) {
			r.Declare(Secret, decoded)
		}
		if r.isDistinctiveValue(value) {
			sp.replace(v.from, v.to, r.replaceValue(Secret, value))
			continue
		}
		r.countReplacement(Secret)
		sp.replace(v.from, v.to, r.aliases.aliasFor(Secret, "value of a Kubernetes Secret"))
		if r.learning { // a setting may have a name, and a URL a password
			r.appendStreamLine(nil, &batchLine{}, value)
		}
	}

	rest := &batchLine{listedSecrets: t.listedSecrets} // the offsets of a wrapped secret no longer apply
	return r.appendStreamLine(r.appendStreamLine(dst, rest, sp.finish()), rest, s[end:])
}

// settingPattern matches a line of a configuration, an address or a path.
var settingPattern = newLazyRegexp(`:(?: |$|//|\d{2,5}$)|^[-#] |^/[a-z]+/`)

// isDistinctiveValue reports whether a value of a Secret is to be replaced in the logs too. A Secret can also hold
// settings, which a diagnosis needs.
func (r *Redactor) isDistinctiveValue(v string) bool {
	_, isIP := parseIP(v)
	isSetting := isIP || isDomain(v) || settingPattern.get().MatchString(v)
	return len(v) >= minPasswordLength && !isSetting && !r.isCommonWord(v) && !r.isAllowed(v)
}
