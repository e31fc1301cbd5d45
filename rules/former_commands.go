package rules

import (
	"regexp"
	"strconv"
	"strings"

	"zlog/internal/base/fastre"
)

// Users' rule files may have been written without actions. Their commands still adapt to the installation. A pattern
// can mistake what a command is for, so TestPack_CallsActionsByName keeps the built-in rules from relying on one.

// A Rewrite replaces one simple command in one type of installation.
type Rewrite struct {
	Match     string `yaml:"match,call"` // a pattern for the whole command
	Replace   string `yaml:"replace,is"` // may use ${group} and {name}; ":" or nothing omits the command
	Versions  string `yaml:"versions"`   // the OpenZiti versions that it applies to
	Clustered bool   `yaml:"clustered"`  // it applies only to a controller that runs Raft
}

// rewritten returns the result of the first rewrite that matches a simple command, and whether there is one.
func (i DetectedInstallation) rewritten(command, version string) (replacement string, found bool) {
	for _, r := range i.typ.Rewrites {
		re := fastre.Cached(anchorPattern(r.Match)).Regexp()
		at := re.FindStringSubmatchIndex(command)
		fitsInstallation := !r.Clustered || i.Clustered
		if at != nil && fitsInstallation && fitsKnownVersion(r.Versions, version) {
			replacement = string(re.ExpandString(nil, r.Replace, command, at))
			if replacement == ":" {
				return "", true
			}
			return replacement, true
		}
	}
	return "", false
}

// optionalWords are the parts of an action's command that a rule may leave out.
var optionalWords = strings.NewReplacer(
	"sudo ", "(?:sudo )?", " --no-pager", "(?: --no-pager)?", " -w 5", "(?: -w 5)?",
	" --app-type controller", "(?: --app-type controller)?")

// spelledOutCall returns the call that a simple command amounts to if it is the command of an action, or nil.
func (s *Set) spelledOutCall(command string) *actionCall {
	for i := range s.actions {
		a := &s.actions[i]
		program, _, _ := strings.Cut(strings.TrimPrefix(a.Command, "sudo "), " ")
		isIdentifiedByCommand := program != "" && a.Write == "" && !a.ByName
		if !isIdentifiedByCommand || !strings.Contains(command, program) {
			continue
		}

		if call := a.matchCommand(command); call != nil {
			return call
		}
	}
	return nil
}

// matchCommand returns the call of the action that has a command, or nil.
func (a *Action) matchCommand(command string) *actionCall {
	pattern := regexp.QuoteMeta(a.Command)
	for n, arg := range a.Args {
		group := "(?P<" + strconv.Itoa(n) + ">" + argumentPattern(arg) + ")"
		pattern = strings.ReplaceAll(pattern, `\{`+strings.TrimPrefix(arg, "...")+`\}`, group)
	}

	re := fastre.Cached(anchorPattern(optionalWords.Replace(pattern) + `( > \S+)?`)).Regexp()
	m := re.FindStringSubmatch(command)
	if m == nil {
		return nil
	}

	call := &actionCall{name: a.Name, action: a, redirect: m[len(m)-1]}
	for n := range a.Args {
		group := re.SubexpIndex(strconv.Itoa(n))
		if group < 0 { // the command does not show this argument
			return nil
		}
		call.args = append(call.args, m[group])
	}
	return call
}

// argumentPattern returns a pattern for the values of an argument. Units and files other than OpenZiti's do not count.
func argumentPattern(arg string) string {
	switch {
	case arg == "unit":
		return `ziti-(?:controller|router|edge-tunnel)`
	case arg == "config-file":
		return `"\$.(?:MY_)?CONFIG[^"]*"|/etc/ziti/\S+\.yaml`
	case strings.HasPrefix(arg, "..."):
		return `(?:[^r>]|r[^u])[^>]*?` // ziti-edge-tunnel run starts the process itself
	}
	return `[^\s'"]+|'[^']*'|"[^"]*"`
}
