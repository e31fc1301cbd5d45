package bundle

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/share/redact"
	"zlog/parser"
	"zlog/rules"
)

const (
	maxGroups      = 20_000           // per level, so that routine messages cannot crowd out errors
	maxSampleBytes = 4 << 10          // of a group's example
	prefixBytes    = 32               // templates that agree this far are variants of one message
	changeWindow   = 30 * time.Minute // how long before an incident a new message counts as a change
	leadTime       = 5 * time.Minute  // how long before a finding a message counts as part of it
	maxVariants    = 2                // of one known message, in the brief
	rareCount      = 3                // a message that is logged more often is not rare
	surgeFactor    = 4                // a message stands out at this multiple of its usual rate
)

// The lists of messages in a brief.
const (
	unexplained = iota
	changes
	recognized
	routine
	numSections
)

// sectionLimits holds the maximum length of each list.
var sectionLimits = [numSections]int{unexplained: 60, changes: 12, recognized: 60, routine: 5}

// Brief returns the redacted content of the brief report format: the diagnosis and the most notable unexplained
// messages, changes and recognized messages. The warnings and errors are read again, to compare their rates with
// and without the incident.
func Brief(
	ctx context.Context, in Input, o *analysis.Outcome, set *rules.Set, r *redact.Redactor,
) (*report.Brief, error) {
	s := &messageSurvey{set: set, outcome: o, groups: map[event.Level]map[string]*messageGroup{}}
	s.begin, s.end = o.History.Begin(), o.History.End()
	if found := summary.Findings(o.Result); len(found) > 0 {
		s.incident = cmp.Or(found[0].From, found[0].First).Time
	}
	s.findPeriods()
	progress.Start(ctx, "ranking messages", 0)
	s.unknown = findUnknownFiles(ctx, in, o)
	for _, src := range in.Open() {
		src.Read(
			ctx,
			parser.Options{Limits: in.Limits, IncludeUnstructured: true, ReuseBuffers: true, ReadAhead: true},
			s.add,
		)
	}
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
	for i, list := range [numSections]*[]diagnosis.Unknown{&b.Unexplained, &b.Changes, &b.Recognized, &b.Routine} {
		*list = take(len(sections[i]))
	}
	b.Entities = slices.DeleteFunc(o.Entities(), func(e diagnosis.Entity) bool { return !e.Involved })
	r.RedactEntities(b.Entities)
	return b, nil
}

// messageSurvey groups the warnings, errors and plain text by level and template.
type messageSurvey struct {
	set        *rules.Set
	outcome    *analysis.Outcome
	unknown    unknownFiles
	incident   time.Time      // start of the main finding; zero if there is none
	periods    [][2]time.Time // in which there was a problem, in order and without overlap
	groups     map[event.Level]map[string]*messageGroup
	begin, end time.Time
	source     string    // of the previous record
	now        time.Time // of the latest record in source that has a time
	offsetOf   [2]string // the source and stream to which offset applies
	offset     time.Duration
	span       diagnosis.Source // the summary of that source
}

// messageGroup is a type of message. Its example is the first occurrence that does not precede the incident, if there
// is one.
type messageGroup struct {
	diagnosis.Unknown
	level      event.Level
	prefix     string    // of the template
	at         time.Time // of the example
	signatures []string  // that match the example
	during     int       // occurrences within messageSurvey.periods
	score      float64
}

// findPeriods sets s.periods from the findings.
func (s *messageSurvey) findPeriods() {
	var all [][2]time.Time
	for _, d := range s.outcome.Result.Diagnoses {
		if from := cmp.Or(d.From, d.First); d.Alarming() && summary.HasDate(from) {
			to := event.Later(d.Last.Time, d.Until.Time)
			if d.Status == diagnosis.Ongoing {
				to = event.Later(to, s.outcome.History.End())
			}
			all = append(all, [2]time.Time{from.Add(-leadTime), to.Add(time.Minute)})
		}
	}
	slices.SortFunc(all, func(a, b [2]time.Time) int { return a[0].Compare(b[0]) })
	for _, p := range all {
		if last := len(s.periods) - 1; last >= 0 && !p[0].After(s.periods[last][1]) {
			s.periods[last][1] = event.Later(s.periods[last][1], p[1])
		} else {
			s.periods = append(s.periods, p)
		}
	}
}

