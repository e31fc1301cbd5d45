package parser

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// Text below the last record of a log is judged like a file beside that log, whether or not its prompt is known:
// unless a rule recognizes it, it rules out an all-clear. The exceptions are what a terminal or a person adds.

var (
	// terminalNote matches what a terminal, a chat or journalctl adds to the output of any command, and a bare prompt.
	terminalNote = textutil.LazyRegexp(`^\s*(?:` + "```|~~~|" + `\^[CZ]|\[sudo\] password|(?:logout|exit)$|` +
		`(?:Shared c|C)onnection to \S+ closed|-- .* --$|Defaulted container |Hint: |lines \d+-\d+|\(END\)|` +
		`client_loop: |packet_write_wait: |Read from remote host |` +
		`\[\d+\]\+ +Stopped |Script done|\S*[$#%>] *(?:\^C|exit|logout)?$|[^\pL\d]+$)`)
	// marker matches the words or the tag with which a person ends a log: "=== end ===", "[snip]" or "{code}".
	marker = textutil.LazyRegexp(`^\s*(?:(?:[-=*#~_+.…>]{2,}|[\[<{(#…]|/[*/])[^\pL\d"]*\pL[\pL\d ,.:/'_-]*` +
		`(?:[-=*#~_+.…<]{2,}|[\]>})#…]|\*/)[^\pL\d]*|(?:</\w+>)+|[^\pL\d]*(?i:eof|snip|(?:log )?truncated|` +
		`end(?: of [\w .-]+)?)[^\pL\d]*|[-\s]*(?:8<|>8)[-\s]*)$`)
	// closingWord tells a marker from a remark in the same brackets, such as "(core dumped)". It may be redacted.
	closingWord = textutil.LazyRegexp(`(?i)\b(?:end|eof|snip|cut|trunc|code\W*$|noformat|logs?\b|omitted|more|lines|` +
		`continue[sd]|redacted|removed|trimmed|word-\d)|</|8<|>8`)
	// contactDetail matches a line of a signature with an email address, a phone number or a web site, redacted
	// or not.
	contactDetail = textutil.LazyRegexp(`^(?:[\pL ,.&'-]+[:|·•] *)*(?:(?:<?[\w.+-]+@[\w.-]+\.\pL+>?|` +
		`\+\d[\d ().-]{6,}|\(?\d{3}\)?[ .-]\d{3}[ -]\d{4}|(?:https?://)?www\.[\w./-]+|` +
		`(?:email|phone)-\d+)[ |·•,/]*(?:\pL+: *)?)+$`)
	// recordStart matches the start of a record or of a collector's prefix, up to where a copy may have cut it.
	recordStart = textutil.LazyRegexp(`^(?:[\[(<](?:[ \d]|p|$)|[\d/:T. -]+$|t(?:ime?|i)?$|time=|` +
		`[A-Z][a-z]{2} [ \d]\d? ?(?:\d[\d:]*(?: |$)|$))`)
	// lastSetting matches text that ends with a setting, such as "mtu=0".
	lastSetting = textutil.LazyRegexp(`(?:^|\s)[a-z][\w.]*=\S+$`)
	// closesFields matches the last line of a text record whose last field has several: "]} failed to start".
	closesFields = textutil.LazyRegexp(`^\]\} \w`)

	// toolSyntax matches what sets a tool's line apart from a sentence: a leading label, prompt or failure, or columns.
	toolSyntax = textutil.LazyRegexp(`^\S+: |^\S*[$#%>] ?[\w./]|^\*|\t|[^\s.,?!]  +\S|: .*: |` +
		`^(?i:error|fatal|failed|unable|cannot|could not)\b`)
	// proseMark matches what a person may put before a sentence: a heading's or a list's mark, or a label.
	proseMark = textutil.LazyRegexp(`^\s*(?:(?i:note|edit|update|p\.?s\.?|fyi|question|context): +|[->] +|\d\. +)?`)
	// personalWord matches the words of people, which tools do not use.
	personalWord = textutil.LazyRegexp(`(?i)(?:^| )(?:i|i'[a-z]+|we|we'[a-z]+|my|our|me|us|thanks|thank you|hi|` +
		`regards|cheers|anyone|anybody|ideas?|users|customers?|colleagues?|yesterday|today|morning|afternoon|` +
		`tonight|sometimes|attached|above|everything|nothing|fine|(?:the|these|full) logs?|^logs?|here|seems?|` +
		`confidential|this e-?mail|intended recipient|` +
		`looks|think|happen(?:s|ed)?|night|week|weekend|since|around|appreciated|know|best|` +
		`(?:mon|tues|wednes|thurs|fri|satur|sun)day)[,.!?:]*(?: |$)`)
	// setupDetail matches a line in which a person states what they run.
	setupDetail = textutil.LazyRegexp(`(?i)^(?:\w+ )?(?:version|os|platform|environment): +[\w .()+/-]+$`)
	// farewell matches the line before a signature, which has a name or a company on each line.
	farewell  = textutil.LazyRegexp(`(?i)^(?:\w+ )?(?:thanks|thank you|regards|cheers|best|sincerely)[,.!]?$`)
	signature = textutil.LazyRegexp(`^(?:[\pL\d,.'()&@/|·•-]+(?: [\pL\d,.'()&@/|·•-]+){0,9}|https?://[\w.-]+/?)$`)
	// readyCount matches the READY column in a pod's row, which has as few words as a signature.
	readyCount = textutil.LazyRegexp(` \d+/\d+ `)
	// question matches a question in plain words. Those of tools name an address or an option.
	question = textutil.LazyRegexp(`^\pL[\w ,'’-]+\?`)
	// plainWords matches a whole sentence, or else only words, with a capital or at least four of them.
	plainWords = textutil.LazyRegexp(`^(?:\p{Lu}\p{Ll}* .+ \S+[.!]|` +
		`\p{Lu}[\pL\d ,.;:!?'’"()-]*|\pL[\pL\d,.'’-]*(?: [\pL\d,.:!?'’()-]+){3,})$`)
	// failureWord matches the words with which tools report a failure in a whole sentence.
	failureWord = textutil.LazyRegexp(`(?i)fail|error|fatal|refus|reject|denied|forbid|unauth|time(?:d )?out|unable|` +
		`invalid|expire|unreach|unavail|unknown|unhealthy|\bbad\b|\bnot?\b|n['’]t\b|cannot|closed|reset|broken|` +
		`lost|loss|killed|terminated|abort|fault|crash|stopped|exited|restarting|dead|\bdown\b|offline|inactive|` +
		`pending|missing|\bfull\b|exceed|too many|out of|\bin use\b|\btrying\b|\bwaiting\b|\bfalse\b`)
)

