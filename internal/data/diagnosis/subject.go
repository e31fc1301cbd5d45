package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// A Subject is a node, a client, a service or a circuit that the user can ask about.
type Subject struct {
	Kind    string   `text:"fixed"`
	Name    string   `text:"node"`
	IDs     []string `text:"log"`     // the opaque identifiers, for which Name can be shown
	Aliases []string `text:"log,key"` // its other names and its addresses
	Logged  bool     // its log was provided, and Name is the name of its node
}

// The kinds of Subject that are not nodes.
const (
	CircuitKind = "circuit"
	ServiceKind = "service"
)

// Words returns everything by which a log may refer to s.
func (s *Subject) Words() []string { return slices.Concat([]string{s.Name}, s.IDs, s.Aliases) }

// IsCalled reports whether a word identifies s, ignoring case.
func (s *Subject) IsCalled(word string) bool {
	return slices.ContainsFunc(s.Words(), func(w string) bool { return strings.EqualFold(w, word) })
}

// Compact sorts the identifiers of s, and removes those that are empty or repeated.
func (s *Subject) Compact() {
	seen := map[string]bool{"": true, s.Name: true}
	isRepeated := func(word string) bool {
		repeated := seen[word]
		seen[word] = true
		return repeated
	}

	s.IDs = slices.DeleteFunc(slices.Sorted(slices.Values(s.IDs)), isRepeated)
	s.Aliases = slices.DeleteFunc(slices.Sorted(slices.Values(s.Aliases)), isRepeated)
}

// A DialRun is a sequence of dials that all succeeded or all failed.
type DialRun struct {
	From, To  time.Time
	Dials     int
	Failed    bool
	Succeeded int // the other dials among failed ones
	Services  []string
	Source    string // the most telling line of a failure
	Line      int
}

// Concerns reports whether a subject logged d, is at fault in its incident or is affected by it. A service and a node
// may have the same name.
func (d *Diagnosis) Concerns(s *Subject) bool {
	isService := s.Kind == ServiceKind
	if !isService && slices.Contains(d.Nodes, s.Name) {
		return true
	}

	hasNamesake := false
	for _, e := range cmp.Or(d.Map, &IncidentMap{}).Elements {
		switch {
		case e.Name != s.Name:
		case e.Role.IsNode() == isService:
			hasNamesake = true
		case e.State == MapFailed || e.State == MapAffected:
			return true
		}
	}
	return !hasNamesake && slices.Contains(d.Place, s.Name)
}

// Covers reports whether some dials failed while d affected their service.
func (d *Diagnosis) Covers(run DialRun) bool {
	isAffected := func(name string) bool { return d.Concerns(&Subject{Kind: ServiceKind, Name: name}) }
	return run.Failed && slices.ContainsFunc(run.Services, isAffected) &&
		len(Overlapping(d.Occurrences, run.From, run.To)) > 0
}
