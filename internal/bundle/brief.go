package bundle

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/redact"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/parser"
	"zlog/rules"
)

const (
	maxGroups      = 20_000           // per level, so that routine messages cannot crowd out errors
	maxSampleBytes = 4 << 10          // of a group's example
	prefixBytes    = 32               // templates that agree this far are variants of one message
	changeWindow   = 30 * time.Minute // how long before an incident a new message counts as a change
)

// sectionLimits holds the maximum numbers of unexplained messages, changes and recognized messages in a brief.
var sectionLimits = [3]int{60, 12, 60}

// Brief returns the redacted content of the brief report format: the diagnosis and the most notable unexplained
// messages, changes and recognized messages. Unlike a diagnosis, it looks at every record, because the line that
// explains an unknown fault may have any level.
func Brief(
	ctx context.Context, in Input, o *analysis.Outcome, set *rules.Set, r *redact.Redactor,
) (*report.Brief, error) {
	s := &messageSurvey{set: set, outcome: o, groups: map[event.Level]map[string]*messageGroup{}}
	if found := summary.Findings(o.Result); len(found) > 0 {
		s.incident = cmp.Or(found[0].From, found[0].First).Time
	}
	s.lists = findEntityLists(ctx, in, o.Result)
	for _, src := range in.Open() {
		src.Read(
			ctx,
			parser.Options{Limits: in.Limits, IncludeUnstructured: true, ReuseBuffers: true, ReadAhead: true},
			s.add,
		)
	}
	b := &report.Brief{}
	sections := s.rank(b)

	// The groups are redacted as unrecognized messages of the result, which also collects their context.
	res := *o.Result
	res.Unrecognized = slices.Concat(res.Unrecognized, sections[0], sections[1], sections[2])
	extended := *o
	extended.Result = &res
	shared, err := Redact(ctx, in, &extended, r, CitedLines)
	if err != nil {
		return nil, err
	}
	b.Page = shared.Page
	all := b.Result.Unrecognized
	take := func(n int) (head []diagnosis.Unknown) {
		head, all = all[:n:n], all[n:]
		return head
	}
	b.Result.Unrecognized = take(len(o.Result.Unrecognized))
	b.Unexplained, b.Changes, b.Recognized = take(len(sections[0])), take(len(sections[1])), take(len(sections[2]))
	return b, nil
}

// messageSurvey groups all records by level and template.
type messageSurvey struct {
	set        *rules.Set
	outcome    *analysis.Outcome
	lists      map[string]bool // files that are not logs
	incident   time.Time       // start of the main finding; zero if there is none
	groups     map[event.Level]map[string]*messageGroup
	begin, end time.Time
	source     string    // of the previous record
	now        time.Time // of the latest record in source that has a time
}

// messageGroup is a type of message. Its example is the first occurrence that does not precede the incident, if there
// is one.
type messageGroup struct {
	diagnosis.Unknown
	level      event.Level
	prefix     string    // of the template
	at         time.Time // of the example
	signatures []string  // that match the example
	score      float64
}

func (s *messageSurvey) add(e *event.Event) {
	if s.lists[e.Source] {
		return
	}
	if e.Source != s.source {
		s.source, s.now = strings.Clone(e.Source), time.Time{}
	}
	s.now = cmp.Or(e.Time, s.now)
	asked, at := &s.outcome.Result.Filters, s.now
	if !at.IsZero() && (at.Before(asked.Since.Time) || !asked.Until.IsZero() && at.After(asked.Until.Time)) ||
		asked.Node != "" && s.outcome.History.NodeOf(e.Source, e.Stream) != asked.Node {
		return
	}
	if s.groups[e.Level] == nil {
		s.groups[e.Level] = map[string]*messageGroup{}
	}
	groups, template := s.groups[e.Level], rules.Template(e)
	g := groups[template]
	if g == nil {
		if len(groups) == maxGroups {
			return
		}
		g = &messageGroup{level: e.Level, prefix: template[:min(len(template), prefixBytes)]}
		groups[template] = g
	}
	if lead := s.incident.Add(-time.Minute); g.Count == 0 || g.at.Before(lead) && !at.Before(lead) {
		s.setExample(g, e)
	}
	g.Count++
	if summary.HasDate(diagnosis.Time{Time: at}) {
		extendTimeRange(&g.First.Time, &g.Last.Time, at)
		extendTimeRange(&s.begin, &s.end, at)
	}
}

