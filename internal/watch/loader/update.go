package loader

import (
	"slices"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// Update is a snapshot of the loading and analysis state. Each Update replaces the previous one.
type Update struct {
	Serial  int                                      // higher in a later snapshot
	Result  *diagnosis.Result                        // nil until the first analysis finishes
	Share   float64                                  // fraction of the input that Result is based on
	Loading []Progress                               // sources that are still being read
	Live    bool                                     // more lines may arrive
	Events  []diagnosis.Moment                       // all events, in time order
	States  func(at time.Time) []diagnosis.NodeState // returns each node's state at a given time
	NodeOf  func(source, stream string) string
	Err     error // why loading failed

	// These are set together with Result.
	Subjects  []diagnosis.Subject
	Rules     *rules.Set
	Dials     func(*diagnosis.Subject) []diagnosis.DialRun
	CircuitIn func(line string) string
	Changes   func(from, to time.Time) []diagnosis.Moment
	Overview  func() *diagnosis.Overview
}

// ForPeople returns u with the display names of its nodes, and with the times in its sentences in a zone. Subjects keep
// their names, by which the logs mention them.
func (u Update) ForPeople(zone timefmt.Zone) Update {
	if u.Result == nil {
		return u
	}
	names := u.Result.DisplayNames()
	isMarked := func(n diagnosis.Node) bool { return n.Name != diagnosis.Unmarked(n.Name) }
	if len(names) == 0 && zone == timefmt.UTC && !slices.ContainsFunc(u.Result.Nodes, isMarked) {
		return u
	}

	u.Result = u.Result.In(zone)
	shown := u
	shown.Result = u.Result.ForPeople()
	shown.Events = diagnosis.ForPeople(u.Result, u.Events)
	shown.NodeOf = func(source, stream string) string { return names.Of(u.NodeOf(source, stream)) }
	if u.States != nil {
		shown.States = func(at time.Time) []diagnosis.NodeState { return diagnosis.ForPeople(u.Result, u.States(at)) }
	}
	shown.Changes = func(from, to time.Time) []diagnosis.Moment {
		return diagnosis.ForPeople(u.Result, u.Changes(from, to))
	}
	shown.Overview = func() *diagnosis.Overview { return diagnosis.ForPeople(u.Result, u.Overview()) }
	return shown
}

// Progress reports how many bytes of a source have been read. Total is 0 if the size is unknown.
type Progress struct {
	Source      string
	Done, Total int64
}
