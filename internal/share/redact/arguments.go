package redact

import (
	"strings"

	"zlog/parser"
)

// In a terminal session, nothing marks a name or a password, so an argument is private unless it is known to be safe.

var (
	// wrapperPattern matches the prefixes of the journal, Compose, kubectl and a container runtime or CI job:
	//
	//	Mar 03 10:00:00 box bash[7]:     init-1  |     [pod/init-0/init]     2026-03-03T10:00:00Z stdout F
	wrapperPattern = newLazyRegexp(`^(?:(?:\pL{3} [ \d]\d [\d:.]{8,}|\d{4}-\d\d-\d\d[T ]\d\S+) ` +
		`(?:\w\S* [\w./\-]+(?:\[\d+\])?: |std(?:out|err) F )?|\w[\w.\-]* +\|(?: |$)|\[pod/\S+\] )+`)
	// otherPromptPattern matches what shows a command although the parser ignores it: a shell's trace, a bare root
	// prompt before a usual tool, the prompts of cmd.exe and of containers, and one whose user@host is now an alias.
	otherPromptPattern = newLazyRegexp(`^(\++ |[A-Z]:\\[^>]*> ?|(?:ba)?sh-[\d.]+[$#] |[/~]\S* ?[$#] ` +
		`|(?:\(\S+\) )?\[?[a-z]+-\d+(?:[: ]\S*)? ?[$#%] +)[a-zA-Z./]` +
		`|^([#%] )?(?:sudo [a-z-]|(?:docker|podman) (?:run|exec|compose|login) |(?:curl|ssh) -)`)
	// flagPattern matches a flag that has no value attached.
	flagPattern = newLazyRegexp(`^(?:--[a-z][a-z-]*|-[A-Za-z]{1,5})$`)
	// numberedWordPattern matches an argument such as Winter2026!, which the dictionary would let pass.
	numberedWordPattern = newLazyRegexp(`[ ='"]([A-Za-z]{4,}[!@#$%*]?\d{2,}[!@#$%*]*)(?:[ '"]|$)`)
)

// toolWords holds the words of usual commands, which the dictionary may lack.
var toolWords = newStringSet(`sudo systemctl journalctl daemon-reload kubectl helm docker podman compose openssl curl
	wget ssh scp nc dig nslookup resolvectl getent ping ss netstat lsof iptables nft ufw tcpdump apt apt-get dnf yum rpm
	dpkg brew cat less tail grep egrep awk sed jq yq xargs tee wc uniq ls cd cp mv rm mkdir chmod chown df du ps aux tar
	echo printf export bash sh nsenter uname timedatectl getenforce exec rollout svc pvc ns deploy sts configmap pods
	wide jsonpath repo uninstall openziti zrok zrok2 s_client x509 pkcs12 base64 sha256sum -showcerts -servername
	-CAfile -enddate -alpn`)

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

// redactCommandLine replaces the arguments of the command in line, if it has one. It keeps flags, the names of
// variables, numbers, common words and the words of usual tools.
func (r *Redactor) redactCommandLine(line string) string {
	at := commandStart(line)
	if at < 0 {
		return line
	}

	command := r.replaceMatches(line[at:], numberedWordPattern, func(word string) string {
		if toolWords[word] {
			return word
		}
		return r.replaceValue(Word, word)
	})

	sp := splicer{src: command}
	for from, to := range r.unknownWords(command) {
		word := command[from:to]
		isVariable := strings.ToUpper(word) == word && (word[0] == '$' || strings.HasPrefix(command[to:], "="))
		isID := isGeneratedID(word) && classFromPrecedingWords(command[:from], holdsPrivate) == ID
		if !isVariable && !isID && !toolWords[word] && !flagPattern.get().MatchString(word) {
			sp.replace(from, to, r.replaceValue(wordClass(word), word))
		}
	}
	return line[:at] + sp.finish()
}
