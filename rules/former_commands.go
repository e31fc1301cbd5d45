package rules

import (
	"regexp"
	"strings"

	"zlog/internal/base/fastre"
)

// Users' rule files may have been written without actions. Their commands still adapt to the installation.

// A Rewrite replaces one simple command in one type of installation.
type Rewrite struct {
	Match     string `yaml:"match,call"` // a pattern for the whole command
	Replace   string `yaml:"replace,is"` // may use ${group} and {name}; ":" or nothing omits the command
	Versions  string `yaml:"versions"`   // the OpenZiti versions that it applies to
	Clustered bool   `yaml:"clustered"`  // it applies only to a controller that runs Raft
}

// rewritten returns the result of the first rewrite that matches a simple command, or nil.
func (i DetectedInstallation) rewritten(command, version string) *ActionForm {
	for _, r := range i.typ.Rewrites {
		re := fastre.Cached(anchorPattern(r.Match)).Regexp()
		at := re.FindStringSubmatchIndex(command)
		fitsInstallation := !r.Clustered || i.Clustered
		if at != nil && fitsInstallation && fitsKnownVersion(r.Versions, version) {
			replacement := string(re.ExpandString(nil, r.Replace, command, at))
			return &ActionForm{Command: replacement, Omit: replacement == "" || replacement == ":"}
		}
	}
	return nil
}

// optionalWords are the parts of an action's command that a rule may leave out.
var optionalWords = strings.NewReplacer(
	"sudo ", "(?:sudo )?", " --no-pager", "(?: --no-pager)?", " -w 5", "(?: -w 5)?",
	" --app-type controller", "(?: --app-type controller)?")

// spelledOutCall returns the call that a simple command amounts to if it is the command of an action, or nil. Units
// other than OpenZiti's do not count.
func (s *Set) spelledOutCall(command string) *actionCall {
	for i := range s.actions {
		a := &s.actions[i]
		program, _, _ := strings.Cut(strings.TrimPrefix(a.Command, "sudo "), " ")
		if !strings.Contains(command, program) {
			continue
		}
		pattern := regexp.QuoteMeta(a.Command)
		for _, arg := range a.Args {
			name, rest := strings.CutPrefix(arg, "...")
			word := `([^\s'"]+|'[^']*'|"[^"]*")`
			if name == "unit" {
				word = `(ziti-(?:controller|router|edge-tunnel))`
			} else if rest {
				word = `((?:[^r>]|r[^u])[^>]*?)` // ziti-edge-tunnel run starts the process itself
			}
			pattern = strings.ReplaceAll(pattern, `\{`+name+`\}`, word)
		}
		re := fastre.Cached(anchorPattern(optionalWords.Replace(pattern) + `( > \S+)?`)).Regexp()
		m := re.FindStringSubmatch(command)
		if len(m) > len(a.Args) {
			return &actionCall{name: a.Name, action: a, args: m[1 : 1+len(a.Args)], redirect: m[len(m)-1]}
		}
	}
	return nil
}
