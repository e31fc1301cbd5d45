package ruletest

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"zlog/internal/data/event"
	"zlog/parser"
	"zlog/rules"
	"zlog/rules/authoring"
)

const (
	// maxCounterexamples limits the lines that are tried as a draft's no-match sample.
	maxCounterexamples = 50
	// fallbackCounterexample is the no-match sample for a log that has no suitable line.
	fallbackCounterexample = `{"level":"info","msg":"another line","time":"2026-01-01T00:00:00.000Z"}`
)

// DraftSignature returns a rule file with a signature for the record at the given line, and the IDs of the signatures
// in set that already match that record. The draft passes its own samples.
func DraftSignature(ctx context.Context, set *rules.Set, sources []*parser.Source, line int) ([]byte, []string, error) {
	record, others, err := findRecord(ctx, sources, line)
	if err != nil {
		return nil, nil, err
	}

	var known []string
	for _, m := range set.Match(record) {
		known = append(known, m.Signature)
	}

	for _, other := range append(others, fallbackCounterexample) {
		var draft []byte
		if draft, err = authoring.Draft(record, record.Text, other); err != nil {
			return nil, nil, err
		}
		if err = verifyDraft(ctx, draft); err == nil {
			return draft, known, nil
		}
	}
	return nil, nil, fmt.Errorf("cannot draft a signature that passes its own samples: %w", err)
}

// findRecord returns the record that includes the given line, and the text of some other records.
func findRecord(ctx context.Context, sources []*parser.Source, line int) (*event.Event, []string, error) {
	var record *event.Event
	var others []string
	visit := func(e *event.Event) {
		switch {
		case e.Line <= line && line < e.Line+max(e.Lines, 1):
			clone := *e
			clone.Fields = slices.Clone(e.Fields)
			record = &clone
		case e.Level >= event.LevelWarning && len(others) < maxCounterexamples, len(others) == 0:
			others = append(others, e.Text)
		}
	}

	opt := parser.Options{IncludeUnstructured: true, WriterFilter: parser.AllWriters()}
	for _, s := range sources {
		for _, result := range s.Read(ctx, opt, visit) {
			if result.Error != "" {
				return nil, nil, errors.New(result.Error)
			}
		}
	}
	if record == nil {
		return nil, nil, errors.New("there is no message at this line")
	}
	return record, others, nil
}

// verifyDraft loads a draft on its own and runs its samples.
func verifyDraft(ctx context.Context, draft []byte) error {
	set, err := rules.Load([]rules.File{{Name: "draft", Text: string(draft)}}, nil)
	if err != nil {
		return err
	}
	for _, p := range set.RunSamples(NewParseFunc(ctx, set), NewParseFunc(ctx, nil), nil) {
		if p.Failure != "" {
			return fmt.Errorf("sample must %s: %s", p.Must, p.Failure)
		}
	}
	return nil
}
