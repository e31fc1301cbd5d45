package bundle

import (
	"context"
	"slices"
	"time"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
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
	s := newRanking(o, findUnknownFiles(ctx, in, o))
	b := &report.Brief{}
	sections := s.rank(b)
	sections[changes] = s.newMessages()

	// The groups are redacted as unrecognized messages of the result, which also collects their context.
	res := *o.Result
	unrecognized := s.unknown.sharedMessages(res.Unrecognized)
	res.Unrecognized = slices.Concat(unrecognized, slices.Concat(sections[:]...))
	res.Events = slices.Concat(res.Events, stopsAndStarts(o))
	extended := *o
	extended.Result = &res
	shared, err := newReport(in, &extended, r, CitedLines, s.unknown).redact(ctx)
	if err != nil {
		return nil, err
	}
	b.Page = shared.Page
	b.Result.Events, b.Restarts = b.Result.Events[:len(o.Result.Events)], b.Result.Events[len(o.Result.Events):]
	all := b.Result.Unrecognized
	take := func(n int) (head []diagnosis.Unknown) {
		head, all = all[:n:n], all[n:]
		return head
	}
	b.Result.Unrecognized = take(len(unrecognized))
	for i, list := range [numSections]*[]diagnosis.Unknown{&b.Unexplained, &b.Changes, &b.Recognized} {
		*list = take(len(sections[i]))
	}
	b.Entities = slices.DeleteFunc(o.Entities(), func(e diagnosis.Entity) bool { return !e.Involved })
	r.RedactEntities(b.Entities)
	b.Working = r.RedactServiceNames(workingServices(o))
	return b, nil
}

// workingServices returns the services that were dialed successfully during the leading incident, and never in vain.
func workingServices(o *analysis.Outcome) []string {
	found := summary.Findings(o.Result)
	if len(found) == 0 || found[0].From.IsZero() {
		return nil
	}
	d, dials := found[0], o.History.Dials
	from, to := d.From.Time, event.Later(d.Last.Time, d.Until.Time)
	if d.Status == diagnosis.Ongoing {
		to = o.History.End()
	}
	isDuring := func(at time.Time) bool { return at.Sub(from) > event.Nearby && to.Sub(at) > event.Nearby }
	works := func(service string) bool {
		if d.Impact != nil && slices.Contains(d.Impact.Services, service) {
			return false
		}
		if dials.Tally(service, from, to).Failed > 0 {
			return false
		}
		return slices.ContainsFunc(dials.Successes(service, from, to), isDuring)
	}
	return slices.DeleteFunc(dials.Services(), func(service string) bool { return !works(service) })
}
