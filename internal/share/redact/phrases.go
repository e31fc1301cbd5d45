package redact

import (
	"path"
	"strings"
)

// Fragments of phrasePatterns. verbFragment matches a word that follows an unquoted name in a sentence.
// dashedNameFragment captures a name with a dash or underscore, which distinguishes it from an English word.
const (
	verbFragment = `(?:is|was|has|had|does|did|not|no|already|exists?|could|cannot|failed|logged|connected` +
		`|disconnected|created|updated|deleted|removed|added|disabled|enabled|locked|online|offline|authenticated)\b`
	dashedNameFragment  = `([A-Za-z0-9][\w.]*[\-_][\w.\-]*)`
	nameAndVerbFragment = `(?:with name |named |name )?['"\[]?` + dashedNameFragment + `['"\]]? ` + verbFragment
)

// phrasePatterns match names that appear in prose rather than in a field. A pattern is tried only if the lowercase text
// contains its keyword. If unquoted is set, nothing delimits the name, so a match made of common words is kept.
var phrasePatterns = []struct {
	keyword  string
	class    Class
	re       *lazyRegexp
	unquoted bool
}{
	{"home/", User, newLazyRegexp(`(?:/home|/var/home)/([^/\s"':]*[^/\s"':$#>\]])`), false},
	{"users", User, newLazyRegexp(`(?i)(?:/|\\)Users(?:/|\\+)(?:([^/\\"'\n:>]{1,40})[/\\>]|([^/\\\s"':>]+))`), false},
	{"~", User, newLazyRegexp(`(?:^|[\s"'=:(])~([A-Za-z_][\w.\-]*)/`), false},
	{"id=", User, newLazyRegexp(`\b[ug]id=\d+\(([^)\s]+)\)`), false},
	{"sudo", User, newLazyRegexp(`\bsudo: +([\w.\-]+) : `), false},
	{" for ", User, newLazyRegexp(
		`\b(?:publickey|password|keyboard-interactive\S*) for (?:invalid user )?([\w.@\-]+) from `), false},
	{"user", User, newLazyRegexp(`(?i)\b(?:for|by|of) user:? ['"\[]?([A-Za-z0-9][\w.@\-]*)`), false},
	{"user", User, newLazyRegexp(`(?i)\buser \\*['"\[]([^'"\]\n\\]{1,80})\\*['"\]]`), false},
	{"user", User, newLazyRegexp(`(?i)\buser(?:name)? ([A-Za-z0-9][\w.@\-]*) ` + verbFragment), true},
	{"trust domain", Host, newLazyRegexp(`(?i)\btrust domain:? ['"\[]([^'"\]\n/]{1,120})['"\]]`), false},
	{"\\\\", Host, newLazyRegexp(`(?:^|[\s"'=(])(?:\\\\){1,2}([A-Za-z0-9][\w.\-]{2,})\\`), false},
	{"name'", Name, newLazyRegexp(`\bvalue '([^\n]{1,120}?)' for 'name'`), false},
	{"unique index", Name, newLazyRegexp(`\bvalue '([^\n]{1,120}?)' in unique index`), false},
	{"identity ", Identity, newLazyRegexp(`(?i)\bidentity ` + nameAndVerbFragment), true},
	{"service ", Service, newLazyRegexp(`(?i)\bservice ` + nameAndVerbFragment), true},
	{"router ", Router, newLazyRegexp(`(?i)\brouter ` + nameAndVerbFragment), true},
	{"with name", Name, newLazyRegexp(`(?i)\bwith name ['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"identity", Identity, newLazyRegexp(`(?i)\bidentity:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"service", Service, newLazyRegexp(`(?i)\bservice:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"router", Router, newLazyRegexp(`(?i)\brouter:? \\*['"\[]([^'"\]\n\\]{1,120})\\*['"\]]`), false},
	{"authority certificate", Identity, newLazyRegexp(`authority certificate \\*"([^"\\\n]{1,120})\\*"`), false},
	{"service ", Service, newLazyRegexp(`(?i)\b(?:for|to|of|on|from) service ` + dashedNameFragment), true},
	{"identity ", Identity, newLazyRegexp(`(?i)\b(?:for|to|of|on|from) identity ` + dashedNameFragment), true},
	{"router ", Router, newLazyRegexp(`(?i)\b(?:for|to|of|on|from) router ` + dashedNameFragment), true},
	{"host ", Host, newLazyRegexp(`(?i)\bhost ` + dashedNameFragment), true},
	{"address ", Host, newLazyRegexp(`\baddress ([A-Za-z0-9][\w.\-]*): (?:missing|too many)`), false},
	{"@", Email, newLazyRegexp(`(?:^|[\s"'(])([A-Za-z_][\w.\-]*@[A-Za-z0-9][\w\-]*)(?:[:\s"')]|$)`), false},
	{"- ", User, newLazyRegexp(`(?:^|\s)- ([A-Za-z][\w.@\-]*) \[\d\d/[A-Z]`), false},
	{"host", Host, newLazyRegexp(`(?i)\bhost(?:name)? \\*['"\[]([A-Za-z0-9_.\-]{1,120})\\*['"\]]`), false},
}

