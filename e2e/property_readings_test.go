package e2e

import (
	"context"
	"path/filepath"
	"reflect"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
	"zlog/parser"
	"zlog/rules"
)

// The stages read only one of the records that have the same digest. Reading each of them must give the same.
func TestReadings_RecordsWithOneDigestReadTheSame(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	type key struct {
		signature string
		digest    uint64
	}
	pack := zlogtest.Rules(t)
	files, _ := filepath.Glob(filepath.Join("testdata", "*", "*", "*.log*"))
	sources, _ := parser.Expand(files, nil, parser.DefaultLimits())
	matcher, first, repeats := pack.Matcher(), map[key]rules.Reading{}, 0
	for _, source := range sources {
		source.Read(context.Background(), parser.Options{Limits: parser.DefaultLimits()}, func(e *event.Event) {
			for _, m := range matcher.Match(e) {
				if m.Digest == 0 {
					continue
				}
				got, k := pack.Read(m), key{m.Signature, m.Digest}
				if want, seen := first[k]; !seen {
					first[k] = got
				} else if repeats++; !reflect.DeepEqual(got, want) {
					t.Errorf("%s:%d reads %+v, but an earlier record %+v", m.Source, m.Line, got, want)
				}
			}
		})
	}
	if repeats < 1000 {
		t.Errorf("only %d repeats were compared", repeats)
	}
}