// addUntypedOutput notes a line of plain text that belongs to no record, if it follows a log and no command claims it.
func (a *recordAssembler) addUntypedOutput(p []byte, line int) {
	s := &a.session
	isOfCommand := s.owns(line) && !s.kind.Shows
	isClaimed := s.output != nil && s.output.isTyped && !s.output.hasEnded
	if len(p) == 0 || a.wrapper != wrapNone || a.countLogRecords() == 0 || isOfCommand || isClaimed {
		return
	}

	if s.output == nil || s.output.isTyped {
		a.endOutput()
		s.output = &commandOutput{
			Line: line, records: a.countLogRecords(), mayBeLog: true,
		}
	}

	out := s.output
	out.End = line
	if len(out.Lines) == maxCommandOutput || a.isOfLog(p) || isDistinctOutput(p) || terminalNote().Match(p) {
		return
	}

	text := string(p[:min(len(p), maxCommandBytes)])
	isMarker := marker().MatchString(text) && closingWord().MatchString(text)
	isAside := isMarker || setupDetail().MatchString(text) || contactDetail().MatchString(text)
	if isAside && !failureWord().MatchString(text) {
		return
	}
	if !out.followProse(text, line) && (len(out.Lines) > 0 || !isPlainSentence(text)) {
		out.Lines = append(out.Lines, line)
		out.Line = out.Lines[0]
	}
}

// addContinuedOutput is addUntypedOutput for a line that was appended to the record of st by its form alone. A log
// that has wrapped an earlier record may wrap its last one too.
func (a *recordAssembler) addContinuedOutput(st *stream, p []byte, info *lineInfo) {
	s := &a.session
	if s.firstWrapped == 0 {
		s.firstWrapped = st.line
	}
	if s.firstWrapped != st.line || info.boxed || st.kind == kindDump || st.continuesSettings(p, info.line) {
		return
	}

	if !closesFields().Match(p) {
		a.addUntypedOutput(p, info.line)
	} else if out := s.output; out != nil && !out.isTyped && out.Line > st.line {
		s.output = nil // those lines were the value of a field
	}
}

// continuesSettings reports whether p is the next in a list of settings that the held record has, one on each line.
func (st *stream) continuesSettings(p []byte, line int) bool {
	return st.line+st.lines == line && !slices.Contains(p, ' ') && lastSetting().Match(p) &&
		lastSetting().Match(st.text)
}

// isOfLog reports whether p is a line of the log that is no record: it has a time, or it was cut short.
func (a *recordAssembler) isOfLog(p []byte) bool {
	if p[0] == '{' {
		return p[len(p)-1] != '}'
	}
	if _, n, _, _ := a.classifier.parseTimestamp(p); n > 0 || recordStart().Match(p) {
		return !failureWord().Match(p)
	}

	prefix := strings.TrimRight(unsafeString(p), " |")
	return a.lastStream != nil && strings.HasPrefix(a.lastStream.name, prefix)
}

// isDistinctOutput reports whether p is harmless output that can be recognized without its command.
func isDistinctOutput(p []byte) bool {
	return slices.ContainsFunc(commandKinds(), func(k *commandKind) bool {
		return k.distinct != nil && k.distinct.Match(p)
	})
}

// maxSignatureGap is how far apart two lines of a signature may be, with blank lines or contact details between them.
const maxSignatureGap = 3

// followProse reports whether a person wrote a line: it has their words, or completes their sentence or greeting.
func (out *commandOutput) followProse(text string, line int) bool {
	text = text[len(proseMark().FindString(text)):]
	if text == "" || toolSyntax().MatchString(text) {
		return false
	}

	isSignature := out.isSigning && !failureWord().MatchString(text) && signature().MatchString(text) &&
		!readyCount().MatchString(text)
	endsSentence := out.proseEnd != 0 && !strings.ContainsRune(".:!?", rune(out.proseEnd)) &&
		text[0] >= 'a' && text[0] <= 'z' && plainWords().MatchString("A "+text)
	continuesSignature := isSignature && line <= out.proseLine+maxSignatureGap
	isContinued := continuesSignature || endsSentence && line == out.proseLine+1
	if !isContinued && !personalWord().MatchString(text) && !question().MatchString(text) {
		return false
	}

	out.proseLine = line
	out.isSigning = isSignature || farewell().MatchString(text)
	out.proseEnd = text[len(text)-1]
	return true
}

// isPlainSentence reports whether text is a sentence, a heading or a name that reports no failure.
func isPlainSentence(text string) bool {
	text = text[len(proseMark().FindString(text)):]
	if heading := strings.TrimLeft(text, "# "); heading != "" && heading[0] >= 'A' && heading[0] <= 'Z' {
		text = heading
	}
	return plainWords().MatchString(text) && !toolSyntax().MatchString(text) && !failureWord().MatchString(text)
}