// syslogHostPattern captures the hostname in a line from syslog or journalctl:
//
//	Nov 22 19:32:09 edge-box ziti[711]: …
//	<30>1 2026-11-22T19:32:09Z edge-box ziti 711 …
var syslogHostPattern = newLazyRegexp(`^(?:<\d{1,3}>(?:1 )?)?` + timeHostAndTag + `(?:\[\d+\])?:? `)

// innerSyslogHostPattern is the counterpart for such a line in a table or a list, where it needs a process ID.
var innerSyslogHostPattern = newLazyRegexp(`(?:\W|\\n)` + timeHostAndTag + `\[\d+\]: `)

const timeHostAndTag = `(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?` +
	`|\d{4}-\d\d-\d\d[T ][\d:.,]+(?:Z|[+-]\d\d:?\d\d)?) ([A-Za-z0-9][\w.\-]*) [\w./\-]+`

// redactNamesInProse replaces the matches of phrasePatterns in s, and the hostname in a syslog prefix.
func (r *Redactor) redactNamesInProse(s string) string {
	low := strings.ToLower(s)
	for i := range phrasePatterns {
		phrase := &phrasePatterns[i]
		if !strings.Contains(low, phrase.keyword) {
			continue
		}
		s = r.replaceMatches(s, phrase.re, func(v string) string {
			switch {
			case r.commonWords[strings.ToLower(v)], proseWords[v], phrase.unquoted && r.onlyCommonWords(v),
				r.isExempt(phrase.class, v), isDigits(v), strings.ContainsAny(v, "=%{}"),
				uuidPattern.get().MatchString(v),
				phrase.class == Host && (hasFileExtension(v) || r.startsWithAlias(v)),
				phrase.class == Email && moduleVersionPattern.get().MatchString(v):
				return v
			case phrase.class == Host:
				return r.redactHost(v)
			case onlyAliases(r, v):
				return v
			}
			return r.replaceValue(phrase.class, v)
		})
	}

	tags := strings.Count(s, "]: ")
	if mayHaveSyslogPrefix(s) {
		s = r.replaceMatches(s, syslogHostPattern, func(v string) string {
			tags--
			return r.redactSyslogHost(v)
		})
	}
	if tags > 0 {
		s = r.replaceMatches(s, innerSyslogHostPattern, r.redactSyslogHost)
	}
	return s
}

// redactSyslogHost redacts the word in the host's position, which may also be a log level or a container's stream.
func (r *Redactor) redactSyslogHost(v string) string {
	if levelNames[strings.ToUpper(v)] || v == "stdout" || v == "stderr" || !looksLikeHost(v) {
		return v
	}
	return r.redactHost(v)
}

// mayHaveSyslogPrefix reports whether s may start with a priority such as <30>, a month or a year.
func mayHaveSyslogPrefix(s string) bool {
	if len(s) <= 20 {
		return false
	}
	return s[0] == '<' || isUpper(s[0]) || isDigit(s[0])
}

