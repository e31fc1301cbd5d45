package format

import "strings"

// IsStackFrame reports whether s is either line of a stack frame as pkg/errors prints it with %+v. Controllers before
// 2.0 print these when they fail to start:
//
//	github.com/openziti/ziti/controller/db.(*Migrations).migrate
//		github.com/openziti/ziti/controller/db/migrations.go:52
func IsStackFrame(s string) bool {
	if len(s) > 1 && s[0] == '\t' {
		file, line, _ := strings.Cut(s[1:], ":")
		return (strings.HasSuffix(file, ".go") || strings.HasSuffix(file, ".s")) && isNumeric(line, "") &&
			!strings.ContainsAny(file, " \t=")
	}
	slash := strings.LastIndexByte(s, '/')
	if s == "" || !strings.HasPrefix(s, "main.") && !strings.HasPrefix(s, "runtime.") && slash < 1 || s[0] == '/' {
		return false
	}
	return strings.IndexByte(s[slash+1:], '.') > 0 && s[len(s)-1] != '.' && !strings.ContainsFunc(s, func(r rune) bool {
		return r <= ' ' || r == ':' || r == '=' || r == '"' || r == ',' || r == '?'
	})
}
