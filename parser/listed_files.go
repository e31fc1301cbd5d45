package parser

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

var (
	// runsElsewhere matches a command line that may reach another host or a container.
	runsElsewhere = textutil.LazyRegexp(`\b(?:ssh|docker|podman|kubectl)\b`)
	// listsLong captures the one path of a command such as "sudo ls -la /etc/ziti".
	listsLong = textutil.LazyRegexp(`^(?:sudo )?ls -[aAhnrt]*l[aAhnrt]* (/\S+) *$`)
	// fileRow captures the name in "-rw------- 1 root root 9412 Jan  5 14:20 id.json".
	fileRow = textutil.LazyRegexp(`^-[-rwxsStT]{9}\S*(?: +\S+){7} (.+)$`)
)

// followFiles notes where the last command line ran, and forgets the listed files that it may have changed.
func (a *recordAssembler) followFiles() {
	s := &a.session
	s.firstHost = cmp.Or(s.firstHost, s.host)
	s.hasLeftFirst = s.hasLeftFirst || s.host != s.firstHost || runsElsewhere().MatchString(s.text)

	isNamed := func(f diagnosis.ListedFile) bool { return strings.Contains(s.text, path.Base(f.Path)) }
	a.source.Files = slices.DeleteFunc(a.source.Files, isNamed)
}

// addListedFile notes p if it is the row of a file, in a session that has stayed on one host.
func (a *recordAssembler) addListedFile(p []byte, line int) {
	command := listsLong().FindStringSubmatch(a.session.text)
	if command == nil || a.session.hasLeftFirst || len(a.source.Files) == maxCommands {
		return
	}

	if row := fileRow().FindSubmatch(p); row != nil {
		file := string(row[1])
		if !path.IsAbs(file) {
			file = path.Join(command[1], file)
		}
		a.source.Files = append(a.source.Files, diagnosis.ListedFile{Path: file, Line: line})
	}
}
