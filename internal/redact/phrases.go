package redact

import (
	"path"
	"strings"
)

// Fragments of phrasePatterns. verbFragment matches a word that follows an unquoted name in a sentence.
// dashedNameFragment captures a name with a dash or underscore, which distinguishes it from an English word.
const (
	did    = `(?:is|was|has|had|does|did|not|no|already|exists?|could|cannot|failed|logged|connected|disconnected|created|updated|deleted|removed|added|disabled|enabled|locked|online|offline|authenticated)\b`
	named1 = `(?:with name |named |name )?`
	dashed = `([A-Za-z0-9][\w.]*[\-_][\w.\-]*)`
)

// phrasePatterns match names that appear in prose rather than in a field. A pattern is tried only if the lowercase text
// contains its keyword. If unquoted is set, nothing delimits the name, so a match made of common words is kept.
var phrases = []struct {
	hint  string
	class Class
	re    *pattern
	bare  bool
}{
	{"home/", User, later(`(?:/home|/var/home)/([^/\s"':]+)`), false},
	{"users", User, later(`(?i)(?:/|\\)Users(?:/|\\+)(?:([^/\\"'\n:]{1,40})[/\\]|([^/\\\s"':]+))`), false},
	{"~", User, later(`(?:^|[\s"'=:(])~([A-Za-z_][\w.\-]*)/`), false},
	{"id=", User, later(`\b[ug]id=\d+\(([^)\s]+)\)`), false},
	{"sudo", User, later(`\bsudo: +([\w.\-]+) : `), false},
	{" for ", User, later(`\b(?:publickey|password|keyboard-interactive\S*) for (?:invalid user )?([\w.@\-]+) from `), false},
	{"user", User, later(`(?i)\b(?:for|by|of) user:? ['"\[]?([A-Za-z0-9][\w.@\-]*)`), false},
	{"user", User, later(`(?i)\buser \\*['"\[]([^'"\]\n\\]{1,80})\\*['"\]]`), false},
	{"user", User, later(`(?i)\buser(?:name)? ([A-Za-z0-9][\w.@\-]*) ` + did), true},
	{"trust domain", Host, later(`(?i)\btrust domain:? ['"\[]([^'"\]\n/]{1,120})['"\]]`), false},
	{"\\\\", Host, later(`(?:^|[\s"'=(])(?:\\\\){1,2}([A-Za-z0-9][\w.\-]{2,})\\`), false},
	{"name'", Name, later(`\bvalue '([^\n]{1,120}?)' for 'name'`), false},
	{"unique index", Name, later(`\bvalue '([^\n]{1,120}?)' in unique index`), false},
	{"identity ", Identity, later(`(?i)\bidentity ` + named1 + `['"\[]?` + dashed + `['"\]]? ` + did), true},
	{"service ", Service, later(`(?i)\bservice ` + named1 + `['"\[]?` + dashed + `['"\]]? ` + did), true},
	{"router ", Router, later(`(?i)\brouter ` + named1 + `['"\[]?` + dashed + `['"\]]? ` + did), true},
	{"with name", Name, later(`(?i)\bwith name ['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"identity", Identity, later(`(?i)\bidentity:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"service", Service, later(`(?i)\bservice:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"router", Router, later(`(?i)\brouter:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"authority certificate", Identity, later(`authority certificate \\*"([^"\\\n]{1,120})\\*"`), false},
	{"service ", Service, later(`(?i)\b(?:for|to|of|on|from) service ` + dashed), true},
	{"identity ", Identity, later(`(?i)\b(?:for|to|of|on|from) identity ` + dashed), true},
	{"router ", Router, later(`(?i)\b(?:for|to|of|on|from) router ` + dashed), true},
	{"host ", Host, later(`(?i)\bhost ` + dashed), true},
	{"address ", Host, later(`\baddress ([A-Za-z0-9][\w.\-]*): (?:missing|too many)`), false},
	{"@", Email, later(`(?:^|[\s"'(])([A-Za-z_][\w.\-]*@[A-Za-z0-9][\w\-]*)(?:[:\s"')]|$)`), false},
	{"- ", User, later(`(?:^|\s)- ([A-Za-z][\w.@\-]*) \[\d\d/[A-Z]`), false},
	{"host", Host, later(`(?i)\bhost(?:name)? \\*['"\[]([A-Za-z0-9_.\-]{1,120})\\*['"\]]`), false},
}

// syslogHostPattern captures the hostname in a line from syslog or journalctl:
//
//	Nov 22 19:32:09 edge-box ziti[711]: …
//	<30>1 2026-11-22T19:32:09Z edge-box ziti 711 …
var syslogHost = later(`^(?:<\d{1,3}>(?:1 )?)?(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\d\d-\d\d[T ][\d:.,]+(?:Z|[+-]\d\d:?\d\d)?) ([A-Za-z0-9][\w.\-]*) [\w./\-]+(?:\[\d+\])?:? `)

func (r *Redactor) phrases(s string) string {
	low := strings.ToLower(s)
	for i := range phrases {
		p := &phrases[i]
		if !strings.Contains(low, p.hint) {
			continue
		}
		s = r.replace(s, p.re, func(v string) string {
			if r.common[strings.ToLower(v)] || p.bare && r.commonOnly(v) || r.stays(p.class, v) || digits(v) || strings.ContainsAny(v, "=%{}") || uuid.get().MatchString(v) || proseWords[v] {
				return v
			}
			switch {
			case p.class == Host && (sourceFile(v) || r.tokenFirst(v)) || p.class == Email && moduleVersion.get().MatchString(v):
				return v
			case p.class == Host:
				return r.host(v)
			}
			if tokensOnly(r, v) {
				return v
			}
			return r.put(p.class, v)
		})
	}
	if len(s) > 20 && (s[0] == '<' || s[0] >= 'A' && s[0] <= 'Z' || s[0] >= '0' && s[0] <= '9') {
		s = r.replace(s, syslogHost, func(v string) string {
			// a log level or a container's stream
			if levelWord[strings.ToUpper(v)] || v == "stdout" || v == "stderr" || !hostShape(v) {
				return v
			}
			return r.host(v)
		})
	}
	return s
}

// startsWithAlias reports whether v is a dotted name whose first label has already been replaced by an alias.
func (r *Redactor) tokenFirst(v string) bool {
	first, _, dotted := strings.Cut(v, ".")
	return dotted && r.isToken(first)
}

// moduleVersionPattern distinguishes a Go module version, such as raft@v1.7.1, from an email address.
var moduleVersion = later(`@v\d`)

var levelWord = map[string]bool{"INFO": true, "WARN": true, "WARNING": true, "ERROR": true, "DEBUG": true, "TRACE": true, "FATAL": true, "PANIC": true}

var (
	uuid        = later(`\b[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}\b`)
	hexHash     = later(`\b(?:[0-9a-f]{64}|[0-9a-f]{40}|[0-9a-f]{32}|[0-9A-F]{64}|[0-9A-F]{40}|[0-9A-F]{32})\b|\b(?:[0-9a-fA-F]{2}:){15,}[0-9a-fA-F]{2}\b`)
	paths       = later(`(?:^|[\s\["'=(:,]|file://|~|\.{1,2})(/(?:[\w.@+\-]+/)+[\w.@+\-]*)|\b([A-Za-z]:\\{1,2}(?:[^\\\s"':]+(?: [^\\\s"':]+){0,3}\\{1,2})+)`)
	cuid        = later(`\bc[a-z0-9]{24}\b`)
	webPath     = later(`^/(?:edge|fabric|health|version|oidc|zac|sdk|api|ctrl|controller|router|identity|\.well-known)(?:/|$)`)
	goSourceDir = later(`/(?:src/runtime|go/src|go/pkg/mod)/|^/usr/local/go/`)
)

// redactStrict replaces the pod names, IDs, fingerprints and paths in s. A file name at the end of a path is kept if it
// has a known extension and consists of common words.
func (r *Redactor) strict(s string) string {
	s = r.podsIn(s)
	if strings.Count(s, "-") >= 4 {
		s = r.replace(s, uuid, func(v string) string { return r.put(ID, v) })
	}
	if len(s) >= 25 {
		s = r.replace(s, cuid, func(v string) string { return r.put(ID, v) })
	}
	if len(s) >= 32 {
		s = r.replace(s, hexHash, func(v string) string { return r.put(Fingerprint, v) })
	}
	if strings.ContainsAny(s, `/\`) {
		s = r.replace(s, paths, func(v string) string {
			dir, file := path.Split(v)
			if !sourceFile(file) {
				dir, file = v, ""
			}
			if inner := strings.Trim(dir, "/"); inner == "" || r.isToken(inner) || webPath.get().MatchString(v) || goSourceDir.get().MatchString(v) {
				return v
			}
			out := "/" + r.put(Path, strings.TrimRight(dir, `/\`))
			if file != "" || strings.HasSuffix(v, "/") || strings.HasSuffix(v, `\`) {
				out += "/"
			}
			return out + r.fileName(file)
		})
	}
	return s
}

// redactBaseName redacts a file name, keeping its extension.
func (r *Redactor) fileName(file string) string {
	dot := strings.LastIndexByte(file, '.')
	if dot <= 0 || r.knowsAll(file[:dot]) || r.keeps(file[:dot]) {
		return file
	}
	return r.put(Name, file[:dot]) + file[dot:]
}
