package diagnosis

import "cmp"

// An Argument is one step of the reasoning behind a finding.
type Argument struct {
	Kind ArgumentKind `json:"kind"`
	Text string       `json:"text" text:"prose,sentence"`
	// The line that shows it, if one does.
	Source string `json:"source,omitempty" text:"file"`
	Line   int    `json:"line,omitempty"`
}

// ArgumentKind says what an Argument contributes.
type ArgumentKind string

// The kinds of argument.
const (
	Observed  ArgumentKind = "observed"
	Supported ArgumentKind = "inferred"
	Refuted   ArgumentKind = "ruled-out"
	Unchecked ArgumentKind = "not-checked"
)

// Label returns the name under which a finding is shown: that of its fault, or else its ID.
func (d *Diagnosis) Label() string { return cmp.Or(d.Fault, d.ID) }
