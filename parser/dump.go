package parser

import (
	"bytes"
	"strconv"
	"strings"

	"zlog/internal/data/event"
	"zlog/parser/format"
)

// Limits on what is kept of a crash dump. A controller's SIGQUIT dump has about 1,200 lines and 90 KB.
const (
	maxStackBytes  = 16 << 10
	maxStackFrames = 30
)

// isDumpLine reports whether p starts a Go crash dump, can only occur in one, or is a frame of a C backtrace.
func isDumpLine(p []byte) bool {
	switch p[0] {
	case 'p':
		return bytes.HasPrefix(p, []byte("panic: "))
	case 'f':
		return bytes.HasPrefix(p, []byte("fatal error: "))
	case 'u':
		return bytes.HasPrefix(p, []byte("unexpected fault address "))
	case 'r':
		return bytes.HasPrefix(p, []byte("runtime: "))
	case 'e':
		return bytes.HasPrefix(p, []byte("exit status ")) && len(p) > 12 && len(p) < 16 && isDigit(p[12])
	case '[':
		return bytes.HasPrefix(p, []byte("[signal SIG"))
	case 'g':
		return isGoroutineHeader(p)
	case '#':
		return isCFrame(p)
	case 'S':
		colon := bytes.IndexByte(p[:min(len(p), 12)], ':')
		return colon > 3 && bytes.HasPrefix(p, []byte("SIG")) && len(p) < 80 &&
			bytes.Equal(p[:colon], bytes.ToUpper(p[:colon])) && format.IsIdentifierLike(string(p[:colon]))
	}
	return false
}

// isGoroutineHeader reports whether p is a line like "goroutine 1 [running]:" or "goroutine 33 gp=0x2c0e8dfe83c0 m=0
// mp=0x5efb3a0 [syscall]:".
func isGoroutineHeader(p []byte) bool {
	const head = "goroutine "
	if !bytes.HasPrefix(p, []byte(head)) || !bytes.HasSuffix(bytes.TrimRight(p, " \r"), []byte(":")) {
		return false
	}
	rest := p[len(head):]
	n := 0
	for n < len(rest) && isDigit(rest[n]) {
		n++
	}
	return n > 0 && bytes.IndexByte(rest, '[') > n
}

// isCFrame reports whether p is a frame of a C backtrace:
//
//	#1  0x000055d0c3c1a2b4 in ziti_close_channel (ch=0x55d0c5) at library/channel.c:310
//	#0  on_tls_close (c=0x0) at src/tls_link.c:88
//	#2  0x000055d0c3c1a2b4 ziti_close_channel (ziti-edge-tunnel + 0x1a2b4)
func isCFrame(p []byte) bool {
	number, rest, _ := bytes.Cut(p[1:], []byte(" "))
	if len(number) == 0 || len(number) > 3 || !isDigit(number[0]) || !isDigit(number[len(number)-1]) {
		return false
	}
	rest = bytes.TrimLeft(rest, " ")
	return bytes.HasPrefix(rest, []byte("0x")) ||
		bytes.Contains(rest, []byte(") at ")) && bytes.Contains(rest, []byte(".c:"))
}

// cStackFunctions returns the function names in a C backtrace, one per line.
func cStackFunctions(text string) string {
	var names []string
	for line := range strings.Lines(text) {
		if len(names) == maxStackFrames {
			break
		}
		repeatsTopFrame := len(names) > 0 && strings.HasPrefix(line, "#0 ")
		if line[0] != '#' || repeatsTopFrame {
			continue
		}
		before, _, _ := strings.Cut(line, " (")
		if words := strings.Fields(before); len(words) > 1 {
			names = append(names, words[len(words)-1])
		}
	}
	return strings.Join(names, "\n")
}

// isDumpStackLine reports whether p is one of the lines within a dump's stack traces that isDumpLine does not cover:
//
//	main.run(0x15f006b64000)
//	\tmain.go:380 +0xf58
//	created by main.start in goroutine 1
//	rax    0x0
func isDumpStackLine(p []byte) bool {
	isIndented := isSpaceOrTab(p[0])
	if isIndented || isFunctionCall(p) || isCutCall(p) || isFramePosition(p) {
		return true
	}
	for _, head := range stackLinePrefixes {
		if bytes.HasPrefix(p, head) {
			return true
		}
	}
	register, value, _ := bytes.Cut(p, []byte(" "))
	return len(register) < 8 && bytes.HasPrefix(bytes.TrimLeft(value, " "), []byte("0x"))
}

