package analysis

import (
	"fmt"

	"zlog/internal/data/diagnosis"
)

// sampledLimitations reports that the budget left too few whole lines of each failure to judge all of them alike.
func (sess *Session) sampledLimitations() []diagnosis.Limitation {
	kept, isScarce := sess.History.Record.ScarceText()
	if !isScarce || sess.following {
		return nil
	}
	return []diagnosis.Limitation{{
		ID: diagnosis.LinesSampled,
		Reason: fmt.Sprintf("there are too many lines to keep, so only %d per message and log were analyzed in full; "+
			"the others were counted, and a finding may be missing", kept),
		Need: "a second run on fewer logs",
	}}
}
