package tui

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	messages "zlog/internal/input/survey"
)

// memoryLog is an in-memory Log. Record IDs equal row numbers.
type memoryLog struct {
	events []event.Event
	types  messages.Types
}

func (l *memoryLog) Version() uint64                   { return uint64(len(l.events)) }
func (l *memoryLog) Len() int                          { return len(l.events) }
func (l *memoryLog) At(row int) uint32                 { return uint32(max(0, min(row, len(l.events)-1))) }
func (l *memoryLog) Row(id uint32) int                 { return int(id) }
func (l *memoryLog) Head(id uint32) event.Event        { return l.events[id] }
func (l *memoryLog) CorrectedTime(id uint32) time.Time { return l.events[id].Time }
func (l *memoryLog) Type(id uint32) uint32             { return l.types.Of(&l.events[id]) }
func (l *memoryLog) SortByRow(ids []uint32) []uint32 {
	out := slices.Clone(ids)
	slices.Sort(out)
	return slices.Compact(out)
}

func (l *memoryLog) Events(ids []uint32) []event.Event {
	var out []event.Event
	for _, id := range ids {
		out = append(out, l.events[id])
	}
	return out
}

func (l *memoryLog) Find(source string, line int) (uint32, bool) {
	for i, e := range l.events {
		if e.Source == source && e.Line == line {
			return uint32(i), true
		}
	}
	return 0, false
}

func (l *memoryLog) RowAtTime(at time.Time) int {
	for i, e := range l.events {
		if !e.Time.Before(at) {
			return i
		}
	}
	return max(0, len(l.events)-1)
}

func (l *memoryLog) Next(row, step int, keep func(*event.Event) bool) int {
	for row += step; row >= 0 && row < len(l.events); row += step {
		if keep(&l.events[row]) {
			return row
		}
	}
	return -1
}

func (l *memoryLog) Scan(_ context.Context, q Scan, found func([]uint32, int64, int64)) error {
	var ids []uint32
	for i := range l.events {
		e := &l.events[i]
		if (q.Keep == nil || q.Keep(e)) && (q.Match == nil || q.Match([]byte(e.Text))) && strings.Contains(strings.ToLower(e.Text), string(q.Need)) {
			ids = append(ids, uint32(i))
		}
	}
	found(ids, 1, 2)
	found(nil, 2, 2)
	return nil
}

var sampleStart = time.Date(2026, 11, 22, 19, 36, 0, 0, time.UTC)

func sampleTime(s int) diagnosis.Time {
	return diagnosis.Time{Time: sampleStart.Add(time.Duration(s) * time.Second)}
}

