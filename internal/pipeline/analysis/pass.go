package analysis

import (
	"context"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/record"
	"zlog/parser"
)

// A pass is one reading of all sources.
//
// Merging the matches of a source cannot be undone. While memory allows, a pass therefore holds them apart, so that an
// overlap between two sources does not require reading the others again.
type pass struct {
	*Session
	sources  []diagnosis.Source
	recorder smallInputRecorder

	isProvisional bool       // no matches have been merged
	held          []*readJob // finished, with matches that have not been merged
}

// maxHeldSources bounds the memory that forks need apart from their matches.
const maxHeldSources = 256

// readAll reads the sources. The session has all of their matches only after mergeHeld.
func (p *pass) readAll(ctx context.Context, sources []*parser.Source) {
	needsHistoryToSettle := p.analyzer.rangeDependsOnLogs() || len(p.analyzer.Limits.Dates.NodeZones) > 0
	p.isProvisional = !needsHistoryToSettle && len(sources) <= maxHeldSources

	p.runJobs(ctx, newReadJobs(sources), func(j *readJob) {
		p.mergeSummary(j)
		p.recorder.merge(&j.recorder)
		p.sources = append(p.sources, j.stats...)
		j.evidence = nil
		j.recorder = smallInputRecorder{}

		p.held = append(p.held, j)
		if !p.isProvisional || !p.heldFitsBudget() {
			p.mergeHeld()
		}
	})
}

// heldFitsBudget reports whether the held matches need no more memory than merged ones may.
func (p *pass) heldFitsBudget() bool {
	var usage record.Budget
	for _, j := range p.held {
		fork := j.forks[0]
		usage = usage.Plus(fork.History.Record.Usage())
		usage.Samples += fork.unknown.Len() // each group keeps a line
	}
	return p.History.Record.Allows(usage)
}

// rereadRejoined replaces the matches of the sources that overlap or continue another. The pass must be provisional.
func (p *pass) rereadRejoined(ctx context.Context) {
	jobs := slices.DeleteFunc(slices.Clone(p.held), func(j *readJob) bool { return !p.rejoins(j) })
	p.runJobs(ctx, jobs, func(*readJob) {})
}

// mergeHeld adds the held matches to the session, in the order of their sources.
func (p *pass) mergeHeld() {
	for _, j := range p.held {
		j.mergeMatches()
	}
	p.held = nil
	p.isProvisional = false
}
