package finding

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/rules"
)

// A SignedCause is a possible cause of an incident, with the signs of it that the logs have.
type SignedCause struct {
	rules.SignedCause
	Seen []Sighting // in the order of its signs
	// IsRelated is set if its first sign is known to be about what fails. Otherwise, nothing shows whether it is.
	IsRelated bool
}

// A Sighting is the lines of one sign that belong to one event.
type Sighting struct {
	*rules.Sign
	Lines []*event.Match // the first is the one to quote
	At    time.Time
	Undo  *event.Match // the line with which the last of Lines was undone, once all have been
	State string       // of a listed program, if the sign is one; it then has no lines
}

// Likely returns the cause whose alternative comes first in the steps of c, because signs speak for it, or "".
func (c *Linked) Likely() rules.SharedCause {
	if causes := c.SignedCauses(); len(causes) > 0 && causes[0].Seen[0].Undo == nil {
		return causes[0].Branch
	}
	return ""
}

// SignedCauses returns the causes that signs point to, the best first, unless something else has settled the cause.
func (c *Linked) SignedCauses() []SignedCause {
	if c.Incident == nil || c.Origin != nil ||
		slices.ContainsFunc(c.Settled, func(s Settlement) bool { return s.Confirmed }) {
		return nil
	}
	return c.Incident.Signed
}
