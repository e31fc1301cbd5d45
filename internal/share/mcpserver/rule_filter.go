package mcpserver

import (
	"context"
	"errors"
	"path"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser"
)

// matchRules returns the records that belong to a signature, diagnosis or finding named by one of patterns, or nil if
// there are no patterns.
func (s *snapshot) matchRules(ctx context.Context, patterns []string) (map[uint32]bool, error) {
	if len(patterns) == 0 {
		return nil, nil
	}

	set := s.analyzer.Rules
	signatures, cited, known := s.resolveRules(func(id string) bool {
		return slices.ContainsFunc(patterns, func(pattern string) bool {
			ok, _ := path.Match(pattern, id)
			return ok
		})
	})
	if !known {
		return nil, errors.New("invalid filter: no finding or rule has that ID; use one that diagnose returns")
	}

	ids := map[uint32]bool{}
	matcher := set.Matcher()
	add := func(source string, line int) {
		if id, ok := s.index.Find(source, line); ok {
			ids[id] = true
		}
	}
	for _, e := range cited {
		add(e.Source, e.Line)
	}

	options := parser.Options{
		Limits:              s.analyzer.Limits,
		Filter:              set.Prefilter(parser.JSONWarningLiterals()),
		IncludeWarnings:     true,
		FilterMarksWarnings: true,
		IncludeUnstructured: true,
	}
	for _, src := range s.sources {
		src.Read(ctx, options, func(e *event.Event) {
			if slices.ContainsFunc(matcher.Match(e), func(m *event.Match) bool { return signatures[m.Signature] }) {
				add(s.relative(src.Name), e.Line)
			}
		})
	}
	return ids, ctx.Err()
}

// resolveRules returns the signatures and the evidence of the rules and findings whose IDs are wanted, and whether
// there are any such rules. A diagnosis stands for the signatures that it tests and that its findings explain.
func (s *snapshot) resolveRules(
	wanted func(id string) bool,
) (signatures map[string]bool, cited []diagnosis.Evidence, known bool) {
	signatures = map[string]bool{}
	for _, sig := range s.analyzer.Rules.Signatures {
		if wanted(sig.ID) {
			signatures[sig.ID] = true
			known = true
		}
	}

	for _, rule := range s.analyzer.Rules.Diagnoses {
		if !wanted(rule.ID) {
			continue
		}
		known = true
		for _, variant := range rule.When {
			for _, clause := range variant.Clauses {
				for _, id := range clause.See {
					signatures[id] = true
				}
			}
		}
	}

	for _, d := range s.findings() {
		if wanted(d.ID) {
			cited = append(cited, d.Evidence...)
			known = true
		}
	}
	for _, row := range s.result.Signatures {
		if row.ExplainedBy != "" && wanted(row.ExplainedBy) {
			signatures[row.ID] = true
		}
	}
	return signatures, cited, known
}
