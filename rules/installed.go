package rules

import (
	"regexp"
	"strings"

	"zlog/internal/diagnosis"
)

// installed describes how to detect each installation type and how to rewrite commands for it. Steps are written for
// the Debian and RPM packages.
type installed struct {
	Whose []Whose        `yaml:"targets,whose"`
	In    []Installation `yaml:"types,in"`
}

// Whose identifies the component that a step acts on.
type Whose struct {
	Kind     diagnosis.Kind `yaml:"component,of"`   // empty for whichever component the diagnosis is about
	Machine  string         `yaml:"run-on,machine"` // a pattern for a run-on that refers to the affected node
	Commands string         `yaml:"commands"`       // a pattern for commands that apply to any such component
}

// Installation is one installation type, such as Docker or Kubernetes.
type Installation struct {
	ID       string `yaml:"id"`
	Wrappers Terms  `yaml:"wrappers"`          // log wrappers that imply this type, each with its value of {tool}
	Texts    string `yaml:"pattern,texts"`     // matches text that occurs only in logs of this type
	Tool     string `yaml:"tool"`              // the value of {tool} when pattern matched
	Names    Terms  `yaml:"names"`             // per placeholder, a pattern that extracts it from the wrapper's label
	Machine  string `yaml:"run-on,machine"`    // appended to the run-on of a rewritten step
	Others   string `yaml:"excludes,others"`   // steps whose run-on matches this pattern are dropped
	Lacks    string `yaml:"unsupported,lacks"` // commands that still match this pattern are dropped
	Calls    []Call `yaml:"rewrites,calls"`    // the first that matches applies
}

// Call rewrites one simple command.
type Call struct {
	Call     string `yaml:"match,call"` // a pattern for the whole command
	Is       string `yaml:"replace,is"` // may use ${group} and {name}; ":" drops the command, empty drops the step
	Versions string `yaml:"versions"`   // the OpenZiti versions that it applies to

	Clustered bool `yaml:"clustered"` // it applies only to a controller that runs Raft
}

// Homes finds out where programs are installed, and fits steps to that.
type Homes struct {
	installed *installed
	texts     []*expr // of each installation
	patterns  map[string]*regexp.Regexp
}

// Homes gives what the rules know about installations.
func (s *Set) Homes() *Homes {
	hs := &Homes{installed: &s.installed, patterns: map[string]*regexp.Regexp{}}
	for _, in := range s.installed.In {
		hs.texts = append(hs.texts, &expr{text: in.Texts})
	}
	return hs
}

// like gives a pattern, which is read when it is first needed: that takes a thousand times as long as to use it.
func (hs *Homes) like(pattern string) *regexp.Regexp {
	if hs.patterns[pattern] == nil {
		hs.patterns[pattern] = regexp.MustCompile(pattern)
	}
	return hs.patterns[pattern]
}

// has says whether a text has what a pattern says; none says nothing.
func (hs *Homes) has(pattern, text string) bool {
	return pattern != "" && hs.like(pattern).MatchString(text)
}

func whole(pattern string) string { return "^(?:" + pattern + ")$" }

// wrong gives the first mistake in a pattern.
func (in *installed) wrong() (err error) {
	check := func(pattern string) {
		if _, wrong := regexp.Compile(pattern); err == nil {
			err = wrong
		}
	}
	for _, w := range in.Whose {
		check(w.Machine)
		check(w.Commands)
	}
	for _, at := range in.In {
		check(at.Texts)
		check(at.Others)
		check(at.Lacks)
		for _, t := range at.Names {
			check(t.Of)
		}
		for _, c := range at.Calls {
			check(c.Call)
		}
	}
	return err
}

// Home is where a program is installed. The zero Home is not known.
type Home struct {
	of     *Homes
	in     *Installation
	tool   string
	called string // by the log's wrapper; "" if that is not known

	Clustered bool // the process is a controller that runs Raft
}

// ID names the installation, "" if it is not known.
func (h Home) ID() string {
	if h.in == nil {
		return ""
	}
	return h.in.ID
}

// ByWrapper finds a home by what wraps a log, and by what that calls the program.
func (hs *Homes) ByWrapper(wrapper, called string) Home {
	for i := range hs.installed.In {
		in := &hs.installed.In[i]
		for _, w := range in.Wrappers {
			if w.Name == wrapper {
				return Home{of: hs, in: in, tool: w.Of, called: called}
			}
		}
	}
	return Home{}
}

