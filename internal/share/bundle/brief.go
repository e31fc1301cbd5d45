package bundle

import (
	"context"
	"slices"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/internal/share/redact"
)

// The lists of messages in a brief.
const (
	unexplained = iota
	changes
	recognized
	numSections
)

// sectionLimits holds the maximum length of each list.
var sectionLimits = [numSections]int{unexplained: 60, changes: 12, recognized: 60}

// Brief returns the redacted content of the brief report format: the diagnosis and the most notable unexplained
// messages, changes and recognized messages.
func Brief(ctx context.Context, in Input, o *analysis.Outcome, r *redact.Redactor) (*report.Brief, error) {
	progress.Start(ctx, "ranking messages", 0)
	ranker := newRanking(o, findUnknownFiles(ctx, in, o))
	brief := &report.Brief{
		UnexplainedTypes: len(ranker.groups[unexplained]), RecognizedTypes: len(ranker.groups[recognized]),
	}
	var sections [numSections][]diagnosis.Unknown
	for i, groups := range ranker.groups {
		for _, g := range groups[:min(len(groups), sectionLimits[i])] {
			sections[i] = append(sections[i], g.Unknown)
		}
	}
	sections[changes] = ranker.newMessages()

	// The groups are redacted as unrecognized messages of the result, which also collects their context.
	res := *o.Result
	unrecognized := ranker.unknown.sharedMessages(res.Unrecognized)
	res.Unrecognized = slices.Concat(unrecognized, slices.Concat(sections[:]...))
	extended := *o
	extended.Result = &res
	shared, err := newReport(in, &extended, r, CitedLines, ranker).redact(ctx)
	if err != nil {
		return nil, err
	}

	brief.Page = shared.Page
	all := brief.Result.Unrecognized
	take := func(n int) (head []diagnosis.Unknown) {
		head, all = all[:n:n], all[n:]
		return head
	}
	brief.Result.Unrecognized = take(len(unrecognized))
	for i, list := range [numSections]*[]diagnosis.Unknown{&brief.Unexplained, &brief.Changes, &brief.Recognized} {
		*list = take(len(sections[i]))
	}

	entities := diagnosis.ForPrograms(o.Entities())
	brief.Entities = slices.DeleteFunc(entities, func(e diagnosis.Entity) bool { return !e.Involved })
	r.RedactEntities(brief.Entities)
	return brief, nil
}
