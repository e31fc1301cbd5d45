package rules

import (
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// installations describes how to detect each installation type and how to rewrite commands for it. Steps are written
// for the Debian and RPM packages.
type installations struct {
	Targets []StepTarget       `yaml:"targets,whose"`
	Types   []InstallationType `yaml:"types,in"`
}

// A StepTarget identifies the component that a step acts on.
type StepTarget struct {
	Component diagnosis.Kind `yaml:"component,of"`   // empty for whichever component the diagnosis is about
	RunOn     string         `yaml:"run-on,machine"` // a pattern for a run-on that refers to the affected node
	Commands  string         `yaml:"commands"`       // a pattern for commands that apply to any such component
}

// An InstallationType is a way to install OpenZiti, such as Docker or Kubernetes.
type InstallationType struct {
	ID       string   `yaml:"id"`
	Wrappers Terms    `yaml:"wrappers"`      // log wrappers that imply this type, each with its value of {tool}
	Labeled  []string `yaml:"labeled"`       // those that imply it only if they name the program
	Pattern  string   `yaml:"pattern,texts"` // matches text that occurs only in logs of this type
	Tool     string   `yaml:"tool"`          // the value of {tool} when pattern matched
	// Per placeholder, a pattern that extracts it from the wrapper's label.
	Names       Terms     `yaml:"names"`
	RunOn       string    `yaml:"run-on,machine"`    // appended to the run-on of a rewritten step
	Excludes    string    `yaml:"excludes,others"`   // steps whose run-on matches this pattern are dropped
	Unsupported string    `yaml:"unsupported,lacks"` // commands that still match this pattern are dropped
	Rewrites    []Rewrite `yaml:"rewrites,calls"`    // the first that matches applies
}

// A Rewrite replaces one simple command.
type Rewrite struct {
	Match    string `yaml:"match,call"` // a pattern for the whole command
	Replace  string `yaml:"replace,is"` // may use ${group} and {name}; ":" drops the command, empty drops the step
	Versions string `yaml:"versions"`   // the OpenZiti versions that it applies to

	Clustered bool `yaml:"clustered"` // it applies only to a controller that runs Raft
}

// An InstallationDetector determines from a log how a program is installed.
type InstallationDetector struct {
	config   *installations
	texts    []*expr // the pattern of each installation type
	patterns map[string]*regexp.Regexp
}

// InstallationDetector returns a detector for the installation types that the rules define.
func (s *Set) InstallationDetector() *InstallationDetector {
	hs := &InstallationDetector{config: &s.installations, patterns: map[string]*regexp.Regexp{}}
	for _, in := range s.installations.Types {
		hs.texts = append(hs.texts, &expr{text: in.Pattern})
	}
	return hs
}

// compile returns a compiled pattern from the cache. Compiling takes about a thousand times as long as matching.
func (d *InstallationDetector) compile(pattern string) *regexp.Regexp {
	if d.patterns[pattern] == nil {
		d.patterns[pattern] = regexp.MustCompile(pattern)
	}
	return d.patterns[pattern]
}

// matches reports whether text matches pattern. An empty pattern matches nothing.
func (d *InstallationDetector) matches(pattern, text string) bool {
	return pattern != "" && d.compile(pattern).MatchString(text)
}

func anchorPattern(pattern string) string { return "^(?:" + pattern + ")$" }

// validate returns the error for the first invalid pattern.
func (in *installations) validate() (err error) {
	check := func(pattern string) {
		if _, compileErr := regexp.Compile(pattern); err == nil {
			err = compileErr
		}
	}
	for _, w := range in.Targets {
		check(w.RunOn)
		check(w.Commands)
	}
	for _, at := range in.Types {
		check(at.Pattern)
		check(at.Excludes)
		check(at.Unsupported)
		for _, t := range at.Names {
			check(t.Value)
		}
		for _, c := range at.Rewrites {
			check(c.Match)
		}
	}
	return err
}

// A DetectedInstallation describes how one program is installed. The zero value means unknown.
type DetectedInstallation struct {
	detector *InstallationDetector
	typ      *InstallationType
	tool     string
	label    string // the program's name in the log wrapper; "" if unknown

	Clustered bool // the process is a controller that runs Raft
}

// ID returns the ID of the installation type, or "" if it is unknown.
func (i DetectedInstallation) ID() string {
	if i.typ == nil {
		return ""
	}
	return i.typ.ID
}

// ByWrapper detects an installation from a log's wrapper and the name that the wrapper uses for the program.
func (d *InstallationDetector) ByWrapper(wrapper, label string) DetectedInstallation {
	for i := range d.config.Types {
		in := &d.config.Types[i]
		for _, w := range in.Wrappers {
			if w.Name == wrapper && (label != "" || !slices.Contains(in.Labeled, wrapper)) {
				return DetectedInstallation{detector: d, typ: in, tool: w.Value, label: label}
			}
		}
	}
	return DetectedInstallation{}
}

// ByText detects an installation from a log line.
func (d *InstallationDetector) ByText(text string) DetectedInstallation {
	for i := range d.config.Types {
		if in := &d.config.Types[i]; in.Pattern != "" && d.texts[i].matches(text) {
			return DetectedInstallation{detector: d, typ: in, tool: in.Tool}
		}
	}
	return DetectedInstallation{}
}

// StepTargetKind returns the kind of component that a step acts on, given the step's command and its run-on text,
// machine. The result one reports whether the step acts only on the component that the diagnosis is about; kind may
// then be "" for any kind.
func (d *InstallationDetector) StepTargetKind(command, machine string) (kind diagnosis.Kind, one bool) {
	for _, w := range d.config.Targets {
		if w.RunOn != "" && d.matches(anchorPattern("(?:on )?(?:"+w.RunOn+")"), machine) {
			return w.Component, true
		}
	}
	for _, w := range d.config.Targets {
		if d.matches(w.Commands, command) {
			return w.Component, false
		}
	}
	return "", false
}

// WithoutProgramName returns a copy of i without the program's name, to describe another program that is installed in
// the same way.
func (i DetectedInstallation) WithoutProgramName() DetectedInstallation {
	i.label = ""
	return i
}

// AdaptRunOn adapts the run-on text of a step whose command was rewritten. It drops any text in parentheses, which
// described the original command.
func (i DetectedInstallation) AdaptRunOn(on string) string {
	on = inParentheses().ReplaceAllString(on, "")
	if i.typ.RunOn == "" || on == "" {
		return on
	}
	return on + ", " + i.typ.RunOn
}

var inParentheses = textutil.LazyRegexp(` *\([^)]*\)`)

// ExcludedByRunOn reports whether a step's run-on text restricts it to other installation types.
func (i DetectedInstallation) ExcludedByRunOn(machine string) bool {
	return i.detector.matches(i.typ.Excludes, machine)
}

const (
	hiddenBrace = "\x00" // hides the command's own braces while placeholders are filled
	noopCommand = ":"    // the replacement for a command that is not needed
)

// Rewrite returns command as it must be run in this installation, or "" if it cannot be run there. If needed is false,
// the whole step does not apply.
func (i DetectedInstallation) Rewrite(command, version string) (fitted string, needed bool) {
	var b strings.Builder
	changed := false
	for call, after := range simpleCommands(strings.ReplaceAll(command, "{", hiddenBrace)) {
		replacement, found := i.rewriteSimple(call, version)
		if found && replacement == "" {
			return "", false
		}
		if changed = changed || found; replacement != noopCommand {
			b.WriteString(replacement + after)
		}
	}
	fitted = b.String()
	if i.detector.matches(i.typ.Unsupported, strings.ReplaceAll(fitted, hiddenBrace, "{")) {
		return "", true
	}
	if !changed {
		return command, true
	}
	fitted, _ = FillCommand(strings.ReplaceAll(fitted, "{tool}", i.tool), i.placeholderValue)
	return strings.ReplaceAll(fitted, hiddenBrace, "{"), true
}

// placeholderValue extracts the value of a placeholder from the program's name in the log wrapper.
func (i DetectedInstallation) placeholderValue(name string) string {
	for _, t := range i.typ.Names {
		if t.Name != name {
			continue
		}
		if m := i.detector.compile(t.Value).FindStringSubmatch(i.label); m != nil {
			return m[1]
		}
	}
	return ""
}

// rewriteSimple returns the replacement for a simple command in this installation, and whether there is one.
func (i DetectedInstallation) rewriteSimple(call, version string) (replacement string, found bool) {
	for _, c := range i.typ.Rewrites {
		if c.Clustered && !i.Clustered {
			continue
		}
		re := i.detector.compile(anchorPattern(c.Match))
		at := re.FindStringSubmatchIndex(call)
		r, _ := ParseVersionRange(c.Versions)
		if at != nil &&
			(c.Versions == "" || version != "" && r.Contains(version)) {
			return string(re.ExpandString(nil, c.Replace, call, at)), true
		}
	}
	return call, false
}

// simpleCommands yields each simple command in command, with the separator that follows it. A command that uses command
// substitution is not split.
func simpleCommands(command string) func(yield func(call, after string) bool) {
	return func(yield func(string, string) bool) {
		quote, from := byte(0), 0
		for i := 0; i < len(command) && !strings.ContainsAny(command, "`") && !strings.Contains(command, "$("); i++ {
			if command[i] == '\\' && quote != '\'' {
				i++
				continue
			}
			quote = openQuoteAfter(quote, command[i:i+1])
			// 2>&1 is not a separator
			if quote != 0 || strings.IndexByte(";|&\n", command[i]) < 0 || i > 0 && command[i-1] == '>' {
				continue
			}
			end := len(command) - len(strings.TrimLeft(command[i:], ";|&\n "))
			call := strings.TrimRight(command[from:i], " ")
			if !yield(call, command[from+len(call):end]) {
				return
			}
			from, i = end, end-1
		}
		yield(command[from:], "")
	}
}

// MeansAffectedNode reports whether the run-on text of a step stands for whichever node a finding is about.
func (s *Set) MeansAffectedNode(runOn string) bool {
	return slices.ContainsFunc(s.installations.Targets, func(t StepTarget) bool {
		return t.Component == "" && cachedRegexp(anchorPattern(t.RunOn)).MatchString(runOn)
	})
}
