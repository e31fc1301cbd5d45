package intake

import (
	"cmp"
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
)

// separateFalsePreviousRuns gives a log of its own to each file that is named as the previous run of another, if its
// lines show a different node.
func separateFalsePreviousRuns(all []*Stream) {
	var previous []*Stream
	current := map[streams.Log][]*Stream{}
	for _, st := range all {
		if st.Pieces[0].PreviousRunFile() != "" {
			previous = append(previous, st)
		} else {
			current[st.Log()] = append(current[st.Log()], st)
		}
	}

	for _, st := range previous {
		if slices.ContainsFunc(current[st.Log()], st.hasOtherWriterThan) {
			for _, p := range st.Pieces {
				p.Log.File = p.PreviousRunFile()
			}
		}
	}
}

// hasOtherWriterThan reports whether two streams are of different components, state different IDs, or are concurrent.
func (s *Stream) hasOtherWriterThan(o *Stream) bool {
	differ := func(a, b string) bool { return a != b && a != "" && b != "" }
	if differ(string(s.Pieces[0].Kind), string(o.Pieces[0].Kind)) {
		return true
	}
	if differ(cmp.Or(s.StatedID(), s.statedRouterID()), cmp.Or(o.StatedID(), o.statedRouterID())) {
		return true
	}

	isDated := event.HasDate(s.First) // the times of each run may count from its start
	return isDated && !s.Precedes(o) && !o.Precedes(s)
}

// statedRouterID returns the ID that a router logs as it starts, or "".
func (s *Stream) statedRouterID() string {
	for _, m := range s.Matches {
		if m.Effect == effect.RouterStarting {
			return m.Capture(capture.RouterID)
		}
	}
	return ""
}
