package tui

import (
	"context"
	"io"
	"os"
	"time"

	_ "a.zlog/terminit" // must be initialized before bubbletea; see its package comment
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/logtext"
	"zlog/internal/search/index"
	"zlog/internal/search/query"
	"zlog/internal/watch/loader"
	"zlog/rules"
)

// Log provides the merged records of all sources. A record's ID is stable, but its row, which is its position in the
// merged order, may change as the log grows. All methods may be called while the log grows.
type Log interface {
	Version() uint64                   // increases whenever Len or the order changes
	Len() int                          // number of rows
	At(row int) uint32                 // ID of the record at row
	Row(id uint32) int                 // inverse of At
	Head(id uint32) event.Event        // source, line, stream, time and level, without reading from disk
	CorrectedTime(id uint32) time.Time // time corrected for clock skew
	Type(id uint32) uint32             // number of its type of message
	Events(ids []uint32) []event.Event // complete records
	Find(source string, line int) (uint32, bool)
	RowAtTime(at time.Time) int // first row at or after the given time
	Next(row, step int, keep func(*event.Event) bool) int
	SortByRow(ids []uint32) []uint32 // sorts ids by row and removes duplicates
	// Scan calls found with batches of the records that match q, and with the progress so far.
	Scan(ctx context.Context, q Scan, found func(ids []uint32, done, total int64)) error
}

// Scan selects records.
type Scan = index.Query

// Update is a snapshot of the loading and analysis state.
type Update = loader.Update

// Progress reports how much of a source has been read.
type Progress = loader.Progress

// Meaning describes what the rules know about a log line, and how often similar lines occur.
type Meaning struct {
	ID       string // signature ID; empty if no rule matches the line
	Title    string
	Means    string
	Harmless string   // the conditions under which the line is harmless
	Causes   []string // most frequent first
	Template string   // message template, if no rule matches the line

	Count   int    // number of similar lines, if no rule matches the line
	Because string // the error at the end of an unrecognized line

	findings   string // the titles of those that the line is part of
	isEvidence bool   // one of them is a problem
	isProblem  bool   // the rule of that problem is the line's own
	incident   string // the title of the one that was in progress
}

// MeaningFrom returns a function for Options.Meaning. loaded returns the rules, or nil while they are being loaded.
func MeaningFrom(loaded func() *rules.Set) func(*event.Event) *Meaning {
	return func(e *event.Event) *Meaning {
		if set := loaded(); set != nil {
			return meaningOf(set, e)
		}
		return nil
	}
}

func meaningOf(set *rules.Set, e *event.Event) *Meaning {
	m := set.Meaning(e)
	if m == nil || m.Signature == nil {
		out := &Meaning{Template: logtext.Template(e)}
		if m != nil {
			out.Because = m.Summary
		}
		return out
	}

	out := &Meaning{ID: m.Signature.ID, Title: m.Title, Means: m.Summary, Harmless: m.HarmlessNote}
	for _, c := range m.Causes {
		out.Causes = append(out.Causes, c.Cause)
	}
	return out
}

// Options holds the TUI's settings and dependencies. Accept and Open may be nil, which disables their keys.
type Options struct {
	Updates   <-chan Update
	Log       Log                           // required
	Meaning   func(e *event.Event) *Meaning // optional
	RuleLines query.RuleLines
	Report    func(kind string, w io.Writer, r *diagnosis.Result) error // kind is one of Kinds
	Kinds     []string                                                  // report formats, preferred first
	// WriteTicket writes a redacted report or bundle, and returns notes to read before sharing it. It is slow.
	WriteTicket func(t Ticket, w io.Writer) (notes string, err error)
	TicketPhase func() string // returns what WriteTicket is doing; may be nil
	// Accept ignores a finding or message type in later analyses. Calling undo reverts that.
	Accept     func(pattern, reason string) (undo func() error, err error)
	Reanalyze  func() (Update, error)             // slow; required with Accept
	Load       func(path string) (*Update, error) // loads other logs for comparison
	Open       func(path string) error            // adds a path to read when the TUI restarts
	Args       []string                           // command-line arguments that reopen these logs
	At         string                             // initial position, as FILE:LINE
	Filter     string                             // initial filter
	Env        func(string) string
	Dir        string // directory for saved files
	ASCII      bool   // draw only ASCII characters
	Color      bool
	Zone       timefmt.Zone // of the times that are shown and typed
	DoubtsZone bool         // warn if the zone of the logs themselves is only assumed
	Width      int          // line width for Plain; 0 means 80

	AfterLastStep string // replaces the message that a plan is done
}

// Run runs the TUI until the user quits or ctx is done. It reads terminal input from keys.
func Run(ctx context.Context, opt Options, keys io.Reader, out *os.File) error {
	m := New(opt)
	m.clipboard.out = out // an os.File serializes writes, so a copy never lands in the middle of a frame
	po := []tea.ProgramOption{tea.WithContext(ctx), tea.WithInput(keys), tea.WithOutput(out), tea.WithAltScreen()}
	_, err := tea.NewProgram(m, po...).Run()
	m.cancelScans()
	if ctx.Err() != nil {
		return nil //nolint:nilerr // cancellation is a normal exit
	}
	return err
}
