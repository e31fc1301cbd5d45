package rules

import (
	"cmp"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// originOfError is the value of {.at} if the node that logged an error may only have passed it on.
const originOfError = "the host where the error arose"

// raisedByController is added to the summary of an error that a router or a client has from a controller.
const raisedByController = "The error arose on the controller's host, and is only repeated in this log."

// atOrigin returns the context for the causes and steps of a reason, which are about the host where its error arose. It
// also reports whether that is a controller other than the line's node. sig may be nil.
func (l *LineContext) atOrigin(sig *Signature, r *Reason) (origin *LineContext, isController bool) {
	moved := *l
	switch {
	case r.Owner == "self" && !l.mayBeProgram(string(diagnosis.Controller)) && l.set.IsControllerError(l.Text):
		own := map[string]string{".at": "the controller's host", ".unit": "ziti-controller"}
		moved.value = func(name string) string { return cmp.Or(own[name], l.value(name)) }
		moved.Kind, moved.program = diagnosis.Controller, string(diagnosis.Controller)
		moved.Installation, moved.platformsOf, moved.Inferred = "", nil, nil
		return &moved, true
	case l.set.IsRelayed(sig, l.Text):
		moved.value = func(name string) string {
			if name == ".at" {
				return cmp.Or(l.value(name), originOfError)
			}
			return l.value(name)
		}
		return &moved, false
	}
	return l, false
}

// IsControllerError reports whether a line has an error that only a controller raises, whichever node logged it.
func (s *Set) IsControllerError(line string) bool {
	pattern := s.installations.FromController
	return pattern != "" && fastre.Cached(pattern).Matches(line)
}

// IsRelayed reports whether a line of sig quotes the response to a dial, whose error may be that of any later hop.
func (s *Set) IsRelayed(sig *Signature, line string) bool {
	pattern := s.installations.Relayed
	return sig != nil && pattern != "" && s.MayRelay(sig) && fastre.Cached(pattern).Matches(line)
}
