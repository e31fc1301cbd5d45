package format

import "strings"

// IsFrame recognises the two lines of a frame as pkg/errors prints it with %+v, which controllers before 2.0 do when a start fails:
//
//	github.com/openziti/ziti/controller/db.(*Migrations).migrate
//		github.com/openziti/ziti/controller/db/migrations.go:52
func IsFrame(s string) bool {
	if len(s) > 1 && s[0] == '\t' {
		file, line, _ := strings.Cut(s[1:], ":")
		return (strings.HasSuffix(file, ".go") || strings.HasSuffix(file, ".s")) && numbers(line, "") && !strings.ContainsAny(file, " \t=")
	}
	slash := strings.LastIndexByte(s, '/')
	if s == "" || !strings.HasPrefix(s, "main.") && !strings.HasPrefix(s, "runtime.") && slash < 1 || s[0] == '/' {
		return false
	}
	return strings.IndexByte(s[slash+1:], '.') > 0 && s[len(s)-1] != '.' && !strings.ContainsFunc(s, func(r rune) bool {
		return r <= ' ' || r == ':' || r == '=' || r == '"' || r == ',' || r == '?'
	})
}