// ByText finds a home by the words of a line.
func (hs *Homes) ByText(text string) Home {
	for i := range hs.installed.In {
		if in := &hs.installed.In[i]; in.Texts != "" && hs.texts[i].in(text) {
			return Home{of: hs, in: in, tool: in.Tool}
		}
	}
	return Home{}
}

// For says for which programs a command is. If one is true, it is the one that the diagnosis is about; with that, kind may be "" for any.
func (hs *Homes) For(command, machine string) (kind diagnosis.Kind, one bool) {
	for _, w := range hs.installed.Whose {
		if w.Machine != "" && hs.has(whole("(?:on )?(?:"+w.Machine+")"), machine) {
			return w.Kind, true
		}
	}
	for _, w := range hs.installed.Whose {
		if hs.has(w.Commands, command) {
			return w.Kind, false
		}
	}
	return "", false
}

// Unnamed is the home of another program that is installed in the same way.
func (h Home) Unnamed() Home {
	h.called = ""
	return h
}

// Machine gives the words for a machine, where what is called there is not what the step had, with how it is run. What stood in
// parentheses was about that.
func (h Home) Machine(on string) string {
	on = inParentheses().ReplaceAllString(on, "")
	if h.in.Machine == "" || on == "" {
		return on
	}
	return on + ", " + h.in.Machine
}

var inParentheses = lazy(` *\([^)]*\)`)

// Excludes says whether a step is for programs that are installed in another way, by the words for its machine.
func (h Home) Excludes(machine string) bool { return h.of.has(h.in.Others, machine) }

const (
	brace   = "\x00" // stands for braces of the command itself while names in braces are filled in
	nothing = ":"    // is called where a call is not needed
)

// Fit gives a command as it is run in this home, "" if it cannot be. If needed is false, the step has no use there.
func (h Home) Fit(command, version string) (fitted string, needed bool) {
	var b strings.Builder
	changed := false
	for call, after := range callsOf(strings.ReplaceAll(command, "{", brace)) {
		is, other := h.call(call, version)
		if other && is == "" {
			return "", false
		}
		if changed = changed || other; is != nothing {
			b.WriteString(is + after)
		}
	}
	fitted = b.String()
	if h.of.has(h.in.Lacks, strings.ReplaceAll(fitted, brace, "{")) {
		return "", true
	}
	if !changed {
		return command, true
	}
	fitted, _ = FillCommand(strings.ReplaceAll(fitted, "{tool}", h.tool), h.value)
	return strings.ReplaceAll(fitted, brace, "{"), true
}

// value gives what a name in braces stands for.
func (h Home) value(name string) string {
	for _, t := range h.in.Names {
		if t.Name != name {
			continue
		}
		if m := h.of.like(t.Of).FindStringSubmatch(h.called); m != nil {
			return m[1]
		}
	}
	return ""
}

// call returns the replacement for a call in this installation, and whether there is one.
func (h Home) call(call, version string) (is string, other bool) {
	for _, c := range h.in.Calls {
		if c.Clustered && !h.Clustered {
			continue
		}
		re := h.of.like(whole(c.Call))
		at := re.FindStringSubmatchIndex(call)
		if r, _ := ParseRange(c.Versions); at != nil && (c.Versions == "" || version != "" && r.Holds(version)) {
			return string(re.ExpandString(nil, c.Is, call, at)), true
		}
	}
	return call, false
}

// callsOf gives the calls of a command, each with what stands between it and the next. What an inner shell calls is a part of one.
func callsOf(command string) func(yield func(call, after string) bool) {
	return func(yield func(string, string) bool) {
		quote, from := byte(0), 0
		for i := 0; i < len(command) && !strings.ContainsAny(command, "`") && !strings.Contains(command, "$("); i++ {
			if command[i] == '\\' && quote != '\'' {
				i++
				continue
			}
			quote = quoteAfter(quote, command[i:i+1])
			if quote != 0 || strings.IndexByte(";|&\n", command[i]) < 0 || i > 0 && command[i-1] == '>' { // 2>&1 parts nothing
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
