package format

import "strings"

// IsStackFrame reports whether s is either line of a stack frame as pkg/errors prints it with %+v. Controllers before
// 2.0 print these when they fail to start:
//
//	github.com/openziti/ziti/controller/db.(*Migrations).migrate
//		github.com/openziti/ziti/controller/db/migrations.go:52
func IsStackFrame(s string) bool {
	if position, ok := strings.CutPrefix(s, "\t"); ok {
		return isGoPosition(position)
	}
	return isGoFunction(s)
}

// isGoPosition reports whether s is a Go or assembly file and a line number.
func isGoPosition(s string) bool {
	file, line, _ := strings.Cut(s, ":")
	if !strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, ".s") {
		return false
	}
	return isNumeric(line, "") && !strings.ContainsAny(file, " \t=")
}

// isGoFunction reports whether s is the name of a function with the import path of its package.
func isGoFunction(s string) bool {
	slash := strings.LastIndexByte(s, '/')
	hasImportPath := slash > 0 && s[0] != '/'
	if !hasImportPath && !strings.HasPrefix(s, "main.") && !strings.HasPrefix(s, "runtime.") {
		return false
	}
	name := s[slash+1:] // db.(*Migrations).migrate
	if strings.IndexByte(name, '.') <= 0 || strings.HasSuffix(name, ".") {
		return false
	}
	return !strings.ContainsFunc(s, func(r rune) bool { // prose, a field or a URL
		return r <= ' ' || r == ':' || r == '=' || r == '"' || r == ',' || r == '?'
	})
}