// commonTime returns the time of e on the clock of the findings.
func (s *messageSurvey) commonTime(e *event.Event) time.Time {
	if e.Time.IsZero() {
		return e.Time
	}
	if s.offsetOf != [2]string{e.Source, e.Stream} {
		s.offsetOf = [2]string{strings.Clone(e.Source), strings.Clone(e.Stream)}
		s.offset = s.outcome.History.OffsetOf(e.Source, e.Stream)
		s.span = diagnosis.Source{}
		sources := s.outcome.Result.Sources
		if i := slices.IndexFunc(sources, func(x diagnosis.Source) bool { return x.Name == e.Source }); i >= 0 {
			s.span = sources[i]
		}
	}
	if e.Clock == event.ClockDay && summary.HasDate(s.span.First) { // syslog's format has no year
		for year := s.span.First.Year(); year <= s.span.Last.Year(); year++ {
			at := e.Time.AddDate(year-e.Time.Year(), 0, 0)
			if !at.Before(s.span.First.Time) && !at.After(s.span.Last.Time) {
				return at.Add(-s.offset)
			}
		}
	}
	return e.Time.Add(-s.offset)
}

func (s *messageSurvey) add(e *event.Event) {
	if s.unknown.omitsLine(e.Source, e.Line) {
		return
	}
	if e.Source != s.source {
		s.source, s.now = strings.Clone(e.Source), time.Time{}
	}
	s.now = cmp.Or(s.commonTime(e), s.now)
	if !isProblem(e.Level) || e.Loose && s.set.IsRoutine(e, nil) {
		return
	}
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
	if slices.ContainsFunc(s.periods, func(p [2]time.Time) bool { return !at.Before(p[0]) && !at.After(p[1]) }) {
		g.during++
	}
	if summary.HasDate(diagnosis.Time{Time: at}) {
		extendTimeRange(&g.First.Time, &g.Last.Time, at)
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

// rank returns the lists of messages, each with the most notable first. It records the totals in b.
func (s *messageSurvey) rank(b *report.Brief) (sections [numSections][]diagnosis.Unknown) {
	var all []*messageGroup
	for _, groups := range s.groups {
		for _, g := range groups {
			all = append(all, g)
		}
	}
	if s.sortByScore(all); s.incident.IsZero() && len(all) > 0 {
		s.incident = all[0].at // without a finding, the most notable error marks the incident
		s.sortByScore(all)
	}
	families := s.groupFamilies(all)
	for _, g := range all {
		var section int
		family := families[g.family()]
		family.listed++
		switch {
		case s.isRoutine(g, family):
			if section = routine; family.routine {
				continue
			}
			family.routine, g.Count, g.First, g.Last = true, family.Count, family.First, family.Last
			b.RoutineTypes++
		case len(g.signatures) == 0:
			section = unexplained
			b.UnexplainedTypes++
		default:
			section = recognized
			if b.RecognizedTypes++; family.listed > maxVariants {
				continue
			}
		}
		g.Line = s.lineInFile(g.Source, g.Line)
		if len(sections[section]) < sectionLimits[section] {
			sections[section] = append(sections[section], g.Unknown)
		}
	}
	return sections
}

// messageFamily adds up the variants of one message.
type messageFamily struct {
	diagnosis.Unknown      // only the count and the times
	during, listed    int  // listed counts the variants that have been ranked
	routine           bool // it is in the list of routine messages
}

func (g *messageGroup) family() string {
	return g.Level + strings.Join(g.signatures, " ") + " " + g.prefix
}

func (s *messageSurvey) groupFamilies(all []*messageGroup) map[string]*messageFamily {
	families := map[string]*messageFamily{}
	for _, g := range all {
		f := cmp.Or(families[g.family()], &messageFamily{})
		families[g.family()] = f
		f.Count, f.during = f.Count+g.Count, f.during+g.during
		if !g.First.IsZero() {
			extendTimeRange(&f.First.Time, &f.Last.Time, g.First.Time)
			extendTimeRange(&f.First.Time, &f.Last.Time, g.Last.Time)
		}
	}
	return families
}

// isRoutine reports whether a message is unrelated to the findings, because it is about as frequent without them. It
// does not depend on whether a rule calls the message harmless: one that starts with an outage is a clue.
func (s *messageSurvey) isRoutine(g *messageGroup, f *messageFamily) bool {
	outside := f.Count - f.during
	if len(s.periods) == 0 || g.First.IsZero() || outside <= rareCount {
		return false
	}
	if g.during == g.Count && (g.Count > 1 || len(g.signatures) == 0) { // a variant that only the problem has
		return false
	}
	var problem time.Duration
	for _, p := range s.periods {
		problem += p[1].Sub(p[0])
	}
	usual := float64(outside) * float64(problem) / float64(max(s.end.Sub(s.begin)-problem, time.Minute))
	return float64(f.during) <= surgeFactor*usual+1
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

// isProblem reports whether a level is a warning or worse, or that of plain text, such as a crash or systemd's output.
func isProblem(level event.Level) bool {
	return level >= event.LevelWarning || level == event.LevelUnknown
}

var levelScores = map[event.Level]float64{
	event.LevelPanic: 5, event.LevelFatal: 5, event.LevelError: 3, event.LevelWarning: 2, event.LevelUnknown: 2,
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
