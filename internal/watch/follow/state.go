package follow

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/fileio"
	"zlog/internal/model/intake"
	"zlog/parser"
	"zlog/rules"
)

const (
	stateSchema   = "zlog.state/v1"
	maxStateBytes = 256 << 20
)

// state is the content of a state file.
type state struct {
	Schema  string              `json:"schema"`
	Version string              `json:"version,omitempty"` // of the zlog that wrote it
	Sources []*position         `json:"sources"`
	History json.RawMessage     `json:"story"` // an encoded intake.Saved, which unlike the value is a snapshot
	Ledger  *Ledger             `json:"ledger"`
	Unknown rules.SavedUnknowns `json:"unknown,omitzero"`

	// The events that Ledger has produced but that have not been delivered.
	OutputEvents []Event `json:"undelivered_output,omitempty"`
	HookEvents   []Event `json:"undelivered_hook,omitempty"`
}

// readState reads and validates a state file.
func readState(name string) (*state, error) {
	invalid := fmt.Errorf("%s is not a zlog state file; remove it or use another path", name)
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err == nil && (!info.Mode().IsRegular() || info.Size() > maxStateBytes) { // opening a pipe could block
		return nil, invalid
	}

	data, err := fileio.ReadText(name, maxStateBytes)
	if err != nil {
		return nil, err
	}

	saved := &state{}
	if err := json.Unmarshal(data, saved); err != nil {
		return nil, fmt.Errorf("%w: %w", invalid, err)
	}
	if saved.Schema != stateSchema {
		return nil, fmt.Errorf("%s has schema %q, want %q; remove it to start over", name, saved.Schema, stateSchema)
	}
	for _, p := range saved.Sources {
		if p != nil && (p.Offset < 0 || p.HeadLen < 0 || p.HeadLen > HeadSize) {
			return nil, invalid
		}
	}
	return saved, nil
}

// restore continues from the state file, if it exists.
func (s *Session) restore() error {
	saved, err := readState(s.cfg.StateFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	s.unprinted = saved.OutputEvents
	s.heldBack = saved.HookEvents
	if saved.Ledger != nil && saved.Ledger.Incidents != nil {
		s.ledger = saved.Ledger
		s.ledger.migrate(func(id string) string { return append(s.cfg.Analysis.Rules.CurrentPatterns(id), id)[0] })
	}

	if s.cfg.Store != nil { // the store still has the lines, so they are read again
		return nil
	}
	var history intake.Saved
	if err := json.Unmarshal(saved.History, &history); err != nil && saved.History != nil {
		return fmt.Errorf("%s is not a zlog state file: %w", s.cfg.StateFile, err)
	}
	addYears(saved.Sources, history.Streams, s.cfg.Analysis.Limits.Calendar)
	if saved.Version != s.cfg.Analysis.Version {
		s.ledger.reportedUntil = saved.rewind(&history)
	}

	if err := s.reading.RestoreHistory(history); err != nil {
		return fmt.Errorf("%s is damaged: %w; remove it to start over", s.cfg.StateFile, err)
	}
	s.reading.RestoreUnknown(saved.Unknown)
	s.sources.restore(saved.Sources)
	return nil
}

// rewind forgets what was read from the files that still exist, so that they are read again. Another version kept only
// the lines and values that its own rules needed. rewind returns the time up to which that version had read.
func (st *state) rewind(history *intake.Saved) (end time.Time) {
	rewound := map[string]bool{}
	for _, p := range st.Sources {
		if p == nil {
			continue
		}
		end = event.Later(end, p.Summary.Last.Time)
		if !p.Done && p.locate() != "" {
			rewound[p.Summary.Name] = true
			delete(history.Warnings, p.Summary.Name)
			p.Offset = 0
			p.Summary = diagnosis.Source{Name: p.Summary.Name}
			p.Streams, p.Journals = nil, nil
		}
	}

	history.Streams = slices.DeleteFunc(history.Streams, func(s intake.SavedStream) bool { return rewound[s.Source] })
	for i, v := range slices.Backward(st.Unknown.Groups) {
		if rewound[v.Group.Source] {
			st.Unknown.Groups = slices.Delete(st.Unknown.Groups, i, i+1)
		}
	}
	return end
}

// addYears migrates the times of the journals that an earlier version saved as dates in 1970.
func addYears(sources []*position, streams []intake.SavedStream, calendar *parser.Calendar) {
	for _, p := range sources {
		if p == nil || p.Summary.Wrapper != "journald-short" && p.Summary.Wrapper != "syslog-3164" {
			continue
		}
		times := []*time.Time{&p.Summary.First.Time, &p.Summary.Last.Time}
		for i := range streams {
			st := &streams[i]
			if st.Source != p.Summary.Name {
				continue
			}
			times = append(times, &st.First, &st.Last)
			for _, m := range st.Matches {
				if m != nil {
					times = append(times, &m.LoggedAt, &m.LastLoggedAt)
				}
			}
		}
		for _, at := range times {
			*at = calendar.AddYear(p.Summary.Name, *at)
		}
	}
}

// needsSave reports whether the state file is out of date.
func (s *Session) needsSave() bool {
	return s.cfg.StateFile != "" &&
		(s.evaluatedAt.After(s.savedAt) || len(s.undeliveredHookEvents()) != len(s.saved.HookEvents))
}

// save writes the state file, if there is one.
func (s *Session) save() {
	if s.cfg.StateFile == "" {
		return
	}
	st := state{Schema: stateSchema, Version: s.cfg.Analysis.Version, Ledger: s.ledger, Sources: []*position{}}
	history := intake.Saved{Streams: []intake.SavedStream{}}
	if s.cfg.Store == nil {
		history = s.reading.History.Save()
		st.Sources = s.sources.positions()
		st.Unknown = s.reading.SaveUnknown()
	}

	var err error
	if st.History, err = json.Marshal(history); err != nil {
		s.savedAt = time.Now()
		s.warnOnChange("--resume", err)
		return
	}

	s.saved = st
	s.saveUndeliveredEvents()
}

// saveUndeliveredEvents rewrites the last saved state with the events that are undelivered now.
func (s *Session) saveUndeliveredEvents() {
	if s.saved.Schema == "" {
		return
	}
	s.saved.OutputEvents = s.unprinted
	s.saved.HookEvents = s.undeliveredHookEvents()
	s.savedAt = time.Now()
	data, err := json.Marshal(s.saved)
	if err == nil {
		err = fileio.WritePrivate(s.cfg.StateFile, bytes.NewReader(data))
	}
	s.warnOnChange("--resume", err)
}
