// Package analysis is the heart of zlog: sources and rules in, an answer out.
//
//	sources ─► parser ─► events ─► rules ─► matches ─► cluster ─► the story ─► rules ─► diagnoses ─► Outcome
//
// What reads logs to the end asks a Run to Read them. What follows logs that grow has a Reading, takes its events as they
// come, and asks for an answer whenever it wants one.
package analysis

import (
	"context"
	"slices"
	"sync"
	"time"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/dial"
	"zlog/internal/evidence"
	"zlog/parser"
	"zlog/rules"
)

// Run is what is asked of logs: by which rules, and about what.
type Run struct {
	Rules   *rules.Set
	Trusted *rules.Set // the rules without those of the folder, where these may hide something; else nil
	Version string     // of zlog
	Limits  parser.Limits
	Slow    bool // parse every record, without the prefilter; for tests

	Since, Until When
	Node         string
	Only, Skip   []string            // ids of diagnoses, or patterns of them
	Ongoing      bool                // leave out what is over
	Accepted     *diagnosis.Accepted // what .zlogignore and --baseline accept; nil for nothing
	NoIgnore     bool                // show what files of the folder hide
	Service      string              // whose dials are asked about; "" for all

	Progress func(name string, bytes int64) // may be called concurrently
	Copy     func(name string) bool         // whether a file is a redacted copy that zlog wrote; nil for none
	Stored   *Stored                        // of sources from a store; nil for files

	repeats *repeats // lines that are in more than one source, once that is known
}

// Stored tells of sources that came from a log store what the store has of them.
type Stored struct {
	Amend func(*diagnosis.Source) // adds to an account what the store has of it, and what could not be fetched
	// Limits gives what of the store makes the answer less sure, and adds to the accounts the gaps that come of it.
	Limits func([]diagnosis.Source) []diagnosis.Unassessed
}

// Outcome is a run's answer and what it was made from.
type Outcome struct {
	Result  *diagnosis.Result
	Story   *cluster.Story
	Network *dial.Network // what the logs say about dials
	Failed  bool          // a source could not be read, or not to its end
	// Undecided means that the input was usable and nothing was found, but it has unrecognized errors or is too short
	// to show that its warnings are harmless.
	Undecided bool

	Evidence *evidence.Report // the checks on configurations, certificates and lists
	Rules    *rules.Set       // the rules that produced Result
}

// Read reads the sources and diagnoses them together. unusable lists the sources that could not be opened.
func (a *Run) Read(ctx context.Context, sources []*parser.Source, unusable []diagnosis.Source) (*Outcome, error) {
	r := a.Begin()
	r.Options.Near = sync.OnceValue(func() time.Time { return firstDate(ctx, sources, a.Limits) })
	var rec recorder
	all := slices.Concat(unusable, r.readAll(ctx, sources, &rec))
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if a.repeats == nil && a.Stored == nil {
		if a.repeats = a.repeatsAmong(all); a.repeats != nil {
			defer func() { a.repeats = nil }()
			if len(a.repeats.of) > 0 && again(sources) {
				return a.Read(ctx, sources, unusable)
			}
		}
	}
	r.Window()
	return r.asPasted(&rec, all, r.Answer(slices.Clone(all), false)), nil
}
