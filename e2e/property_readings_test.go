package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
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

// A Matcher shares its work between lines that differ only in their digits. Set.Match remembers nothing.
func TestMatcher_AgreesWithMatchingEachLineAlone(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	matcher := pack.Matcher()
	describe := func(matches []*event.Match) (all []string) {
		for _, m := range matches {
			all = append(all, fmt.Sprint(m.Signature, m.Wording, m.Words, m.Captures))
		}
		return all
	}

	otherDigits := strings.NewReplacer("1", "2", "3", "1", "4", "5", "9", "3")
	for _, sig := range testscope.Sample(t, pack.Signatures, 300) {
		for _, sample := range sig.Samples.Get().Match {
			lines := strings.Repeat(sample+"\n"+otherDigits.Replace(sample)+"\n", 3)
			zlogtest.ForEachRecord(lines, func(e *event.Event) {
				if got, want := describe(matcher.Match(e)), describe(pack.Match(e)); !slices.Equal(got, want) {
					t.Errorf("%s:\ngot  %q\nwant %q", e.Text, got, want)
				}
			})
		}
	}
}