// isFunctionCall reports whether p is a name without spaces followed by arguments in parentheses.
func isFunctionCall(p []byte) bool {
	open := bytes.IndexByte(p, '(')
	return open > 0 && p[len(p)-1] == ')' && bytes.IndexByte(p[:open], ' ') < 0
}

// isCutCall reports whether p is what `ziti ops log-format` leaves of a call: its arguments from the first brace on.
func isCutCall(p []byte) bool {
	first := bytes.TrimLeft(p, "{")
	isArgument := bytes.HasPrefix(first, []byte("0x")) || bytes.HasPrefix(first, []byte("_")) ||
		bytes.HasPrefix(first, []byte("..."))
	return len(first) < len(p) && isArgument && p[len(p)-1] == ')'
}

// isFramePosition reports whether p is the file and line of a frame without its tab, which web pages remove.
func isFramePosition(p []byte) bool {
	position, offset, _ := bytes.Cut(p, []byte(" "))
	return bytes.Contains(position, []byte(".go:")) && (len(offset) == 0 || bytes.HasPrefix(offset, []byte("+0x")))
}

var stackLinePrefixes = [][]byte{
	[]byte("created by "),
	[]byte("..."),
	[]byte("runtime stack:"),
	[]byte("signal arrived"),
	[]byte("instruction bytes"),
	[]byte("PC="),
}

// startsNewDump reports whether the dump line p starts a new crash rather than continuing the current one. stacks tells
// whether the current dump has reached its stack traces. They come last in a dump, so a panic or fatal error message
// that follows them belongs to the next crash.
func startsNewDump(p []byte, stacks bool) bool {
	return stacks && !isGoroutineHeader(p) && p[0] != '[' && p[0] != 'e' && p[0] != '#'
}

// parseDump fills in the event for a crash dump: the panic level, the reason, and the first goroutine's functions.
func parseDump(ev *event.Event) {
	head, _, _ := strings.Cut(ev.Text, "\n")
	ev.Level, ev.Msg = event.LevelPanic, strings.TrimRight(head, "\r")
	if strings.HasPrefix(head, "runtime: ") { // a runtime diagnostic that precedes the fatal error
		if i := strings.Index(ev.Text, "\nfatal error: "); i >= 0 {
			ev.Msg, _, _ = strings.Cut(ev.Text[i+1:], "\n")
		}
	}
	if f := stackFunctions(ev.Text); f != "" {
		ev.Add("frames", f)
	}
	if size := pileUpLine().FindStringSubmatch(ev.Text[max(0, len(ev.Text)-64):]); size != nil {
		ev.Add(pileUpField, size[1])
	}
	if minutes := lockWaitMinutes([]byte(ev.Text[:min(len(ev.Text), maxCountedBytes)])); minutes > 0 {
		ev.Add(lockWaitField, strconv.Itoa(minutes))
	}
	ev.Add("stack", ev.Text[:min(len(ev.Text), maxStackBytes)])
	ev.Msg = strings.ToValidUTF8(ev.Msg, "\uFFFD")
}

// unnamedFrame stands for a function outside the runtime whose name was cut off.
const unnamedFrame = "?"

// stackFunctions returns the function names in the first stack trace of a dump, one per line, without their arguments:
//
//	goroutine 1 [running]:
//	github.com/openziti/ziti/controller.(*Controller).Run(0x15f006b64000)
//	\tgithub.com/openziti/ziti/controller/controller.go:380 +0xf58
func stackFunctions(text string) string {
	if text[0] == '#' {
		return cStackFunctions(text)
	}
	var names []string
	inside, isCut := false, false
	for line := range strings.SplitSeq(text, "\n") {
		line = strings.TrimRight(line, "\r")
		if isCut && !strings.Contains(line, "runtime/") && len(names) < maxStackFrames {
			names = append(names, unnamedFrame)
		}
		isCut = inside && isCutCall([]byte(line))

		switch {
		case !inside:
			inside = isGoroutineHeader([]byte(line))
		case line == "" || isGoroutineHeader([]byte(line)) || len(names) == maxStackFrames:
			return strings.Join(names, "\n")
		case line[0] == '\t' || line[0] == ' ' || strings.HasPrefix(line, "created by "):
		default:
			if name, _, ok := strings.CutLast(line, "("); ok && name != "" {
				names = append(names, name)
			}
		}
	}
	return strings.Join(names, "\n")
}