// sampleResult returns a fully populated result and its log: 60 lines, of which every tenth is an error and every
// seventh a warning.
func sampleResult() (*diagnosis.Result, *memoryLog) {
	log := &memoryLog{}
	for i := range 60 {
		e := event.Event{Source: "logs/ctrl1.log", Line: i + 1, Lines: 1, Time: sampleStart.Add(time.Duration(i) * time.Second), Level: event.LevelInfo, Msg: fmt.Sprintf("line %d of leadership", i)}
		switch {
		case i%10 == 9:
			e.Level, e.Msg = event.LevelError, "no quorum \x1b[2J\u202egnp"
		case i%7 == 6:
			e.Level = event.LevelWarning
		}
		e.Fields = []event.Field{{Key: "peer", Value: "ctrl2"}}
		e.Text = fmt.Sprintf(`{"level":%q,"msg":%q,"peer":"ctrl2"}`, e.Level, e.Msg)
		log.events = append(log.events, e)
	}

	evidence := func(lines ...int) (out []diagnosis.Evidence) {
		for _, n := range lines {
			out = append(out, diagnosis.Evidence{Source: "logs/ctrl1.log", Line: n, Time: sampleTime(n - 1), Node: "ctrl1", Signature: "raft-lost", Label: "the leader went", Text: "no quorum", Count: 1})
		}
		return out
	}

	return &diagnosis.Result{Verdict: diagnosis.Problem,
		Timeline: diagnosis.Timeline{From: sampleTime(0), To: sampleTime(59), Lanes: []diagnosis.Lane{{Node: "ctrl1", Spans: []diagnosis.Span{
			{From: sampleTime(0), To: sampleTime(59), State: "up"}, {From: sampleTime(5), To: sampleTime(20), State: "leader", Term: "2"}, {From: sampleTime(21), To: sampleTime(30), State: "seeking"}, {From: sampleTime(31), To: sampleTime(33), State: "down"}}}}},
		Sources: []diagnosis.Source{{Name: "logs/ctrl1.log", Node: "ctrl1", Format: "pfxlog-json", Lines: 60, Events: 60, First: sampleTime(0), Last: sampleTime(59), Gaps: []diagnosis.Gap{{From: sampleTime(3), To: sampleTime(4), Reason: "rotated"}}}},
		Nodes:   []diagnosis.Node{{Name: "ctrl1", ID: "ctrl1", Starts: 1, LastState: "leader", Sources: []string{"logs/ctrl1.log"}}},
		Diagnoses: []diagnosis.Diagnosis{
			{ID: "quorum-lost", Title: "Quorum is lost", Role: diagnosis.RootCause, Severity: diagnosis.Critical, Confidence: diagnosis.Certain, Nodes: []string{"ctrl1"}, First: sampleTime(9), Last: sampleTime(29), Count: 3,
				Summary: "two of three are gone", Cause: "they stopped", Explains: []string{"write-failed"}, Evidence: evidence(10, 20, 30),
				Remediation: []diagnosis.Step{{Do: "rebuild", Command: "ziti rebuild", Danger: "data may be lost"}, {Do: "look", Command: "ziti agent cluster list"}},
				Confirm:     []diagnosis.Confirm{{Command: "ziti agent stats", Expect: "no leader"}}, Alternatives: []diagnosis.AlternativeCause{{Cause: "cut off", Check: "another leads"}}, References: []string{"https://example.org/quorum"}},
			{ID: "write-failed", Title: "Writes failed", Role: diagnosis.Consequence, Severity: diagnosis.Error, Confidence: diagnosis.Likely, Nodes: []string{"ctrl1"}, First: sampleTime(19), Last: sampleTime(19), Count: 1, ExplainedBy: "quorum-lost", Evidence: evidence(20)},
			{ID: "slow-disk", Title: "The disk is slow", Role: diagnosis.RootCause, Severity: diagnosis.Warning, Confidence: diagnosis.Possible, Nodes: []string{"ctrl1"}, First: sampleTime(40), Last: sampleTime(50), Count: 9, Evidence: evidence(40)},
		},
		Limitations: []diagnosis.Limitation{{ID: "skew", Reason: "one log only"}},
		Wanted:      []diagnosis.Wanted{{What: "the log of ctrl2", Why: "it was there"}},
		Unrecognized: []diagnosis.Unknown{{Template: "strange <n>", Level: "error", Count: 4, First: sampleTime(9), Last: sampleTime(49), Nodes: []string{"ctrl1"}, Source: "logs/ctrl1.log", Line: 10, Text: "strange 4"},
			{Template: "odd thing", Level: "warning", Count: 1, First: sampleTime(6), Last: sampleTime(6), Nodes: []string{"ctrl1"}, Source: "logs/ctrl1.log", Line: 7, Text: "odd thing"}},
	}, log
}

// testScreen drives a Model without a terminal.
type testScreen struct {
	t *testing.T
	m *Model
	// quit records whether the model asked to exit. sent holds the types of its other requests to the terminal.
	quit bool
	sent []string
	dir  string

	accepted string
}

