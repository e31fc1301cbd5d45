package redact

import "strings"

// A source location names a function or a line of a program, and so identifies no one. But a user's name or a password
// can have its form, as in marta.lind(uid=1001), so it stays only in a stack trace, its own field or a line's header.

// locationForm says what a text looks like that may be a source location.
type locationForm uint8

const (
	noLocation locationForm = iota
	dottedName              // http.ListenAndServe, which could as well be a name
	function                // with a receiver or a well-known import path: raft.(*Raft).run
	position                // /src/controller/raft/fsm.go:201
)

// scanLocation returns the length and the form of the location at the start of s, without any arguments.
func scanLocation(s string) (n int, form locationForm) {
	hasReceiver := false
	for n < len(s) {
		if pathBytes[s[n]] {
			n++
		} else if end := receiverEnd(s, n); end > n {
			n = end
			hasReceiver = true
		} else if strings.HasPrefix(s[n:], typeParameters) {
			n += len(typeParameters)
		} else {
			break
		}
	}

	name := s[:n]
	switch {
	case byteAt(s, n) == ':' && isDigit(byteAt(s, n+1)) && hasAnySuffix(name, ".go", ".s"):
		return digitsEnd(s, n+1), position
	case strings.IndexByte(name[strings.LastIndexByte(name, '/')+1:], '.') <= 0:
		return n, noLocation
	case hasReceiver, strings.HasPrefix(name, "github.com/"):
		return n, function
	}
	return n, dottedName
}

// typeParameters is how Go prints those of a generic function or type.
const typeParameters = "[...]"

// pathBytes marks the bytes of an import path, a file's path or a Java class.
var pathBytes = func() (marks [256]bool) {
	for c := range marks {
		marks[c] = isHostByte(byte(c)) || strings.ContainsRune("/@+$", rune(c))
	}
	return marks
}()

// receiverEnd returns the end of the pointer receiver at s[i], as in raft.(*Raft).run, or i if there is none.
func receiverEnd(s string, i int) int {
	if s[i] != '(' || byteAt(s, i-1) != '.' || byteAt(s, i+1) != '*' {
		return i
	}
	end := i + len("(*")
	for isWordByte(byteAt(s, end)) {
		end++
	}
	if strings.HasPrefix(s[end:], typeParameters) {
		end += len(typeParameters)
	}
	if !strings.HasPrefix(s[end:], ").") {
		return i
	}
	return end + 1
}

// isSourceLocation reports whether v, the whole value of a record's field for it, is a source location.
func isSourceLocation(v string) bool {
	n, form := scanLocation(v)
	return n == len(v) && form >= function
}

// isPublicLocation reports whether s[from:to], which has the given form, is where a program writes a source location.
func isPublicLocation(s string, from, to int, form locationForm) bool {
	const maxContext = 48
	before, after := s[max(0, from-maxContext):from], s[to:min(len(s), to+maxContext)]
	switch form {
	case noLocation:
		return false
	case dottedName:
		return isCallFrame(before, after) || isCreatorFrame(before, s[from:to], after)
	}

	return isCallFrame(before, after) || strings.HasPrefix(after, " +0x") || strings.HasSuffix(before, "created by ") ||
		startsLine(before) && endsLine(after) || followsLocationKey(before) || followsHeader(before)
}

// isCallFrame reports whether the function between two texts is called in a stack trace:
//
//	net/http.HandlerFunc.ServeHTTP(0xc0001b2000, {0x2a1c, 0x1})
//	main.main()
//	created by time.goFunc in goroutine 1
//		at java.net.Socket.connect(Socket.java:751)
func isCallFrame(before, after string) bool {
	switch {
	case strings.HasPrefix(after, " in goroutine "):
		return strings.HasSuffix(before, "created by ")
	case !strings.HasPrefix(after, "("):
		return false
	case strings.HasPrefix(strings.TrimLeft(after[1:], "{}_, "), "0x"), strings.HasPrefix(after, "(...)"):
		return true
	case strings.HasPrefix(after, "()"):
		return startsLine(before) && endsLine(after[len("()"):])
	}
	indent, isFrame := strings.CutSuffix(before, "at ")
	return isFrame && hasAnySuffix(indent, "  ", "\t", `\t`, "#011")
}

// creatorPattern matches the start of a function that no account is named like: one in a basic package of Go's, or an
// exported function or a closure after an import path.
var creatorPattern = newLazyRegexp(`^(?:(?:context|main|net|os|runtime|sync|time)\.|` +
	`[a-z][\w./-]*/[a-z][\w.-]*\.(?:[A-Z]|func\d))`)

// isCreatorFrame reports whether name is a goroutine's creator, on a line that does not give the parent goroutine:
//
//	created by runtime.gcenable
func isCreatorFrame(before, name, after string) bool {
	start, isCreator := strings.CutSuffix(before, "created by ")
	return isCreator && startsLine(start) && endsLine(after) && creatorPattern.get().MatchString(name)
}

// startsLine reports whether a text ends where a program's line starts, perhaps after a collector's prefix.
func startsLine(before string) bool {
	if before == "" || hasAnySuffix(before, "\n", "\t", `\n`, `\t`, "#011", "#012", `"`, "  ") {
		return true
	}
	return hasAnySuffix(before, "]: ", "] ", "| ", "Z ", " F ") // syslog, kubectl, Compose, a time, CRI
}

// endsLine reports whether a text starts where a program's line ends, perhaps inside a collector's string.
func endsLine(after string) bool {
	after = strings.TrimLeft(after, " \r")
	return after == "" || after[0] == '\n' || after[0] == '"' || after[0] == '\\' || strings.HasPrefix(after, "#012") ||
		strings.HasPrefix(after, "│") // the border of zrok's terminal UI
}

var locationKeys = newStringSet(`file func function caller`)

// followsLocationKey reports whether a text ends in the key of a source location, at any level of quoting.
func followsLocationKey(before string) bool {
	key := strings.TrimRight(before, `"'\:=[ `)
	return strings.ContainsAny(before[len(key):], ":=") && locationKeys[key[strings.LastIndexFunc(key, isNotLetter)+1:]]
}

// followsHeader reports whether a text ends in the level of a record, or in a time as Go's log package writes it.
func followsHeader(before string) bool {
	header := strings.TrimRight(before, " \t")
	last := header[strings.LastIndexAny(header, " \t")+1:]
	return len(header) < len(before) && (levelNames[strings.Trim(last, "[]")] || startsWithShape(last, "00:00:00"))
}