// startsWithAlias reports whether v is a dotted name whose first label has already been replaced by an alias.
func (r *Redactor) startsWithAlias(v string) bool {
	first, _, dotted := strings.Cut(v, ".")
	return dotted && r.isAlias(first)
}

// moduleVersionPattern distinguishes a Go module version, such as raft@v1.7.1, from an email address.
var moduleVersionPattern = newLazyRegexp(`@v\d`)

var levelNames = newStringSet(`INFO WARN WARNING ERROR DEBUG TRACE FATAL PANIC`)

var (
	uuidPattern = newLazyRegexp(
		`\b[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}\b`)
	hexHashPattern = newLazyRegexp(
		`\b(?:[0-9a-f]{64}|[0-9a-f]{40}|[0-9a-f]{32}|[0-9A-F]{64}|[0-9A-F]{40}|[0-9A-F]{32})\b` +
			`|\b(?:[0-9a-fA-F]{2}:){15,}[0-9a-fA-F]{2}\b`)
	pathPattern = newLazyRegexp(
		`(?:^|[\s\["'=(:,]|file://|~|\.{1,2})(/(?:[\w.@+\-]+(?:[&;'$!#][\w.@+\-]+)*/)+[\w.@+\-]*)` +
			`|\b([A-Za-z]:\\{1,2}(?:[^\\\s"':]+(?: [^\\\s"':]+){0,3}\\{1,2})+)`)
	cuidPattern    = newLazyRegexp(`\bc[a-z0-9]{24}\b`)
	apiPathPattern = newLazyRegexp(
		`^/(?:edge|fabric|health|version|oidc|zac|sdk|api|ctrl|controller|router|identity|\.well-known)(?:/|$)`)
	goSourceDirPattern = newLazyRegexp(`/(?:src/runtime|go/src|go/pkg/mod)/|^/usr/local/go/`)
)

// redactPodsIDsAndPaths replaces the pod names, IDs, fingerprints and paths in s. A file name at the end of a path is
// kept if it has a known extension and consists of common words.
func (r *Redactor) redactPodsIDsAndPaths(s string) string {
	s = r.redactPods(s)

	if strings.Count(s, "-") >= 4 {
		s = r.replaceMatches(s, uuidPattern, func(v string) string { return r.replaceValue(ID, v) })
	}
	if len(s) >= 25 {
		s = r.replaceMatches(s, cuidPattern, func(v string) string { return r.replaceValue(ID, v) })
	}
	if len(s) >= 32 {
		s = r.replaceMatches(s, hexHashPattern, func(v string) string { return r.replaceValue(Fingerprint, v) })
	}

	if strings.ContainsAny(s, `/\`) {
		r.learnIrregularDirectories(s)
		s = r.replaceMatches(s, pathPattern, func(v string) string {
			dir, file := path.Split(v)
			if !hasFileExtension(file) {
				dir, file = v, ""
			}

			inner := strings.Trim(dir, "/")
			if inner == "" || r.isAlias(inner) || apiPathPattern.get().MatchString(v) ||
				goSourceDirPattern.get().MatchString(v) || r.isOwnMatch(v) {
				return v
			}

			if r.isExempt(Path, strings.TrimRight(dir, `/\`)) {
				return dir + r.redactBaseName(file)
			}
			out := "/" + r.replaceValue(Path, strings.TrimRight(dir, `/\`))
			if file != "" || strings.HasSuffix(v, "/") || strings.HasSuffix(v, `\`) {
				out += "/"
			}
			return out + r.redactBaseName(file)
		})
	}
	return s
}

// redactBaseName redacts a file name, keeping its extension.
func (r *Redactor) redactBaseName(file string) string {
	dot := strings.LastIndexByte(file, '.')
	if dot <= 0 || r.isCommonText(file[:dot]) || r.isAllowed(file[:dot]) {
		return file
	}
	return r.replaceValue(Name, file[:dot]) + file[dot:]
}