func newTestScreen(t *testing.T, w, h int) *testScreen {
	r, log := sampleResult()
	s := &testScreen{t: t, dir: t.TempDir()}
	s.m = New(Options{Log: log, Dir: s.dir, Kinds: []string{"text", "json"},
		Report: func(kind string, w io.Writer, r *diagnosis.Result) error {
			if kind == "markdown" {
				kind = fmt.Sprintf("## %s\n\n%d finding\n", r.Diagnoses[0].Title, len(r.Diagnoses))
			}
			_, err := io.WriteString(w, kind)
			return err
		},
		WriteTicket: func(ticket Ticket, w io.Writer) (string, error) {
			_, err := io.WriteString(w, ticket.Format)
			return "Kept words: acme\n", err
		},
		RuleLines: func(_ context.Context, _ string, found func(string, int)) error {
			found("logs/ctrl1.log", 10)
			return nil
		},
		Meaning: func(*event.Event) *Meaning {
			return &Meaning{ID: "raft-lost", Title: "The leader went", Means: "It is gone.", Harmless: "During an election."}
		},
		Accept: func(pattern, reason string) (func() error, error) {
			s.accepted = pattern + " # " + reason
			return func() error { s.accepted = ""; return nil }, nil
		},
		Reanalyze: func() (Update, error) {
			u, left := s.m.latest, *r
			if s.accepted != "" {
				left.Diagnoses = nil
			}
			u.Result = &left
			return u, nil
		},
		Open: func(string) error { return nil }, Args: []string{"logs/"}})

	s.send(tea.WindowSizeMsg{Width: w, Height: h})
	s.send(updateMsg{ok: true, update: Update{Result: r, Share: 1, NodeOf: func(string, string) string { return "ctrl1" },
		Events:    []diagnosis.Moment{{Time: sampleTime(5), Node: "ctrl1", What: "leads", Source: "logs/ctrl1.log", Line: 6, Count: 1}, {Time: sampleTime(9), Node: "ctrl1", What: "lost", Source: "logs/ctrl1.log", Line: 10, Count: 2}},
		Subjects:  []diagnosis.Subject{{Kind: "controller", Name: "ctrl1", Logged: true}},
		CircuitIn: func(string) string { return "" },
		Dials:     func(*diagnosis.Subject) []diagnosis.DialRun { return nil },
		Changes:   func(_, _ time.Time) []diagnosis.Moment { return nil },
		States: func(time.Time) []diagnosis.NodeState {
			return []diagnosis.NodeState{{Node: "ctrl1", Role: "leader", Certainty: "known", Why: "it says so", Source: "logs/ctrl1.log", Line: 6}}
		}}})
	return s
}

func (s *testScreen) send(msg tea.Msg) {
	_, cmd := s.m.Update(msg)
	s.runCmd(cmd)
}

func (s *testScreen) runCmd(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case nil:
	case tea.QuitMsg:
		s.quit = true
	case tea.BatchMsg:
		for _, c := range msg {
			s.runCmd(c)
		}
	case noteMsg, *receipt, reanalyzedMsg, savingMsg, scanProgressMsg, updateMsg, rerunMsg, countMsg, histogramMsg, emptyFilterMsg, compareLoadedMsg, surveyMsg, *foldedRows:
		s.send(msg)
	default:
		s.sent = append(s.sent, fmt.Sprintf("%T", msg))
	}
}

var keyTypes = map[string]tea.KeyType{"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "shift+tab": tea.KeyShiftTab, "down": tea.KeyDown, "up": tea.KeyUp,
	"left": tea.KeyLeft, "right": tea.KeyRight, "home": tea.KeyHome, "end": tea.KeyEnd, "pgdown": tea.KeyPgDown, "pgup": tea.KeyPgUp, "backspace": tea.KeyBackspace,
	"ctrl+c": tea.KeyCtrlC, "ctrl+d": tea.KeyCtrlD, "ctrl+u": tea.KeyCtrlU, "ctrl+f": tea.KeyCtrlF, "ctrl+b": tea.KeyCtrlB, "ctrl+z": tea.KeyCtrlZ, "ctrl+s": tea.KeyCtrlS, "f2": tea.KeyF2, "ctrl+l": tea.KeyCtrlL}

func (s *testScreen) press(keys ...string) {
	for _, k := range keys {
		if t, ok := keyTypes[k]; ok {
			s.send(tea.KeyMsg{Type: t})
		} else {
			s.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(k)})
		}
	}
}

func (s *testScreen) text() string { return ansi.Strip(s.m.View()) }

func (s *testScreen) files() []string {
	found, _ := filepath.Glob(filepath.Join(s.dir, "*"))
	return found
}

// onlyFileContent returns the content of the file that was written. It fails the test unless there is exactly one.
func (s *testScreen) onlyFileContent() string {
	f := s.files()
	if len(f) != 1 {
		s.t.Fatalf("files written: %v, want one", f)
	}
	data, err := os.ReadFile(f[0])
	if err != nil {
		s.t.Fatal(err)
	}
	return string(data)
}
