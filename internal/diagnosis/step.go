package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Step is one thing to do. It is never shown without its machine, its releases and its danger: the words for them are
// made here, once for all outputs.
type Step struct {
	Do       string `json:"do"`
	Command  string `json:"command"`
	Machine  string `json:"machine,omitempty"` // where it is done, as after "on": "the leader's host"; "" if that does not matter
	Danger   string `json:"danger"`            // what may be lost, "" for nothing; what would remain is added to it
	Versions string `json:"versions"`          // releases that it is for, such as ">=1.2"; "" for all
	Takes    Taking `json:"takes,omitempty"`   // what it takes from the cluster, "" for nothing
	Member   string `json:"member,omitempty"`  // from whom: a node or a member's id, "" for each node that the diagnosis is about

	Recipe *Recipe `json:"recipe,omitempty"` // the shared procedure that the step belongs to, if any
}

// Recipe identifies a procedure that "zlog rules show" prints.
type Recipe struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// Taking is what a step takes from a cluster.
type Taking string

// The takings.
const (
	TakesProcess Taking = "stop"   // the member's process stands still; its data stays
	TakesVote    Taking = "remove" // it is a member no more
	TakesData    Taking = "empty"  // its data is taken from it
)

// places are the words with which a machine's text may begin where it is more than a name: "where you are logged in".
var places = []string{"on", "at", "in", "where", "wherever", "from", "outside", "beside"}

// On says on which machine a step is done, as a part of a sentence: "on the leader's host"; "" if that does not matter.
func (s Step) On() string {
	m := strings.TrimSpace(s.Machine)
	if m == "" {
		return ""
	}
	first, _, _ := strings.Cut(m, " ")
	if lower := strings.ToLower(first); slices.Contains(places, lower) {
		return lower + m[len(first):]
	}
	return "on " + m
}

// versionPhrases spell out the comparisons of a version range.
var versionPhrases = map[string]string{">=": "%s and later", ">": "after %s", "<=": "%s and earlier", "<": "before %s"}

// Releases names the versions that the step applies to, such as "OpenZiti before 1.2". It returns "" for all.
func (s Step) Releases() string {
	var parts []string
	for _, bound := range strings.Fields(s.Versions) {
		version := strings.TrimLeft(bound, "<>=")
		if phrase, ok := versionPhrases[strings.TrimSuffix(bound, version)]; ok {
			version = fmt.Sprintf(phrase, version)
		}
		parts = append(parts, version)
	}
	if len(parts) == 0 {
		return ""
	}
	return "OpenZiti " + strings.Join(parts, ", ")
}

// Says returns the instruction together with its host and versions: "On ctrl1, stop the service (OpenZiti before 2.0)."
func (s Step) Says() string {
	out := strings.TrimSpace(s.Do)
	if on := s.On(); on != "" {
		r, n := utf8.DecodeRuneInString(on)
		out = string(unicode.ToUpper(r)) + on[n:] + ", " + lowerFirstWord(out)
	}
	if versions := s.Releases(); versions != "" {
		out = strings.TrimSuffix(out, ".") + " (" + versions + ")."
	}
	return out
}

// lowerFirstWord removes the initial capital of a sentence, unless its first word is a name such as OpenZiti or DNS.
func lowerFirstWord(s string) string {
	word, _, _ := strings.Cut(s, " ")
	r, n := utf8.DecodeRuneInString(word)
	if word == "" || strings.ContainsFunc(word[n:], unicode.IsUpper) {
		return s
	}
	return string(unicode.ToLower(r)) + s[n:]
}

// Paste gives the command as it is copied: with a line above it that says its machine, releases and danger, and that a
// shell reads over. A comment would not do: zsh runs what is behind a # on its prompt, and names from logs stand there.
func (s Step) Paste() string {
	notes := []string{s.On(), s.Releases()}
	if s.Danger != "" {
		notes = append(notes, "Warning: "+s.Danger)
	}
	notes = slices.DeleteFunc(notes, func(n string) bool { return n == "" })
	if len(notes) == 0 || s.Command == "" {
		return s.Command
	}
	note := strings.Map(func(r rune) rune {
		switch {
		case r == '\'':
			return '’'
		case !unicode.IsPrint(r):
			return ' '
		}
		return r
	}, strings.Join(notes, "; "))
	return ": '" + note + "'\n" + s.Command
}
