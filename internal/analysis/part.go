package analysis

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/parser"
)

// fewLines is how many records an extract has at most that says nothing of what was left out.
const fewLines = 10

// part says what is missing where only a part of what the programs wrote was given, so that it cannot prove that all is well. Every
// program of OpenZiti's writes many lines below warning, unless somebody left them out.
func (x *Reading) part(all []diagnosis.Source) []diagnosis.Unassessed {
	records := 0
	for i := range all {
		records += all[i].Events
	}
	x.loud = x.warnings == records && records > 0
	switch {
	case x.loud && records > fewLines:
		return []diagnosis.Unassessed{{ID: diagnosis.WarningsAlone, Reason: "these logs hold only warnings and errors, and most causes stand in other lines", Need: "the whole logs"}}
	case records > 0 && x.Story.Kept() == 0 && !slices.ContainsFunc(all, func(s diagnosis.Source) bool { return s.Format != parser.FormatEvents }):
		return []diagnosis.Unassessed{{ID: diagnosis.EventsAlone, Reason: "these are a controller's events, which tell of changes and not of trouble", Need: "the controller's log"}}
	}
	return nil
}
