package diagnosis

import (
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

// Releases says for which OpenZiti a step is: "OpenZiti <1.2"; "" for all.
func (s Step) Releases() string {
	if s.Versions == "" {
		return ""
	}
	return "OpenZiti " + s.Versions
}

// Says gives what to do with its machine before it and its releases behind it.
func (s Step) Says() string {
	out := strings.TrimSpace(s.Do)
	if on := s.On(); on != "" {
		r, n := utf8.DecodeRuneInString(on)
		out = string(unicode.ToUpper(r)) + on[n:] + ": " + out
	}
	if of := s.Releases(); of != "" {
		out += " (" + of + ")"
	}
	return out
}

// Paste gives the command as it is copied: with a line above it that says its machine, releases and danger, and that a
// shell reads over. A comment would not do: zsh runs what is behind a # on its prompt, and names from logs stand there.
func (s Step) Paste() string {
	notes := []string{s.On(), s.Releases()}
	if s.Danger != "" {
		notes = append(notes, "DANGER: "+s.Danger)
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
