package diagnosis

// RunOn is where a step is performed. Step.Machine is rendered from it.
type RunOn struct {
	// Place is one host or several, as the reader sees them: "ctrl2 and ctrl3", "the leader".
	Place  string   `text:"rule"`
	Hosts  []string `clone:"drop" text:"rule"` // each host in Place: the name of a node, or else a rule's words for it
	Manner string   `clone:"drop" text:"rule"` // such as "as root"; may be empty
}

// String returns the place and the manner: "ctrl2 and ctrl3, as root".
func (on RunOn) String() string {
	if on.Place == "" || on.Manner == "" {
		return on.Place + on.Manner
	}
	return on.Place + ", " + on.Manner
}

// StartsWith reports whether the first host is a node.
func (on RunOn) StartsWith(node string) bool { return len(on.Hosts) > 0 && on.Hosts[0] == node }

// SetRunOn sets where the step is performed.
func (s *Step) SetRunOn(on RunOn) {
	s.RunOn = on
	s.Machine = on.String()
}