func (s *messageSurvey) setExample(g *messageGroup, e *event.Event) {
	g.Source, g.Line, g.Level, g.at, g.signatures = s.source, e.Line, e.Level.String(), s.now, nil
	g.Text = strings.Clone(clipRecord(e.Text))
	for _, m := range s.set.Match(e) {
		g.signatures = append(g.signatures, m.Signature)
	}
}

// extendTimeRange extends the interval from first to last to include t.
func extendTimeRange(first, last *time.Time, t time.Time) {
	if first.IsZero() || t.Before(*first) {
		*first = t
	}
	if t.After(*last) {
		*last = t
	}
}

// rank returns the unexplained messages, the changes before the incident and the recognized messages, each with the
// most notable first. It records the totals in b.
func (s *messageSurvey) rank(b *report.Brief) (sections [3][]diagnosis.Unknown) {
	var all []*messageGroup
	for _, groups := range s.groups {
		for _, g := range groups {
			all = append(all, g)
		}
	}
	if s.sortByScore(all); s.incident.IsZero() && len(all) > 0 && all[0].isProblem() {
		s.incident = all[0].at // without a finding, the most notable error marks the incident
		s.sortByScore(all)
	}
	turned := map[string]int{}
	for _, src := range s.outcome.Result.Sources {
		turned[src.Name] = src.ReversedLines
	}
	for _, g := range all {
		var section int // an index into sectionLimits
		switch {
		case g.isProblem() && len(g.signatures) == 0:
			section = 0
			b.UnexplainedTypes++
		case g.isProblem():
			section = 2
			b.RecognizedTypes++
		case g.First.After(s.incident.Add(-changeWindow)) && !g.First.After(s.incident.Add(time.Second)):
			section = 1
		default:
			continue
		}
		if n := turned[g.Source]; n > 0 { // the log was read from its end
			g.Line = n + 1 - g.Line
		}
		if len(sections[section]) < sectionLimits[section] {
			sections[section] = append(sections[section], g.Unknown)
		}
	}
	return sections
}

// sortByScore puts the most notable groups first. Variants of one message, which often differ only in an ID that the
// template failed to mask, rank progressively lower.
func (s *messageSurvey) sortByScore(all []*messageGroup) {
	byScore := func(a, b *messageGroup) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.Source, b.Source), cmp.Compare(a.Line, b.Line))
	}
	for _, g := range all {
		g.score = s.score(g)
	}
	slices.SortFunc(all, byScore)
	variants := map[string]float64{}
	for _, g := range all {
		g.score -= variants[g.prefix]
		variants[g.prefix]++
	}
	slices.SortFunc(all, byScore)
}

// isProblem reports whether g is a warning or worse, or text without a level, such as a crash or output from systemd.
func (g *messageGroup) isProblem() bool {
	return g.level >= event.LevelWarning || g.level == event.LevelUnknown
}

var levelScores = map[event.Level]float64{
	event.LevelPanic: 5, event.LevelFatal: 5, event.LevelError: 3, event.LevelWarning: 2, event.LevelUnknown: 2,
	event.LevelInfo: 1,
}

// score rates how likely g is to explain the incident. A severe message scores higher, as does one that is rare,
// confined to a short time rather than spread over the logs, or first seen close to the incident.
func (s *messageSurvey) score(g *messageGroup) float64 {
	score := levelScores[g.level] + 1.5/(1+math.Log10(float64(g.Count)))
	if span := s.end.Sub(s.begin); span > 0 {
		score += 2 * (1 - math.Sqrt(float64(g.Last.Sub(g.First.Time))/float64(span)))
	}
	if !s.incident.IsZero() && !g.First.IsZero() {
		score += 3 / (1 + g.First.Sub(s.incident).Abs().Minutes()/5)
	}
	return score
}
